import { Mark } from "../../../cluster/vocabulary.js";
import type { Deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Law } from "../../../kernel/distributions/law.js";
import type { Declare } from "../../../kernel/model.js";
import { NOBODY, RaftRole, type RaftWorld } from "./raftWorld.js";

export const RaftActivity = { TICK: 0, ASK: 1, ANSWER: 2, COMMIT: 3, OLD_TICK: 4, UNANSWERED: 5 } as const;
export const RaftChoice = { TIMEOUT: 0, OLD_TICKS: 1 } as const;

/** The parameters of a Raft leader election (Ongaro and Ousterhout, 2014), derived from a platform's settings. */
export interface RaftRules {
  readonly followers: number;
  readonly majority: number;
  readonly preVote: boolean;
  /**
   * True if a pre-candidate keeps its current election timeout instead of drawing a new one (etcd's
   * becomePreCandidate).
   */
  readonly keepsTimeout?: true;
  /**
   * When a voter ignores vote requests (leader stickiness): "recent" if it heard from a leader within `leaseTicks`
   * (etcd), "known" until its own timeout fires (hashicorp/raft), or "none".
   */
  readonly lease: "recent" | "known" | "none";
  readonly leaseTicks: number;
  readonly tick: Deterministic;
  /** One-way message delay. */
  readonly message: Law;
  readonly roundTrip: Law;
  /** Ticks from the fault until a follower campaigns, and from a campaign or a higher term until the next campaign. */
  readonly first: TickLaw;
  readonly again: TickLaw;
  /** Ticks until a partitioned leader steps down. */
  readonly stepsDown: TickLaw;
  /**
   * Set if a new leader serves only after it has heard from every member or timed out on it, including the unresponsive
   * lost one.
   */
  readonly awaits?: Awaited;
}

/** The timeouts of requests to an unresponsive member that a new leader must wait for. */
export interface Awaited {
  /** Time from the fault until the first request sent after it times out. */
  readonly underWay: Law;
  /** Timeout of the request that a new leader sends if the earlier one has already timed out. */
  readonly timeout: Law;
}

/** A discrete distribution of ticks: `min + i` with probability `weights[i]`. */
export interface TickLaw {
  readonly least: number;
  readonly weights: readonly number[];
}

/** Returns a uniform distribution over `count` consecutive tick counts, starting at `min`. */
export function evenTicks(least: number, count: number): TickLaw {
  return { least, weights: new Array<number>(count).fill(1 / count) };
}

/** Handles a follower's tick. It campaigns once its election timeout has elapsed without leader contact. */
export function ticked(rules: RaftRules, world: RaftWorld, declare: Declare, node: number): void {
  declare.start(RaftActivity.TICK, node, rules.tick);
  if (++world.elapsed[node] < world.timeout[node]) return;
  world.elapsed[node] = 0;
  if (rules.preVote) preCampaign(rules, world, declare, node);
  else campaign(rules, world, declare, node);
}

/**
 * Handles a RequestVote. A voter that still has a leader with an unexpired lease ignores it. A higher term makes the
 * voter a leaderless follower with a new timeout. It votes once per term, and a pre-vote commits it to nothing.
 * Rejections affect no timing and are not sent. All logs are assumed to be equally up to date.
 */
export function asked(rules: RaftRules, world: RaftWorld, declare: Declare, link: number): void {
  const voter = link % rules.followers;
  const candidate = (link - voter) / rules.followers;
  const term = world.askedTerm[link];
  if (world.away[voter] === 1) return;
  const preVote = world.askedPreVote[link] === 1;
  const later = term > world.term[voter];
  if (term < world.term[voter]) return;
  if (later && world.follows[voter] === 1 && isLeased(rules, world.elapsed[voter])) return;
  if (later && !preVote) follow(rules, world, declare, voter, term);
  const free = world.vote[voter] === NOBODY && world.follows[voter] === 0;
  if (!free && world.vote[voter] !== candidate && !(preVote && later)) return;
  if (!preVote) {
    world.vote[voter] = candidate;
    world.elapsed[voter] = 0;
  }
  declare.start(RaftActivity.ANSWER, link, rules.message);
}

/** Handles a granted vote, which counts only if the candidate is still in the term and role in which it asked. */
export function answered(rules: RaftRules, world: RaftWorld, declare: Declare, link: number): void {
  const node = (link - (link % rules.followers)) / rules.followers;
  if (world.away[node] === 1) return;
  const preVote = world.askedPreVote[link];
  const waitsFor = preVote === 1 ? RaftRole.PRE_CANDIDATE : RaftRole.CANDIDATE;
  if (world.role[node] !== waitsFor || world.askedTerm[link] !== world.term[node] + preVote) return;
  if (++world.granted[node] < rules.majority) return;
  if (preVote === 1) campaign(rules, world, declare, node);
  else elected(rules, world, declare, node);
}

