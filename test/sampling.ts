// Chooses the cases of generated and sampled tests. CI always checks the same ones, and the soak tries others.

/** The seed of this run: 1, unless the soak or a command that it printed sets another. `setup.ts` gives it to fast-check. */
export const SEED = Number(process.env.HASIM_TEST_SEED ?? 1);

/**
 * Returns every `step`th case, and at least one. CI starts at `offset`, and another seed starts elsewhere.
 * Put the case that matters most first.
 */
export const sampleCases = <Case>(step: number, cases: readonly Case[], offset = 0): Case[] =>
  cases.filter((_, i) => i % step === (offset + SEED - 1) % Math.min(step, cases.length));
