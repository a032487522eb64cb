import type { Distribution } from "../../../kernel/distributions/distribution.js";
import type { DowntimeOriginId, NodeId, WorkSlotId } from "../../ids.js";
import { assignWorkSlotToNode, setNodeRole, unassignWorkSlotFromNode } from "../../node/nodeStates.js";
import { NodeRole, ObserverEventKind } from "../../nodeRolesAndEventKinds.js";
import {
  enqueueWorkSlotAwaitingNode,
  recordWorkSlotUnserved,
  removeWorkSlotFromWaitQueue,
  startServingWorkSlot,
} from "../../service/workSlotStates.js";
import type { PartitionAwareFailoverContext } from "../membershipContext.js";
import { IsolatedNodePauseState } from "../platformPartitions/partitionHandlingState.js";

const { ACTIVE, TAKING_OVER, MANUAL, CLAIMING, RIVAL_WRITER, IDLE, STOPPED, RECONCILING } = NodeRole;

/*
 * The nodes that serve or are about to serve a slot form a linked list: its holder, followed through `next` by nodes
 * that also claim it because they believe the holder is dead. If any node serves the slot, the holder does. Any other
 * node that serves it is a rival writer.
 */

/** Returns the node that holds a slot, or −1 if the slot is waiting for one. */
export function findNodeHoldingWorkSlot(context: PartitionAwareFailoverContext, slot: WorkSlotId): number {
  if (context.work.waitingTurn[slot]! > 0) return -1;
  const last = context.index.holder[slot]!;
  return context.nodes.slotOf[last] === slot ? last : context.nodes.slotOf.indexOf(slot);
}

/**
 * Starts a failover of a slot to a free node, regardless of what the current holder is doing. `distribution` is the
 * failover time.
 */
export function startWorkSlotFailover(
  context: PartitionAwareFailoverContext,
  slot: WorkSlotId,
  node: NodeId,
  distribution: Distribution,
): void {
  const holder = findNodeHoldingWorkSlot(context, slot);
  context.mark(ObserverEventKind.PROMOTED, node);
  if (holder < 0) {
    removeWorkSlotFromWaitQueue(context.work, slot);
    assignWorkSlotToNode(context.nodes, node, slot);
    context.index.track(node);
    return context.signals.takeoverStarted(node, distribution);
  }
  append(context, holder, node);
  setNodeRole(context.nodes, node, CLAIMING);
  context.signals.claimStarted(node, distribution, slot);
  if (!isWorking(context, holder)) replaceHolder(context, holder);
}

/** Returns whether a holder serves or is about to. Otherwise it has failed, was stopped or is waiting for its data. */
const isWorking = (context: PartitionAwareFailoverContext, holder: NodeId): boolean =>
  context.nodes.role[holder]! < STOPPED;

/** Hands the slot to the next claimant. A holder that is still running becomes idle. */
function replaceHolder(context: PartitionAwareFailoverContext, holder: NodeId): void {
  handOverSlot(context, holder);
  const role = context.nodes.role[holder];
  if (role !== STOPPED && role !== RECONCILING) return;
  context.signals.reconcileCanceled(holder);
  endInterruption(context, holder);
  setNodeRole(context.nodes, holder, IDLE);
}

function endInterruption({ isolation, nodes, work }: PartitionAwareFailoverContext, node: NodeId): void {
  if (!isolation) return;
  // Leaving this set would double the states of the Markov chain.
  if (nodes.role[node] === STOPPED) work.unfinished[node] = 0;
  isolation.interruption[node] = IsolatedNodePauseState.NONE;
  isolation.resume.cancel(node);
}

function append(context: PartitionAwareFailoverContext, holder: NodeId, node: NodeId): void {
  const { next } = context.state;
  let last = holder;
  while (next[last]! >= 0) last = next[last]!;
  next[last] = node;
}

/** Removes a node other than the holder from its list of claimants. */
function unlink(context: PartitionAwareFailoverContext, node: NodeId): void {
  const { next } = context.state;
  const before = next.indexOf(node);
  // A stale writer on a platform is in no list.
  if (before < 0) return;
  next[before] = next[node]!;
  next[node] = -1;
}

/** Puts the claimants of a slot behind its new holder, which must be in no list. */
export function moveClaimants(context: PartitionAwareFailoverContext, oldHolder: NodeId, newHolder: NodeId): void {
  const { next } = context.state;
  next[newHolder] = next[oldHolder]!;
  next[oldHolder] = -1;
}

/**
 * Hands the holder's slot to a claimant that serves it, or else to the first one. Returns false, and leaves the slot
 * with the holder, if there is none.
 */
function handOverSlot(context: PartitionAwareFailoverContext, holder: NodeId): boolean {
  const successor = findSuccessor(context, holder);
  if (successor < 0) return false;
  const slot = context.nodes.slotOf[holder]!;
  unlink(context, successor);
  moveClaimants(context, holder, successor);
  unassignWorkSlotFromNode(context.nodes, holder);
  assignWorkSlotToNode(context.nodes, successor, slot);
  const pending = context.gates.isFailoverRefused(successor) ? MANUAL : TAKING_OVER;
  setNodeRole(context.nodes, successor, context.nodes.role[successor] === RIVAL_WRITER ? ACTIVE : pending);
  return true;
}

