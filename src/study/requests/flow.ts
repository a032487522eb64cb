import { LANE } from "../../cluster/faultInjection/lanes.js";
import { sumBy } from "../../kernel/collections.js";
import type { Trajectory } from "../../solvers/simulation/drill/drill.js";

/** The capacity that a request lane has for a while, read from the reward variables of a drill. */
export interface Lane {
  /** The share of requests that reach a serving node. */
  readonly reached: number;
  /** The number of serving nodes. `speed` is their mean capacity, where a healthy node is 1. */
  readonly servers: number;
  readonly speed: number;
  /** The network delay in seconds. */
  readonly delay: number;
}

/** The load offered to a lane, and the capacity of a node. */
export interface Requests {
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
export interface Stretch {
  readonly from: number;
  readonly to: number;
  /** Rates per second of requests offered, eventually served, and failed. */
  readonly offered: number;
  readonly served: number;
  readonly failed: number;
  /** The requests queued by overload, at the start and the end of the segment. */
  readonly backlog: readonly [number, number];
  readonly lane: Lane;
}

interface Pieces {
  readonly stretches: Stretch[];
  /** The queued requests that fail immediately at the start, because their servers are gone. */
  readonly lost: number;
}

/**
 * Computes a lane's request flow over a period of constant capacity, with a fluid model of overload. The backlog grows
 * by the load above capacity and drains by the spare capacity. Requests that would wait longer than `patience` fail,
 * and all fail if no node serves.
 */
export function flow(requests: Requests, lane: Lane, from: number, to: number, waiting: number): Pieces {
  const { rate, patience } = requests;
  const capacity = capacityOf(requests, lane);
  const arriving = rate * lane.reached;
  const most = capacity > 0 ? capacity * patience : 0;
  const begin = Math.min(waiting, most);
  const growth = arriving - capacity;
  const stretch = (a: number, b: number, refused: number, backlog: [number, number]): Stretch => ({
    from: a,
    to: b,
    offered: rate,
    served: arriving - refused,
    failed: rate - arriving + refused,
    backlog,
    lane,
  });
  const lost = waiting - begin;
  if (capacity === 0) return { lost, stretches: [stretch(from, to, arriving, [0, 0])] };
  const limit = growth > 0 ? most : 0;
  const isMoving = growth !== 0 && begin !== limit;
  if (!isMoving) return { lost, stretches: [stretch(from, to, growth > 0 ? growth : 0, [begin, begin])] };
  const turn = from + (limit - begin) / growth;
  if (turn >= to) return { lost, stretches: [stretch(from, to, 0, [begin, begin + growth * (to - from)])] };
  const refused = growth > 0 ? growth : 0;
  return { lost, stretches: [stretch(from, turn, 0, [begin, limit]), stretch(turn, to, refused, [limit, limit])] };
}

/** Returns the requests per second that a lane's nodes can answer together. */
export const capacityOf = ({ perNode }: Requests, { servers, speed }: Lane): number => servers * speed * perNode;

/** All requests of one trial. */
export interface Served {
  readonly stretches: readonly Stretch[];
  /** The total number of requests offered; `failed` is the total that failed. */
  readonly offered: number;
  readonly failed: number;
}

/** The first column of the lanes' reward variables in a row, and the number of lanes. */
export interface LanePlace {
  readonly first: number;
  readonly count: number;
}

/** Computes the request flow of every lane over a trial. */
export function servedIn(trajectory: Trajectory, lanes: LanePlace, requests: Requests): Served {
  const stretches: Stretch[] = [];
  let lost = 0;
  for (let lane = 0; lane < lanes.count; lane++)
    lost += follow(trajectory, lanes.first + LANE.length * lane, requests, stretches);
  return { stretches, offered: countRequests(stretches, "offered"), failed: lost + countRequests(stretches, "failed") };
}

/** Appends one lane's segments to `into`, and returns how many queued requests lost their servers. */
function follow({ times, rows, end }: Trajectory, at: number, requests: Requests, into: Stretch[]): number {
  let lost = 0;
  let waiting = 0;
  for (const [i, from] of times.entries()) {
    const to = times[i + 1] ?? end;
    if (to <= from) continue;
    const pieces = flow(requests, laneAt(rows[i]!, at), from, to, waiting);
    lost += pieces.lost;
    waiting = pieces.stretches.at(-1)!.backlog[1];
    into.push(...pieces.stretches);
  }
  return lost;
}

function laneAt(row: Float64Array, at: number): Lane {
  const [reached = 0, servers = 0, speed = 0, delay = 0] = row.subarray(at, at + LANE.length);
  return { reached, servers, speed, delay };
}

/** Integrates a request rate over the stretches. */
export const countRequests = (stretches: readonly Stretch[], rate: "offered" | "failed"): number =>
  sumBy(stretches, (stretch) => stretch[rate] * (stretch.to - stretch.from));
