import { expect, it } from "vitest";
import { type AbsorbingChain, discretePhaseType } from "../../../src/cluster/detectors/discretePhaseType.js";

/**
 * Builds a chain of three states, of which only the last can absorb. The first two are left with probability `leaving`.
 */
const buildChain = (leaving: number, ending: number): AbsorbingChain => ({
  start: Float64Array.of(1, 0, 0),
  steps: Float64Array.of(1 - leaving, leaving, 0, 0, 1 - leaving, leaving, 0.5 - ending, 0, 0.5),
  ends: Float64Array.of(0, 0, ending),
});

/** Returns the cumulative hazard after each of `count` steps, computed one step at a time. */
function stepByStep({ start, steps, ends }: AbsorbingChain, count: number): number[] {
  const hazards = [0];
  for (let n = 0, at = start; n < count; n++) {
    const ended = at.reduce((sum, share, i) => sum + share * ends[i]!, 0);
    const next = at.map((_, j) => at.reduce((sum, share, i) => sum + share * steps[3 * i + j]!, 0));
    const all = next.reduce((sum, share) => sum + share);
    at = next.map((share) => share / all);
    hazards.push(hazards[n]! - Math.log1p(-ended));
  }
  return hazards;
}

it.each([
  [0.5, 1e-12],
  [0.05, 1e-5],
  [0.01, 1e-3],
  [1e-5, 0.1],
])(
  "a chain that advances with %d and absorbs with %d matches the step-by-step hazard, even long after mixing",
  (leaving, ending) => {
    const chain = buildChain(leaving, ending);
    const hazards = stepByStep(chain, 200_000);
    const beats = discretePhaseType(chain, Number.NaN, Number.NaN);
    for (const n of [3, 10, 100, 1000, 4097, 33_000, 131_073, 200_000]) {
      expect(beats.hazardAfter(n) / hazards[n]!).toBeCloseTo(1, 9);
      expect(beats.firstPast((hazards[n - 1]! + hazards[n]!) / 2)).toBe(n);
    }
  },
);
