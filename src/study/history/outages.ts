import type { Incident, Span } from "../../importers/outages/history.js";
import { CAUSES, type Cause, PLANNED_WORK } from "./causes.js";

export interface Outage extends Span {
  /** True if the period cuts the outage off at either end. */
  readonly isCut: boolean;
  readonly isOpen: boolean;
  /** The cause of its longest incident. */
  readonly cause: Cause | undefined;
}

/** The outages of one service, or of the whole system, over the time that it was observed. */
export interface Track extends Span {
  /** The outages in time order, without overlaps. */
  readonly outages: readonly Outage[];
  /** For a sampled service: the spans in which its state is unknown, until `removeUnobservedGaps` removes them. */
  readonly gaps?: readonly Span[];
}

export const lengthOf = ({ from, to }: Span): number => to - from;
export const totalOf = (spans: readonly Span[]): number => spans.reduce((sum, span) => sum + lengthOf(span), 0);

/** Clips spans to a period, dropping those outside it. */
export const within = <One extends Span>(period: Span, spans: readonly One[]): One[] =>
  spans
    .filter(({ from, to }) =>
      from === to ? from >= period.from && to <= period.to : from < period.to && to > period.from,
    )
    .map((span) => ({ ...span, from: Math.max(span.from, period.from), to: Math.min(span.to, period.to) }));

/** Builds a track from incidents. Incidents that overlap or touch merge into one outage. */
export function trackOf(period: Span, incidents: readonly Incident[]): Track {
  const joined: { from: number; to: number; isOpen: boolean; longest: Incident }[] = [];
  for (const incident of incidents.toSorted((a, b) => a.from - b.from)) {
    const { from, to, isOpen } = incident;
    const last = joined.at(-1);
    if (last && from <= last.to) {
      last.to = Math.max(last.to, to);
      last.isOpen ||= isOpen;
      if (lengthOf(incident) > lengthOf(last.longest)) last.longest = incident;
    } else joined.push({ from, to, isOpen, longest: incident });
  }
  const outages = joined.map(({ from, to, isOpen, longest: { isPlanned, words = "" } }) => ({
    from,
    to,
    isOpen: isOpen || to > period.to,
    isCut: isOpen || to > period.to || from < period.from,
    cause: isPlanned ? PLANNED_WORK : CAUSES.find((cause) => cause.words.test(words)),
  }));
  return { ...period, outages: within(period, outages) };
}

export const tallyOf = (outages: readonly Span[]) => ({ outages: outages.length, downtime: totalOf(outages) });

/** Tallies outages by their named cause, most downtime first. */
export const byCause = (outages: readonly Outage[]) =>
  CAUSES.map((cause) => ({ cause, ...tallyOf(outages.filter((one) => one.cause === cause)) }))
    .filter((one) => one.outages > 0)
    .sort((a, b) => b.downtime - a.downtime);
