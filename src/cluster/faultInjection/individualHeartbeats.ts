import type { ActivityHandle, WeightedBranchChooser } from "../../kernel/assembly/modelMechanism.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import type { GilbertElliottLink } from "../detectors/gilbertElliott.js";
import type { NodeId } from "../ids.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import type { InjectionHeartbeatConfig } from "./injectedFault.js";

interface Heartbeats extends ClusterMechanismContext {
  readonly timing: InjectionHeartbeatConfig;
  /** The loss model and the latency of heartbeats on the scenario's network. Undefined means no loss or no latency. */
  readonly link: GilbertElliottLink | undefined;
  readonly latency: Distribution | undefined;
  readonly interval: Distribution;
  readonly beat: ActivityHandle;
  readonly lost: WeightedBranchChooser;
  readonly linkChange: WeightedBranchChooser;
  /**
   * Per node: the consecutive missed heartbeats, the heartbeats still to arrive late, and 1 if its bursty link is in
   * the bad state. The count of misses stops at one above the limit, so that a dead node's heartbeats change nothing.
   */
  readonly missed: Int32Array;
  readonly late: Int32Array;
  readonly bad: Int32Array;
  /** A single cell: 1 once only the heartbeats of nodes that are still to be detected or readmitted matter. */
  readonly isEnding: Int32Array;
}

/** Simulates individual heartbeats during an experiment. Elsewhere the distribution kH − U(0, H) stands in for them. */
export const individualHeartbeatsMechanism: ClusterMechanism = {
  name: "heartbeats",
  build({ config, nodes }) {
    const { experiment, membership } = config;
    if (!experiment) return undefined;
    const { heartbeats: timing } = experiment;
    return {
      groups: [{ name: "beat", size: nodes, fields: { missed: "value", late: "value", bad: "value" } }],
      fields: { whole: { areBeatsEnding: "value" } },
      activities: { beat: { of: "node" }, endBeats: { of: "whole" } },
      choices: { "beat lost": { of: "node" }, link: { of: "node" } },
      bind(context) {
        if (!timing) return { onComplete: { beat: () => false, endBeats: () => false } };
        const self: Heartbeats = {
          timing,
          link: membership?.network.suspicion?.link,
          latency: membership?.network.latency,
          interval: deterministic({ value: timing.every }),
          beat: context.activity("beat"),
          lost: context.choice("beat lost"),
          linkChange: context.choice("link"),
          missed: context.view("beat", "missed"),
          late: context.view("beat", "late"),
          bad: context.view("beat", "bad"),
          isEnding: context.view("whole", "areBeatsEnding"),
          ...context,
        };
        return {
          onComplete: {
            beat: (node) => beatDue(self, node),
            endBeats() {
              self.isEnding[0] = 1;
            },
          },
          onSignal: {
            begin: () => begin(self),
            // If heartbeats are delayed by L, those due before the first delayed one arrives are missed: ⌈L/H⌉ of them.
            heartbeatsDelayed(node, delay) {
              self.late[node] = Math.ceil(delay / timing.every);
            },
          },
        };
      },
    };
  },
};

/** Starts each node's heartbeats at a random time within the first period, and puts bursty links in steady state. */
function begin({ timing, link, beat, linkChange, bad }: Heartbeats): void {
  const phase = uniform({ from: 0, to: timing.every });
  for (let node = 0; node < bad.length; node++) beat.start(node, phase);
  if (!link || link.lossGood === link.lossBad) return;
  const share = link.toBad / (link.toBad + link.toGood);
  for (let node = 0; node < bad.length; node++) bad[node] = linkChange(node, [1 - share, share]);
}

/**
 * Handles a heartbeat that is due at a node's monitors. If it arrives, it resets the count of misses and readmits a
 * suspected node. The last allowed miss declares the node down, whether it is dead or not. Returns false if nothing
 * changed.
 */
function beatDue(self: Heartbeats, node: NodeId): boolean {
  const { timing, missed } = self;
  if (self.isEnding[0] === 1 && !isAwaited(self, node)) return false;
  self.beat.start(node, self.interval);
  if (!isHeard(self, node)) {
    missed[node] = Math.min(missed[node]!, timing.misses) + 1;
    return missed[node]! >= timing.misses && handleMissedBeats(self, node);
  }
  missed[node] = 0;
  if (!self.gates.isSuspected(node)) return false;
  self.signals.suspicionCleared(node);
  return true;
}

/** Returns whether a node's next heartbeats can still declare it down or readmit it. */
const isAwaited = ({ nodes, gates }: Heartbeats, node: NodeId): boolean =>
  nodes.role[node] === NodeRole.LOST || (gates.isSuspected(node) && !gates.isSilent(node));

function isHeard(self: Heartbeats, node: NodeId): boolean {
  const { gates, late } = self;
  if (gates.isSilent(node)) return false;
  if (late[node]! > 0) {
    late[node]!--;
    return false;
  }
  const passRate = gates.heartbeatPassRate(node) * drawDeliveryRate(self, node);
  return passRate === 1 || self.lost(node, [passRate, 1 - passRate]) === 0;
}

/** Returns the probability that the network delivers this heartbeat, and draws the link's state for the next one. */
function drawDeliveryRate({ link, bad, linkChange }: Heartbeats, node: NodeId): number {
  if (!link) return 1;
  const isBad = bad[node] === 1;
  const passRate = 1 - (isBad ? link.lossBad : link.lossGood);
  if (link.lossGood === link.lossBad) return passRate;
  const change = isBad ? link.toGood : link.toBad;
  if (linkChange(node, [1 - change, change]) === 1) bad[node] = isBad ? 0 : 1;
  return passRate;
}

/**
 * Handles a node that has missed enough heartbeats to count as dead. Runs at the last allowed miss and at each further
 * one.
 */
function handleMissedBeats(self: Heartbeats, node: NodeId): boolean {
  const role = self.nodes.role[node]!;
  const isLast = self.missed[node] === self.timing.misses;
  if (role < NodeRole.LOST) {
    if (isLast) self.signals.nodeSuspected(node);
    return isLast;
  }
  if (role !== NodeRole.LOST || !isDetectedByBeats(self, node)) return isLast;
  declareDead(self, node, isLast);
  return true;
}

/** Declares a silent node down once its last possible heartbeat would have arrived, allowing for latency. */
function declareDead({ latency, signals, gates }: Heartbeats, node: NodeId, isLast: boolean): void {
  const wasSuspected = gates.isSuspected(node);
  if (!latency || wasSuspected) signals.detectNow(node);
  else if (isLast) signals.detectAfter(node, latency);
}

/** Returns whether a node's fault is detected by heartbeats, rather than by a detection time of its own. */
function isDetectedByBeats({ cluster, nodes }: Heartbeats, node: NodeId): boolean {
  return cluster.faults[nodes.fault[node]!]!.detection.mean === Number.POSITIVE_INFINITY;
}
