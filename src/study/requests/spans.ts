import { sumBy } from "../../kernel/collections.js";
import type { RequestsSpan } from "../../results/drill.js";
import type { Requests, Stretch } from "./flow.js";
import { type Latency, latencyOf } from "./latency.js";

/** Merges the requests of all lanes into one timeline, with a span from each change in any lane to the next. */
export function requestsOver(stretches: readonly Stretch[], requests: Requests): RequestsSpan[] {
  const times = [...new Set(stretches.flatMap(cuts))].sort((a, b) => a - b);
  return times.slice(1).flatMap((to, i): RequestsSpan[] => {
    const from = times[i]!;
    const parts = within(stretches, from, to);
    const latency = latencyIn(parts, requests);
    return [
      {
        from,
        to,
        offered: sumBy(parts, ({ offered }) => offered),
        served: sumBy(parts, ({ served }) => served),
        failed: sumBy(parts, ({ failed }) => failed),
        queued: sumBy(parts, ({ backlog }) => backlog[1]),
        latency: latency && { mean: latency.mean, p99: latency.p99 },
      },
    ];
  });
}

const PIECES = 12;

/** Lists a segment's ends, plus intermediate times while its backlog changes so that the change is visible. */
function cuts({ from, to, backlog }: Stretch): number[] {
  if (backlog[0] === backlog[1]) return [from, to];
  return [...Array.from({ length: PIECES }, (_, i) => from + ((to - from) * i) / PIECES), to];
}

/** Checks whether node capacity is specified. Without it, latency cannot be computed. */
const hasCapacity = ({ perNode }: Requests): boolean => perNode < UNLIMITED;

/** The requests per second of a node whose capacity is not specified. */
export const UNLIMITED = 1e300;

/** Returns the part of a segment that lies between two times. */
function clipped(stretch: Stretch, from: number, to: number): Stretch {
  const { backlog } = stretch;
  const begin = Math.max(from, stretch.from);
  const end = Math.min(to, stretch.to);
  const slope = (backlog[1] - backlog[0]) / (stretch.to - stretch.from);
  const at = (time: number) => backlog[0] + slope * (time - stretch.from);
  return { ...stretch, from: begin, to: end, backlog: [at(begin), at(end)] };
}

export const within = (stretches: readonly Stretch[], from: number, to: number): Stretch[] =>
  stretches.filter((one) => one.from < to && one.to > from).map((one) => clipped(one, from, to));

export const latencyIn = (stretches: readonly Stretch[], requests: Requests): Latency | null =>
  hasCapacity(requests) ? latencyOf(stretches, requests) : null;
