import { majority } from "../../cluster/quorum/majority.js";
import { Mark } from "../../cluster/vocabulary.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Law } from "../../kernel/distributions/law.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import type { Declare } from "../../kernel/model.js";
import type { Absence } from "../shared/incident/absences.js";
import { Group, NOBODY, type SentinelWorld } from "./sentinelWorld.js";

/** Index of the Sentinel activity at whose end the promoted replica accepts writes. */
export const PROMOTE = 4;

/** The candidate's ticks after receiving its votes: 1 = elected, 2 = replica selected, 3 = SLAVEOF NO ONE sent. */
const SELECTED = 2;
const COMMAND_SENT = 3;
/** Time from SLAVEOF NO ONE until the replica accepts writes. Measured. */
const PROMOTION = deterministic({ value: 0.016 });
/** SENTINEL_MAX_DESYNC: the random offset added to the recorded start time of a failover. */
const DESYNC = uniform({ from: 0, to: 1 });
/** SENTINEL_ELECTION_TIMEOUT: the longest a candidate waits for its votes. */
const LONGEST_ELECTION = 10;
/** Time until the others reconnect to a restarted sentinel. They retry every SENTINEL_PING_PERIOD. */
const RECONNECT = uniform({ from: 0, to: 1 });
/** A replica reports the link to an unresponsive master as down after repl-timeout, 60 s by default. */
const SILENCE = 60;

const Activity = { COUNTED: 0, UNWON: 1, FREE: 2, RECONNECTED: 3, STALE: 4 } as const;

/** The settings that the Sentinel model uses. Times are in seconds. */
export interface SentinelRules {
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
    { name: "failover counted", group: Group.SENTINEL },
    { name: "election unwon", group: Group.MASTER },
    { name: "free to stand", group: Group.SENTINEL },
    { name: "reconnected", group: Group.SENTINEL },
    { name: "replicas stale", group: Group.MASTER },
  ];
  private readonly needed: number;
  private readonly able: number;
  private readonly patience: Law;
  private readonly bar: Law;
  private readonly untilStale: Law;

  constructor(first: number, rules: SentinelRules, able: number, linkDrops: boolean) {
    const { sentinels, quorum, downAfter, failoverTimeout } = rules;
    this.first = first;
    this.end = first + this.activities.length;
    this.majority = majority(sentinels);
    this.needed = Math.max(this.majority, quorum);
    this.able = able;
    this.patience = deterministic({ value: Math.min(LONGEST_ELECTION, failoverTimeout) });
    this.bar = deterministic({ value: 2 * failoverTimeout });
    this.untilStale = deterministic({ value: (linkDrops ? 0 : SILENCE) + 10 * downAfter });
  }

  begin(world: SentinelWorld, declare: Declare, absences: readonly Absence[]): void {
    world.here.fill(1, 0, this.able);
    world.linked.fill(1, 0, this.able);
    world.expected[0] = absences.filter(({ member, lasts }) => lasts !== undefined && member < this.able).length;
    if (absences.length > 0) this.start(declare, Activity.STALE, 0, this.untilStale);
  }

  /** Returns whether enough voters are running or will return. */
  isPossible(world: SentinelWorld): boolean {
    return this.present(world) + world.expected[0]! >= this.needed;
  }

  /**
   * Returns whether a sentinel has nothing to do for a long time, because it may not start a failover and is not the
   * candidate.
   */
  isIdle(world: SentinelWorld, self: number): boolean {
    return world.barred[self] === 1 && world.candidate[0] !== self;
  }

  /** Returns whether a candidate reaches enough voters, including itself. */
  isWon(world: SentinelWorld, self: number): boolean {
    let votes = 0;
    for (let voter = 0; voter < this.able; voter++) {
      if (world.here[voter] === 1 && (world.linked[voter] === 1 || voter === self)) votes++;
    }
    return votes >= this.needed;
  }

  /**
   * Starts a campaign. Every sentinel that the candidate reaches votes for it and, like the candidate, may not start
   * another failover for a while.
   */
  stand(world: SentinelWorld, declare: Declare, self: number): void {
    declare.mark(Mark.CAMPAIGN, self);
    world.waits[0] = this.isWon(world, self) ? 0 : 1;
    for (let voter = 0; voter < this.able; voter++) {
      if (world.here[voter] === 0 || (world.linked[voter] === 0 && voter !== self)) continue;
      world.barred[voter] = 1;
      this.cancel(declare, Activity.FREE, voter);
      this.start(declare, Activity.COUNTED, voter, DESYNC);
    }
  }

  /** Advances the failover by one tick of the candidate. */
  proceed(world: SentinelWorld, declare: Declare, self: number): void {
    if (world.waits[0] === 1) {
      if (!this.isWon(world, self)) return;
      world.waits[0] = 0;
      this.cancel(declare, Activity.UNWON, 0);
      world.steps[0] = 0;
      return;
    }
    world.steps[0]!++;
    if (world.steps[0] === SELECTED && world.late[self] === 1) this.giveUp(world, declare, self);
    else if (world.steps[0] === COMMAND_SENT) declare.start(PROMOTE, 0, PROMOTION);
  }

  /** @returns whether the sentinel must resume monitoring the master. */
  fire(activity: number, subject: number, world: SentinelWorld, declare: Declare): boolean {
    switch (activity - this.first) {
      case Activity.COUNTED:
        this.start(declare, Activity.FREE, subject, this.bar);
        if (world.candidate[0] === subject && world.waits[0] === 1)
          this.start(declare, Activity.UNWON, 0, this.patience);
        return false;
      case Activity.UNWON:
        this.giveUp(world, declare, world.candidate[0]!);
        return false;
      case Activity.FREE:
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

  goes(world: SentinelWorld, declare: Declare, member: number): void {
    world.here[member] = 0;
    world.linked[member] = 0;
    world.barred[member] = 0;
    for (const activity of [Activity.COUNTED, Activity.FREE, Activity.RECONNECTED])
      this.cancel(declare, activity, member);
    if (world.candidate[0] === member) this.giveUp(world, declare, member);
  }

  /**
   * Handles a sentinel's return. A frozen one kept its connections. The others reconnect to a restarted one at their
   * next attempt.
   */
  comes(world: SentinelWorld, declare: Declare, member: number, keptConnections: boolean): void {
    world.here[member] = 1;
    world.expected[0]!--;
    if (keptConnections) world.linked[member] = 1;
    else this.start(declare, Activity.RECONNECTED, member, RECONNECT);
  }

  private giveUp(world: SentinelWorld, declare: Declare, candidate: number): void {
    declare.mark(Mark.NOT_ELECTED, candidate);
    this.cancel(declare, Activity.UNWON, 0);
    world.candidate[0] = NOBODY;
    world.waits[0] = 0;
  }

  private present(world: SentinelWorld): number {
    let count = 0;
    for (let self = 0; self < this.able; self++) count += world.here[self]!;
    return count;
  }

  private start(declare: Declare, activity: number, subject: number, law: Law): void {
    declare.start(this.first + activity, subject, law);
  }

  private cancel(declare: Declare, activity: number, subject: number): void {
    declare.cancel(this.first + activity, subject);
  }
}
