import { Shot } from "../../fencing/fencingSpec.js";
import type { NodeId, OriginId, SlotId } from "../../ids.js";
import { Role } from "../../vocabulary.js";
import type { Groups } from "../groupsBench.js";
import { recoveryTime } from "../isolation/cuts.js";
import { type Isolation, Reach } from "../isolation/isolationState.js";
import { standingCause } from "../standingCause.js";
import { lowestOf } from "../united.js";
import { inGroup } from "./spares.js";
import { claimSlot, holderOf, stopServing, vacate } from "./writers.js";

const { IDLE, STOPPED, LOST, BROKEN, RESTARTING, LATENT } = Role;

/**
 * Makes each quorate group find the slots that none of its nodes serves, fence their holders and take them over.
 * @param origin the cause, or −1 in a converged cluster for whichever fault is ongoing.
 */
export function takeOver(own: Groups, origin: OriginId): void {
  const { want } = own.membership.room;
  const canFence = own.gates.canFence();
  const isDone = isAllInHand(own);
  if (isDone && own.gates.fencedNow() === 0) return;
  const groups = isDone ? [] : actingGroups(own);
  const isLooking = own.cluster.hasSpares && groups.length > 0;
  const holders = isLooking ? missedHolders(own, groups) : [];
  // Finding the cause scans all nodes, so do it only if a new node will be fenced.
  const mayAim = canFence && holders.some((node) => own.gates.shotAt(node) === Shot.NONE);
  const why = origin < 0 && mayAim ? standingCause(own) : origin;
  if (want.size > 0) want.clear();
  if (isLooking)
    claimAll(
      own,
      groups,
      holders.map((node) => own.nodes.slotOf[node]!),
    );
  if (!canFence) return;
  if (own.state.united[0] === 0 && !own.isolation?.handling.hasArbiter) wantOpponentsOff(own, groups);
  own.signals.wantedOff(want, why);
}

/** Claims the waiting slots first, in queue order and while a node is free, and then the held ones. */
function claimAll(own: Groups, groups: readonly number[], held: readonly SlotId[]): void {
  const claim = (slot: SlotId): void => {
    while (groups.some((group) => claims(own, slot, group)));
  };
  const waiting = isAnyFree(own) ? own.rosters.waiting.all(own.work.waiting[0]!) : [];
  const hasFree = (group: number) => inGroup(own, group).count(IDLE) + inGroup(own, group).count(LATENT) > 0;
  for (let i = 0; i < waiting.length && isAnyFree(own); i++) {
    claim(waiting[i]!);
    if (own.work.waitingTurn[waiting[i]!]! > 0 && !groups.some(hasFree)) break;
  }
  for (const slot of held) claim(slot);
}

/** Returns whether any node looks idle and is not cut off. */
function isAnyFree({ nodes: { count }, state, rosters }: Groups): boolean {
  const free = count[IDLE]! + count[LATENT]!;
  if (free > state.cutOff[0]!) return true;
  if (free === 0) return false;
  return count[LATENT]! > 0 || rosters.idle.all(free).some((node) => !state.isCutOff(node));
}

/**
 * Returns whether no group has anything to take over: all present nodes are in one perceived group, and every slot
 * either has a holder not declared down or waits with no node free.
 */
function isAllInHand(own: Groups): boolean {
  const { cluster, nodes, work, state } = own;
  if (cluster.hasSpares) {
    if (nodes.slotsIn[BROKEN]! > 0 || (work.waiting[0]! > 0 && isAnyFree(own))) return false;
    if (state.cutOff[0]! > 0 && (own.gates.canFence() || isAnyFree(own))) return false;
  }
  return state.united[0] === 1 || areOfOneGroup(state.seenGroup);
}

function areOfOneGroup(group: Int32Array): boolean {
  let first = -1;
  for (let node = 0; node < group.length; node++) {
    if (group[node]! < 0) continue;
    if (first < 0) first = group[node]!;
    else if (group[node] !== first) return false;
  }
  return true;
}

/**
 * Returns the quorate groups that have a live node, by their lowest nodes. A group of only undetected dead nodes takes
 * no action.
 */
function actingGroups(own: Groups): number[] {
  const { seenGroup, may, united } = own.state;
  if (united[0] === 1) return [lowestOf(own.state, seenGroup)];
  const { sum: workers } = own.membership.room;
  workers.fill(0);
  for (let node = 0; node < seenGroup.length; node++) {
    if (seenGroup[node]! >= 0 && own.nodes.role[node]! < LOST) workers[seenGroup[node]!]!++;
  }
  const groups: number[] = [];
  for (let group = 0; group < seenGroup.length; group++) {
    if (own.isolation && own.isolation.knownReach[group] !== Reach.REACHABLE) continue;
    if (seenGroup[group] === group && may[group] === 1 && workers[group]! > 0) groups.push(group);
  }
  return groups;
}

