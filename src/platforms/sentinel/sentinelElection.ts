import { ObserverEventKind } from "../../cluster/nodeRolesAndEventKinds.js";
import { majoritySize } from "../../cluster/quorum/majority.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import type { ActivityScheduler } from "../../kernel/stochasticModel.js";
import type { OtherMemberOutage } from "../shared/incident/otherMemberOutages.js";
import { NO_SENTINEL_CANDIDATE, type SentinelModelState, SentinelStateGroupIndex } from "./sentinelModelState.js";

/** Index of the Sentinel activity at whose end the promoted replica accepts writes. */
export const SENTINEL_PROMOTE_ACTIVITY_ID = 4;

/** The candidate's ticks after receiving its votes: 1 = elected, 2 = replica selected, 3 = SLAVEOF NO ONE sent. */
const SELECTED = 2;
const COMMAND_SENT = 3;
/** Time from SLAVEOF NO ONE until the replica accepts writes. Measured. */
const PROMOTION = deterministic({ value: 0.016 });
/** SENTINEL_MAX_DESYNC: the random offset added to the recorded start time of a failover. */
const DESYNC = uniform({ from: 0, to: 1 });
/** SENTINEL_ELECTION_TIMEOUT: the longest a candidate waits for its votes. */
const ELECTION_TIMEOUT = 10;
/** Time until the others reconnect to a restarted sentinel. They retry every SENTINEL_PING_PERIOD. */
const RECONNECT = uniform({ from: 0, to: 1 });
/** A replica reports the link to an unresponsive master as down after repl-timeout, 60 s by default. */
const REPL_TIMEOUT = 60;

const Activity = { COUNTED: 0, TIMED_OUT: 1, RETRY_ALLOWED: 2, RECONNECTED: 3, STALE: 4 } as const;

/** The settings that the Sentinel model uses. Times are in seconds. */
export interface SentinelSettings {
  readonly sentinels: number;
  readonly quorum: number;
  readonly downAfter: number;
  readonly infoPeriod: number;
  readonly failoverTimeout: number;
}

/**
 * Sentinel's leader election, by which a sentinel that sees the master as ODOWN is authorized to fail over. It needs
 * votes from a majority of all sentinels, and at least `quorum`. With too few, it waits up to ten seconds for a
 * sentinel to return, and then aborts. A sentinel that has voted, for itself or another, starts no failover for twice
 * `failover-timeout`, unless it has been restarted since. If a replica's link to the master had been down for more than
 * ten times down-after when a sentinel saw SDOWN, that sentinel does not promote it and aborts its failover.
 * Source: redis 7.0 src/sentinel.c (sentinelStartFailoverIfNeeded, sentinelVoteLeader, sentinelFailoverWaitStart,
 * sentinelGetLeader, sentinelSelectSlave). Validated against real daemons in test/platforms/memberAbsences.test.ts.
 */
export class SentinelElection {
  readonly first: number;
  /** The index after the election's last activity. */
  readonly end: number;
  readonly majority: number;
  readonly activities = [
    { name: "failover counted", group: SentinelStateGroupIndex.SENTINEL },
    { name: "election unwon", group: SentinelStateGroupIndex.MASTER },
    { name: "free to stand", group: SentinelStateGroupIndex.SENTINEL },
    { name: "reconnected", group: SentinelStateGroupIndex.SENTINEL },
    { name: "replicas stale", group: SentinelStateGroupIndex.MASTER },
  ];
  private readonly votesNeeded: number;
  private readonly reachable: number;
  private readonly electionTimeout: Distribution;
  private readonly retryDelay: Distribution;
  private readonly untilStale: Distribution;

  constructor(first: number, settings: SentinelSettings, reachable: number, linkDrops: boolean) {
    const { sentinels, quorum, downAfter, failoverTimeout } = settings;
    this.first = first;
    this.end = first + this.activities.length;
    this.majority = majoritySize(sentinels);
    this.votesNeeded = Math.max(this.majority, quorum);
    this.reachable = reachable;
    this.electionTimeout = deterministic({ value: Math.min(ELECTION_TIMEOUT, failoverTimeout) });
    this.retryDelay = deterministic({ value: 2 * failoverTimeout });
    this.untilStale = deterministic({ value: (linkDrops ? 0 : REPL_TIMEOUT) + 10 * downAfter });
  }

  begin(world: SentinelModelState, scheduler: ActivityScheduler, memberOutages: readonly OtherMemberOutage[]): void {
    world.here.fill(1, 0, this.reachable);
    world.linked.fill(1, 0, this.reachable);
    world.expected[0] = memberOutages.filter(
      ({ member, lasts }) => lasts !== undefined && member < this.reachable,
    ).length;
    if (memberOutages.length > 0) this.start(scheduler, Activity.STALE, 0, this.untilStale);
  }

