import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { NodeId } from "../ids.js";
import type { Plant } from "../plant.js";
import { Role } from "../vocabulary.js";
import { served } from "../work/service.js";
import type { Experiment } from "./strike.js";

const { ACTIVE, LOST } = Role;

/**
 * The reward variables that describe what requests encounter. A lane is one request stream, to a service on its own
 * node or to a service that all nodes share. `reached`: the fraction that reaches a serving node. `servers`: the number
 * of serving nodes. `speed`: their mean capacity, where a healthy node is 1. `delay`: the mean added latency in
 * seconds.
 */
export const LANE = ["reached", "servers", "speed", "delay"] as const;

export const laneCount = ({ hosting, slots }: Plant): number => (hosting === "each" ? slots : 1);

/**
 * The reward variable for the load still served under an injected fault: the smaller of the service level and the
 * fraction of requests that arrive.
 */
export const CARRIED = "carried";

interface Lanes extends ClusterBench {
  readonly experiment: Experiment;
  readonly struck: Int32Array;
  /** The state of each pod berth and the slot in it. A node without berths counts as one. */
  readonly doing: Int32Array;
  readonly slotOf: Int32Array;
  /**
   * A single cell: the number of nodes that are cut off but still get requests, because the platform has not detected
   * the cut.
   */
  readonly undetected: Int32Array;
}

/** Measures how much of the demand a cluster carries during an experiment. */
export const lanes: ClusterPart = {
  name: "lanes",
  build({ plant }) {
    const { experiment } = plant;
    if (!experiment) return undefined;
    return {
      levels: [CARRIED, ...levelsOf(plant)],
      bind(bench) {
        const { view, nodes } = bench;
        const held =
          plant.room === undefined
            ? { doing: nodes.role, slotOf: nodes.slotOf }
            : { doing: view("place", "state"), slotOf: view("place", "slot") };
        const undetected = plant.membership?.handling ? view("cut", "undetected") : new Int32Array(1);
        const own: Lanes = { ...held, undetected, experiment, struck: view("struck", "on"), ...bench };
        return { measure: (levels, from) => measure(own, levels, from) };
      },
    };
  },
};

/** Returns the reward names: "lane 0 reached" and so on. */
function levelsOf(plant: Plant): string[] {
  const names = Array.from({ length: laneCount(plant) }, (_, lane) => LANE.map((level) => `lane ${lane} ${level}`));
  return names.flat();
}

function measure(own: Lanes, levels: Float64Array, from: number): void {
  const { cluster, nodes, work } = own;
  measureLanes(own, levels, from + 1);
  let reached = 0;
  for (let at = from + 1; at < levels.length; at += LANE.length) reached += levels[at]!;
  levels[from] = Math.min(served(cluster, nodes, work), reached / laneCount(cluster.plant));
}

function measureLanes(own: Lanes, levels: Float64Array, from: number): void {
  const { cluster, doing, slotOf } = own;
  const { room = 1 } = cluster.plant;
  const isShared = cluster.plant.hosting === "shared";
  let routed = own.undetected[0]!;
  levels.fill(0, from);
  for (let place = 0; place < doing.length; place++) {
    const role = doing[place];
    const slot = slotOf[place]!;
    // A load balancer keeps sending requests to a node whose failure it has not detected.
    if (role === ACTIVE || (role === LOST && slot >= 0)) routed++;
    if (role === ACTIVE) addNode(own, Math.floor(place / room), levels, isShared ? from : from + LANE.length * slot);
  }
  if (isShared) average(levels, from, routed);
}

/** Adds a serving node to its lane. */
function addNode({ experiment, struck, cluster }: Lanes, node: NodeId, levels: Float64Array, at: number): void {
  let kept = 1;
  let power = 1;
  let late = 0;
  for (const [strike, { loss, speed, delay }] of experiment.strikes.entries()) {
    if (struck[strike * cluster.nodes + node] === 0) continue;
    kept *= 1 - loss;
    power *= speed;
    late += delay;
  }
  levels[at]! += kept;
  levels[at + 1]! += 1;
  levels[at + 2]! += power;
  levels[at + 3]! += late;
}

/** Converts a lane's sums to averages, over the nodes that receive requests or over those that serve. */
function average(levels: Float64Array, at: number, routed: number): void {
  const servers = levels[at + 1]!;
  if (servers === 0) return;
  levels[at]! /= routed;
  levels[at + 2]! /= servers;
  levels[at + 3]! /= servers;
}
