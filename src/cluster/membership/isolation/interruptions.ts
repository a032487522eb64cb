import type { NodeId, OriginId } from "../../ids.js";
import { Role } from "../../vocabulary.js";
import { serve } from "../../work/work.js";
import type { Groups } from "../groupsBench.js";
import { inGroup } from "../serving/spares.js";
import { claimSlot, stopServing } from "../serving/writers.js";
import { isPastNoReturn, recoveryTime } from "./cuts.js";
import { Interruption, type Isolation, isDetected, Reach, Stage } from "./isolationState.js";

const { ACTIVE, STOPPED, RIVAL } = Role;
const { NONE, UNDETECTED, DETECTED, RESUMING, DEMOTED, REPLACED } = Interruption;

/**
 * Applies the platform's partition behavior to a working node. It stops serving when it is cut off, and resumes when it
 * is reachable again unless it has been replaced. Returns false if the network does not affect this node, so that the
 * quorum rules apply.
 */
export function followPlatform(
  own: Groups,
  isolation: Isolation,
  node: NodeId,
  hasQuorum: boolean,
  why: OriginId,
): boolean {
  const role = own.nodes.role[node]!;
  const isReachable = isolation.reach[node] === Reach.REACHABLE;
  if (role === STOPPED && isolation.interruption[node] !== NONE) {
    if (isReachable && hasQuorum) carryOn(own, isolation, node);
    else keepWaiting(isolation, node);
    return true;
  }
  const cannotCommit = !hasQuorum && own.membership.plan.quorum.commits && isolation.stage[0] !== Stage.NONE;
  if (isReachable && !cannotCommit) return false;
  const isStaleWriter = role === RIVAL && isolation.stale[node] === 1;
  if (role === STOPPED) own.work.unfinished[node] = 1;
  else if (role >= ACTIVE && role <= RIVAL && !isStaleWriter) interrupt(own, isolation, node, why);
  return true;
}

function interrupt(own: Groups, isolation: Isolation, node: NodeId, why: OriginId): void {
  const wasServing = own.nodes.role[node] === ACTIVE;
  stopServing(own, node, why);
  if (!wasServing) return;
  if (own.nodes.role[node] === STOPPED) isolation.interruption[node] = isDetected(isolation) ? DETECTED : UNDETECTED;
  if (isolation.handling.oldPrimary !== "stops") isolation.stale[node] = 1;
}

function keepWaiting({ interruption, resume }: Isolation, node: NodeId): void {
  if (interruption[node] === REPLACED) interruption[node] = DEMOTED;
  if (interruption[node] !== RESUMING) return;
  resume.cancel(node);
  interruption[node] = UNDETECTED;
}

function carryOn(own: Groups, isolation: Isolation, node: NodeId): void {
  const { interruption, resume, handling } = isolation;
  const state = interruption[node]!;
  if (state === RESUMING || isPastNoReturn(isolation)) return;
  if (state === UNDETECTED || state === DETECTED) {
    interruption[node] = RESUMING;
    return resume.start(node, handling.resumption[state === DETECTED ? "detected" : "undetected"]);
  }
  if (state === REPLACED && own.cluster.hasSpares) {
    const slot = own.nodes.slotOf[node]!;
    const spare = own.gates.spareFor(slot, inGroup(own, own.state.seenGroup[node]!));
    if (spare >= 0) return claimSlot(own, slot, spare, recoveryTime(isolation));
  }
  restart(own, isolation, node);
}

/**
 * Restarts the service on a node that was not replaced. It has all the data, so the restart cannot fail or lose writes.
 */
function restart({ cluster, work, signals }: Groups, { interruption, handling }: Isolation, node: NodeId): void {
  interruption[node] = NONE;
  work.unfinished[node] = 0;
  if (!handling.restart) return signals.takeBack(node);
  if (cluster.followsServers) work.sure[node] = 1;
  signals.takeUp(node, handling.restart);
}

/** Ends an interruption that caused no failover. */
export function finishResuming(own: Groups, { interruption }: Isolation, node: NodeId): void {
  interruption[node] = NONE;
  own.work.unfinished[node] = 0;
  serve(own, node);
}
