import type { Cluster } from "../cluster.js";
import type { ClusterPart } from "../clusterPart.js";
import { fallShort, type LoadPeriods, type Shortfall } from "../demands/loadPeriods.js";
import type { Nodes } from "../node/nodes.js";
import { NO_ORIGIN, Role } from "../vocabulary.js";
import { type AtWork, attribute } from "./causes.js";
import type { Work } from "./work.js";

// Destructured into module constants so that the compiler can inline their values.
const { ACTIVE, IDLE, TAKING, MANUAL, STOPPED, CLAIMING, RIVAL, RECONCILING } = Role;

/** The cluster's work, in slots, and the rewards that measure the service its users get. */
export const service: ClusterPart = {
  name: "service",
  build: ({ plant, origins }) => ({
    groups: [
      { name: "origin", size: origins.length, fields: { slots: "label" } },
      { name: "slot", size: plant.slots, fields: { turn: "rank", origin: "value" } },
    ],
    fields: {
      whole: { tickets: "label", waiting: "label", halted: "label" },
      node: { unfinished: "value", sure: "value" },
    },
    levels: ["down", "serviceDown", "degraded", "served", "nodesUp", "slotsServed", "reached"],
    bind({ cluster, nodes, work, gates, view }) {
      const mayStray = plant.sites?.some(({ fails }) => fails?.redirect) ?? false;
      // Requests still go to a node that is cut off until the platform has detected that.
      const undetected = plant.membership?.handling ? view("cut", "undetected") : new Int32Array(1);
      const astray = () => undetected[0]! + (mayStray ? gates.slotsAstray() : 0);
      work.origin.fill(NO_ORIGIN);
      const own: Service = {
        cluster,
        nodes,
        work,
        gates,
        shares: Float64Array.from({ length: plant.slots + 1 }, (_, served) => served / plant.slots),
        least: Math.min(...cluster.needed),
        short: { time: 0, demand: 0 },
      };
      return {
        measure: (levels, from) => measure(own, astray(), levels, from),
        answers: { attribute: (seconds, sums, from) => attribute(own, seconds, sums, from) },
      };
    },
  }),
};

interface Service extends AtWork {
  /** The fraction of slots served, indexed by their number. It is precomputed to avoid a division after every event. */
  readonly shares: Float64Array;
  /** The number of slots below which the service is down even at the lowest load. */
  readonly least: number;
  /** Scratch space, overwritten on each use. */
  readonly short: Shortfall;
}

/**
 * Returns whether the service is down: fewer slots are served than are required, or than the minimum fraction of the
 * current demand needs.
 */
export const isOut = (cluster: Cluster, nodes: Nodes, work: Work): boolean =>
  !suffices(cluster, work, nodes.slotsIn[ACTIVE]!);

/** Returns whether this many served slots keep the service up at the current demand. */
export const suffices = ({ needed }: Cluster, { period }: Work, serving: number): boolean =>
  serving >= needed[period[0]!]!;

/**
 * Returns the fraction of requests that reach a serving node. A shared service spreads them over the slots believed to
 * be healthy. Requests are lost if they go to a node with an undetected failure, or to a lost site (`misrouted`, in
 * slots).
 */
function reachedShare({ slotsIn }: Nodes, astray: number): number {
  const serving = slotsIn[ACTIVE]!;
  return serving === 0 ? 0 : serving / (serving + slotsIn[Role.LOST]! + astray);
}

/** Returns the fraction of peak demand that is served: the requests that reach a node, up to the capacity. */
function servedShare({ plant }: Cluster, serving: number, reached: number): number {
  if (plant.load) return Math.min(reached, (serving * plant.load.capacityPerNode) / plant.load.demand);
  return Math.min(reached, serving / plant.need);
}

/** Returns the fraction of the demand that is served, which is 0 while the service is down. */
export function served(cluster: Cluster, nodes: Nodes, work: Work): number {
  const serving = nodes.slotsIn[ACTIVE]!;
  if (cluster.plant.hosting === "each") return serving / cluster.plant.slots;
  return isOut(cluster, nodes, work) ? 0 : servedShare(cluster, serving, reachedShare(nodes, 0));
}

/** Writes the service's rewards, in their declared order. */
function measure(own: Service, astray: number, levels: Float64Array, from: number): void {
  const { cluster, nodes, work } = own;
  const { plant, periods } = cluster;
  const { count } = nodes;
  const serving = nodes.slotsIn[ACTIVE]!;
  const share = own.shares[serving]!;
  levels[from + 4] =
    count[ACTIVE]! +
    count[IDLE]! +
    count[TAKING]! +
    count[MANUAL]! +
    count[STOPPED]! +
    count[CLAIMING]! +
    count[RIVAL]! +
    count[RECONCILING]!;
  levels[from + 5] = share;
  levels[from + 6] = 0;
  if (work.halted[0]! > 0) {
    levels[from] = 1;
    levels[from + 1] = 1;
    levels[from + 2] = 0;
    levels[from + 3] = 0;
    return;
  }
  const down = isOut(cluster, nodes, work);
  levels[from] = down ? 1 : 0;
  if (plant.hosting === "each") {
    levels[from + 1] = 1 - share;
    levels[from + 2] = !down && share < 1 ? 1 : 0;
    levels[from + 3] = share;
    levels[from + 6] = down ? 0 : 1;
    return;
  }
  const reached = reachedShare(nodes, astray);
  levels[from + 1] = levels[from]!;
  levels[from + 6] = serving < own.least ? 0 : reached;
  if (periods) return measureOverTime(own, periods, down ? 0 : reached, levels, from);
  const done = down ? 0 : servedShare(cluster, serving, reached);
  levels[from + 2] = !down && done < 1 ? 1 : 0;
  levels[from + 3] = done;
}

/**
 * Writes the rewards for varying demand, as means over the current period. Unserved demand is measured relative to the
 * mean demand, so an outage costs more in a busy hour.
 */
function measureOverTime(
  { cluster: { plant }, nodes, work, short }: Service,
  periods: LoadPeriods,
  reached: number,
  levels: Float64Array,
  from: number,
): void {
  const { capacityPerNode, demand } = plant.load!;
  fallShort(periods, work.period[0]!, reached, (nodes.slotsIn[ACTIVE]! * capacityPerNode) / demand, short);
  levels[from + 2] = reached > 0 ? short.time : 0;
  levels[from + 3] = 1 - short.demand;
}
