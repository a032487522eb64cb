import { Mark } from "../../cluster/vocabulary.js";
import { shifted } from "../../kernel/distributions/composite/shifted.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { Law } from "../../kernel/distributions/law.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import type { Declare } from "../../kernel/model.js";
import { EQUALLY, FIRST_TICKS, STRUCK, TICKS } from "./sentinelTimer.js";
import { Group, type SentinelWorld } from "./sentinelWorld.js";

/** The shortest INFO period, used once the master is ODOWN or the replica reports its master link as down. */
const CLOSE = 1;
/** Time from an INFO to the first tick after `FAST_PERIOD`, for each timer period. */
const CLOSE_TICKS = FIRST_TICKS.map((law) => shifted({ by: CLOSE, law }));
const recently = uniform({ from: 0, to: CLOSE });
/** A replica reports its link downtime in whole seconds, and 0 means that the link is up. */
const LINK_GONE = deterministic({ value: 1 });

const Activity = { AGAIN: 0, DUE: 1, LINK_GONE: 2, HELLO: 3 } as const;
const Choice = { RECENT: 0, TICK: 1 } as const;

/** Indexes of the first activity and the first choice within the whole model. */
interface First {
  readonly activity: number;
  readonly choice: number;
}

/**
 * Models how sentinels learn that the chosen replica has become master. They learn it only from INFO, which each sends
 * every ten seconds, or every second once the master is ODOWN or the replica reports its link as down. The failover
 * leader then has the new address. At its next tick it tells the others, which publish `+switch-master`, and from then
 * on clients get the new address.
 * Source: redis 7.0 src/sentinel.c (sentinelSendPeriodicCommands, sentinelRefreshInstanceInfo,
 * sentinelForceHelloUpdateForMaster, sentinelGetCurrentMasterAddress, sentinelProcessHelloMessage).
 */
export class InfoOfReplica {
  readonly activities = [
    { name: "info again", group: Group.SENTINEL },
    { name: "info", group: Group.SENTINEL },
    { name: "link gone", group: Group.MASTER },
    { name: "hello", group: Group.MASTER },
  ];
  readonly choices = [
    { name: "info recent", group: Group.SENTINEL },
    { name: "info tick", group: Group.SENTINEL },
  ];
  private readonly first: First;
  /** Fraction of the time in which the last INFO is less than `FAST_PERIOD` old. */
  private readonly recent: number;
  private readonly rest: Law;
  private readonly due: Law;
  private readonly linkDrops: boolean;
  private readonly others: boolean;

  /**
   * @param period seconds between INFOs in normal operation.
   * @param linkDrops whether the replicas lose their master link at once.
   * @param hasPeers whether there are other sentinels to notify.
   * @throws RangeError if `period` is shorter than `FAST_PERIOD`.
   */
  constructor(first: First, period: number, linkDrops: boolean, others: boolean) {
    if (!(period >= CLOSE)) throw new RangeError(`infoPeriod (${period} s) must be at least ${CLOSE} s`);
    this.first = first;
    this.recent = CLOSE / period;
    this.rest = deterministic({ value: period - CLOSE });
    this.due = period > CLOSE ? uniform({ from: 0, to: period - CLOSE }) : immediate();
    this.linkDrops = linkDrops;
    this.others = others;
  }

  /** Starts each sentinel at a random phase of its INFO period. */
  begin(world: SentinelWorld, declare: Declare, able: number): void {
    if (this.linkDrops) this.start(declare, Activity.LINK_GONE, 0, LINK_GONE);
    for (let self = 0; self < able; self++) {
      world.recent[self] = 1 - declare.choose(this.first.choice + Choice.RECENT, self, [this.recent, 1 - this.recent]);
      if (world.recent[self] === 1) this.start(declare, Activity.AGAIN, self, recently);
      else this.start(declare, Activity.DUE, self, this.due);
    }
  }

  /** Stops polling, for when the replica will never be promoted. */
  stop(declare: Declare, able: number): void {
    for (let self = 0; self < able; self++) {
      declare.cancel(this.first.activity + Activity.AGAIN, self);
      declare.cancel(this.first.activity + Activity.DUE, self);
    }
  }

  /** Sends INFO in the tick in which the candidate sees ODOWN, unless it has just sent one. */
  watchClosely(world: SentinelWorld, declare: Declare): void {
    const self = world.candidate[0]!;
    if (world.recent[self] === 0) this.ask(world, declare, self);
  }

  fire(activity: number, subject: number, world: SentinelWorld, declare: Declare): void {
    switch (activity - this.first.activity) {
      case Activity.AGAIN:
        return this.secondPassed(world, declare, subject);
      case Activity.DUE:
        return this.ask(world, declare, subject);
      case Activity.LINK_GONE:
        world.linkGone[0] = 1;
        return;
      case Activity.HELLO:
        declare.mark(Mark.ANNOUNCED, 0);
    }
  }

  private secondPassed(world: SentinelWorld, declare: Declare, self: number): void {
    world.recent[self] = 0;
    const closely = world.reported[self] === 1 || world.candidate[0] === self;
    if (closely) this.ask(world, declare, self);
    else this.start(declare, Activity.DUE, self, this.rest);
  }

  private ask(world: SentinelWorld, declare: Declare, self: number): void {
    if (world.served[0] === 1 && world.candidate[0] === self) return this.promotionSeen(declare, self);
    declare.cancel(this.first.activity + Activity.DUE, self);
    world.reported[self] = world.linkGone[0]!;
    world.recent[self] = 1;
    this.start(declare, Activity.AGAIN, self, CLOSE_TICKS[this.tick(declare, self, STRUCK)]!);
  }

  private promotionSeen(declare: Declare, self: number): void {
    if (!this.others) return declare.mark(Mark.ANNOUNCED, 0);
    this.start(declare, Activity.HELLO, 0, TICKS[this.tick(declare, self, EQUALLY)]!);
  }

  private tick(declare: Declare, self: number, weights: readonly number[]): number {
    return declare.choose(this.first.choice + Choice.TICK, self, weights);
  }

  private start(declare: Declare, activity: number, subject: number, law: Law): void {
    declare.start(this.first.activity + activity, subject, law);
  }
}