  /** Returns whether enough voters are running or will return. */
  isPossible(world: SentinelModelState): boolean {
    return this.countRunning(world) + world.expected[0]! >= this.votesNeeded;
  }

  /**
   * Returns whether a sentinel has nothing to do for a long time, because it may not start a failover and is not the
   * candidate.
   */
  isIdle(world: SentinelModelState, self: number): boolean {
    return world.barred[self] === 1 && world.candidate[0] !== self;
  }

  /** Returns whether a candidate reaches enough voters, including itself. */
  isWon(world: SentinelModelState, self: number): boolean {
    let votes = 0;
    for (let voter = 0; voter < this.reachable; voter++) {
      if (world.here[voter] === 1 && (world.linked[voter] === 1 || voter === self)) votes++;
    }
    return votes >= this.votesNeeded;
  }

  /**
   * Starts a campaign. Every sentinel that the candidate reaches votes for it and, like the candidate, may not start
   * another failover for a while.
   */
  campaign(world: SentinelModelState, scheduler: ActivityScheduler, self: number): void {
    scheduler.mark(ObserverEventKind.CAMPAIGN, self);
    world.waits[0] = this.isWon(world, self) ? 0 : 1;
    for (let voter = 0; voter < this.reachable; voter++) {
      if (world.here[voter] === 0 || (world.linked[voter] === 0 && voter !== self)) continue;
      world.barred[voter] = 1;
      this.cancel(scheduler, Activity.RETRY_ALLOWED, voter);
      this.start(scheduler, Activity.COUNTED, voter, DESYNC);
    }
  }

  /** Advances the failover by one tick of the candidate. */
  proceed(world: SentinelModelState, scheduler: ActivityScheduler, self: number): void {
    if (world.waits[0] === 1) {
      if (!this.isWon(world, self)) return;
      world.waits[0] = 0;
      this.cancel(scheduler, Activity.TIMED_OUT, 0);
      world.steps[0] = 0;
      return;
    }
    world.steps[0]!++;
    if (world.steps[0] === SELECTED && world.late[self] === 1) this.abort(world, scheduler, self);
    else if (world.steps[0] === COMMAND_SENT) scheduler.start(SENTINEL_PROMOTE_ACTIVITY_ID, 0, PROMOTION);
  }

  /** @returns whether the sentinel must resume monitoring the master. */
  fire(activity: number, subject: number, world: SentinelModelState, scheduler: ActivityScheduler): boolean {
    switch (activity - this.first) {
      case Activity.COUNTED:
        this.start(scheduler, Activity.RETRY_ALLOWED, subject, this.retryDelay);
        if (world.candidate[0] === subject && world.waits[0] === 1)
          this.start(scheduler, Activity.TIMED_OUT, 0, this.electionTimeout);
        return false;
      case Activity.TIMED_OUT:
        this.abort(world, scheduler, world.candidate[0]!);
        return false;
      case Activity.RETRY_ALLOWED:
        world.barred[subject] = 0;
        return world.here[subject] === 1 && world.served[0] === 0 && this.isPossible(world);
      case Activity.RECONNECTED:
        world.linked[subject] = 1;
        return false;
      default:
        world.stale[0] = 1;
        return false;
    }
  }

  onMemberDown(world: SentinelModelState, scheduler: ActivityScheduler, member: number): void {
    world.here[member] = 0;
    world.linked[member] = 0;
    world.barred[member] = 0;
    for (const activity of [Activity.COUNTED, Activity.RETRY_ALLOWED, Activity.RECONNECTED])
      this.cancel(scheduler, activity, member);
    if (world.candidate[0] === member) this.abort(world, scheduler, member);
  }

  /**
   * Handles a sentinel's return. A frozen one kept its connections. The others reconnect to a restarted one at their
   * next attempt.
   */
  onMemberUp(world: SentinelModelState, scheduler: ActivityScheduler, member: number, keptConnections: boolean): void {
    world.here[member] = 1;
    world.expected[0]!--;
    if (keptConnections) world.linked[member] = 1;
    else this.start(scheduler, Activity.RECONNECTED, member, RECONNECT);
  }

  private abort(world: SentinelModelState, scheduler: ActivityScheduler, candidate: number): void {
    scheduler.mark(ObserverEventKind.NOT_ELECTED, candidate);
    this.cancel(scheduler, Activity.TIMED_OUT, 0);
    world.candidate[0] = NO_SENTINEL_CANDIDATE;
    world.waits[0] = 0;
  }

  private countRunning(world: SentinelModelState): number {
    let count = 0;
    for (let self = 0; self < this.reachable; self++) count += world.here[self]!;
    return count;
  }

  private start(scheduler: ActivityScheduler, activity: number, subject: number, distribution: Distribution): void {
    scheduler.start(this.first + activity, subject, distribution);
  }

  private cancel(scheduler: ActivityScheduler, activity: number, subject: number): void {
    scheduler.cancel(this.first + activity, subject);
  }
}
