import type { Activity, Choice } from "../../kernel/assembly/part.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Law } from "../../kernel/distributions/law.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { GilbertElliott } from "../detectors/gilbertElliott.js";
import type { NodeId } from "../ids.js";
import { Role } from "../vocabulary.js";
import type { Heartbeats as Asked } from "./strike.js";

interface Heartbeats extends ClusterBench {
  readonly asked: Asked;
  /** The loss model and the latency of heartbeats on the scenario's network. Undefined means no loss or no latency. */
  readonly link: GilbertElliott | undefined;
  readonly latency: Law | undefined;
  readonly next: Law;
  readonly beat: Activity;
  readonly lost: Choice;
  readonly turn: Choice;
  /**
   * Per node: the consecutive missed heartbeats, the heartbeats still to arrive late, and 1 if its bursty link is in
   * the bad state.
   */
  readonly missed: Int32Array;
  readonly late: Int32Array;
  readonly bad: Int32Array;
}

/** Simulates individual heartbeats during an experiment. Elsewhere the distribution kH − U(0, H) stands in for them. */
export const heartbeats: ClusterPart = {
  name: "heartbeats",
  build({ plant, nodes }) {
    const { experiment, membership } = plant;
    if (!experiment) return undefined;
    const { heartbeats: asked } = experiment;
    return {
      groups: [{ name: "beat", size: nodes, fields: { missed: "value", late: "value", bad: "value" } }],
      activities: { beat: { of: "node" } },
      choices: { "beat lost": { of: "node" }, link: { of: "node" } },
      bind(bench) {
        if (!asked) return { ends: { beat: () => false } };
        const own: Heartbeats = {
          asked,
          link: membership?.network.suspicion?.link,
          latency: membership?.network.latency,
          next: deterministic({ value: asked.every }),
          beat: bench.activity("beat"),
          lost: bench.choice("beat lost"),
          turn: bench.choice("link"),
          missed: bench.view("beat", "missed"),
          late: bench.view("beat", "late"),
          bad: bench.view("beat", "bad"),
          ...bench,
        };
        return {
          ends: { beat: (node) => beatDue(own, node) },
          hears: {
            begin: () => begin(own),
            // If heartbeats are delayed by L, those due before the first delayed one arrives are missed: ⌈L/H⌉ of them.
            beatsDelayed(node, delay) {
              own.late[node] = Math.ceil(delay / asked.every);
            },
          },
        };
      },
    };
  },
};

/** Starts each node's heartbeats at a random time within the first period, and puts bursty links in steady state. */
function begin({ asked, link, beat, turn, bad }: Heartbeats): void {
  const phase = uniform({ from: 0, to: asked.every });
  for (let node = 0; node < bad.length; node++) beat.start(node, phase);
  if (!link || link.lossGood === link.lossBad) return;
  const share = link.toBad / (link.toBad + link.toGood);
  for (let node = 0; node < bad.length; node++) bad[node] = turn(node, [1 - share, share]);
}

/**
 * Handles a heartbeat that is due at a node's monitors. If it arrives, it resets the count of misses and readmits a
 * suspected node. The last allowed miss declares the node down, whether it is dead or not. Returns false if nothing
 * changed.
 */
function beatDue(own: Heartbeats, node: NodeId): boolean {
  const { asked, missed } = own;
  own.beat.start(node, own.next);
  if (!isHeard(own, node)) return ++missed[node]! >= asked.misses && takenForDead(own, node);
  missed[node] = 0;
  if (!own.gates.isSuspected(node)) return false;
  own.signals.heardAgain(node);
  return true;
}

function isHeard(own: Heartbeats, node: NodeId): boolean {
  const { gates, late } = own;
  if (gates.isSilent(node)) return false;
  if (late[node]! > 0) {
    late[node]!--;
    return false;
  }
  const kept = gates.beatsKept(node) * delivered(own, node);
  return kept === 1 || own.lost(node, [kept, 1 - kept]) === 0;
}

/** Returns the probability that the network delivers this heartbeat, and draws the link's state for the next one. */
function delivered({ link, bad, turn }: Heartbeats, node: NodeId): number {
  if (!link) return 1;
  const isBad = bad[node] === 1;
  const kept = 1 - (isBad ? link.lossBad : link.lossGood);
  if (link.lossGood === link.lossBad) return kept;
  const change = isBad ? link.toGood : link.toBad;
  if (turn(node, [1 - change, change]) === 1) bad[node] = isBad ? 0 : 1;
  return kept;
}

/**
 * Handles a node that has missed enough heartbeats to count as dead. Runs at the last allowed miss and at each further
 * one.
 */
function takenForDead(own: Heartbeats, node: NodeId): boolean {
  const role = own.nodes.role[node]!;
  const isLast = own.missed[node] === own.asked.misses;
  if (role < Role.LOST) {
    if (isLast) own.signals.suspected(node);
    return isLast;
  }
  if (role !== Role.LOST || !isFoundByBeats(own, node)) return isLast;
  declareDead(own, node, isLast);
  return true;
}

/** Declares a silent node down once its last possible heartbeat would have arrived, allowing for latency. */
function declareDead({ latency, signals, gates }: Heartbeats, node: NodeId, isLast: boolean): void {
  const wasSuspected = gates.isSuspected(node);
  if (!latency || wasSuspected) signals.nodeFound(node);
  else if (isLast) signals.nodeFoundAfter(node, latency);
}

/** Returns whether a node's fault is detected by heartbeats, rather than by a detection time of its own. */
function isFoundByBeats({ cluster, nodes }: Heartbeats, node: NodeId): boolean {
  return cluster.faults[nodes.fault[node]!]!.detection.mean === Number.POSITIVE_INFINITY;
}
