import type { NodeId, OriginId } from "../ids.js";
import { takeTurned } from "../node/turned.js";
import { Mark, Role } from "../vocabulary.js";
import { serve } from "../work/work.js";
import { areApart, findGroups, findSeenGroups } from "./groups.js";
import { type Groups, mayServe } from "./groupsBench.js";
import { settleCut } from "./isolation/cuts.js";
import { followPlatform } from "./isolation/interruptions.js";
import { hasStaleWriter, markSecondWriters, updateStaleWriters } from "./isolation/staleWriters.js";
import { takeOver } from "./serving/takingOver.js";
import { reconcile, stopServing } from "./serving/writers.js";
import { standingCause } from "./standingCause.js";
import { findCutOff, followNode, isUnited } from "./united.js";

const { IDLE, ACTIVE, STOPPED, RIVAL, LOST } = Role;

/**
 * Runs the decision tree of a partitionable cluster, after every activity. Each group decides alone, from what its
 * nodes perceive. If all servers can communicate, nothing happens. Otherwise a group without quorum stops serving, and
 * a group with quorum fences the nodes it lost and takes over their slots.
 * While the cluster stays converged (see `isMembershipConverged`), only the nodes that changed are reevaluated.
 * @param origin the fault that just occurred, to which any loss is attributed, or −1 for none.
 */
export function judge(own: Groups, origin: OriginId): void {
  const { united, cutOff } = own.state;
  const { turned, everyone, before } = own.membership.room;
  const count = takeTurned(own.nodes.turned, turned);
  let isAnyCutOff = false;
  for (let i = 0; i < count; i++) {
    own.signals.nodeTurned(turned[i]!);
    own.rosters.note(turned[i]!);
    isAnyCutOff ||= own.state.isCutOff(turned[i]!);
  }
  if (united[0] === 1 && isUnited(own)) {
    for (let i = 0; i < count; i++) {
      before[turned[i]!] = own.state.may[turned[i]!]!;
      followNode(own, turned[i]!);
    }
    judgeNodes(own, turned, count, origin < 0 && isAnyCutOff ? standingCause(own) : origin);
    takeOver(own, origin);
    if (cutOff[0]! > 0) noteWriters(own);
    return;
  }
  const why = origin >= 0 ? origin : standingCause(own);
  united[0] = 0;
  cutOff[0] = 0;
  before.set(own.state.may);
  findGroups(own);
  findSeenGroups(own);
  judgeNodes(own, everyone, everyone.length, why);
  for (let node = 0; node < own.cluster.nodes; node++) {
    if (own.state.next[node]! >= 0 && own.nodes.slotOf[node]! >= 0) reconcile(own, node, why);
  }
  const { isolation } = own;
  if (isolation) updateStaleWriters(own, isolation, why);
  takeOver(own, why);
  if (isolation) markSecondWriters(own, isolation);
  noteWriters(own);
  if (isolation) settleCut(isolation);
  else findCutOff(own);
  united[0] = isUnited(own) ? 1 : 0;
}

/** Marks quorum changes of the first `count` of these nodes for observers, and enforces quorum on them. */
function judgeNodes(own: Groups, nodes: Int32Array, count: number, why: OriginId): void {
  const { before } = own.membership.room;
  const { may } = own.state;
  for (let i = 0; i < count; i++) {
    const node = nodes[i]!;
    if (may[node] === before[node] || own.nodes.role[node]! >= LOST) continue;
    own.mark(may[node] === 1 ? Mark.QUORUM_HELD : Mark.QUORUM_LOST, node);
    // The node works or is reachable again, and becomes a standby.
    if (may[node] === 1 && own.nodes.role[node] === IDLE) own.signals.serverBack(node);
  }
  for (let i = 0; i < count; i++) obeyQuorum(own, nodes[i]!, why);
}

/**
 * Stops a node that serves without quorum, at once or after a delay, and resumes a stopped node when its group regains
 * quorum.
 */
function obeyQuorum(own: Groups, node: NodeId, why: OriginId): void {
  const { stopping } = own.state;
  const { quorum } = own.membership.plan;
  const role = own.nodes.role[node]!;
  const may = mayServe(own, node);
  own.signals.judged(node, may, worksForSlot(role), why);
  if (role >= LOST || (own.isolation && followPlatform(own, own.isolation, node, may, why))) return;
  if (role === STOPPED) {
    if (may) resume(own, node);
    else own.work.unfinished[node] = 1;
  } else if (may && stopping[node]! > 0) {
    stopping[node] = 0;
    own.stop.cancel(node);
  } else if (!may && quorum.whenLost === "stop" && worksForSlot(role) && stopping[node] === 0) {
    if (quorum.commits) return stopServing(own, node, why);
    stopping[node] = 1 + why;
    own.stop.start(node, quorum.stop);
  }
}

const worksForSlot = (role: number): boolean => role >= ACTIVE && role <= RIVAL && role !== STOPPED;

function resume(own: Groups, node: NodeId): void {
  const waits = own.work.unfinished[node] === 1;
  own.work.unfinished[node] = 0;
  if (waits) own.signals.takeBack(node);
  else serve(own, node);
}

/** Records whether any slot has two writers. Only the observer can know this, not the nodes. */
function noteWriters(own: Groups): void {
  const { split } = own.state;
  const now = hasTwoWriters(own) ? 1 : 0;
  if (now > split[0]!) own.mark(Mark.SPLIT, own.nodes.role.indexOf(own.cluster.hasSpares ? RIVAL : ACTIVE));
  split[0] = now;
}

/** Returns whether a slot is served twice or, where every node writes, two writers cannot reach each other. */
function hasTwoWriters(own: Groups): boolean {
  if (own.cluster.hasSpares) return own.nodes.count[RIVAL]! > 0;
  const { isolation } = own;
  if (isolation?.handling.oldPrimary === "stops") return false;
  if (isolation && hasStaleWriter(own, isolation)) return true;
  const { parts, suspects, united, cutOff } = own.state;
  if (own.cluster.plant.hosting !== "shared" || (parts[0]! < 2 && suspects[0] === 0)) return false;
  if (united[0] === 1 && own.nodes.count[ACTIVE]! > cutOff[0]!)
    return own.rosters.cutOff.all(cutOff[0]!).some((node) => own.nodes.role[node] === ACTIVE);
  return areApart(own, ACTIVE);
}
