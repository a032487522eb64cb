import { range } from "../../kernel/collections.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import type { ClusterConfig } from "../clusterConfig.js";
import type { ClusterMechanism } from "../clusterMechanism.js";
import type { NodeId } from "../ids.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { getServedDemandFraction, servedSlotsMeetDemand } from "../service/serviceLevel.js";
import {
  createFaultInjectionView,
  getDeliveryRate,
  getNodeDelay,
  getNodeSpeed,
  hasFaultOfKind,
} from "./faultInjectionContext.js";
import { createWritePace, isElectionRunning, updateWritePace, type WritePaceContext } from "./writePace.js";
import { bindWriterRewards, WRITER_REWARD_NAMES } from "./writerRewards.js";

const { ACTIVE, LOST } = NodeRole;

/**
 * A request stream goes to a service on its own node, or to a service that all nodes share.
 * @returns how many a cluster has.
 */
export const countRequestStreams = ({ hosting, slots }: ClusterConfig): number => (hosting === "each" ? slots : 1);

/** The reward variable for the fraction of requests that reach a serving node. */
export const REACHED_REWARD_NAME = "requests reached";

/**
 * The reward variable for the number of nodes that are out of reach but still get requests. With `measuresBackends` it
 * is followed by `BACKEND_REWARD_NAMES` for each node, or for each position of a pod.
 */
export const CUT_OFF_REWARD_NAME = "backends cut off";

/**
 * `stream`: 1 more than the request stream that is sent to the backend, or 0 if it is out of rotation. `running`: 1 if
 * its process has started and still exists. `delivery`: the fraction of its requests that it accepts. `speed`: its
 * capacity, where a healthy node is 1 and a frozen one 0. `delay`: the added latency in seconds.
 */
export const BACKEND_REWARD_NAMES = ["stream", "running", "delivery", "speed", "delay"] as const;

/**
 * The reward variable for the load still served under an injected fault: the smaller of the service level and the
 * fraction of requests that arrive.
 */
export const SERVED_LOAD_REWARD_NAME = "carried";

interface ServedLoadContext extends WritePaceContext {
  /** The state of each pod position and the slot in it. A node without pod positions counts as one. */
  readonly state: Int32Array;
  readonly slotOf: Int32Array;
  /**
   * A single cell: the number of nodes that are cut off but still get requests, because the platform has not detected
   * the partition.
   */
  readonly undetected: Int32Array;
  /** Scratch space: for each request stream, the sum of the shares of their requests that its nodes accept. */
  readonly reached: Float64Array;
  /** Whether any fault of the experiment keeps requests from a node that still serves. */
  readonly dropsRequests: boolean;
}

/** Measures how much of the demand a cluster carries during an experiment. */
export const servedLoadRewardsMechanism: ClusterMechanism = {
  name: "lanes",
  build({ config, nodes: nodeCount }) {
    const { experiment } = config;
    if (!experiment) return undefined;
    return {
      rewards: [
        ...WRITER_REWARD_NAMES,
        SERVED_LOAD_REWARD_NAME,
        REACHED_REWARD_NAME,
        CUT_OFF_REWARD_NAME,
        ...(experiment.measuresBackends ? listBackendRewardNames(nodeCount * (config.room ?? 1)) : []),
      ],
      bind(context) {
        const { view, nodes } = context;
        const held =
          config.room === undefined
            ? { state: nodes.role, slotOf: nodes.slotOf }
            : { state: view("place", "state"), slotOf: view("place", "slot") };
        const undetected = config.membership?.handling ? view("cut", "undetected") : new Int32Array(1);
        const self: ServedLoadContext = {
          ...held,
          undetected,
          reached: new Float64Array(countRequestStreams(config)),
          dropsRequests: experiment.strikes.some(({ kind, loss }) => kind === "clientCut" || loss > 0),
          ...createWritePace(createFaultInjectionView(context, experiment)),
        };
        const measureWriters = bindWriterRewards(context);
        return {
          measure(rewards, from) {
            measureWriters(rewards, from);
            measure(self, rewards, from + WRITER_REWARD_NAMES.length);
          },
        };
      },
    };
  },
};

/** Returns the reward names: "backend 0 stream" and so on. */
const listBackendRewardNames = (positions: number): string[] =>
  range(positions).flatMap((position) => BACKEND_REWARD_NAMES.map((name) => `backend ${position} ${name}`));

function measure(self: ServedLoadContext, rewards: Float64Array, from: number): void {
  const { cluster, nodes, work } = self;
  const reachableSlots = countReachableSlots(self);
  const isHalted = work.halted[0]! > 0 || isElectionRunning(self) || hasTooFewNodes(self, reachableSlots);
  rewards.fill(0, from);
  if (!isHalted) updateWritePace(self);
  if (self.experiment.measuresBackends) measureBackends(self, isHalted, rewards, from + 2);
  if (isHalted) {
    rewards[SYSTEM_DOWN_REWARD_INDEX] = 1;
    return;
  }
  if (!servedSlotsMeetDemand(cluster, work, reachableSlots)) rewards[SYSTEM_DOWN_REWARD_INDEX] = 1;
  measureReachedShare(self, rewards, from + 1);
  rewards[from] = Math.min(getServedDemandFraction(cluster, nodes, work), rewards[from + 1]!);
}

