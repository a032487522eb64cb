import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import type { DeterministicDistribution } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import type { ActivityScheduler } from "../../../kernel/stochasticModel.js";
import { RAFT_NOT_VOTED, type RaftModelState, RaftRole } from "./raftModelState.js";

export const RaftEventKind = { TICK: 0, ASK: 1, ANSWER: 2, COMMIT: 3, OLD_TICK: 4, UNANSWERED: 5 } as const;
export const RaftRandomChoiceId = { TIMEOUT: 0, OLD_TICKS: 1 } as const;

/** The parameters of a Raft leader election (Ongaro and Ousterhout, 2014), derived from a platform's settings. */
export interface RaftElectionParams {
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
  /**
   * True if the implementation itself counts ticks, so that each is an event. Otherwise they only measure the length of a
   * timer, which is one wait.
   */
  readonly countsTicks?: true;
  readonly tick: DeterministicDistribution;
  /** Returns the time until the nth tick from now. The first has a random phase. */
  readonly waitForTick: (n: number) => Distribution;
  /** One-way message delay. It is constant, so a candidate's requests arrive together, and so do its votes. */
  readonly message: DeterministicDistribution;
  readonly roundTrip: Distribution;
  /** Ticks from the fault until a follower campaigns, and from a campaign or a higher term until the next campaign. */
  readonly firstTimeout: TickCountDistribution;
  readonly retryTimeout: TickCountDistribution;
  /** Ticks until a partitioned leader steps down. */
  readonly stepDownTimeout: TickCountDistribution;
  /**
   * Set if a new leader serves only after it has heard from every member or timed out on it, including the unresponsive
   * lost one.
   */
  readonly awaits?: LostMemberRequestTimeout;
}

/** The timeouts of requests to an unresponsive member that a new leader must wait for. */
export interface LostMemberRequestTimeout {
  /** Time from the fault until the first request sent after it times out. */
  readonly inFlight: Distribution;
  /** Timeout of the request that a new leader sends if the earlier one has already timed out. */
  readonly timeout: Distribution;
}

/** A discrete distribution of ticks: `min + i` with probability `weights[i]`. */
export interface TickCountDistribution {
  readonly min: number;
  readonly weights: readonly number[];
}

/** Returns a uniform distribution over `count` consecutive tick counts, starting at `min`. */
export function uniformTickDistribution(min: number, count: number): TickCountDistribution {
  return { min, weights: new Array<number>(count).fill(1 / count) };
}

/** Handles a follower's tick. It campaigns once its election timeout has elapsed without leader contact. */
export function onRaftTick(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  node: number,
): void {
  if (rules.countsTicks) {
    scheduler.start(RaftEventKind.TICK, node, rules.tick);
    if (++world.elapsed[node] < world.timeout[node]) return;
    world.elapsed[node] = 0;
  }
  if (rules.preVote) preCampaign(rules, world, scheduler, node);
  else campaign(rules, world, scheduler, node);
}

/** Delivers a candidate's RequestVote to every other follower that is up. Rejections affect no timing and are not sent. */
export function onVoteRequests(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  candidate: number,
): void {
  for (let voter = 0; voter < rules.followers; voter++)
    if (voter !== candidate && world.away[voter] === 0 && castVote(rules, world, scheduler, candidate, voter))
      world.granted[candidate]++;
  if (world.granted[candidate] >= rules.majority) scheduler.start(RaftEventKind.ANSWER, candidate, rules.message);
}

/**
 * Handles a RequestVote, and returns whether the voter grants it. A voter that still has a leader with an unexpired lease
 * ignores it. A higher term makes the voter a leaderless follower with a new timeout. It votes once per term, and a
 * pre-vote commits it to nothing. All logs are assumed to be equally up to date.
 */
function castVote(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  candidate: number,
  voter: number,
): boolean {
  const term = world.askedTerm[candidate];
  const preVote = world.askedPreVote[candidate] === 1;
  const isNewer = term > world.term[voter];
  if (term < world.term[voter]) return false;
  if (isNewer && world.follows[voter] === 1 && isLeased(rules, world.elapsed[voter])) return false;
  if (isNewer && !preVote) becomeFollower(rules, world, scheduler, voter, term);
  const canVote = world.vote[voter] === RAFT_NOT_VOTED && world.follows[voter] === 0;
  if (!canVote && world.vote[voter] !== candidate && !(preVote && isNewer)) return false;
  if (!preVote) {
    world.vote[voter] = candidate;
    world.elapsed[voter] = 0;
  }
  return true;
}

/** Handles the votes of a majority, which count only if the candidate is still in the term and role in which it asked. */
export function onMajorityVotes(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  node: number,
): void {
  if (world.away[node] === 1) return;
  const preVote = world.askedPreVote[node];
  const expectedRole = preVote === 1 ? RaftRole.PRE_CANDIDATE : RaftRole.CANDIDATE;
  if (world.role[node] !== expectedRole || world.askedTerm[node] !== world.term[node] + preVote) return;
  if (preVote === 1) campaign(rules, world, scheduler, node);
  else becomeLeader(rules, world, scheduler, node);
}

