import type { ClusterMechanism } from "../clusterMechanism.js";
import type { DowntimeOriginId, NodeId } from "../ids.js";
import { setNodeRole } from "../node/nodeStates.js";
import { NodeRole, ObserverEventKind } from "../nodeRolesAndEventKinds.js";
import { startServingWorkSlot } from "../service/workSlotStates.js";
import {
  hasUnnoticedConnectivityChange,
  isFullyConnected,
  revealNetworkStateToNodes,
  syncPerceivedGroupsToActual,
} from "./actualAndPerceivedGroups.js";
import { isRedundantWireChange, regroupOnPortChange, regroupOnPortChangeDetected } from "./convergedNetworkChanges.js";
import { attributePartitionAwareDowntime } from "./failover/downtimeAttribution.js";
import {
  completeWorkSlotFailover,
  freeWorkSlotOfPoweredOffNode,
  moveClaimants,
  relinquishWorkSlot,
  stopServingOnQuorumLoss,
} from "./failover/workSlotClaims.js";
import { FailoverScanCache } from "./failoverScanCache.js";
import { decideFailoverPerPartition } from "./groupFailoverDecision.js";
import { createMembershipContext, type PartitionAwareFailoverContext } from "./membershipContext.js";
import { countOngoingFaults, isPartitioned } from "./ongoingDowntimeCause.js";
import { resumeNodeWithoutFailover } from "./platformPartitions/isolatedNodePause.js";
import { PARTITION_STATE_DECLARATIONS } from "./platformPartitions/partitionHandlingState.js";
import {
  advancePartitionHandlingStage,
  bindPlatformPartitionHandling,
  updatePartitionOnNetworkChange,
} from "./platformPartitions/partitionStages.js";
import { stopStaleWriter } from "./platformPartitions/staleWriters.js";

/**
 * Mechanism for a partitionable cluster: after every activity, each group of connected nodes reevaluates its quorum and
 * slots.
 */
export const partitionAwareFailoverMechanism: ClusterMechanism = {
  name: "groups",
  build({ membership }) {
    if (!membership) return undefined;
    const added = membership.config.handling && PARTITION_STATE_DECLARATIONS;
    return {
      fields: {
        node: {
          next: { link: "node" },
          stopping: "value",
          group: "label",
          seenGroup: "label",
          may: "label",
          able: "label",
          ...added?.nodeFields,
        },
      },
      groups: [
        {
          name: "writers",
          size: 1,
          fields: { split: "label", parts: "label", whole: "label", united: "label", cutOff: "label" },
        },
        { name: "reach", size: membership.topology.racks, fields: { cutOff: "label" } },
        ...(added?.groups ?? []),
      ],
      activities: {
        /** The nodes detect that their groups have changed. */
        regroup: { of: "whole", reaction: true },
        /** A node without quorum finishes stopping its service. */
        stop: { of: "node", reaction: true },
        ...added?.activities,
      },
      choices: { ...added?.choices },
      rewards: ["twoWriters", "partitioned"],
      bind(base) {
        const membershipContext = createMembershipContext(base);
        const context: PartitionAwareFailoverContext = {
          regroup: base.activity("regroup"),
          stop: base.activity("stop"),
          index: new FailoverScanCache(base, membershipContext.state),
          fenced: { slot: -1, takeover: base.cluster.config.takeover.law },
          isolation: bindPlatformPartitionHandling(membershipContext),
          ...membershipContext,
        };
        const { isolation } = context;
        const { next, stopping, split, parts } = context.state;
        next.fill(-1);
        return {
          onComplete: {
            regroup() {
              regroupOnPortChangeDetected(context);
              syncPerceivedGroupsToActual(membership, context.state);
              base.mark(ObserverEventKind.REGROUPED, 0);
            },
            stop(node) {
              if (isolation?.stale[node] === 1) stopStaleWriter(context, isolation, node);
              else stopServingOnQuorumLoss(context, node, stopping[node]! - 1);
            },
            ...(isolation && {
              cutAdvances: () => advancePartitionHandlingStage(context, isolation),
              resumes: (node) => resumeNodeWithoutFailover(context, isolation, node),
            }),
          },
          origins: {
            regroup: () => findUndetectedCause(context),
            ...(isolation && { cutAdvances: () => findUndetectedCause(context) }),
          },
          onSignal: {
            begin() {
              syncPerceivedGroupsToActual(membership, context.state);
              decideFailoverPerPartition(context, -1);
            },
            nodeStopped: (node, origin) => relinquishWorkSlot(context, node, origin),
            workAbandoned: (node, origin) => relinquishWorkSlot(context, node, origin),
            nodeDeclaredDown: (node) => setNodeRole(base.nodes, node, NodeRole.BROKEN),
            takeoverSucceeded: (node) => onTakeoverSucceeded(context, node),
            takeoverRescued: (stuck, rescuer) => moveClaimants(context, stuck, rescuer),
            nodeRecovered: (node, asBefore) => onNodeRecovered(context, node, asBefore),
            nodeConfirmedOff: (node) => onNodeFenced(context, node),
            connectivityChanged: (timelines, port) =>
              isolation
                ? updatePartitionOnNetworkChange(context, isolation, timelines)
                : onConnectivityChanged(context, port),
            settled(origin) {
              decideFailoverPerPartition(context, origin);
              context.fenced.slot = -1;
            },
          },
          onGate: {
            followsOtherFailure: () => countOngoingFaults(context) > 1,
            isPartitioned: () => isPartitioned(context),
            keepsIncidentClass: (node) => base.nodes.slotOf[node]! >= 0,
            attribute: (seconds, sums, from) => attributePartitionAwareDowntime(context, seconds, sums, from),
          },
          measure(rewards, from) {
            rewards[from] = split[0]!;
            rewards[from + 1] = parts[0]! > 1 ? 1 : 0;
          },
        };
      },
    };
  },
};

