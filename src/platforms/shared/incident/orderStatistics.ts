import { mixture } from "../../../kernel/distributions/composite/mixture.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import { exp } from "../../../kernel/math/deterministicMath.js";

const SLICES = 64;

/**
 * Returns the distribution of the `rank`th shortest of several independent, bounded waits (an order statistic). It is
 * exact at the edges of 64 equal slices of its range, and uniform within each slice.
 */
export function nthShortestWaitDistribution(rank: number, waits: readonly Distribution[]): Distribution {
  const bound = (hazard: number) => waits.map((wait) => wait.inverseHazard(hazard)).sort((a, b) => a - b)[rank - 1]!;
  const min = bound(0);
  const max = bound(Number.POSITIVE_INFINITY);
  const edges = [...new Set(Array.from({ length: SLICES + 1 }, (_, i) => min + ((max - min) * i) / SLICES))];
  if (edges.length === 1) return deterministic({ value: min });
  const survival = [1, ...edges.slice(1, -1).map((age) => probabilityFewerEnded(rank, waits, age)), 0];
  const parts = edges
    .slice(1)
    .map((to, i) => ({ weight: survival[i]! - survival[i + 1]!, distribution: uniform({ from: edges[i]!, to }) }));
  return mixture({ parts: parts.filter(({ weight }) => weight > 0) });
}

export const shortestWaitDistribution = (waits: readonly Distribution[]): Distribution =>
  nthShortestWaitDistribution(1, waits);
export const longestWaitDistribution = (waits: readonly Distribution[]): Distribution =>
  nthShortestWaitDistribution(waits.length, waits);

/** Returns the probability that fewer than `rank` of the waits have ended by `age`. */
function probabilityFewerEnded(rank: number, waits: readonly Distribution[], age: number): number {
  let exactly = Array.from({ length: rank }, (_, ended): number => (ended === 0 ? 1 : 0));
  for (const wait of waits) {
    const survives = exp(-wait.cumulativeHazard(age));
    exactly = exactly.map((share, ended, before) => share * survives + (before[ended - 1] ?? 0) * (1 - survives));
  }
  return exactly.reduce((sum, share) => sum + share, 0);
}
