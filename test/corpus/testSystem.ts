// The tests of one system of the corpus. Each system has a file in systems/, so that all cores share the work.
import { beforeAll, expect, it } from "vitest";
import { IS_SOAK, isSampled } from "../sampling.js";
import { type AnsweredSystem, answerSystem } from "./answerSystem.js";
import { listChanges } from "./changes.js";
import { describeAnswers } from "./figures.js";
import { formatViolation } from "./laws/law.js";
import { COSTLY_LAWS, LAWS } from "./laws/laws.js";
import { formatStore, locateStore, readStore } from "./store.js";
import { SYSTEMS } from "./systems.js";

/** Asks the questions about a system, compares the answers with the store, and holds them to the laws. */
export function testSystem(name: string): void {
  let answered: AnsweredSystem | undefined;

  beforeAll(async () => {
    answered = await answerSystem(SYSTEMS.find((system) => system.name === name)!);
    // Frees the designs of this system.
    return () => {
      answered = undefined;
    };
  }, 600_000);

  // The soak asks questions that the store lacks.
  if (!IS_SOAK)
    it("has the stored answers; if a change is intended, run `npm run advice`", async ({ task }) => {
      const store = describeAnswers(answered!.answers);
      task.meta.changedAnswers = listChanges(readStore(name), store);
      await expect(formatStore(store)).toMatchFileSnapshot(locateStore(name));
    });

  const costlyLaws = Object.entries(COSTLY_LAWS).filter(([law]) => isSampled(3, `${name} ${law}`));
  it.each([...Object.entries(LAWS), ...costlyLaws])("%s", async (_, law) => {
    const violations = await law(answered!);
    expect(violations.length, `\n${violations.map(formatViolation).join("\n\n")}\n\n`).toBe(0);
  });
}