/** Frees the slot of a fenced node. Fencing delays a platform's failover, and does not change how long that takes. */
function onNodeFenced(context: PartitionAwareFailoverContext, node: NodeId): void {
  const { cluster, nodes, membership, isolation, fenced } = context;
  const fault = nodes.fault[node]!;
  if (cluster.config.byPlatform) {
    fenced.slot = nodes.slotOf[node]!;
    fenced.takeover =
      isolation && fault === membership.fencedFault ? isolation.handling.recovery : cluster.faults[fault]!.takeover;
  }
  freeWorkSlotOfPoweredOffNode(context, node);
}

function onTakeoverSucceeded(context: PartitionAwareFailoverContext, node: NodeId): void {
  if (context.nodes.role[node] === NodeRole.CLAIMING) completeWorkSlotFailover(context, node);
  else startServingWorkSlot(context, node);
}

/**
 * Handles a repaired node. If it still holds a slot, it waits for its group to let it serve. Otherwise it becomes a
 * standby.
 */
function onNodeRecovered({ nodes, work }: PartitionAwareFailoverContext, node: NodeId, asBefore: boolean): void {
  const holdsSlot = nodes.slotOf[node]! >= 0;
  if (holdsSlot) work.unfinished[node] = asBefore ? 0 : 1;
  setNodeRole(nodes, node, holdsSlot ? NodeRole.STOPPED : NodeRole.IDLE);
}

/**
 * Returns the origin of the network change that the nodes are about to detect, checking links and switches first, then
 * ports, then partitions.
 */
function findUndetectedCause({ membership, state }: PartitionAwareFailoverContext): DowntimeOriginId {
  const { wireOrigin, portOrigin, partitionOrigin } = membership;
  const changed = (now: Int32Array, seen: Int32Array) => now.findIndex((value, i) => value !== seen[i]);
  // Only a port can change undetected in a converged cluster.
  if (state.united[0] === 1 && !state.isolation) return portOrigin;
  const wire = changed(state.wireDown, state.wireKnownDown);
  if (wire >= 0) return wireOrigin[wire]!;
  if (changed(state.portDown, state.portKnownDown) >= 0) return portOrigin;
  return changed(state.partitionOn, state.partitionKnown) >= 0 ? partitionOrigin : -1;
}

/** Handles a possible change of connectivity. The nodes detect it after a delay, which restarts with each change. */
function onConnectivityChanged(context: PartitionAwareFailoverContext, port: number | undefined): void {
  const { membership, state } = context;
  context.regroup.cancel(0);
  if (port === undefined && isRedundantWireChange(context)) return state.wireKnownDown.set(state.wireDown);
  if (port !== undefined && regroupOnPortChange(context, port))
    return context.regroup.start(0, membership.config.network.detection);
  const wasConnected = state.whole[0] === 1;
  if (!wasConnected) state.united[0] = 0;
  if (wasConnected && isFullyConnected(membership, state)) return revealNetworkStateToNodes(state);
  if (!wasConnected && !hasUnnoticedConnectivityChange(membership, state))
    return syncPerceivedGroupsToActual(membership, state);
  state.whole[0] = 0;
  context.regroup.start(0, membership.config.network.detection);
}
