import type { Events } from "./events.js";
import { compensatedSum, squaresAbout } from "./sum.js";

/**
 * What totals by replication tell of events that are not recorded one by one. Each replication with something in it is one event at
 * least. Where nearly all have something, there were more: sums of so many events of equal size spread as these do,
 * n·mean²/variance, which of a compound Poisson process is its effective number of events. Of few replications the spread is not
 * known well enough for that. Where a total can be no more than `most`, its odds spread more than it does itself, by what is left:
 * that is what `positiveTotalInterval` goes by.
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
