import { compensatedSum, sumSquaredDeviations } from "./compensatedSum.js";
import type { EventMagnitudeSums } from "./effectiveSampleSize.js";

/**
 * Infers event statistics from per-replication totals, for events that are not recorded individually. Each nonzero
 * total is at least one event. If nearly all are nonzero there were more: n·mean²/variance events of equal size would
 * give the observed spread, which is the effective number of events of a compound Poisson process. With few
 * replications the variance is too uncertain for that. If a total is bounded by `max`, the spread of its odds is used,
 * which is larger by the factor 1/(1 − mean/max), because `compoundPoissonInterval` works with the odds.
 */
export function inferEventSumsFromTotals(totals: Float64Array, max = Number.POSITIVE_INFINITY): EventMagnitudeSums {
  let count = 0;
  let sumOfSquares = 0;
  for (let i = 0; i < totals.length; i++) {
    const x = totals[i];
    if (x > 0) count++;
    sumOfSquares += x * x;
  }
  const n = totals.length;
  const sum = compensatedSum(totals);
  if (n < MIN_REPLICATIONS || count === 0) return { count, sum, sumOfSquares };
  const mean = sum / n;
  const variance = sumSquaredDeviations(mean, totals) / (n - 1);
  const oddsScale = Math.max(0, 1 - mean / max) * mean;
  const effective =
    variance > 0
      ? Math.min(MAX_EFFECTIVE_EVENTS, Math.floor((n * oddsScale * oddsScale) / variance))
      : MAX_EFFECTIVE_EVENTS;
  return effective > count
    ? { count: effective, sum, sumOfSquares: (sum * sum) / effective }
    : { count, sum, sumOfSquares };
}

const MIN_REPLICATIONS = 5;
const MAX_EFFECTIVE_EVENTS = 1e9;
