import { sumBy } from "../../kernel/collections.js";
import { bisectFirstTrueInteger, countSortedValuesAtMost } from "../../kernel/math/bisection.js";
import { replaceWithSortOrder } from "./sortOrder.js";

/** Durations in any order, each with how often it occurs per second. */
export interface WeightedDurations {
  readonly seconds: number[];
  readonly rates: number[];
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

/** Builds the table of several lists, whose rates are multiplied by their weights. Durations of zero do not count. */
export function buildDurationTable(lists: readonly WeightedDurations[], weights: readonly number[]): DurationTable {
  const durations = ([] as number[]).concat(...lists.map(({ seconds }) => seconds));
  const rates = ([] as number[]).concat(...lists.map((list, i) => list.rates.map((rate) => rate * weights[i])));
  const order = replaceWithSortOrder(new Float64Array(durations));
  const seconds: number[] = [];
  const atLeast: number[] = [];
  let [total, mergedUpTo, timeShare] = [0, -1, 0];
  for (let i = order.length - 1; i >= 0 && durations[order[i]] > 0; i--) {
    // Single precision absorbs rounding errors, so that fixed steps that add up to an RTO meet it.
    const duration = Math.fround(durations[order[i]]);
    total += rates[order[i]];
    timeShare += rates[order[i]] * duration;
    if (total > mergedUpTo && duration !== seconds.at(-1)) {
      seconds.push(duration);
      mergedUpTo = total * (1 + MERGED_SHARE);
    }
    atLeast[seconds.length - 1] = total;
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
