import { REQUEST_STREAM_REWARD_NAMES } from "../../cluster/faultInjection/servedLoadRewards.js";
import { sumBy } from "../../kernel/collections.js";
import type { RewardTrajectory } from "../../solvers/simulation/drill/faultInjectionSimulator.js";

/**
 * The capacity that a lane has for a while, read from the reward variables of a drill. A lane is one stream of
 * requests: to a service on its own node, or to a service that all nodes share.
 */
export interface RequestServingCapacity {
  /** The share of requests that reach a serving node. */
  readonly reached: number;
  /** The number of serving nodes. `speed` is their mean capacity, where a healthy node is 1. */
  readonly servers: number;
  readonly speed: number;
  /** The network delay in seconds. */
  readonly delay: number;
}

/** The load offered to a lane, and the capacity of a node. */
export interface RequestRateAndNodeCapacity {
  /** Requests per second. */
  readonly rate: number;
  /** The requests per second that one node can answer. */
  readonly perNode: number;
  /** The requests that one node handles at a time. */
  readonly concurrency: number;
  /** The seconds after which a waiting request times out; +Infinity if never. */
  readonly patience: number;
}

/** A period in which one lane's rates are constant and its backlog changes linearly. */
export interface FluidQueueSegment {
  readonly from: number;
  readonly to: number;
  /** Rates per second of requests offered, eventually served, and failed. */
  readonly offered: number;
  readonly served: number;
  readonly failed: number;
  /** The requests queued by overload, at the start and the end of the segment. */
  readonly backlog: readonly [number, number];
  readonly lane: RequestServingCapacity;
}

interface FlowStep {
  readonly segments: FluidQueueSegment[];
  /** The queued requests that fail immediately at the start, because their servers are gone. */
  readonly lost: number;
}

/**
 * Computes a lane's request flow over a period of constant capacity, with a fluid model of overload. The backlog grows
 * by the load above capacity and drains by the spare capacity. Requests that would wait longer than `patience` fail,
 * and all fail if no node serves.
 */
export function computeFluidQueueSegments(
  requests: RequestRateAndNodeCapacity,
  lane: RequestServingCapacity,
  from: number,
  to: number,
  waiting: number,
): FlowStep {
  const { rate, patience } = requests;
  const capacity = computeMaxRequestThroughput(requests, lane);
  const arriving = rate * lane.reached;
  const max = capacity > 0 ? capacity * patience : 0;
  const begin = Math.min(waiting, max);
  const growth = arriving - capacity;
  const segment = (a: number, b: number, refused: number, backlog: [number, number]): FluidQueueSegment => ({
    from: a,
    to: b,
    offered: rate,
    served: arriving - refused,
    failed: rate - arriving + refused,
    backlog,
    lane,
  });
  const lost = waiting - begin;
  if (capacity === 0) return { lost, segments: [segment(from, to, arriving, [0, 0])] };
  const limit = growth > 0 ? max : 0;
  const isMoving = growth !== 0 && begin !== limit;
  if (!isMoving) return { lost, segments: [segment(from, to, growth > 0 ? growth : 0, [begin, begin])] };
  const turn = from + (limit - begin) / growth;
  if (turn >= to) return { lost, segments: [segment(from, to, 0, [begin, begin + growth * (to - from)])] };
  const refused = growth > 0 ? growth : 0;
  return { lost, segments: [segment(from, turn, 0, [begin, limit]), segment(turn, to, refused, [limit, limit])] };
}

/** Returns the requests per second that a lane's nodes can answer together. */
export const computeMaxRequestThroughput = (
  { perNode }: RequestRateAndNodeCapacity,
  { servers, speed }: RequestServingCapacity,
): number => servers * speed * perNode;

/** All requests of one trial. */
export interface TrialRequestOutcomes {
  readonly segments: readonly FluidQueueSegment[];
  /** The total number of requests offered; `failed` is the total that failed. */
  readonly offered: number;
  readonly failed: number;
}

/** The first column of the lanes' reward variables in a row, and the number of lanes. */
export interface CapacityRewardColumnRange {
  readonly first: number;
  readonly count: number;
}

/** Computes the request flow of every lane over a trial. */
export function computeTrialRequestOutcomes(
  trajectory: RewardTrajectory,
  lanes: CapacityRewardColumnRange,
  requests: RequestRateAndNodeCapacity,
): TrialRequestOutcomes {
  const segments: FluidQueueSegment[] = [];
  let lost = 0;
  for (let lane = 0; lane < lanes.count; lane++)
    lost += traceLane(trajectory, lanes.first + REQUEST_STREAM_REWARD_NAMES.length * lane, requests, segments);
  return {
    segments,
    offered: integrateRequestRate(segments, "offered"),
    failed: lost + integrateRequestRate(segments, "failed"),
  };
}

/** Appends one lane's segments to `into`, and returns how many queued requests lost their servers. */
function traceLane(
  { times, rows, end }: RewardTrajectory,
  at: number,
  requests: RequestRateAndNodeCapacity,
  into: FluidQueueSegment[],
): number {
  let lost = 0;
  let waiting = 0;
  for (const [i, from] of times.entries()) {
    const to = times[i + 1] ?? end;
    if (to <= from) continue;
    const flowStep = computeFluidQueueSegments(requests, readLane(rows[i]!, at), from, to, waiting);
    lost += flowStep.lost;
    waiting = flowStep.segments.at(-1)!.backlog[1];
    into.push(...flowStep.segments);
  }
  return lost;
}

function readLane(row: Float64Array, at: number): RequestServingCapacity {
  const [reached = 0, servers = 0, speed = 0, delay = 0] = row.subarray(at, at + REQUEST_STREAM_REWARD_NAMES.length);
  return { reached, servers, speed, delay };
}

/** Integrates a request rate over the segments. */
export const integrateRequestRate = (segments: readonly FluidQueueSegment[], rate: "offered" | "failed"): number =>
  sumBy(segments, (segment) => segment[rate] * (segment.to - segment.from));
