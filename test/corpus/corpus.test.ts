// The slice of the corpus that `npm test` runs: the first question about some systems.
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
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

/** Their first questions are quick, and cover the plans for a cluster and for an inventory, `run`, `drill` and `capacity`. */
const QUICK_SYSTEMS = ["one-server", "five-services", "etcd", "pilot-light", "application", "load", "office", "tiers"];

it.each(SYSTEMS.filter(({ name }) => QUICK_SYSTEMS.includes(name)))(
  "the first answer about $name is the stored one",
  async ({ name, series }) => {
    const [question] = listRoundQuestions(series[0]);
    const stored = new Map([...readStore(name)].filter(([asked]) => asked === nameQuestion(question)));
    const changes = listChanges(stored, describeAnswers([await answerQuestion(question, planner)]));
    expect(changes.length, `${summarizeChanges(changes)}\n\nIf that is intended, run \`npm run advice\`.\n`).toBe(0);
  },
);

it("each system has a store and a test file, and the store has less than 1 MB in all", () => {
  const testFiles = readdirSync(join(import.meta.dirname, "systems"));
  expect(testFiles.sort()).toEqual(SYSTEMS.map(({ name }) => `${name}.deep.test.ts`).sort());
  expect(readdirSync(STORE_FOLDER).sort()).toEqual(SYSTEMS.map(({ name }) => `${name}.txt`).sort());
  expect(sumBy(SYSTEMS, ({ name }) => statSync(locateStore(name)).size)).toBeLessThan(1e6);
});

it("no question is asked twice", () => {
  const names = SYSTEMS.flatMap(({ series }) => series.flatMap(listRoundQuestions)).map(nameQuestion);
  expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
});
