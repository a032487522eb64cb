// The slice of the corpus that `npm test` runs: the first question about each system.
import { readdirSync, statSync } from "node:fs";
import { expect, it } from "vitest";
import { sumBy } from "../../src/kernel/collections.js";
import { createPlanner } from "./answerPlan.js";
import { answerQuestion } from "./answerSystem.js";
import { listChanges, summarizeChanges } from "./changes.js";
import { describeAnswers } from "./figures.js";
import { listRoundQuestions, nameQuestion } from "./questions.js";
import { locateStore, readStore, STORE_FOLDER } from "./store.js";
import { SYSTEMS } from "./systems.js";

const planner = createPlanner();

it.each(SYSTEMS)("the first answer about $name is the stored one", async ({ name, series }) => {
  const [question] = listRoundQuestions(series[0]);
  const stored = new Map([...readStore(name)].filter(([asked]) => asked === nameQuestion(question)));
  const changes = listChanges(stored, describeAnswers([await answerQuestion(question, planner)]));
  expect(changes.length, `${summarizeChanges(changes)}\n\nIf that is intended, run \`npm run advice\`.\n`).toBe(0);
});

it("the store has a file for each system and no other, and less than 1 MB in all", () => {
  expect(readdirSync(STORE_FOLDER).sort()).toEqual(SYSTEMS.map(({ name }) => `${name}.txt`).sort());
  expect(sumBy(SYSTEMS, ({ name }) => statSync(locateStore(name)).size)).toBeLessThan(1e6);
});

it("no question is asked twice", () => {
  const names = SYSTEMS.flatMap(({ series }) => series.flatMap(listRoundQuestions)).map(nameQuestion);
  expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
});
