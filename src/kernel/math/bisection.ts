/** How `bisect` splits a bracket and when it stops. Give `maxSteps`, `isNarrow` or both. */
interface BisectionOptions {
  /** The next point to test. Defaults to the arithmetic mean of the ends. */
  readonly midpoint?: (low: number, high: number) => number;
  readonly maxSteps?: number;
  readonly isNarrow?: (low: number, high: number) => boolean;
}

const arithmeticMean = (low: number, high: number): number => (low + high) / 2;

/** The midpoint on a logarithmic scale. */
export const geometricMean = (low: number, high: number): number => Math.sqrt(low * high);

/**
 * The bisection method: narrows a bracket around the point where a monotone predicate becomes true.
 * The predicate is assumed to be false at `low` and true at `high`, and is not called at either.
 */
export function bisect(
  [low, high]: readonly [number, number],
  holds: (middle: number) => boolean,
  { midpoint = arithmeticMean, maxSteps = Number.POSITIVE_INFINITY, isNarrow }: BisectionOptions,
): { low: number; high: number } {
  for (let step = 0; step < maxSteps && !isNarrow?.(low, high); step++) {
    const middle = midpoint(low, high);
    if (holds(middle)) high = middle;
    else low = middle;
  }
  return { low, high };
}

const INTEGERS: BisectionOptions = {
  midpoint: (low, high) => Math.floor((low + high) / 2),
  isNarrow: (low, high) => high - low <= 1,
};

/** The smallest integer in (low, high] for which a monotone predicate holds. It is assumed to hold at `high`. */
export const bisectFirstTrueInteger = (low: number, high: number, holds: (n: number) => boolean): number =>
  bisect([low, high], holds, INTEGERS).high;

/**
 * Counts the values ≤ `limit` in an ascending list, by binary search. Allocates nothing, so it is safe to call per
 * event.
 */
export function countSortedValuesAtMost(sorted: ArrayLike<number>, limit: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle] <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
