/** True in `npm run test:release`, which adds the repetitions that CI has no time for. */
export const isReleaseRun = import.meta.env.MODE === "release";

/** Returns the first of these seeds, or all of them before a release. */
export const selectSeeds = <Seed>(...seeds: Seed[]): Seed[] => (isReleaseRun ? seeds : seeds.slice(0, 1));

/** Returns how many generated cases to check. With a fixed seed, the usual cases are the first of those before a release. */
export const selectCount = (usual: number, beforeRelease: number): number => (isReleaseRun ? beforeRelease : usual);

/** Returns every `step`th case of a property, or all of them before a release. The sample moves with `offset`, and is never empty. */
export const sampleCases = <Case>(step: number, cases: readonly Case[], offset = 0): Case[] =>
  cases.filter((_, i) => isReleaseRun || i % step === offset % Math.min(step, cases.length));
