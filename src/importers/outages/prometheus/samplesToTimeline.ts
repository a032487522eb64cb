import { HOUR } from "../../../input/units/timeConstants.js";
import type { MetricSeries, OutageIncident, TimeSpan } from "../historyTypes.js";
import { appendOrExtendTimeSpan } from "../timeSpans.js";

/** When the state of one series is known, and when it was down. Both lists are in time order. */
export interface SeriesUpDownTimeline {
  readonly labels: ReadonlyMap<string, string>;
  readonly known: readonly TimeSpan[];
  readonly down: readonly Pick<OutageIncident, "from" | "to" | "hasTimeOfDay">[];
}

/** A sample within this many steps of the previous one leaves no gap, because scrapes are not perfectly regular. */
const MAX_LATENESS = 1.5;

/**
 * Finds the time between samples: the step of a range query, or else the median scrape interval. Returns undefined for
 * a single sample.
 */
export function findSampleInterval({ times }: MetricSeries): number | undefined {
  const intervals = times.slice(1).map((time, i) => time - times[i]!);
  const [shortest] = intervals.sort((a, b) => a - b);
  if (shortest === undefined) return undefined;
  const isGrid = intervals.every(
    (interval) => Math.abs(interval - Math.round(interval / shortest) * shortest) < shortest / 100,
  );
  // An interval that occurs only once among many comes from a server restart, even if it divides the others.
  const isRare = intervals.length > 20 && intervals[1]! > MAX_LATENESS * shortest;
  return isGrid && !isRare ? shortest : intervals[(intervals.length - 1) >> 1]!;
}

/**
 * Converts samples to time spans. A state of 0 or 1 holds for one step from its timestamp. A ratio describes the step
 * that ends at its timestamp, which counts as down for the fraction 1 − ratio. Steps without a number are unknown.
 *
 * If a target stops without a staleness marker, a range query repeats its last sample for five minutes. Those repeats
 * cannot be told from real samples, so they count as observed. Raw samples, as from `up[7d]`, have no such error.
 */
export function buildSeriesUpDownTimeline(
  { labels, times, values }: MetricSeries,
  step: number,
  isRatio: boolean,
): SeriesUpDownTimeline {
  const known: TimeSpan[] = [];
  const down: SeriesUpDownTimeline["down"][number][] = [];
  const isFollowed = (i: number): boolean => times[i + 1]! - times[i]! <= MAX_LATENESS * step;
  for (const [i, time] of times.entries()) {
    const value = values[i]!;
    if (Number.isNaN(value)) continue;
    const { from, to } = isRatio
      ? { from: isFollowed(i - 1) ? times[i - 1]! : time - step, to: time }
      : { from: time, to: isFollowed(i) ? times[i + 1]! : time + step };
    appendOrExtendTimeSpan(known, { from, to });
    const lost = (1 - value) * (to - from);
    // The downtime is placed at the end of its step if it leads into an outage in the next step, and otherwise at the
    // start.
    const next = isFollowed(i) ? values[i + 1]! : 1;
    const leadsOn = next === 0 || (next < 1 && down.at(-1)?.to !== from && !(values[i - 1]! < 1));
    const span = value === 0 ? { from, to } : leadsOn ? { from: to - lost, to } : { from, to: from + lost };
    if (span.to > span.from) appendOrExtendTimeSpan(down, { ...span, hasTimeOfDay: value === 0 || step <= HOUR });
  }
  return { labels, known, down };
}
