import type { ActivityHandle } from "../../../kernel/assembly/modelMechanism.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../../clusterMechanism.js";
import type { WatchdogSpec } from "../../fencing/fencingSpec.js";
import type { DowntimeOriginId, NodeFaultId, NodeId } from "../../ids.js";
import { setNodeRole } from "../../node/nodeStates.js";
import { NodeRole } from "../../nodeRolesAndEventKinds.js";

interface WatchdogContext extends ClusterMechanismContext {
  readonly spec: WatchdogSpec;
  readonly timer: ActivityHandle;
  /** Index of the fault of a fenced node. */
  readonly fencedFault: NodeFaultId;
  /** Per node: 0, or 1 + the origin of the fault for which its watchdog timer is running. */
  readonly runs: Int32Array;
}

/** Mechanism for self-fencing: a serving node that loses quorum is reset by its watchdog, as with diskless SBD. */
export const watchdogMechanism: ClusterMechanism = {
  name: "watchdog",
  build({ membership, nodes }) {
    const spec = membership?.config.fencing?.watchdog;
    if (!spec) return undefined;
    return {
      groups: [
        {
          name: "watchdog",
          size: nodes,
          within: "node",
          parent: Array.from({ length: nodes }, (_, node) => node),
          fields: { runs: "value" },
        },
      ],
      activities: { watchdog: { of: "node", reaction: true } },
      bind(base) {
        const context: WatchdogContext = {
          spec,
          timer: base.activity("watchdog"),
          fencedFault: membership.fencedFault,
          runs: base.view("watchdog", "runs"),
          ...base,
        };
        return {
          onComplete: { watchdog: (node) => resetNode(context, node) },
          onSignal: {
            nodeEvaluated: (node, hasQuorum, works, origin) => updateTimer(context, node, hasQuorum, works, origin),
          },
        };
      },
    };
  },
};

/**
 * Starts the watchdog timer of a node that is working without quorum. It keeps running even if the node stops its
 * service in time. Regaining quorum cancels it.
 */
function updateTimer(
  { spec, nodes, timer, runs }: WatchdogContext,
  node: NodeId,
  hasQuorum: boolean,
  works: boolean,
  origin: DowntimeOriginId,
) {
  if (runs[node]! > 0 && (hasQuorum || nodes.role[node]! >= NodeRole.LOST)) {
    runs[node] = 0;
    timer.cancel(node);
  } else if (runs[node] === 0 && works && !hasQuorum) {
    runs[node] = 1 + origin;
    timer.start(node, spec.timeout);
  }
}

/** Resets a node, which reboots at once. The others are not told, and assume that it is off after their wait. */
function resetNode({ nodes, work, signals, fencedFault, runs }: WatchdogContext, node: NodeId): void {
  signals.workAbandoned(node, runs[node]! - 1);
  runs[node] = 0;
  nodes.fault[node] = fencedFault;
  work.unfinished[node] = 0;
  setNodeRole(nodes, node, NodeRole.BROKEN);
  signals.repairRequested(node);
}
