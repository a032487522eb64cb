// Chooses the cases of generated and sampled tests. CI always checks the same ones, and the soak tries others.
import { createHash } from "node:crypto";

/** The seed of this run: 1, unless the soak or a command that it printed sets another. `setup.ts` gives it to fast-check. */
export const SEED = Number(process.env.HASIM_TEST_SEED ?? 1);

/** Whether the cases are other than those of CI. */
export const IS_SOAK = SEED !== 1;

/**
 * Returns every `step`th case, and at least one. CI starts at `offset`, and another seed starts elsewhere.
 * Put the case that matters most first.
 */
export const sampleCases = <Case>(step: number, cases: readonly Case[], offset = 0): Case[] =>
  cases.filter((_, i) => i % step === (offset + SEED - 1) % Math.min(step, cases.length));

/** Returns true for about one name in `step`. The choice depends on no other name, and another seed chooses others. */
export const isSampled = (step: number, name: string): boolean =>
  (createHash("sha256").update(name).digest()[0] + SEED - 1) % step === 0;
