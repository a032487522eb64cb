import type { Distribution } from "../../../src/kernel/distributions/distribution.js";

/**
 * Computes a distribution's mean and variance from its survival function alone, E X = ∫ S(a) da and E X² = ∫ 2a S(a)
 * da, by the trapezoidal rule over ln a. That converges very fast for smooth functions, and linearly in the step for
 * those with jumps.
 */
export function momentsFromSurvival(
  distribution: Distribution,
  near: number,
  step: number,
): { mean: number; variance: number } {
  let first = 0;
  let second = 0;
  for (let y = -45; y < 45; y += step) {
    const age = near * Math.exp(y);
    const survival = Math.exp(-distribution.cumulativeHazard(age));
    if (survival === 0) break;
    first += survival * age * step;
    second += 2 * survival * age * age * step;
  }
  return { mean: first, variance: second - first * first };
}

/**
 * Returns the Kolmogorov–Smirnov distance between a sample and a distribution function, allowing for ties and jumps.
 */
export function kolmogorovDistance(values: readonly number[], atMost: (x: number) => number): number {
  const sorted = [...values].sort((a, b) => a - b);
  let distance = 0;
  sorted.forEach((value, i) => {
    if (sorted[i + 1] !== value) distance = Math.max(distance, Math.abs((i + 1) / sorted.length - atMost(value)));
    if (sorted[i - 1] !== value)
      distance = Math.max(distance, Math.abs(i / sorted.length - atMost(value * (1 - 1e-9))));
  });
  return distance;
}
