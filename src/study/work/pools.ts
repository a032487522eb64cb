import { atATime, type RequestsSpec } from "../../cluster/demands/requestsSection.js";
import type { LoadSpec } from "../../cluster/spec.js";
import { YEAR } from "../../input/units/time.js";
import { bisect } from "../../kernel/math/bisection.js";
import { log, log1p } from "../../kernel/math/maths.js";
import { sojourn } from "../../kernel/math/queue.js";
import type { Model } from "../../kernel/model.js";
import { exactly } from "../../kernel/statistics/estimates.js";
import { shareOfTime } from "../../kernel/statistics/shares/shareOfTime.js";
import type { Account } from "../../solvers/simulation/observers/account.js";
import { latencyOf } from "../requests/latency.js";
import type { DemandOver } from "./demandOver.js";

/** What serves together. */
export interface Pool {
  readonly slots: number;
  /** Slots that are lost with a node. */
  readonly lostAtOnce: number;
}

/** How long a pool is enough for a demand that grows by the same share each year, with all nodes and with one lost. */
export function enoughNodes(
  growth: number,
  { demand, capacityPerNode }: LoadSpec,
  { slots, lostAtOnce }: Pool,
): Account {
  const lasts = (servers: number) => {
    const room = (servers * capacityPerNode) / demand;
    return exactly(room <= 1 ? 0 : (YEAR * log(room)) / log1p(growth));
  };
  return {
    width: 0,
    open: false,
    begin() {},
    pass() {},
    figures: { enoughFor: lasts(slots), ...(slots > lostAtOnce && { enoughForOneLost: lasts(slots - lostAtOnce) }) },
  };
}

/**
 * The p99 latency, in seconds, of a steady M/M/c queue before so many servers alike, each of which answers `capacityPerNode` and works
 * on a request for `takes` seconds; +Infinity where the queue only grows.
 */
export function steadyP99(servers: number, takes: number, { demand, capacityPerNode }: LoadSpec): number {
  if (servers * capacityPerNode <= demand) return Number.POSITIVE_INFINITY;
  const lane = { reached: 1, servers, speed: 1, delay: 0 };
  const stretch = { from: 0, to: 1, offered: demand, served: demand, failed: 0, backlog: [0, 0] as const, lane };
  // Of several that share a node none may have as much as one request at a time.
  const concurrency = Math.max(1, atATime(capacityPerNode, takes));
  const server = { rate: demand, perNode: capacityPerNode, concurrency, patience: Number.POSITIVE_INFINITY };
  return latencyOf([stretch], server)?.p99 ?? Number.POSITIVE_INFINITY;
}

/** Of the requests to the same queue the share that takes longer than `within` seconds. */
function shareLater(servers: number, takes: number, { demand, capacityPerNode }: LoadSpec, within: number): number {
  const capacity = servers * capacityPerNode;
  if (capacity <= demand) return 1;
  const places = servers * Math.max(1, atATime(capacityPerNode, takes));
  return sojourn(places, capacity / places, demand).tail(within);
}

/** Seconds in which requests take longer than asked, or none is answered. */
const SLOW = 0;

/** Of 100 requests one may take longer. */
const MAY_BE_LATE = 0.01;

/**
 * What losing nodes does to requests that queue for them: failures last long beside a request, so that each number of nodes, and each
 * hour, has its steady queue. What is sent to a node that is gone and not yet missed is not answered.
 * @param load its capacity is that of one slot.
 */
export function latencyByNodes(
  spec: RequestsSpec,
  load: LoadSpec,
  demand: DemandOver,
  { slots, lostAtOnce }: Pool,
  model: Model,
): Account {
  const [reaches, placed] = ["reached", "slotsServed"].map((name) => model.levels.indexOf(name)) as [number, number];
  const { p99 } = spec;
  const known = new Map<number, number>();
  /** The share of the time in which more than one request of 100 takes longer than asked, by the levels of a moment. */
  const slow = (levels: Float64Array): number => {
    const reached = levels[reaches]!;
    if (p99 === undefined) return 0;
    if (reached === 0) return 1;
    const nodes = Math.round(levels[placed]! * slots);
    // Shares are at most one: each pair has a number of its own.
    const key = 2 * nodes + reached;
    const found = known.get(key) ?? demand.above(mostFor(p99, nodes, reached, spec, load));
    known.set(key, found);
    return found;
  };
  let row: Float64Array = new Float64Array(0);
  let at = 0;
  let start = 0;
  let end = 0;
  const withLost = (lost: number) => exactly(steadyP99(slots - lost * lostAtOnce, spec.takes, load));
  return {
    width: 1,
    open: false,
    begin(into, first, from, to) {
      [row, at, start, end] = [into, first, from, to];
    },
    pass(levels, from, to) {
      row[at + SLOW]! += slow(levels) * Math.max(0, Math.min(end, to) - Math.max(start, from));
    },
    solved: ({ mean }) => (p99 === undefined ? {} : { timeAboveLatency: exactly(mean(slow)) }),
    figures: {
      latencyP99: withLost(0),
      ...(slots > lostAtOnce && { latencyP99OneLost: withLost(1) }),
      ...(slots > 2 * lostAtOnce && { latencyP99TwoLost: withLost(2) }),
      ...(p99 !== undefined && {
        timeAboveLatency: ({ column, horizon, level }) => shareOfTime(column(SLOW), horizon, level),
      }),
    },
  };
}

const HALVINGS = 40;

/**
 * The greatest share of the demand of which so many nodes answer 99 of 100 requests as soon as is asked, where only a share `reached` of
 * them finds such a node; by halving, and 0 where there is none.
 */
function mostFor(p99: number, nodes: number, reached: number, { takes }: RequestsSpec, load: LoadSpec): number {
  const suits = (share: number) => {
    const late = shareLater(nodes, takes, { ...load, demand: share * reached * load.demand }, p99);
    return 1 - reached + reached * late <= MAY_BE_LATE;
  };
  if (suits(1)) return 1;
  return bisect([0, 1], (share) => !suits(share), { maxSteps: HALVINGS }).low;
}
