// @module-tag deep
import { expect, test } from "vitest";
import { runHasim } from "../cli/runCli.js";
import { REPOSITORY, readAdviceFile } from "./adviceFile.mjs";
import { describeAdvice } from "./describeAdvice.mjs";

// This detects changes, and does not show that the advice is right. If a change is intended, run `npm run advice`.

const cases = readAdviceFile().filter(({ command }) => command);

test("every command has stored advice, once", () => {
  expect(cases.filter(({ advice }) => !advice)).toEqual([]);
  expect(new Set(cases.map(({ command }) => command)).size).toBe(cases.length);
});

test.each(cases)("the advice is unchanged for $command", async ({ args, advice }) => {
  expect(describeAdvice(await runHasim(args, {}, REPOSITORY))).toBe(advice);
});
