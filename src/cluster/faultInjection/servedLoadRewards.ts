import type { ClusterConfig } from "../clusterConfig.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeId } from "../ids.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { getServedDemandFraction } from "../service/serviceLevel.js";
import type { FaultInjectionExperiment } from "./injectedFault.js";

const { ACTIVE, LOST } = NodeRole;

/**
 * The reward variables that describe what requests encounter. A request stream goes to a service on its own
 * node or to a service that all nodes share. `reached`: the fraction that reaches a serving node. `servers`: the number
 * of serving nodes. `speed`: their mean capacity, where a healthy node is 1. `delay`: the mean added latency in
 * seconds.
 */
export const REQUEST_STREAM_REWARD_NAMES = ["reached", "servers", "speed", "delay"] as const;

export const countRequestStreams = ({ hosting, slots }: ClusterConfig): number => (hosting === "each" ? slots : 1);

/**
 * The reward variable for the load still served under an injected fault: the smaller of the service level and the
 * fraction of requests that arrive.
 */
export const SERVED_LOAD_REWARD_NAME = "carried";

interface ServedLoadContext extends ClusterMechanismContext {
  readonly experiment: FaultInjectionExperiment;
  readonly struck: Int32Array;
  /** The state of each pod position and the slot in it. A node without pod positions counts as one. */
  readonly state: Int32Array;
  readonly slotOf: Int32Array;
  /**
   * A single cell: the number of nodes that are cut off but still get requests, because the platform has not detected
   * the partition.
   */
  readonly undetected: Int32Array;
}

/** Measures how much of the demand a cluster carries during an experiment. */
export const servedLoadRewardsMechanism: ClusterMechanism = {
  name: "lanes",
  build({ config }) {
    const { experiment } = config;
    if (!experiment) return undefined;
    return {
      rewards: [SERVED_LOAD_REWARD_NAME, ...listRewardNames(config)],
      bind(context) {
        const { view, nodes } = context;
        const held =
          config.room === undefined
            ? { state: nodes.role, slotOf: nodes.slotOf }
            : { state: view("place", "state"), slotOf: view("place", "slot") };
        const undetected = config.membership?.handling ? view("cut", "undetected") : new Int32Array(1);
        const self: ServedLoadContext = { ...held, undetected, experiment, struck: view("struck", "on"), ...context };
        return { measure: (rewards, from) => measure(self, rewards, from) };
      },
    };
  },
};

/** Returns the reward names: "lane 0 reached" and so on. */
function listRewardNames(config: ClusterConfig): string[] {
  const names = Array.from({ length: countRequestStreams(config) }, (_, stream) =>
    REQUEST_STREAM_REWARD_NAMES.map((name) => `lane ${stream} ${name}`),
  );
  return names.flat();
}

function measure(self: ServedLoadContext, rewards: Float64Array, from: number): void {
  const { cluster, nodes, work } = self;
  measureRequestStreams(self, rewards, from + 1);
  let reached = 0;
  for (let at = from + 1; at < rewards.length; at += REQUEST_STREAM_REWARD_NAMES.length) reached += rewards[at]!;
  rewards[from] = Math.min(
    getServedDemandFraction(cluster, nodes, work),
    reached / countRequestStreams(cluster.config),
  );
}

function measureRequestStreams(self: ServedLoadContext, rewards: Float64Array, from: number): void {
  const { cluster, state, slotOf } = self;
  const { room = 1 } = cluster.config;
  const isShared = cluster.config.hosting === "shared";
  let routed = self.undetected[0]!;
  rewards.fill(0, from);
  for (let position = 0; position < state.length; position++) {
    const role = state[position];
    const slot = slotOf[position]!;
    // A load balancer keeps sending requests to a node whose failure it has not detected.
    if (role === ACTIVE || (role === LOST && slot >= 0)) routed++;
    if (role === ACTIVE)
      addNode(
        self,
        Math.floor(position / room),
        rewards,
        isShared ? from : from + REQUEST_STREAM_REWARD_NAMES.length * slot,
      );
  }
  if (isShared) average(rewards, from, routed);
}

/** Adds a serving node to its request stream. */
function addNode(
  { experiment, struck, cluster }: ServedLoadContext,
  node: NodeId,
  rewards: Float64Array,
  at: number,
): void {
  let passRate = 1;
  let power = 1;
  let late = 0;
  for (const [index, { loss, speed, delay }] of experiment.strikes.entries()) {
    if (struck[index * cluster.nodes + node] === 0) continue;
    passRate *= 1 - loss;
    power *= speed;
    late += delay;
  }
  rewards[at]! += passRate;
  rewards[at + 1]! += 1;
  rewards[at + 2]! += power;
  rewards[at + 3]! += late;
}

/** Converts a request stream's sums to averages, over the nodes that receive requests or over those that serve. */
function average(rewards: Float64Array, at: number, routed: number): void {
  const servers = rewards[at + 1]!;
  if (servers === 0) return;
  rewards[at]! /= routed;
  rewards[at + 2]! /= servers;
  rewards[at + 3]! /= servers;
}
