import { expect } from "vitest";
import type { Law } from "../../../src/kernel/distributions/law.js";
import { Stream } from "../../../src/kernel/random/stream.js";
import { criticalDistance, twoSampleDistance } from "./kolmogorov.js";

export function streamOf(seed: number): Stream {
  const stream = new Stream();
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
export function expectTwins(
  law: Law,
  slow: (stream: Stream) => number,
  { count, seed }: { readonly count: number; readonly seed: number },
): void {
  const stream = streamOf(seed);
  const played = Float64Array.from({ length: count }, () => slow(stream));
  const skipped = Float64Array.from({ length: count }, () => law.sample(stream));
  expect(twoSampleDistance(played, skipped)).toBeLessThan(criticalDistance(count, count));
  const sigma = Math.sqrt(law.variance / count);
  expect(Math.abs(average(played) - law.mean)).toBeLessThan(3 * sigma);
  expect(Math.abs(average(skipped) - law.mean)).toBeLessThan(3 * sigma);
  if (law.mean > 500) return;
  let sum = 0;
  for (let n = 0; n < 30 * law.mean; n++) sum += Math.exp(-law.cumulativeHazard(n));
  expect(sum / law.mean).toBeCloseTo(1, 9);
}