function findSuccessor(context: PartitionAwareFailoverContext, holder: NodeId): number {
  const { next } = context.state;
  for (let node = next[holder]!; node >= 0; node = next[node]!)
    if (context.nodes.role[node] === RIVAL_WRITER) return node;
  return next[holder]!;
}

/**
 * Makes a node give up the slot that it serves or is about to serve, because it fails, is stopped or is fenced. The
 * slot passes to another claimant if there is one. If no node keeps serving it, the loss is attributed to `origin`. The
 * caller must change the node's role, and until then it may still hold the slot.
 */
export function relinquishWorkSlot(
  context: PartitionAwareFailoverContext,
  node: NodeId,
  origin: DowntimeOriginId,
): void {
  const role = context.nodes.role[node]!;
  context.signals.takeoverCanceled(node);
  context.signals.reconcileCanceled(node);
  context.stop.cancel(node);
  context.state.stopping[node] = 0;
  endInterruption(context, node);
  if (context.isolation) context.isolation.stale[node] = 0;
  if (role === CLAIMING || role === RIVAL_WRITER) return unlink(context, node);
  const slot = context.nodes.slotOf[node]!;
  if (slot < 0) return;
  const successor = findSuccessor(context, node);
  if (role === ACTIVE && (successor < 0 || context.nodes.role[successor] !== RIVAL_WRITER))
    recordWorkSlotUnserved(context, slot, origin);
  handOverSlot(context, node);
}

/**
 * Stops a node's service because its group has no quorum. If no other node claims the slot, the node keeps it and
 * waits.
 */
export function stopServingOnQuorumLoss(
  context: PartitionAwareFailoverContext,
  node: NodeId,
  origin: DowntimeOriginId,
): void {
  context.mark(ObserverEventKind.STOPPED, node);
  relinquishWorkSlot(context, node, origin);
  context.work.unfinished[node] = context.nodes.slotOf[node]! >= 0 ? 1 : 0;
  setNodeRole(context.nodes, node, context.nodes.slotOf[node]! >= 0 ? STOPPED : IDLE);
}

/**
 * Releases the slot of a holder that is known to be off, so that it waits for another node. Without spares, it waits
 * for the same node.
 */
export function freeWorkSlotOfPoweredOffNode(context: PartitionAwareFailoverContext, node: NodeId): void {
  const { mode, isRestart } = context.cluster.faults[context.nodes.fault[node]!]!;
  if (!isRestart) context.nodes.fault[node] = mode;
  const slot = context.nodes.slotOf[node]!;
  if (slot < 0 || !context.cluster.hasSpares) return;
  unassignWorkSlotFromNode(context.nodes, node);
  enqueueWorkSlotAwaitingNode(context.work, slot);
  context.index.waiting.track(slot);
}

/** Makes a claimant serve: as a rival writer if the holder also serves, and otherwise in the holder's place. */
export function completeWorkSlotFailover(context: PartitionAwareFailoverContext, node: NodeId): void {
  const holder = findChainHead(context, node);
  setNodeRole(context.nodes, node, RIVAL_WRITER);
  if (context.nodes.role[holder] === ACTIVE) return;
  const stillWorking = isWorking(context, holder);
  replaceHolder(context, holder);
  startServingWorkSlot(context, node);
  if (!stillWorking) return;
  append(context, node, holder);
  setNodeRole(context.nodes, holder, CLAIMING);
}

function findChainHead(context: PartitionAwareFailoverContext, node: NodeId): number {
  const { next } = context.state;
  let first = node;
  for (let before = next.indexOf(first); before >= 0; before = next.indexOf(first)) first = before;
  return first;
}

/**
 * Resolves competing claims when claimants reconnect: the holder, or the first of them, continues and the others give
 * up. If both had written, their data may need reconciliation. A third writer that is still out of their reach serves
 * meanwhile.
 */
export function resolveRivalWorkSlotClaims(
  context: PartitionAwareFailoverContext,
  holder: NodeId,
  origin: DowntimeOriginId,
): void {
  const { next, seenGroup } = context.state;
  let wrote = false;
  for (let keeper = holder; keeper >= 0; keeper = next[keeper]!) {
    for (let node = next[keeper]!; node >= 0; ) {
      const following = next[node]!;
      if (seenGroup[node] === seenGroup[keeper] && seenGroup[node]! >= 0) {
        wrote ||= keeper === holder && context.nodes.role[node] === RIVAL_WRITER;
        relinquishWorkSlot(context, node, origin);
        setNodeRole(context.nodes, node, IDLE);
      }
      node = following;
    }
  }
  if (!wrote || context.membership.config.network.resync.kind === "immediate") return;
  if (context.nodes.role[findSuccessor(context, holder)] !== RIVAL_WRITER)
    return context.signals.writersReconnected(holder, origin);
  relinquishWorkSlot(context, holder, origin);
  setNodeRole(context.nodes, holder, IDLE);
}
