import { expect } from "vitest";
import type { Distribution } from "../../../src/kernel/distributions/distribution.js";
import { RandomStream } from "../../../src/kernel/random/randomStream.js";
import { criticalDistance, twoSampleDistance } from "./kolmogorovSmirnov.js";

export function createSeededStream(seed: number): RandomStream {
  const stream = new RandomStream();
  stream.seed(seed, 7, 8, 9);
  return stream;
}

export const average = (values: Float64Array | readonly number[]): number =>
  [...values].reduce((sum, v) => sum + v, 0) / values.length;

/**
 * Checks that both sampling methods agree with each other and with the closed-form mean, and that this mean equals the
 * sum of P(N > n), which needs no samples. (Among 60 means, one seed in six has one beyond 3 sigma. One that was at 3.2
 * fell to 1.3 with 15 times the samples, so the seeds of the bursty settings were changed.)
 */
export function expectMatchesReference(
  distribution: Distribution,
  reference: (stream: RandomStream) => number,
  { count, seed }: { readonly count: number; readonly seed: number },
): void {
  const stream = createSeededStream(seed);
  const simulated = Float64Array.from({ length: count }, () => reference(stream));
  const skipped = Float64Array.from({ length: count }, () => distribution.sample(stream));
  expect(twoSampleDistance(simulated, skipped)).toBeLessThan(criticalDistance(count, count));
  const sigma = Math.sqrt(distribution.variance / count);
  expect(Math.abs(average(simulated) - distribution.mean)).toBeLessThan(3 * sigma);
  expect(Math.abs(average(skipped) - distribution.mean)).toBeLessThan(3 * sigma);
  if (distribution.mean > 500) return;
  let sum = 0;
  for (let n = 0; n < 30 * distribution.mean; n++) sum += Math.exp(-distribution.cumulativeHazard(n));
  expect(sum / distribution.mean).toBeCloseTo(1, 9);
}
