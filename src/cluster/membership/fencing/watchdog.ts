import type { Activity } from "../../../kernel/assembly/part.js";
import type { ClusterBench, ClusterPart } from "../../clusterPart.js";
import type { WatchdogSpec } from "../../fencing/fencingSpec.js";
import type { FaultId, NodeId, OriginId } from "../../ids.js";
import { become } from "../../node/nodes.js";
import { Role } from "../../vocabulary.js";

interface Watchdog extends ClusterBench {
  readonly spec: WatchdogSpec;
  readonly timer: Activity;
  /** Index of the fault of a fenced node. */
  readonly fenced: FaultId;
  /** Per node: 0, or 1 + the origin of the fault for which its watchdog timer is running. */
  readonly runs: Int32Array;
}

/** Mechanism for self-fencing: a serving node that loses quorum is reset by its watchdog, as with diskless SBD. */
export const watchdog: ClusterPart = {
  name: "watchdog",
  build({ membership, nodes }) {
    const spec = membership?.plan.fencing?.watchdog;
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
      bind(bench) {
        const own: Watchdog = {
          spec,
          timer: bench.activity("watchdog"),
          fenced: membership.fenced,
          runs: bench.view("watchdog", "runs"),
          ...bench,
        };
        return {
          ends: { watchdog: (node) => resets(own, node) },
          hears: { judged: (node, may, works, origin) => watch(own, node, may, works, origin) },
        };
      },
    };
  },
};

/**
 * Starts the watchdog timer of a node that is working without quorum. It keeps running even if the node stops its
 * service in time. Regaining quorum cancels it.
 */
function watch({ spec, nodes, timer, runs }: Watchdog, node: NodeId, may: boolean, works: boolean, origin: OriginId) {
  if (runs[node]! > 0 && (may || nodes.role[node]! >= Role.LOST)) {
    runs[node] = 0;
    timer.cancel(node);
  } else if (runs[node] === 0 && works && !may) {
    runs[node] = 1 + origin;
    timer.start(node, spec.timeout);
  }
}

/** Resets a node, which reboots at once. The others are not told, and assume that it is off after their wait. */
function resets({ nodes, work, signals, fenced, runs }: Watchdog, node: NodeId): void {
  signals.workLeft(node, runs[node]! - 1);
  runs[node] = 0;
  nodes.fault[node] = fenced;
  work.unfinished[node] = 0;
  become(nodes, node, Role.BROKEN);
  signals.toRepair(node);
}
