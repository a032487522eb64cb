import type { Law } from "../../../kernel/distributions/law.js";
import { Mark } from "../../vocabulary.js";
import { contactChanged, groupsAsWired, regroupNow } from "../groups.js";
import type { Groups, GroupsBench } from "../groupsBench.js";
import type { MembershipWorld } from "../membershipWorld.js";
import { Interruption, type Isolation, isDetected, Reach, Stage } from "./isolationState.js";
import { CUT_KINDS, type CutTimeline } from "./partitionHandling.js";

/*
 * A network cut on a platform, from the fault to the platform's decision. Until the decision the nodes keep their old
 * view of the groups, so there is no failover. A cut that ends before the point of no return has no further effect.
 */

/** Binds a platform's partition handling to a world. Returns null for a cluster without a platform. */
export function bindIsolation(bench: GroupsBench): Isolation | null {
  const { handling } = bench.membership.plan;
  if (!handling) return null;
  const sets = handling.timelines.map((set, i) => ({
    offset: handling.timelines.slice(0, i).flat().length,
    shares: set.map(({ share }) => share),
  }));
  return {
    ...bench.state.isolation!,
    handling,
    advance: bench.activity("cutAdvances"),
    resume: bench.activity("resumes"),
    chooseTimeline: bench.choice("cutTimeline"),
    timelines: handling.timelines.flat(),
    sets,
  };
}

/**
 * Handles a change in the network. A new cut starts a timeline, unless one that will lead to a decision is already
 * running. A repair is known at once.
 * @param set the index of the timelines that a new fault follows, if its outcome has been drawn.
 */
export function handleNetworkChange(own: Groups, isolation: Isolation, set: number | undefined): void {
  const { membership, state } = own;
  const { reach, knownReach, stage } = isolation;
  state.united[0] = 0;
  updateReach(own, reach);
  const changesReach = reach.some((now, node) => now !== knownReach[node]);
  if (hasNewFault(state) && (changesReach || contactChanged(membership, state))) {
    state.whole[0] = 0;
    if (stage[0] === Stage.NONE || currentTimeline(isolation)!.outcome === "brief") beginCut(isolation, set);
  } else if (!isPastNoReturn(isolation)) {
    isolation.advance.cancel(0);
    isolation.timeline[0] = 0;
    closeCut(own, isolation);
  }
}

/** Returns whether something is down or partitioned that was not at the platform's last decision. */
function hasNewFault(state: MembershipWorld): boolean {
  const exceeds = (now: Int32Array, known: Int32Array) => now.some((value, i) => value > known[i]!);
  return (
    exceeds(state.wireDown, state.wireSeen) ||
    exceeds(state.portDown, state.portSeen) ||
    exceeds(state.partitionOn, state.partitionSeen)
  );
}

function beginCut(isolation: Isolation, set: number | undefined): void {
  const { reach, knownReach, timelines, sets } = isolation;
  const isUnplugged = reach.some((now, node) => now === Reach.UNPLUGGED && knownReach[node] !== now);
  const { offset, shares } = sets[set ?? CUT_KINDS.indexOf(isUnplugged ? "linkDown" : "partition")]!;
  const index = offset + (shares.length > 1 ? isolation.chooseTimeline(0, shares) : 0);
  const { first } = timelines[index]!;
  isolation.timeline[0] = 1 + index;
  isolation.stage[0] = Stage.UNDETECTED;
  isolation.total[0] = reach.includes(Reach.REACHABLE) ? 0 : 1;
  isolation.advance.cancel(0);
  if (first) isolation.advance.start(0, first);
}

/** Ends the current stage of the cut: the platform detects it, passes the point of no return, or both. */
export function advanceCut(own: Groups, isolation: Isolation): void {
  const { second, commitsFirst, outcome } = currentTimeline(isolation)!;
  const isLast = outcome !== "brief" && (isolation.stage[0] !== Stage.UNDETECTED || !second);
  if (!isDetected(isolation) && (isLast || !commitsFirst)) detect(own, isolation);
  if (isLast) return decide(own, isolation);
  isolation.stage[0] = commitsFirst ? Stage.COMMITTED : Stage.DETECTED;
  if (second) isolation.advance.start(0, second);
}

function detect({ mark, nodes }: Groups, { interruption }: Isolation): void {
  mark(Mark.REGROUPED, 0);
  for (let node = 0; node < interruption.length; node++) {
    if (interruption[node] !== Interruption.UNDETECTED) continue;
    interruption[node] = Interruption.DETECTED;
    mark(Mark.DECLARED, nodes.slotOf[node]!);
  }
}

