import { enclosingTimeSpan, type OutageIncident, type TimeSpan } from "../../importers/outages/historyTypes.js";
import { subtractTimeSpans } from "../../importers/outages/timeSpans.js";
import {
  clipSpansToPeriod,
  mergeIncidentsIntoTimeline,
  type ObservedOutage,
  type OutageTimeline,
  sumTimeSpanDurations,
  timeSpanDuration,
} from "./outageTimelines.js";

/**
 * Builds the timeline of a service whose state is known only in some spans. Returns undefined if none of them is in the
 * period.
 */
export function buildOutageTimelineWithGaps(
  period: TimeSpan,
  known: readonly TimeSpan[],
  incidents: readonly OutageIncident[],
): OutageTimeline | undefined {
  const inPeriod = clipSpansToPeriod(period, known);
  if (inPeriod.length === 0) return undefined;
  const span = enclosingTimeSpan(inPeriod);
  return { ...mergeIncidentsIntoTimeline(span, incidents), gaps: subtractTimeSpans([span], inPeriod) };
}

/** Adds up the time within a period in which the state of these timelines is known. */
export const sumObservedServiceTime = (period: TimeSpan, timelines: readonly OutageTimeline[]): number =>
  timelines.reduce(
    (sum, timeline) =>
      sum +
      sumTimeSpanDurations(clipSpansToPeriod(period, [timeline])) -
      sumTimeSpanDurations(clipSpansToPeriod(period, timeline.gaps ?? [])),
    0,
  );

/**
 * Restates a timeline on a clock that stops during its gaps, so that they count as neither up nor down. An outage on
 * both sides of a gap becomes one. An outage whose start or end was not observed is censored.
 */
export function removeUnobservedGaps({ gaps, ...timeline }: OutageTimeline): OutageTimeline {
  if (!gaps) return timeline;
  const edges = new Set([timeline, ...gaps].flatMap(({ from, to }) => [from, to]));
  const outages: ObservedOutage[] = [];
  let next = 0;
  let skipped = 0;
  for (const outage of timeline.outages) {
    for (; next < gaps.length && gaps[next]!.to <= outage.from; next++) skipped += timeSpanDuration(gaps[next]!);
    const isCensored = outage.isCensored || edges.has(outage.from) || edges.has(outage.to);
    const moved = { ...outage, from: outage.from - skipped, to: outage.to - skipped, isCensored };
    const last = outages.at(-1);
    if (last && isCensored && last.to === moved.from) outages[outages.length - 1] = { ...moved, from: last.from };
    else outages.push(moved);
  }
  return { from: timeline.from, to: timeline.to - sumTimeSpanDurations(gaps), outages };
}
