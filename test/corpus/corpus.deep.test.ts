// @module-tag deep
// The whole corpus. `npm run advice` runs this file, and rewrites the store.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type AnsweredSystem, answerSystem } from "./answerSystem.js";
import { type Change, listChanges, summarizeChanges } from "./changes.js";
import { describeAnswers } from "./figures.js";
import { formatViolation } from "./laws/law.js";
import { LAWS } from "./laws/laws.js";
import { formatStore, locateStore, readStore } from "./store.js";
import { SYSTEMS } from "./systems.js";

const changes: Change[] = [];

afterAll(() => {
  if (changes.length > 0) process.stdout.write(`\n${summarizeChanges(changes)}\n`);
});

describe.each(SYSTEMS)("$name", (system) => {
  let answered: AnsweredSystem | undefined;

  beforeAll(async () => {
    answered = await answerSystem(system);
    // Frees the designs of this system.
    return () => {
      answered = undefined;
    };
  }, 600_000);

  it("has the stored answers; if a change is intended, run `npm run advice`", async () => {
    const store = describeAnswers(answered!.answers);
    changes.push(...listChanges(readStore(system.name), store));
    await expect(formatStore(store)).toMatchFileSnapshot(locateStore(system.name));
  });

  it.each(Object.entries(LAWS))("%s", async (_, law) => {
    const violations = await law(answered!);
    expect(violations.length, `\n${violations.map(formatViolation).join("\n\n")}\n\n`).toBe(0);
  });
});
