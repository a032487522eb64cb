// Adds up the load of several servers, each of which has a series of its own.

import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { type Message, toText } from "../../input/format/messages/message.js";
import { MINUTE } from "../../input/units/timeConstants.js";
import { maxBy, sumBy } from "../../kernel/collections.js";
import { isOnlyTotal, saysTotal } from "../tables/totalRows.js";
import type { LoadHistory } from "./inventoryTypes.js";
import type { LoadSample } from "./summarizeLoad.js";
import { findUsualInterval, summarizeLoad } from "./summarizeLoad.js";

export interface LoadSeries {
  /** Empty if the file has only one, or gives it no name. */
  readonly name: string;
  readonly samples: readonly LoadSample[];
}

const sortByTime = (samples: readonly LoadSample[]): readonly LoadSample[] =>
  samples.every((sample, i) => i === 0 || sample[0] >= samples[i - 1]![0])
    ? samples
    : samples.toSorted((a, b) => a[0] - b[0]);

/** Converts a counter to its increase per second. A counter that falls has restarted from 0. */
export const toRates = (counter: readonly LoadSample[]): LoadSample[] =>
  sortByTime(counter).flatMap(([time, count], i, all): LoadSample[] => {
    const [before = time, earlier = 0] = all[i - 1] ?? [];
    return time > before ? [[time, (count < earlier ? count : count - earlier) / (time - before)]] : [];
  });

/** Whether a series mostly rises, and falls in at most one step of ten, as a counter does when a server restarts. */
export function looksLikeCounter(samples: readonly LoadSample[]): boolean {
  const steps = sortByTime(samples).map(([, value], i, all) => value - (all[i - 1]?.[1] ?? value));
  const count = (holds: (step: number) => boolean): number => steps.filter(holds).length;
  return 2 * count((step) => step > 0) >= steps.length && 10 * count((step) => step < 0) <= steps.length;
}

/** Servers are not sampled further apart than this, however rarely. */
const MAX_OFFSET = 15 * MINUTE;

/** Gives the same time to the samples that different series took in one round. */
function alignTimes(series: readonly LoadSeries[]): LoadSeries[] {
  const intervals = series.flatMap(({ samples }) => (samples[1] ? findUsualInterval(samples) : []));
  const window = Math.min(MAX_OFFSET, 0.9 * intervals.reduce((least, one) => Math.min(least, one), intervals[0] ?? 0));
  const aligned = series.map(({ name }) => ({ name, samples: [] as LoadSample[] }));
  const all = series.flatMap(({ samples }, i) => samples.map((sample) => ({ sample, into: aligned[i]!.samples })));
  let start = Number.NEGATIVE_INFINITY;
  for (const { sample, into } of all.sort((a, b) => a.sample[0] - b.sample[0])) {
    if (sample[0] > start + window || into.at(-1)?.[0] === start) [start] = sample;
    into.push([start, sample[1]]);
  }
  return aligned;
}

function addByTime(series: readonly LoadSeries[]): Map<number, number> {
  const sums = new Map<number, number>();
  for (const { samples } of series) for (const [time, value] of samples) sums.set(time, (sums.get(time) ?? 0) + value);
  return sums;
}

/** Series are rounded one by one. */
const TOLERANCE = 0.02;

/** Adds up series. One that is the sum of the others is their total if its name is empty or says so. */
function addSeries(series: readonly LoadSeries[], warnings: Message[]): { sum: readonly LoadSample[]; parts: number } {
  const aligned = alignTimes(series);
  const sums = addByTime(aligned);
  const isSum = ({ samples }: LoadSeries): boolean =>
    samples.filter(([time, value]) => Math.abs(sums.get(time)! - 2 * value) <= TOLERANCE * value).length >
    0.9 * samples.length;
  const largest = maxBy(
    aligned,
    ({ name, samples }) => sumBy(samples, ([, value]) => value) * (saysTotal(name) ? 1.1 : 1),
  );
  const total =
    aligned.find(({ name }) => isOnlyTotal(name)) ??
    (isSum(largest) && (saysTotal(largest.name) || !largest.name) ? largest : undefined);
  if (!total && aligned.length > 2 && isSum(largest))
    warnings.push(
      `${quoteValueForMessage(largest.name)} was added to the other series, but is their sum. If it is their total, remove it or call it Total.`,
    );
  // A chart may show only the busiest series beside the total.
  for (const [time, value] of total?.samples ?? []) sums.set(time, Math.max(value, sums.get(time)! - value));
  return { sum: sortByTime([...sums]), parts: series.length - (total ? 1 : 0) };
}

/**
 * Summarizes the sum of some series.
 * @throws UnparsableFileError
 */
export function summarizeSeries(
  file: string,
  given: readonly LoadSeries[],
  unit: "count" | number,
  notes: readonly Message[],
): LoadHistory {
  const warnings = [...notes];
  const series = given.flatMap(({ name, samples }) => (samples[0] ? { name, samples: sortByTime(samples) } : []));
  const { sum, parts } = series[1] ? addSeries(series, warnings) : { sum: series[0]?.samples ?? [], parts: 1 };
  if (sum.length < 2 || !sum.some(([, value]) => value > 0))
    throw new UnparsableFileError({ file }, "shows no load; a history needs at least two samples, and a value above 0");
  return {
    ...summarizeLoad(file, sum, unit, warnings),
    doubts: warnings.map(toText),
    ...(parts > 1 && { series: parts }),
  };
}