/** Handles a follower going down. Its term and vote are persistent and survive until it returns. */
export function onRaftFollowerDown(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  node: number,
): void {
  world.away[node] = 1;
  scheduler.cancel(RaftEventKind.TICK, node);
  scheduler.mark(ObserverEventKind.MEMBER_DOWN, node);
  // Stop the timers if no leader can ever be elected.
  if (!canElectLeader(rules, world)) cancelElection(rules, scheduler);
}

/** Returns whether a majority of followers is running or will return. */
function canElectLeader({ followers, majority }: RaftElectionParams, { away, expected }: RaftModelState): boolean {
  let running = 0;
  for (let node = 0; node < followers; node++) running += 1 - away[node];
  return running + expected[0] >= majority;
}

/** Handles a follower's return. It knows no leader, and its election timer restarts. */
export function onRaftFollowerUp(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  node: number,
): void {
  world.away[node] = 0;
  world.expected[0]--;
  scheduler.mark(ObserverEventKind.MEMBER_UP, node);
  if (world.newLeader[0] > 0 || !canElectLeader(rules, world)) return;
  world.role[node] = RaftRole.FOLLOWER;
  world.follows[node] = 0;
  startElectionTimer(rules, rules.retryTimeout, world, scheduler, node);
}

function cancelElection({ followers }: RaftElectionParams, scheduler: ActivityScheduler): void {
  for (let node = 0; node < followers; node++) {
    scheduler.cancel(RaftEventKind.TICK, node);
    scheduler.cancel(RaftEventKind.ASK, node);
    scheduler.cancel(RaftEventKind.ANSWER, node);
  }
}

function isLeased({ lease, leaseTicks }: RaftElectionParams, elapsed: number): boolean {
  return lease === "known" || (lease === "recent" && elapsed < leaseTicks);
}

/**
 * Draws a follower's randomized election timeout in ticks. This happens when its term or role changes, never on a
 * heartbeat.
 */
function drawElectionTimeout(
  rules: RaftElectionParams,
  distribution: TickCountDistribution,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  node: number,
): void {
  world.elapsed[node] = 0;
  world.timeout[node] = distribution.min + scheduler.choose(RaftRandomChoiceId.TIMEOUT, node, distribution.weights);
  if (!rules.countsTicks) scheduler.start(RaftEventKind.TICK, node, rules.waitForTick(world.timeout[node]));
}

/**
 * Starts the timer of a follower whose ticks have not begun.
 * @param idle the number of ticks in which no message can arrive. They pass in one wait.
 */
export function startElectionTimer(
  rules: RaftElectionParams,
  distribution: TickCountDistribution,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  node: number,
  idle = 0,
): void {
  drawElectionTimeout(rules, distribution, world, scheduler, node);
  if (!rules.countsTicks) return;
  world.elapsed[node] = idle;
  scheduler.start(RaftEventKind.TICK, node, rules.waitForTick(idle + 1));
}

/** Starts a pre-vote, which does not increment the term and so does not disrupt voters that would reject it. */
function preCampaign(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  node: number,
): void {
  world.role[node] = RaftRole.PRE_CANDIDATE;
  world.follows[node] = 0;
  if (!rules.keepsTimeout) drawElectionTimeout(rules, rules.retryTimeout, world, scheduler, node);
  requestVotes(rules, world, scheduler, node, 1);
}

function campaign(rules: RaftElectionParams, world: RaftModelState, scheduler: ActivityScheduler, node: number): void {
  becomeFollower(rules, world, scheduler, node, world.term[node] + 1);
  world.role[node] = RaftRole.CANDIDATE;
  world.vote[node] = node;
  scheduler.mark(ObserverEventKind.CAMPAIGN, node);
  requestVotes(rules, world, scheduler, node, 0);
}

function requestVotes(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  node: number,
  preVote: 0 | 1,
): void {
  world.granted[node] = 1;
  world.askedTerm[node] = world.term[node] + preVote;
  world.askedPreVote[node] = preVote;
  scheduler.cancel(RaftEventKind.ANSWER, node);
  scheduler.start(RaftEventKind.ASK, node, rules.message);
}

/** Moves a node to a higher term, in which it has no leader and has not voted. */
function becomeFollower(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  node: number,
  term: number,
): void {
  world.role[node] = RaftRole.FOLLOWER;
  world.term[node] = term;
  world.vote[node] = RAFT_NOT_VOTED;
  world.follows[node] = 0;
  drawElectionTimeout(rules, rules.retryTimeout, world, scheduler, node);
}

/**
 * Makes a candidate leader. Its first AppendEntries ends the election, and it serves once that entry of its own term is
 * committed.
 */
function becomeLeader(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
  node: number,
): void {
  world.newLeader[0] = 1;
  scheduler.mark(ObserverEventKind.DETECTED, node);
  cancelElection(rules, scheduler);
  if (!rules.awaits) scheduler.start(RaftEventKind.COMMIT, 0, rules.roundTrip);
  else if (world.unanswered[0] === 0) scheduler.start(RaftEventKind.UNANSWERED, 0, rules.awaits.timeout);
}

/** Handles the timeout of the request to the lost member, after which a new leader can serve. */
export function onLostMemberRequestTimeout(
  rules: RaftElectionParams,
  world: RaftModelState,
  scheduler: ActivityScheduler,
): void {
  world.unanswered[0] = 0;
  if (world.newLeader[0] === 1) scheduler.start(RaftEventKind.COMMIT, 0, rules.roundTrip);
}
