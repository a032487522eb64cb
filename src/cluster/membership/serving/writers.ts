import type { Law } from "../../../kernel/distributions/law.js";
import type { NodeId, OriginId, SlotId } from "../../ids.js";
import { become, hold, release } from "../../node/nodes.js";
import { Mark, Role } from "../../vocabulary.js";
import { serve, slotLost, waitForNode, waitsNoMore } from "../../work/work.js";
import type { Groups } from "../groupsBench.js";
import { Interruption } from "../isolation/isolationState.js";

const { ACTIVE, TAKING, CLAIMING, RIVAL, IDLE, STOPPED, RECONCILING } = Role;

/*
 * The nodes that serve or are about to serve a slot form a linked list: its holder, followed through `next` by nodes
 * that also claim it because they believe the holder is dead. If any node serves the slot, the holder does. Any other
 * node that serves it is a rival writer.
 */

/** Returns the node that holds a slot, or −1 if the slot is waiting for one. */
export function holderOf(own: Groups, slot: SlotId): number {
  if (own.work.waitingTurn[slot]! > 0) return -1;
  const last = own.rosters.holder[slot]!;
  return own.nodes.slotOf[last] === slot ? last : own.nodes.slotOf.indexOf(slot);
}

/**
 * Starts a failover of a slot to a free node, regardless of what the current holder is doing. `distribution` is the
 * failover time.
 */
export function claimSlot(own: Groups, slot: SlotId, node: NodeId, law: Law): void {
  const holder = holderOf(own, slot);
  own.mark(Mark.PROMOTED, node);
  if (holder < 0) {
    waitsNoMore(own.work, slot);
    hold(own.nodes, node, slot);
    own.rosters.note(node);
    return own.signals.takeUp(node, law);
  }
  append(own, holder, node);
  become(own.nodes, node, CLAIMING);
  own.signals.claimBegins(node, law);
  if (!isAtWork(own, holder)) replace(own, holder);
}

/** Returns whether a holder serves or is about to. Otherwise it has failed, was stopped or is waiting for its data. */
const isAtWork = (own: Groups, holder: NodeId): boolean => own.nodes.role[holder]! < STOPPED;

/** Hands the slot to the next claimant. A holder that is still running becomes idle. */
function replace(own: Groups, holder: NodeId): void {
  passOn(own, holder);
  const role = own.nodes.role[holder];
  if (role !== STOPPED && role !== RECONCILING) return;
  own.signals.reconcilingOff(holder);
  endInterruption(own, holder);
  become(own.nodes, holder, IDLE);
}

function endInterruption({ isolation, nodes, work }: Groups, node: NodeId): void {
  if (!isolation) return;
  // Leaving this set would double the states of the Markov chain.
  if (nodes.role[node] === STOPPED) work.unfinished[node] = 0;
  isolation.interruption[node] = Interruption.NONE;
  isolation.resume.cancel(node);
}

function append(own: Groups, holder: NodeId, node: NodeId): void {
  const { next } = own.state;
  let last = holder;
  while (next[last]! >= 0) last = next[last]!;
  next[last] = node;
}

/** Removes a node other than the holder from its list of claimants. */
function unlink(own: Groups, node: NodeId): void {
  const { next } = own.state;
  const before = next.indexOf(node);
  // A stale writer on a platform is in no list.
  if (before < 0) return;
  next[before] = next[node]!;
  next[node] = -1;
}

/**
 * Hands the holder's slot to a claimant that serves it, or else to the first one. Returns false, and leaves the slot
 * with the holder, if there is none.
 */
function passOn(own: Groups, holder: NodeId): boolean {
  const { next } = own.state;
  const heir = heirOf(own, holder);
  if (heir < 0) return false;
  const slot = own.nodes.slotOf[holder]!;
  unlink(own, heir);
  next[heir] = next[holder]!;
  next[holder] = -1;
  release(own.nodes, holder);
  hold(own.nodes, heir, slot);
  become(own.nodes, heir, own.nodes.role[heir] === RIVAL ? ACTIVE : TAKING);
  return true;
}

