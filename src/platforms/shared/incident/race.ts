import { mixture } from "../../../kernel/distributions/composite/mixture.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import { exp } from "../../../kernel/math/maths.js";

const SLICES = 64;

/**
 * Returns the distribution of the `rank`th shortest of several independent, bounded waits (an order statistic). It is
 * exact at the edges of 64 equal slices of its range, and uniform within each slice.
 */
export function nthToEnd(rank: number, waits: readonly Law[]): Law {
  const bound = (hazard: number) => waits.map((wait) => wait.inverseHazard(hazard)).sort((a, b) => a - b)[rank - 1]!;
  const [least, most] = [bound(0), bound(Number.POSITIVE_INFINITY)];
  const edges = [...new Set(Array.from({ length: SLICES + 1 }, (_, i) => least + ((most - least) * i) / SLICES))];
  if (edges.length === 1) return deterministic({ value: least });
  const left = [1, ...edges.slice(1, -1).map((age) => fewerEnded(rank, waits, age)), 0];
  const parts = edges
    .slice(1)
    .map((to, i) => ({ weight: left[i]! - left[i + 1]!, law: uniform({ from: edges[i]!, to }) }));
  return mixture({ parts: parts.filter(({ weight }) => weight > 0) });
}

export const firstToEnd = (waits: readonly Law[]): Law => nthToEnd(1, waits);
export const lastToEnd = (waits: readonly Law[]): Law => nthToEnd(waits.length, waits);

/** Returns the probability that fewer than `rank` of the waits have ended by `age`. */
function fewerEnded(rank: number, waits: readonly Law[], age: number): number {
  let exactly = Array.from({ length: rank }, (_, ended): number => (ended === 0 ? 1 : 0));
  for (const wait of waits) {
    const lasts = exp(-wait.cumulativeHazard(age));
    exactly = exactly.map((share, ended, before) => share * lasts + (before[ended - 1] ?? 0) * (1 - lasts));
  }
  return exactly.reduce((sum, share) => sum + share, 0);
}
