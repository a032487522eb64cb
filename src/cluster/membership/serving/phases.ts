import { Shot } from "../../fencing/fencingSpec.js";
import type { NodeId } from "../../ids.js";
import { PHASES, type Phase, ROLES, Role } from "../../vocabulary.js";
import { PHASE_OF_ROLE } from "../../work/causes.js";
import { type Groups, mayServe, needsQuorum } from "../groupsBench.js";
import { Interruption, type Isolation, isDetected, Stage } from "../isolation/isolationState.js";

const { ACTIVE, LOST, BROKEN, STOPPED, RECONCILING } = Role;

/**
 * Attributes downtime to phases and origins in a partitionable cluster, where a slot may also be waiting for quorum or
 * fencing.
 */
export function attributeInGroups(own: Groups, seconds: number, sums: Float64Array, from: number): true {
  const { nodes, work } = own;
  const share = seconds / (own.cluster.plant.slots - nodes.count[ACTIVE]!);
  const charge = (cause: number, slots: number) => {
    let sum = sums[from + cause]!;
    for (let slot = 0; slot < slots; slot++) sum += share;
    sums[from + cause] = sum;
  };
  const chargePhase = (phase: Phase, slots: number) => charge(PHASES.indexOf(phase), slots);
  if (work.waiting[0]! > 0) chargePhase(whatNobodyHolds(own), work.waiting[0]!);
  if (own.gates.fencedNow() > 0) {
    const held = nodes.slotsIn.reduce((sum, slots) => sum + slots) - nodes.slotsIn[ACTIVE]!;
    for (const node of own.rosters.unserving.all(held)) chargePhase(phaseOf(own, node), 1);
  } else {
    for (let role = 0; role < ROLES; role++) {
      if (role !== ACTIVE && nodes.slotsIn[role]! > 0) chargePhase(phaseOfRole(own, role), nodes.slotsIn[role]!);
    }
  }
  for (let origin = 0; origin < work.lostBy.length; origin++) charge(PHASES.length + origin, work.lostBy[origin]!);
  return true;
}

/** Returns the downtime phase of a slot that its holder does not serve. */
function phaseOf(own: Groups, holder: NodeId): Phase {
  const role = own.nodes.role[holder]!;
  const shot = own.gates.shotAt(holder);
  if (shot === Shot.ASKED) return "manualRecovery";
  return shot !== Shot.NONE && role !== LOST ? "failover" : phaseOfRole(own, role);
}

/** Returns the downtime phase of a slot from its holder's role, if the holder is not being fenced. */
function phaseOfRole(own: Groups, role: number): Phase {
  if (role === RECONCILING) return "storage";
  if (role === BROKEN) return own.cluster.hasSpares ? whatNobodyHolds(own) : "capacityLost";
  if (role === STOPPED && own.isolation) return phaseOfCut(own, own.isolation);
  if (role === STOPPED) return own.state.able.includes(1) ? "detection" : "quorumLost";
  return PHASE_OF_ROLE[role] ?? "capacityLost";
}

/** Returns the downtime phase of a slot whose holder is cut off or has no quorum, on a platform. */
function phaseOfCut(own: Groups, isolation: Isolation): Phase {
  if (isolation.stage[0] !== Stage.NONE) return isDetected(isolation) ? "failover" : "detection";
  return isolation.interruption.includes(Interruption.RESUMING) ? "restart" : whatNobodyHolds(own);
}

/** Returns the downtime phase of a slot that waits for a node, or for a quorate group to assign one. */
function whatNobodyHolds(own: Groups): Phase {
  if (needsQuorum(own) && !hasQuorum(own)) return "quorumLost";
  return own.cluster.plant.load && own.nodes.count[ACTIVE]! > 0 ? "overload" : "capacityLost";
}

/** Returns whether any working node may serve. */
function hasQuorum(own: Groups): boolean {
  for (let node = 0; node < own.cluster.nodes; node++)
    if (own.nodes.role[node]! < LOST && mayServe(own, node)) return true;
  return false;
}
