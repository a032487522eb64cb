import { FencingStage } from "../../fencing/fencingSpec.js";
import type { NodeId } from "../../ids.js";
import { DOWNTIME_PHASES, type DowntimePhase, NODE_ROLE_COUNT, NodeRole } from "../../nodeRolesAndEventKinds.js";
import { DOWNTIME_PHASE_BY_ROLE } from "../../service/downtimeAttribution.js";
import { isQuorumEnforced, mayNodeServe, type PartitionAwareFailoverContext } from "../membershipContext.js";
import {
  IsolatedNodePauseState,
  isPartitionDetected,
  PartitionHandlingStage,
  type PlatformPartitionContext,
} from "../platformPartitions/partitionHandlingState.js";

const { ACTIVE, LOST, BROKEN, STOPPED, RECONCILING } = NodeRole;

/**
 * Attributes downtime to phases and origins in a partitionable cluster, where a slot may also be waiting for quorum or
 * fencing.
 */
export function attributePartitionAwareDowntime(
  context: PartitionAwareFailoverContext,
  seconds: number,
  sums: Float64Array,
  from: number,
): true {
  const { nodes, work } = context;
  const share = seconds / (context.cluster.config.slots - nodes.count[ACTIVE]!);
  const charge = (cause: number, slots: number) => {
    let sum = sums[from + cause]!;
    for (let slot = 0; slot < slots; slot++) sum += share;
    sums[from + cause] = sum;
  };
  const chargePhase = (phase: DowntimePhase, slots: number) => charge(DOWNTIME_PHASES.indexOf(phase), slots);
  if (work.waiting[0]! > 0) chargePhase(getWaitingPhase(context), work.waiting[0]!);
  if (context.gates.countBeingFenced() > 0) {
    const held = nodes.slotsByRole.reduce((sum, slots) => sum + slots) - nodes.slotsByRole[ACTIVE]!;
    for (const node of context.index.notServing.list(held)) chargePhase(getHolderPhase(context, node), 1);
  } else {
    for (let role = 0; role < NODE_ROLE_COUNT; role++) {
      if (role !== ACTIVE && nodes.slotsByRole[role]! > 0)
        chargePhase(getRolePhase(context, role), nodes.slotsByRole[role]!);
    }
  }
  for (let origin = 0; origin < work.lostBy.length; origin++)
    charge(DOWNTIME_PHASES.length + origin, work.lostBy[origin]!);
  return true;
}

/** Returns the downtime phase of a slot that its holder does not serve. */
function getHolderPhase(context: PartitionAwareFailoverContext, holder: NodeId): DowntimePhase {
  const role = context.nodes.role[holder]!;
  const stage = context.gates.fencingStage(holder);
  if (stage === FencingStage.MANUAL) return "manualRecovery";
  return stage !== FencingStage.NONE && role !== LOST ? "failover" : getRolePhase(context, role);
}

/** Returns the downtime phase of a slot from its holder's role, if the holder is not being fenced. */
function getRolePhase(context: PartitionAwareFailoverContext, role: number): DowntimePhase {
  if (role === RECONCILING) return "splitBrain";
  if (role === BROKEN) return context.cluster.hasSpares ? getWaitingPhase(context) : "capacityLost";
  if (role === STOPPED && context.isolation) return getPartitionPhase(context, context.isolation);
  if (role === STOPPED) return context.state.able.includes(1) ? "detection" : "quorumLost";
  return DOWNTIME_PHASE_BY_ROLE[role] ?? "capacityLost";
}

/** Returns the downtime phase of a slot whose holder is cut off or has no quorum, on a platform. */
function getPartitionPhase(context: PartitionAwareFailoverContext, isolation: PlatformPartitionContext): DowntimePhase {
  if (isolation.stage[0] !== PartitionHandlingStage.NONE)
    return isPartitionDetected(isolation) ? "failover" : "detection";
  return isolation.interruption.includes(IsolatedNodePauseState.RESUMING) ? "restart" : getWaitingPhase(context);
}

/** Returns the downtime phase of a slot that waits for a node, or for a quorate group to assign one. */
function getWaitingPhase(context: PartitionAwareFailoverContext): DowntimePhase {
  if (isQuorumEnforced(context) && !hasQuorum(context)) return "quorumLost";
  return context.cluster.config.load && context.nodes.count[ACTIVE]! > 0 ? "overload" : "capacityLost";
}

/** Returns whether any working node may serve. */
function hasQuorum(context: PartitionAwareFailoverContext): boolean {
  for (let node = 0; node < context.cluster.nodes; node++)
    if (context.nodes.role[node]! < LOST && mayNodeServe(context, node)) return true;
  return false;
}
