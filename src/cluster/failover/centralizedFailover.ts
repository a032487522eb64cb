import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { ClusterMechanism, ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeId } from "../ids.js";
import type { SpareCandidates } from "../mechanismSignals.js";
import { assignWorkSlotToNode, setNodeRole, unassignWorkSlotFromNode } from "../node/nodeStates.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import {
  enqueueWorkSlotAwaitingNode,
  recordWorkSlotUnserved,
  startServingWorkSlot,
  takeNextWaitingWorkSlot,
} from "../service/workSlotStates.js";

import { allNodesAsSpareCandidates } from "./spareCandidates.js";

const { ACTIVE, IDLE, BROKEN } = NodeRole;

/** Failover decided in one place, as if the cluster could never be partitioned. */
export const centralizedFailoverMechanism: ClusterMechanism = {
  name: "centralizedFailover",
  build: ({ membership, config }) =>
    membership || config.recovery || config.room
      ? undefined
      : {
          bind(context) {
            const { nodes } = context;
            const candidates = allNodesAsSpareCandidates(nodes);
            return {
              onSignal: {
                nodeStopped(node, origin) {
                  if (nodes.role[node] === ACTIVE) recordWorkSlotUnserved(context, nodes.slotOf[node]!, origin);
                },
                nodeDeclaredDown: (node, takeover) => failOver(context, candidates, node, takeover),
                takeoverSucceeded: (node) => startServingWorkSlot(context, node),
                nodeRecovered: (node, asBefore) => rejoin(context, node, asBefore),
              },
            };
          },
        },
};

/**
 * Handles a node that is declared down. Its slot moves to a spare or waits for one. If there are no spares, or eviction
 * is not allowed, the slot stays on the node.
 */
function failOver(
  { cluster, nodes, work, signals, gates }: ClusterMechanismContext,
  candidates: SpareCandidates,
  node: NodeId,
  distribution: Distribution,
): void {
  const slot = nodes.slotOf[node]!;
  const leaves = cluster.hasSpares && gates.mayEvict(node);
  if (leaves) unassignWorkSlotFromNode(nodes, node);
  setNodeRole(nodes, node, BROKEN);
  if (slot < 0 || !leaves) return;
  const spare = gates.findSpare(slot, candidates);
  if (spare < 0) return enqueueWorkSlotAwaitingNode(work, slot);
  assignWorkSlotToNode(nodes, spare, slot);
  signals.takeoverStarted(spare, distribution);
}

/**
 * Handles a recovered node. It continues to serve its slot, restarts it, takes the longest-waiting slot or becomes a
 * spare.
 */
function rejoin(context: ClusterMechanismContext, node: NodeId, asBefore: boolean): void {
  const { nodes, work, signals, gates } = context;
  if (asBefore) return startServingWorkSlot(context, node);
  if (nodes.slotOf[node]! >= 0) return signals.resumeStarted(node);
  setNodeRole(nodes, node, IDLE);
  if (gates.lacksLatestWrites(node)) return;
  const slot = takeNextWaitingWorkSlot(work);
  if (slot < 0) return signals.spareReturned(node);
  assignWorkSlotToNode(nodes, node, slot);
  signals.resumeStarted(node);
}
