import { sumBy } from "../../kernel/collections.js";
import { bisectFirstTrueInteger, countSortedValuesAtMost } from "../../kernel/math/bisection.js";
import { IndexSorter } from "./indexSorter.js";

/** Durations in any order, each with how often it occurs per second. */
export class WeightedDurations {
  readonly seconds: number[] = [];
  readonly rates: number[] = [];

  add(seconds: number, rate: number): void {
    this.seconds.push(seconds);
    this.rates.push(rate);
  }
}

/** An exceedance curve: ascending durations, and the rate per second of durations at least as long as each. */
export interface DurationTable {
  readonly seconds: readonly number[];
  readonly atLeast: readonly number[];
  /** The sum of all durations times their rates. */
  readonly timeShare: number;
}

/** Durations are rounded up to a neighbor while that raises the rate of exceeding them by less than this share. */
const MERGED_SHARE = 1e-3;

const sorter = new IndexSorter();

/** Builds the table of several lists, whose rates are multiplied by their weights. Durations of zero do not count. */
export function buildDurationTable(lists: readonly WeightedDurations[], weights: readonly number[]): DurationTable {
  const count = sumBy(lists, ({ seconds }) => seconds.length);
  // Single precision absorbs rounding errors, so that fixed steps that add up to an RTO meet it.
  const durations = sorter.reserveKeys(count);
  const rates = new Float64Array(count);
  for (let k = 0, at = 0; k < lists.length; k++) {
    durations.set(lists[k].seconds, at);
    for (let i = 0; i < lists[k].rates.length; i++) rates[at++] = lists[k].rates[i] * weights[k];
  }
  const order = sorter.sort(count);
  const seconds: number[] = [];
  const atLeast: number[] = [];
  let total = 0;
  let mergedUpTo = -1;
  let timeShare = 0;
  for (let i = count - 1; i >= 0 && durations[order[i]] > 0; i--) {
    const duration = durations[order[i]];
    total += rates[order[i]];
    timeShare += rates[order[i]] * duration;
    if (total > mergedUpTo && (seconds.length === 0 || duration !== seconds[seconds.length - 1])) {
      seconds.push(duration);
      atLeast.push(total);
      mergedUpTo = total * (1 + MERGED_SHARE);
    } else atLeast[atLeast.length - 1] = total;
  }
  return { seconds: seconds.reverse(), atLeast: atLeast.reverse(), timeShare };
}

/** Returns the rate per second of the durations in some tables that are longer than `limit`. */
export const sumRateLongerThan = (tables: readonly DurationTable[], limit: number): number =>
  sumBy(tables, ({ seconds, atLeast }) => atLeast[countSortedValuesAtMost(seconds, Math.fround(limit))] ?? 0);

/** Returns the shortest duration that at most this share of those in some tables exceed; 0 if there are none. */
export function findDurationExceededBy(tables: readonly DurationTable[], share: number): number {
  const used = tables.filter(({ seconds }) => seconds.length > 0);
  const allowed = Math.max(0, share) * sumRateLongerThan(used, 0);
  const shortest = used.map(
    ({ seconds }) =>
      seconds[bisectFirstTrueInteger(-1, seconds.length, (i) => sumRateLongerThan(used, seconds[i]) <= allowed)] ??
      Number.POSITIVE_INFINITY,
  );
  return used.length > 0 ? Math.min(...shortest) : 0;
}