/** Returns the slot holders that some group is missing, in processing order: by role, rack and slot. */
function missedHolders(own: Groups, groups: readonly number[]): NodeId[] {
  const { slotOf, role, slotsIn } = own.nodes;
  const { rackOf } = own.membership.topology;
  const holders: NodeId[] = [];
  const lookAt = (node: NodeId): void => {
    if (slotOf[node]! >= 0 && isMissed(own, node, groups)) holders.push(node);
  };
  if (own.state.united[0] === 1) {
    // Only holders that are declared down or cut off can be missing.
    for (const node of own.rosters.broken.all(slotsIn[BROKEN]!)) lookAt(node);
    for (const node of own.rosters.cutOff.all(own.state.cutOff[0]!)) if (role[node] !== BROKEN) lookAt(node);
  } else for (let node = 0; node < slotOf.length; node++) lookAt(node);
  // If every holder is fenced first, the order does not matter.
  if (own.gates.canFence() && !own.membership.plan.quorum.commits) return holders;
  return holders.sort((a, b) => role[a]! - role[b]! || rackOf[a]! - rackOf[b]! || slotOf[a]! - slotOf[b]!);
}

/** Returns whether some group is missing this node's slot. */
function isMissed(own: Groups, holder: NodeId, groups: readonly number[]): boolean {
  for (const group of groups) if (!isInHand(own, holder, group)) return true;
  return false;
}

/**
 * Takes over a slot if the group is missing it, has a node for it, and either knows that no other node serves it or has
 * no way to fence.
 */
function claims(own: Groups, slot: SlotId, group: number): boolean {
  const { membership } = own;
  const { commits } = membership.plan.quorum;
  const { next, seenGroup } = own.state;
  const holder = holderOf(own, slot);
  if (holder >= 0 && isInHand(own, holder, group)) return false;
  if (!commits && own.gates.canFence()) {
    for (let node = holder; node >= 0; node = next[node]!)
      if (seenGroup[node] !== group) membership.room.want.add(node);
    if (holder >= 0) return false;
  }
  const broken = holder >= 0 && own.nodes.role[holder] === BROKEN;
  const { takeover } = broken
    ? own.cluster.faults[own.nodes.fault[holder]!]!
    : { takeover: holder >= 0 && own.isolation ? recoveryTime(own.isolation) : own.cluster.plant.takeover.law };
  if (broken) vacate(own, holder);
  const spare = own.gates.spareFor(slot, inGroup(own, group));
  if (spare < 0) return false;
  if (commits && holder >= 0 && own.nodes.role[holder]! < LOST) yieldLead(own, holder);
  claimSlot(own, slot, spare, takeover);
  return true;
}

/** Makes a leader that learns of a higher term step down. */
function yieldLead(own: Groups, holder: NodeId): void {
  if (own.nodes.role[holder] !== STOPPED) stopServing(own, holder, standingCause(own));
}

/**
 * Returns whether the group sees one of its own nodes serving the slot, about to serve it, or restarting in place with
 * it.
 */
function isInHand(own: Groups, holder: NodeId, group: number): boolean {
  const { next, seenGroup, may } = own.state;
  const role = own.nodes.role[holder]!;
  if (role >= RESTARTING) return true;
  if (own.isolation && role <= LOST && isLeftAlone(own, own.isolation, holder)) return true;
  if (own.membership.plan.quorum.commits && role < LOST && may[holder] === 1 && seenGroup[holder] !== group) {
    return true;
  }
  for (let node = holder; node >= 0; node = next[node]!) {
    if (seenGroup[node] === group && own.nodes.role[node] !== BROKEN && own.nodes.role[node] !== LATENT) return true;
  }
  return false;
}

/**
 * Returns whether the platform leaves a slot with its holder even if a group is missing it: either it never fails over
 * after a cut, or the holder is still reachable and keeps its lease, its quorum or its head start in fencing.
 */
function isLeftAlone({ state, gates }: Groups, { handling, knownReach }: Isolation, holder: NodeId): boolean {
  if (!handling.failsOver) return true;
  if (knownReach[holder] !== Reach.REACHABLE || state.may[holder] === 0) return false;
  return handling.hasArbiter || (handling.oldPrimary === "stops" && !gates.canFence());
}

/**
 * If two groups may both act, makes each fence the other's nodes, regardless of which serves. Only one can survive this
 * fence race.
 */
function wantOpponentsOff(own: Groups, groups: readonly number[]): void {
  const { seenGroup, may } = own.state;
  const { want } = own.membership.room;
  for (const group of groups) {
    for (let node = 0; node < own.cluster.nodes; node++) {
      const acts = seenGroup[node]! >= 0 && may[node] === 1;
      if (acts && seenGroup[node] !== group && own.nodes.role[node]! <= LOST) want.add(node);
    }
  }
}