/** Handles a follower going down. Its term and vote are persistent and survive until it returns. */
export function went(rules: RaftRules, world: RaftWorld, declare: Declare, node: number): void {
  world.away[node] = 1;
  declare.cancel(RaftActivity.TICK, node);
  declare.mark(Mark.MEMBER_GONE, node);
  // Stop the timers if no leader can ever be elected.
  if (!isPossible(rules, world)) silence(rules, declare);
}

/** Returns whether a majority of followers is running or will return. */
function isPossible({ followers, majority }: RaftRules, { away, expected }: RaftWorld): boolean {
  let there = 0;
  for (let node = 0; node < followers; node++) there += 1 - away[node];
  return there + expected[0] >= majority;
}

/** Handles a follower's return. It knows no leader, and its election timer restarts. */
export function cameBack(rules: RaftRules, world: RaftWorld, declare: Declare, node: number, phase: Law): void {
  world.away[node] = 0;
  world.expected[0]--;
  declare.mark(Mark.MEMBER_BACK, node);
  if (world.newLeader[0] > 0 || !isPossible(rules, world)) return;
  world.role[node] = RaftRole.FOLLOWER;
  world.follows[node] = 0;
  drawTimeout(rules.again, world, declare, node);
  declare.start(RaftActivity.TICK, node, phase);
}

function silence({ followers }: RaftRules, declare: Declare): void {
  for (let node = 0; node < followers; node++) declare.cancel(RaftActivity.TICK, node);
  for (let link = 0; link < followers * followers; link++) {
    declare.cancel(RaftActivity.ASK, link);
    declare.cancel(RaftActivity.ANSWER, link);
  }
}

function isLeased({ lease, leaseTicks }: RaftRules, elapsed: number): boolean {
  return lease === "known" || (lease === "recent" && elapsed < leaseTicks);
}

/**
 * Draws a follower's randomized election timeout in ticks. This happens when its term or role changes, never on a
 * heartbeat.
 */
export function drawTimeout(law: TickLaw, world: RaftWorld, declare: Declare, node: number): void {
  world.elapsed[node] = 0;
  world.timeout[node] = law.least + declare.choose(RaftChoice.TIMEOUT, node, law.weights);
}

/** Starts a pre-vote, which does not increment the term and so does not disrupt voters that would reject it. */
function preCampaign(rules: RaftRules, world: RaftWorld, declare: Declare, node: number): void {
  world.role[node] = RaftRole.PRE_CANDIDATE;
  world.follows[node] = 0;
  if (!rules.keepsTimeout) drawTimeout(rules.again, world, declare, node);
  ask(rules, world, declare, node, 1);
}

function campaign(rules: RaftRules, world: RaftWorld, declare: Declare, node: number): void {
  follow(rules, world, declare, node, world.term[node] + 1);
  world.role[node] = RaftRole.CANDIDATE;
  world.vote[node] = node;
  declare.mark(Mark.CAMPAIGN, node);
  ask(rules, world, declare, node, 0);
}

function ask(rules: RaftRules, world: RaftWorld, declare: Declare, node: number, preVote: 0 | 1): void {
  world.granted[node] = 1;
  for (let voter = 0; voter < rules.followers; voter++) {
    if (voter === node) continue;
    const link = node * rules.followers + voter;
    world.askedTerm[link] = world.term[node] + preVote;
    world.askedPreVote[link] = preVote;
    declare.cancel(RaftActivity.ANSWER, link);
    declare.start(RaftActivity.ASK, link, rules.message);
  }
}

/** Moves a node to a higher term, in which it has no leader and has not voted. */
function follow(rules: RaftRules, world: RaftWorld, declare: Declare, node: number, term: number): void {
  world.role[node] = RaftRole.FOLLOWER;
  world.term[node] = term;
  world.vote[node] = NOBODY;
  world.follows[node] = 0;
  drawTimeout(rules.again, world, declare, node);
}

/**
 * Makes a candidate leader. Its first AppendEntries ends the election, and it serves once that entry of its own term is
 * committed.
 */
function elected(rules: RaftRules, world: RaftWorld, declare: Declare, node: number): void {
  world.newLeader[0] = 1;
  declare.mark(Mark.DETECTED, node);
  silence(rules, declare);
  if (!rules.awaits) declare.start(RaftActivity.COMMIT, 0, rules.roundTrip);
  else if (world.unanswered[0] === 0) declare.start(RaftActivity.UNANSWERED, 0, rules.awaits.timeout);
}

/** Handles the timeout of the request to the lost member, after which a new leader can serve. */
export function unanswered(rules: RaftRules, world: RaftWorld, declare: Declare): void {
  world.unanswered[0] = 0;
  if (world.newLeader[0] === 1) declare.start(RaftActivity.COMMIT, 0, rules.roundTrip);
}
