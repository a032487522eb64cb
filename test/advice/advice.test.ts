import { expect, test } from "vitest";
import { cases, QUICK_COMMANDS, testStoredAdvice } from "./adviceCases.js";

test("every command has stored advice, once", () => {
  expect(cases.filter(({ advice }) => !advice)).toEqual([]);
  expect(new Set(cases.map(({ command }) => command)).size).toBe(cases.length);
});

test("every quick command is a line of the stored advice", () =>
  expect(cases.map(({ command }) => command)).toEqual(expect.arrayContaining(QUICK_COMMANDS)));

testStoredAdvice((command) => QUICK_COMMANDS.includes(command));
