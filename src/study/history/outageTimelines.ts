import type { OutageIncident, TimeSpan } from "../../importers/outages/historyTypes.js";
import { toLabelComparisonKey } from "../../importers/outages/normalizeLabels.js";
import { groupBy } from "../../kernel/collections.js";
import {
  INCIDENT_CAUSE_PATTERNS,
  type IncidentCausePattern,
  MAINTENANCE_CAUSE_PATTERN,
} from "./incidentCausePatterns.js";

export interface ObservedOutage extends TimeSpan {
  /** True if the period cuts the outage off at either end. */
  readonly isCensored: boolean;
  readonly isOpen: boolean;
  /** The cause of its longest incident. */
  readonly cause: IncidentCausePattern | undefined;
  /** That cause in the words of its file. */
  readonly statedCause?: string | undefined;
}

/** The outages of one service, or of the whole system, over the time that it was observed. */
export interface OutageTimeline extends TimeSpan {
  /** The outages in time order, without overlaps. */
  readonly outages: readonly ObservedOutage[];
  /** For a sampled service: the spans in which its state is unknown, until `removeUnobservedGaps` removes them. */
  readonly gaps?: readonly TimeSpan[];
}

export const timeSpanDuration = ({ from, to }: TimeSpan): number => to - from;
export const sumTimeSpanDurations = (spans: readonly TimeSpan[]): number =>
  spans.reduce((sum, span) => sum + timeSpanDuration(span), 0);

/** Clips spans to a period, dropping those outside it. */
export const clipSpansToPeriod = <One extends TimeSpan>(period: TimeSpan, spans: readonly One[]): One[] =>
  spans
    .filter(({ from, to }) =>
      from === to ? from >= period.from && to <= period.to : from < period.to && to > period.from,
    )
    .map((span) => ({ ...span, from: Math.max(span.from, period.from), to: Math.min(span.to, period.to) }));

/** Builds a timeline from incidents. Incidents that overlap or touch merge into one outage. */
export function mergeIncidentsIntoTimeline(period: TimeSpan, incidents: readonly OutageIncident[]): OutageTimeline {
  const merged: { from: number; to: number; isOpen: boolean; longest: OutageIncident }[] = [];
  for (const incident of incidents.toSorted((a, b) => a.from - b.from)) {
    const { from, to, isOpen } = incident;
    const last = merged.at(-1);
    if (last && from <= last.to) {
      last.to = Math.max(last.to, to);
      last.isOpen ||= isOpen;
      if (timeSpanDuration(incident) > timeSpanDuration(last.longest)) last.longest = incident;
    } else merged.push({ from, to, isOpen, longest: incident });
  }
  const outages = merged.map(
    ({ from, to, isOpen, longest: { isPlanned, statedCause, causeText: description = "" } }) => ({
      from,
      to,
      statedCause,
      isOpen: isOpen || to > period.to,
      isCensored: isOpen || to > period.to || from < period.from,
      cause: isPlanned
        ? MAINTENANCE_CAUSE_PATTERN
        : INCIDENT_CAUSE_PATTERNS.find((cause) => cause.pattern.test(description)),
    }),
  );
  return { ...period, outages: clipSpansToPeriod(period, outages) };
}

export const tallyOutageCountAndDowntime = (outages: readonly TimeSpan[]) => ({
  outages: outages.length,
  downtime: sumTimeSpanDurations(outages),
});

const OTHER_CAUSE = "other or not stated";

/**
 * Tallies all outages by the cause that their file states, or else by the one that its keywords show. The most downtime comes
 * first, and the outages without a cause last. The list is empty if none has a cause.
 */
export function tallyAllCauses(outages: readonly ObservedOutage[]) {
  const nameCause = ({ statedCause, cause }: ObservedOutage): string => statedCause ?? cause?.name ?? OTHER_CAUSE;
  const tallies = [...groupBy(outages, (outage) => toLabelComparisonKey(nameCause(outage))).values()]
    .map((same) => ({ cause: nameCause(same[0]), ...tallyOutageCountAndDowntime(same) }))
    .sort((a, b) => Number(a.cause === OTHER_CAUSE) - Number(b.cause === OTHER_CAUSE) || b.downtime - a.downtime);
  return tallies[0]?.cause === OTHER_CAUSE ? [] : tallies;
}

/** Tallies outages by their named cause, most downtime first. */
export const tallyOutagesByCause = (outages: readonly ObservedOutage[]) =>
  INCIDENT_CAUSE_PATTERNS.map((cause) => ({
    cause,
    ...tallyOutageCountAndDowntime(outages.filter((tally) => tally.cause === cause)),
  }))
    .filter((tally) => tally.outages > 0)
    .sort((a, b) => b.downtime - a.downtime);
