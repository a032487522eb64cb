import type { NodeId } from "../../ids.js";
import type { SpareCandidates } from "../../mechanismSignals.js";
import { scoreNodeByFailedComponents } from "../../node/nodeStates.js";
import { NodeRole } from "../../nodeRolesAndEventKinds.js";
import type { PartitionAwareFailoverContext } from "../membershipContext.js";
import { NodeReachabilityFromClients } from "../platformPartitions/partitionHandlingState.js";

const { IDLE } = NodeRole;

/** Returns the spare candidates within a perceived group, which is identified by its lowest node. */
export const getSparesInPartition = (context: PartitionAwareFailoverContext, group: NodeId): SpareCandidates => ({
  count: (role) => countInGroup(context, group, role),
  pick: (role) => listHealthiest(context, group, role, 1)[0] ?? -1,
  listEquivalent: (role) => listHealthiest(context, group, role),
});

/** Returns the nodes with a role that looks idle: truly idle, or failed undetected. */
const listByRole = ({ index, nodes }: PartitionAwareFailoverContext, role: number): readonly NodeId[] =>
  (role === IDLE ? index.idle : index.latent).list(nodes.count[role]!);

function countInGroup(context: PartitionAwareFailoverContext, group: number, role: number): number {
  const { seenGroup } = context.state;
  let total = 0;
  for (const node of listByRole(context, role)) if (seenGroup[node] === group) total++;
  return total;
}

/** Returns the group's usable nodes with the given role that have the fewest failed components. */
function listHealthiest(
  context: PartitionAwareFailoverContext,
  group: number,
  role: number,
  limit = context.cluster.nodes,
): NodeId[] {
  const { seenGroup, able } = context.state;
  const { commits } = context.membership.config.quorum;
  let best: NodeId[] = [];
  let lowestScore = Number.POSITIVE_INFINITY;
  for (const node of listByRole(context, role)) {
    if (seenGroup[node] !== group) continue;
    if (commits && role === IDLE && able[node] === 0) continue;
    if (context.isolation && role === IDLE && context.isolation.reach[node] !== NodeReachabilityFromClients.REACHABLE)
      continue;
    const failureScore = context.cluster.hasRedundantComponents
      ? scoreNodeByFailedComponents(context.cluster, context.nodes, node)
      : 0;
    if (failureScore < lowestScore) best = [];
    if (failureScore <= lowestScore) best.push(node);
    lowestScore = Math.min(lowestScore, failureScore);
    if (lowestScore === 0 && best.length === limit) break;
  }
  return best;
}
