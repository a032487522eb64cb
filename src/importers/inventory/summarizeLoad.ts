import { forTerminal, type Message, say } from "../../input/format/messages/message.js";
import { storeMessages } from "../../input/format/messages/storedMessages.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatInterval } from "../../input/units/duration.js";
import { HOUR, WEEK, YEAR } from "../../input/units/timeConstants.js";
import { groupBy, maxBy, sum } from "../../kernel/collections.js";
import { expm1, log } from "../../kernel/math/deterministicMath.js";
import type { LoadHistory } from "./inventoryTypes.js";

export type LoadSample = readonly [time: number, value: number];

/** A shorter history shows more noise than trend. */
const MIN_GROWTH_SPAN = 21 * WEEK;
/** With this much beyond a year, periods can be compared with the same ones a year earlier. */
const MIN_YEARLY_OVERLAP = 8 * WEEK;
const MAX_GROWTH_SPAN = 10 * YEAR;

const findQuantile = (values: readonly number[], share: number): number =>
  Float64Array.from(values).sort()[Math.ceil(share * values.length) - 1]!;

/** Returns the median time between samples, which must be sorted. */
export const findUsualInterval = (samples: readonly LoadSample[]): number =>
  findQuantile(
    samples.slice(1).map(([time], i) => time - samples[i]![0]),
    0.5,
  );

/**
 * Finds the peak and the growth of at least two samples, sorted by time.
 * @param unit "count" for counts per interval, or the seconds to which the rates refer.
 */
export function summarizeLoad(
  file: string,
  given: readonly LoadSample[],
  unit: "count" | number,
  notes: readonly Message[],
): LoadHistory {
  const interval = findUsualInterval(given);
  const period = unit === "count" ? interval : unit;
  const samples = period === 1 ? given : given.map(([time, value]): LoadSample => [time, value / period]);
  const rates = samples.map(([, rate]) => rate);
  const start = samples[0]![0];
  const end = samples.at(-1)![0];
  const [peakTime, peak] = maxBy(samples, ([, rate]) => rate);
  const missing = Math.round((end - start) / interval) + 1 - samples.length;
  const growth = estimateGrowth(samples, interval);
  const warnings = flattenAndDropFalsy(
    notes,
    missing > 0 && interval < 4 * WEEK && `The history lacks ${formatCountWithNoun(missing, "sample")}.`,
    interval >= HOUR && `The samples are ${formatInterval(interval)} apart, so shorter peaks may be higher.`,
    !growth &&
      say`The history is too short to show growth, which takes six months, so only ${forTerminal("--growth", "the stated growth")} counts.`,
    growth?.isSeasonal === false && "The history is too short to tell growth from seasons, which takes 15 months.",
  );
  return {
    kind: "load",
    file,
    values: unit === "count" ? "counts" : "rates",
    samples: samples.length,
    ...{ interval, start, end, peak, peakTime },
    mean: sum(rates) / rates.length,
    p95: findQuantile(rates, 0.95),
    growthPerYear: growth?.perYear,
    ...storeMessages({ warnings }),
  };
}

/**
 * Estimates the growth of the weekly peaks as the median slope of their logarithms between all pairs of weeks (the
 * Theil–Sen estimator), which single spikes do not move. If it can, it pairs only weeks a year apart, so that seasons cancel.
 */
function estimateGrowth(
  samples: readonly LoadSample[],
  interval: number,
): { perYear: number; isSeasonal: boolean } | undefined {
  const step = Math.max(WEEK, interval);
  const end = samples.at(-1)![0];
  const recent = samples.filter(([time]) => end - time <= MAX_GROWTH_SPAN);
  // Weeks count back from the end, and the first is dropped because it may be incomplete.
  const weeks = [...groupBy(recent, ([time]) => Math.floor((end - time) / WEEK))].slice(interval < WEEK ? 1 : 0);
  const peaks = weeks
    .map(([week, within]): LoadSample => [end - week * WEEK, maxBy(within, ([, rate]) => rate)[1]])
    .filter(([, peak]) => peak > 0);
  const span = (peaks.at(-1)?.[0] ?? 0) - (peaks[0]?.[0] ?? 0);
  if (span < MIN_GROWTH_SPAN) return undefined;
  const pairs = peaks.flatMap(([time, peak], i) =>
    peaks
      .slice(0, i)
      .map(([before, earlier]) => ({ gap: time - before, slope: log(peak / earlier) / (time - before) })),
  );
  const yearly = pairs.filter(({ gap }) => Math.abs(gap - YEAR) <= step / 2);
  const isSeasonal = span >= YEAR + MIN_YEARLY_OVERLAP && yearly.length > 0;
  const slopes = (isSeasonal ? yearly : pairs).map(({ slope }) => slope);
  return { perYear: expm1(findQuantile(slopes, 0.5) * YEAR), isSeasonal };
}
