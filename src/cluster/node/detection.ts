import type { Activity, Choice } from "../../kernel/assembly/part.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { FaultId, NodeId } from "../ids.js";
import { Mark, Role } from "../vocabulary.js";
import { become } from "./nodes.js";

interface Detection extends ClusterBench {
  readonly detect: Activity;
  readonly incident: Choice;
}

/** Detects a failed node after the detection time of its fault. */
export const detection: ClusterPart = {
  name: "detection",
  build: ({ originOf }) => ({
    activities: { detect: { of: "node", reaction: true } },
    /** The class of a failed node's incident. */
    choices: { incident: { of: "node" } },
    bind(bench) {
      const own: Detection = { detect: bench.activity("detect"), incident: bench.choice("incident"), ...bench };
      return {
        ends: { detect: (node) => nodeDeclared(own, node) },
        blames: { detect: (node) => originOf[bench.nodes.fault[node]!]! },
        hears: {
          restartsFailed: (node) => recoveryBegins(own, node),
          nodeLost: (node) => detectionBegins(own, node),
          detectionOff: (node) => own.detect.cancel(node),
          nodeFound: (node) => {
            own.detect.cancel(node);
            nodeDeclared(own, node);
          },
          nodeFoundAfter: (node, law) => {
            own.detect.cancel(node);
            own.detect.start(node, law);
          },
        },
      };
    },
  }),
};

function detectionBegins(own: Detection, node: NodeId): void {
  const { cluster, nodes } = own;
  const fault = nodes.fault[node]!;
  if (cluster.incidents[fault] !== undefined && (nodes.slotOf[node]! >= 0 || own.gates.load(node) > 0)) {
    nodes.fault[node] = incidentOf(own, node, fault);
  }
  own.detect.start(node, cluster.faults[nodes.fault[node]!]!.detection);
}

/**
 * Draws the class of an incident, which is stored as the node's fault until it is declared down. Only a slot's takeover
 * depends on it.
 */
function incidentOf({ cluster, incident }: Detection, node: NodeId, fault: FaultId): FaultId {
  const { first, shares } = cluster.incidents[fault]!;
  return first + incident(node, shares);
}

/**
 * Declares a failed node down. If restarts are tried first, the current restart is the node's fault until one succeeds
 * or all have failed.
 */
function nodeDeclared(own: Detection, node: NodeId): void {
  const { cluster, nodes, mark } = own;
  const slot = nodes.slotOf[node]!;
  const { firstRestart } = cluster.faults[nodes.fault[node]!]!;
  mark(Mark.DETECTED, node);
  if (slot >= 0) mark(Mark.DECLARED, slot);
  if (firstRestart >= 0) nodes.fault[node] = firstRestart;
  recoveryBegins(own, node);
}

/**
 * Starts recovery. A node that is repaired in place keeps its slot. In a backup-and-restore design a lost server is
 * rebuilt. Otherwise the node goes to repair and its slot may move.
 */
function recoveryBegins({ cluster, nodes, signals, gates }: Detection, node: NodeId): void {
  const fault = cluster.faults[nodes.fault[node]!]!;
  if (!fault.isRestart && !gates.keepsIncident(node)) nodes.fault[node] = fault.mode;
  if (fault.inPlace) become(nodes, node, Role.RESTARTING);
  else if (gates.isRebuilt(node)) return signals.toRebuild(node);
  else signals.nodeGone(node, fault.takeover);
  signals.toRepair(node);
}