/**
 * Returns whether a shared service is down for lack of nodes, so that all its requests fail. Where the number that it needs
 * follows from a load, the simulated requests show how many the remaining nodes still serve.
 */
function hasTooFewNodes(self: ServedLoadContext, reachableSlots: number): boolean {
  const { hosting, need, minNeed = 0 } = self.cluster.config;
  return hosting === "shared" && reachableSlots < (self.experiment.hasLoad ? minNeed : need);
}

/** Returns the number of served slots that any request reaches. */
function countReachableSlots(self: ServedLoadContext): number {
  const { cluster, nodes, state } = self;
  const { room = 1 } = cluster.config;
  let slots = nodes.slotsByRole[ACTIVE]!;
  if (!self.dropsRequests) return slots;
  for (let position = 0; position < state.length; position++)
    if (state[position] === ACTIVE && getArrivalShare(self, Math.floor(position / room)) === 0) slots--;
  return slots;
}

/** Returns the share of the requests for a serving node that arrive there. */
const getArrivalShare = (self: ServedLoadContext, node: NodeId): number =>
  self.dropsRequests ? getConnectedClientShare(self, node) * getDeliveryRate(self, node) : 1;

/** Requests still go to a node that is cut off undetected, and to a lost site until its clients are redirected. */
const countMisroutedSlots = ({ undetected, gates }: ServedLoadContext): number =>
  undetected[0]! + gates.countMisroutedSlots();

/** A load balancer keeps sending requests to a node whose failure it has not detected. */
const isInRotation = ({ state, slotOf }: ServedLoadContext, position: number): boolean =>
  state[position] === ACTIVE || (state[position] === LOST && slotOf[position]! >= 0);

/** Writes the fraction of requests that reach a serving node. */
function measureReachedShare(self: ServedLoadContext, rewards: Float64Array, at: number): void {
  const { cluster, state, slotOf, reached } = self;
  const { room = 1 } = cluster.config;
  const isShared = cluster.config.hosting === "shared";
  let routed = countMisroutedSlots(self);
  reached.fill(0);
  for (let position = 0; position < state.length; position++) {
    if (isInRotation(self, position)) routed++;
    if (state[position] === ACTIVE)
      reached[isShared ? 0 : slotOf[position]!]! += getArrivalShare(self, Math.floor(position / room));
  }
  if (isShared && routed > 0) reached[0]! /= routed;
  for (const share of reached) rewards[at]! += Math.min(1, share);
  rewards[at]! /= reached.length;
}

/** Writes the number of nodes that are cut off, and then the rewards of each backend. */
function measureBackends(self: ServedLoadContext, isHalted: boolean, rewards: Float64Array, from: number): void {
  const { cluster, state, slotOf, pace } = self;
  const { room = 1 } = cluster.config;
  const isShared = cluster.config.hosting === "shared";
  rewards[from] = isShared ? countMisroutedSlots(self) : 0;
  for (let position = 0; position < state.length; position++) {
    const at = from + 1 + BACKEND_REWARD_NAMES.length * position;
    const node = Math.floor(position / room);
    const isActive = state[position] === ACTIVE;
    // The kernel of a frozen process still accepts connections, which then wait.
    const isFrozen = !isActive && hasFaultOfKind(self, node, "freeze");
    const isRunning = isActive || isFrozen;
    const delivery = isRunning && !isHalted ? getArrivalShare(self, node) : 0;
    if (isInRotation(self, position) && (isShared || delivery > 0)) rewards[at] = isShared ? 1 : 1 + slotOf[position]!;
    rewards[at + 1] = Number(isRunning);
    rewards[at + 2] = delivery;
    if (!isActive) continue;
    rewards[at + 3] = Math.min(getNodeSpeed(self, node), isHalted ? 1 : pace.speed);
    rewards[at + 4] = Math.max(getNodeDelay(self, node), isHalted ? 0 : pace.delay);
  }
}

/** Returns the share of a serving node's clients that reach it, directly or through the member that they use. */
function getConnectedClientShare(self: ServedLoadContext, node: NodeId): number {
  const { experiment, cluster, nodes } = self;
  if (!experiment.forwardsRequests) return hasFaultOfKind(self, node, "clientCut") ? 0 : 1;
  let members = 0;
  let reachable = 0;
  for (let member = 0; member < cluster.nodes; member++) {
    if (nodes.role[member]! >= LOST) continue;
    members++;
    if (!hasFaultOfKind(self, member, "clientCut")) reachable++;
  }
  return members === 0 ? 1 : reachable / members;
}
