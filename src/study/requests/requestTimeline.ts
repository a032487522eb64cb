import { sumBy } from "../../kernel/collections.js";
import type { RequestOutcomeRateInterval } from "../../results/drillResult.js";
import type { FluidQueueSegment, RequestRateAndNodeCapacity } from "./fluidQueue.js";
import { computeRequestLatency, type LatencyStats } from "./latency.js";

/** Merges the requests of all lanes into one timeline, with a span from each change in any lane to the next. */
export function buildRequestTimeline(
  segments: readonly FluidQueueSegment[],
  requests: RequestRateAndNodeCapacity,
): RequestOutcomeRateInterval[] {
  const times = [...new Set(segments.flatMap(listBreakpoints))].sort((a, b) => a - b);
  return times.slice(1).flatMap((to, i): RequestOutcomeRateInterval[] => {
    const from = times[i]!;
    const parts = clipFluidQueueSegments(segments, from, to);
    const latency = computeLatencyIfCapacityKnown(parts, requests);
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

const BACKLOG_SUBDIVISIONS = 12;

/** Lists a segment's ends, plus intermediate times while its backlog changes so that the change is visible. */
function listBreakpoints({ from, to, backlog }: FluidQueueSegment): number[] {
  if (backlog[0] === backlog[1]) return [from, to];
  return [
    ...Array.from({ length: BACKLOG_SUBDIVISIONS }, (_, i) => from + ((to - from) * i) / BACKLOG_SUBDIVISIONS),
    to,
  ];
}

/** Checks whether node capacity is specified. Without it, latency cannot be computed. */
const isNodeCapacitySpecified = ({ perNode }: RequestRateAndNodeCapacity): boolean => perNode < UNLIMITED_NODE_CAPACITY;

/** The requests per second of a node whose capacity is not specified. */
export const UNLIMITED_NODE_CAPACITY = 1e300;

/** Returns the part of a segment that lies between two times. */
function clipFluidQueueSegment(segment: FluidQueueSegment, from: number, to: number): FluidQueueSegment {
  const { backlog } = segment;
  const begin = Math.max(from, segment.from);
  const end = Math.min(to, segment.to);
  const slope = (backlog[1] - backlog[0]) / (segment.to - segment.from);
  const at = (time: number) => backlog[0] + slope * (time - segment.from);
  return { ...segment, from: begin, to: end, backlog: [at(begin), at(end)] };
}

/** Returns the parts of the segments that lie between two times. */
export const clipFluidQueueSegments = (
  segments: readonly FluidQueueSegment[],
  from: number,
  to: number,
): FluidQueueSegment[] =>
  segments
    .filter((segment) => segment.from < to && segment.to > from)
    .map((segment) => clipFluidQueueSegment(segment, from, to));

/** Computes the request latency over the segments, if node capacity is specified. */
export const computeLatencyIfCapacityKnown = (
  segments: readonly FluidQueueSegment[],
  requests: RequestRateAndNodeCapacity,
): LatencyStats | null => (isNodeCapacitySpecified(requests) ? computeRequestLatency(segments, requests) : null);