/**
 * Makes the platform act on the current state of the network. Interrupted nodes that are reachable again have returned
 * too late.
 */
function decide(own: Groups, isolation: Isolation): void {
  const { interruption, reach, stale, handling } = isolation;
  const hadStandby = isolation.total[0] === 0;
  closeCut(own, isolation);
  if (!handling.failsOver) return;
  for (let node = 0; node < interruption.length; node++) {
    if (interruption[node] !== Interruption.DETECTED) continue;
    if (reach[node] === Reach.REACHABLE && hadStandby) interruption[node] = Interruption.REPLACED;
    else if (stale[node] === 0) interruption[node] = Interruption.DEMOTED;
  }
}

function closeCut({ membership, state }: Groups, { stage, total, reach, knownReach }: Isolation): void {
  stage[0] = Stage.NONE;
  total[0] = 0;
  state.united[0] = 0;
  knownReach.set(reach);
  regroupNow(membership, state);
}

/** Returns the timeline of the cut that is in progress or has just been decided. */
const currentTimeline = ({ timelines, timeline }: Isolation): CutTimeline | undefined =>
  timeline[0] === 0 ? undefined : timelines[timeline[0]! - 1];

/** Returns whether the platform will act on the current cut even if the network recovers now. */
export const isPastNoReturn = (isolation: Isolation): boolean =>
  isolation.stage[0] === Stage.COMMITTED ||
  (isolation.stage[0] !== Stage.NONE && currentTimeline(isolation)!.outcome === "lasting");

/** Returns whether the platform has just made its decision and the groups have not yet acted on it. */
export const isJustDecided = ({ stage, timeline }: Isolation): boolean => stage[0] === Stage.NONE && timeline[0] !== 0;

/** Returns the time that a standby takes to replace a node that is cut off. */
export const recoveryTime = (isolation: Isolation): Law =>
  isJustDecided(isolation) ? currentTimeline(isolation)!.recovery : isolation.handling.recovery;

/** Cleans up after the groups have acted: clears a decided timeline and counts the undetected interruptions. */
export function settleCut({ stage, timeline, undetected, interruption }: Isolation): void {
  if (stage[0] === Stage.NONE) timeline[0] = 0;
  undetected[0] = 0;
  for (let node = 0; node < interruption.length; node++)
    if (interruption[node] === Interruption.UNDETECTED) undetected[0]!++;
}

/**
 * Determines which nodes the clients can reach. Clients are on the side of a partition that has the most votes. On a
 * tie they lose the side that the fault names. If it names none, as when the link between two equal rooms fails, they
 * reach both.
 */
function updateReach(bench: GroupsBench, reach: Int32Array): void {
  const { membership, state } = bench;
  const { votes, room, plan, topology } = membership;
  const group = groupsAsWired(membership, state);
  const { witness } = plan.quorum;
  const weight = room.sum.fill(0);
  for (let node = 0; node < reach.length; node++) {
    reach[node] = isPluggedIn(bench, node) ? Reach.REACHABLE : Reach.UNPLUGGED;
    if (reach[node] === Reach.REACHABLE) weight[group[node]!]! += votes[node]!;
  }
  const nearWitness = witness?.rack === undefined ? -1 : topology.rackOf.indexOf(witness.rack);
  if (nearWitness >= 0) weight[group[nearWitness]!]! += witness!.votes;

  const rank = (node: number): number => 2 * weight[group[node]!]! + (isSingledOut(bench, group[node]!) ? 0 : 1);
  let best = 0;
  for (let node = 0; node < reach.length; node++)
    if (reach[node] === Reach.REACHABLE) best = Math.max(best, rank(node));
  for (let node = 0; node < reach.length; node++)
    if (reach[node] === Reach.REACHABLE && rank(node) < best) reach[node] = Reach.CUT_OFF;
}

function isPluggedIn({ membership: { topology }, state }: GroupsBench, node: number): boolean {
  const { rings, racks, rackOf, switchWire } = topology;
  for (let ring = 0; ring < rings; ring++) {
    if (state.portDown[node * rings + ring] !== 1 && state.wireDown[switchWire[ring * racks + rackOf[node]!]!] !== 1)
      return true;
  }
  return false;
}

/** Returns whether an active partition names this node as the one that is cut off from the rest. */
function isSingledOut({ membership: { partitions, struck, plan }, state }: GroupsBench, node: number): boolean {
  for (let partition = 0; partition < partitions.length; partition++) {
    if (state.partitionOn[partition] === 0 || plan.network.partitions?.[partition - struck]?.isBetweenRacks) continue;
    if (state.sides[node * partitions.length + partition] === 1) return true;
  }
  return false;
}
