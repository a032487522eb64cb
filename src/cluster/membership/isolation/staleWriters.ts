import type { NodeId, OriginId } from "../../ids.js";
import { become } from "../../node/nodes.js";
import { Role } from "../../vocabulary.js";
import type { Groups } from "../groupsBench.js";
import { isJustDecided } from "./cuts.js";
import { Interruption, type Isolation, Reach, Stage } from "./isolationState.js";

/*
 * Split-brain on a platform that does not fence. A node that is cut off and still considers itself primary is "stale".
 * Clients on the other side cannot reach it, so it serves no slot. Once another node is promoted, it is a second writer
 * with the role `RIVAL_WRITER`.
 */

const { IDLE, ACTIVE, TAKING, MANUAL, RIVAL } = Role;

/** Updates the stale nodes after an event: which become stale, which begin to stop, and which rejoin. */
export function updateStaleWriters(own: Groups, isolation: Isolation, why: OriginId): void {
  const { stale, reach, handling } = isolation;
  if (handling.oldPrimary === "stops") return;
  if (isJustDecided(isolation)) promoteCutOffStandbys(own, isolation);
  for (let node = 0; node < stale.length; node++) {
    if (stale[node] === 0) continue;
    if (reach[node] === Reach.REACHABLE) {
      rejoin(own, isolation, node, why);
      continue;
    }
    if (own.state.stopping[node] === 0 && mustStop(own, isolation, node)) {
      own.state.stopping[node] = 1 + why;
      own.stop.start(node, own.membership.plan.quorum.stop);
    }
  }
}

/**
 * Counts stale nodes as second writers. One that nothing will stop counts from the moment another node is promoted, so that a short
 * overlap is not missed while clients reconnect. One that is stopping counts only if the other node serves first.
 */
export function markSecondWriters(own: Groups, isolation: Isolation): void {
  const { count, role } = own.nodes;
  const { stale } = isolation;
  const isServed = count[ACTIVE]! > 0 && count[TAKING]! + count[MANUAL]! === 0;
  for (let node = 0; node < stale.length; node++) {
    if (stale[node] === 0 || role[node] !== IDLE || !canWrite(own, isolation, node)) continue;
    if (isServed || (count[TAKING]! > 0 && own.state.stopping[node] === 0)) become(own.nodes, node, RIVAL);
  }
}

/**
 * Without an arbiter, a side that believes it may act promotes its own standby, although the primary is alive
 * elsewhere.
 */
function promoteCutOffStandbys({ nodes, state, gates }: Groups, { stale, reach, handling }: Isolation): void {
  if (handling.hasArbiter || !handling.failsOver || gates.canFence()) return;
  const { seenGroup, may } = state;
  for (let node = 0; node < stale.length; node++) {
    if (reach[node] !== Reach.CUT_OFF || nodes.role[node] !== IDLE || may[node] === 0) continue;
    if (!stale.some((is, other) => is === 1 && seenGroup[other] === seenGroup[node])) stale[node] = 1;
  }
}

/**
 * Returns whether a stale node counts as a writer. One without any network gets no writes, but still counts if its data
 * diverges permanently and must be reconciled.
 */
const canWrite = ({ membership }: Groups, { reach }: Isolation, node: NodeId): boolean =>
  reach[node] === Reach.CUT_OFF || membership.plan.network.resync.kind !== "immediate";

function mustStop({ membership, state }: Groups, { handling, knownReach }: Isolation, node: NodeId): boolean {
  if (handling.oldPrimary !== "stopsWithoutQuorum" || membership.plan.quorum.whenLost !== "stop") return false;
  return state.may[node] === 0 || (handling.hasArbiter && knownReach[node] !== Reach.REACHABLE);
}

/** Stops a stale node from writing because it has no quorum. */
export function stopStaleWriter(own: Groups, isolation: Isolation, node: NodeId): void {
  endStaleness(own, isolation, node);
  if (isolation.interruption[node] === Interruption.DETECTED) isolation.interruption[node] = Interruption.DEMOTED;
}

function rejoin(own: Groups, isolation: Isolation, node: NodeId, why: OriginId): void {
  const hasDiverged = own.nodes.role[node] === RIVAL && own.membership.plan.network.resync.kind !== "immediate";
  endStaleness(own, isolation, node);
  const primary = own.nodes.role.indexOf(ACTIVE);
  if (hasDiverged && primary >= 0) own.signals.writersMet(primary, why);
}

function endStaleness({ nodes, state, stop }: Groups, { stale }: Isolation, node: NodeId): void {
  stale[node] = 0;
  state.stopping[node] = 0;
  stop.cancel(node);
  if (nodes.role[node] === RIVAL) become(nodes, node, IDLE);
}

/**
 * Returns whether a stale node writes alongside others after the platform has acted on the cut. For designs in which
 * every node serves.
 */
export function hasStaleWriter({ nodes }: Groups, { stale, reach, stage }: Isolation): boolean {
  if (stage[0] !== Stage.NONE || nodes.count[ACTIVE] === 0) return false;
  return stale.some((is, node) => is === 1 && reach[node] === Reach.CUT_OFF);
}