function heirOf(own: Groups, holder: NodeId): number {
  const { next } = own.state;
  for (let node = next[holder]!; node >= 0; node = next[node]!) if (own.nodes.role[node] === RIVAL) return node;
  return next[holder]!;
}

/**
 * Makes a node give up the slot that it serves or is about to serve, because it fails, is stopped or is fenced. The
 * slot passes to another claimant if there is one. If no node keeps serving it, the loss is attributed to `origin`. The
 * caller must change the node's role, and until then it may still hold the slot.
 */
export function giveUp(own: Groups, node: NodeId, origin: OriginId): void {
  const role = own.nodes.role[node]!;
  own.signals.takeoverOff(node);
  own.signals.reconcilingOff(node);
  own.stop.cancel(node);
  own.state.stopping[node] = 0;
  endInterruption(own, node);
  if (own.isolation) own.isolation.stale[node] = 0;
  if (role === CLAIMING || role === RIVAL) return unlink(own, node);
  const slot = own.nodes.slotOf[node]!;
  if (slot < 0) return;
  const heir = heirOf(own, node);
  if (role === ACTIVE && (heir < 0 || own.nodes.role[heir] !== RIVAL)) slotLost(own, slot, origin);
  passOn(own, node);
}

/**
 * Stops a node's service because its group has no quorum. If no other node claims the slot, the node keeps it and
 * waits.
 */
export function stopServing(own: Groups, node: NodeId, origin: OriginId): void {
  own.mark(Mark.STOPPED, node);
  giveUp(own, node, origin);
  own.work.unfinished[node] = own.nodes.slotOf[node]! >= 0 ? 1 : 0;
  become(own.nodes, node, own.nodes.slotOf[node]! >= 0 ? STOPPED : IDLE);
}

/**
 * Releases the slot of a holder that is known to be off, so that it waits for another node. Without spares, it waits
 * for the same node.
 */
export function vacate(own: Groups, node: NodeId): void {
  const { mode, isRestart } = own.cluster.faults[own.nodes.fault[node]!]!;
  if (!isRestart) own.nodes.fault[node] = mode;
  const slot = own.nodes.slotOf[node]!;
  if (slot < 0 || !own.cluster.hasSpares) return;
  release(own.nodes, node);
  waitForNode(own.work, slot);
  own.rosters.waiting.note(slot);
}

/** Makes a claimant serve: as a rival writer if the holder also serves, and otherwise in the holder's place. */
export function claimServed(own: Groups, node: NodeId): void {
  const holder = firstOf(own, node);
  become(own.nodes, node, RIVAL);
  if (own.nodes.role[holder] === ACTIVE) return;
  const goesOn = isAtWork(own, holder);
  replace(own, holder);
  serve(own, node);
  if (!goesOn) return;
  append(own, node, holder);
  become(own.nodes, holder, CLAIMING);
}

function firstOf(own: Groups, node: NodeId): number {
  const { next } = own.state;
  let first = node;
  for (let before = next.indexOf(first); before >= 0; before = next.indexOf(first)) first = before;
  return first;
}

/**
 * Resolves competing claims when claimants reconnect: the holder, or the first of them, continues and the others give
 * up. If both had written, their data may need reconciliation. A third writer that is still out of their reach serves
 * meanwhile.
 */
export function reconcile(own: Groups, holder: NodeId, origin: OriginId): void {
  const { next, seenGroup } = own.state;
  let wrote = false;
  for (let keeper = holder; keeper >= 0; keeper = next[keeper]!) {
    for (let node = next[keeper]!; node >= 0; ) {
      const following = next[node]!;
      if (seenGroup[node] === seenGroup[keeper] && seenGroup[node]! >= 0) {
        wrote ||= keeper === holder && own.nodes.role[node] === RIVAL;
        giveUp(own, node, origin);
        become(own.nodes, node, IDLE);
      }
      node = following;
    }
  }
  if (!wrote || own.membership.plan.network.resync.kind === "immediate") return;
  if (own.nodes.role[heirOf(own, holder)] !== RIVAL) return own.signals.writersMet(holder, origin);
  giveUp(own, holder, origin);
  become(own.nodes, holder, IDLE);
}
