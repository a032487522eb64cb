import type { Events } from "./events.js";
import { compensatedSum, squaresAbout } from "./sum.js";

/**
 * Infers event statistics from per-replication totals, for events that are not recorded individually. Each nonzero
 * total is at least one event. If nearly all are nonzero there were more: n·mean²/variance events of equal size would
 * give the observed spread, which is the effective number of events of a compound Poisson process. With few
 * replications the variance is too uncertain for that. If a total is bounded by `max`, the spread of its odds is used,
 * which is larger by the factor 1/(1 − mean/max), because `compoundPoissonInterval` works with the odds.
 */
export function bunched(totals: Float64Array, most = Number.POSITIVE_INFINITY): Events {
  let count = 0;
  let sumOfSquares = 0;
  for (let i = 0; i < totals.length; i++) {
    const x = totals[i];
    if (x > 0) count++;
    sumOfSquares += x * x;
  }
  const n = totals.length;
  const sum = compensatedSum(totals);
  if (n < KNOWN_SPREAD || count === 0) return { count, sum, sumOfSquares };
  const mean = sum / n;
  const variance = squaresAbout(mean, totals) / (n - 1);
  const ofOdds = Math.max(0, 1 - mean / most) * mean;
  const alike = variance > 0 ? Math.min(MOST_ALIKE, Math.floor((n * ofOdds * ofOdds) / variance)) : MOST_ALIKE;
  return alike > count ? { count: alike, sum, sumOfSquares: (sum * sum) / alike } : { count, sum, sumOfSquares };
}

const KNOWN_SPREAD = 5;
const MOST_ALIKE = 1e9;
