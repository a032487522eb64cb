import type { TickCountDistribution } from "./raftElection.js";

/**
 * Converts the density of a time since the fault, in seconds, to a distribution of ticks. The first tick has a random
 * phase, so the n-th falls between n − 1 and n tick lengths and is weighted by the density at the midpoint.
 */
export function discretizeToTicks(
  density: (time: number) => number,
  from: number,
  to: number,
  tick: number,
): TickCountDistribution {
  const min = Math.round(from / tick) + 1;
  const count = Math.max(1, Math.round(to / tick) + 1 - min);
  const heights = Array.from({ length: count }, (_, i) => density((min + i - 0.5) * tick));
  const sum = heights.reduce((total, height) => total + height, 0);
  return { min, weights: heights.map((height) => height / sum) };
}
