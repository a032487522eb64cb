import { around, type Incident, type Span } from "../../importers/outages/history.js";
import { subtractSpans } from "../../importers/outages/spans.js";
import { lengthOf, type Outage, type Track, totalOf, trackOf, within } from "./outages.js";

/**
 * Builds the track of a service whose state is known only in some spans. Returns undefined if none of them is in the
 * period.
 */
export function buildSampledTrack(
  period: Span,
  known: readonly Span[],
  incidents: readonly Incident[],
): Track | undefined {
  const inPeriod = within(period, known);
  if (inPeriod.length === 0) return undefined;
  const span = around(inPeriod);
  return { ...trackOf(span, incidents), gaps: subtractSpans([span], inPeriod) };
}

/** Adds up the time within a period in which the state of these tracks is known. */
export const sumKnownTime = (period: Span, tracks: readonly Track[]): number =>
  tracks.reduce((sum, track) => sum + totalOf(within(period, [track])) - totalOf(within(period, track.gaps ?? [])), 0);

/**
 * Restates a track on a clock that stops during its gaps, so that they count as neither up nor down. An outage on both
 * sides of a gap becomes one. An outage whose start or end was not observed is censored.
 */
export function removeGaps({ gaps, ...track }: Track): Track {
  if (!gaps) return track;
  const edges = new Set([track, ...gaps].flatMap(({ from, to }) => [from, to]));
  const outages: Outage[] = [];
  let [next, skipped] = [0, 0];
  for (const outage of track.outages) {
    for (; next < gaps.length && gaps[next]!.to <= outage.from; next++) skipped += lengthOf(gaps[next]!);
    const isCut = outage.isCut || edges.has(outage.from) || edges.has(outage.to);
    const moved = { ...outage, from: outage.from - skipped, to: outage.to - skipped, isCut };
    const last = outages.at(-1);
    if (last && isCut && last.to === moved.from) outages[outages.length - 1] = { ...moved, from: last.from };
    else outages.push(moved);
  }
  return { from: track.from, to: track.to - totalOf(gaps), outages };
}
