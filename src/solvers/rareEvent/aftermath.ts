import { exponential } from "../../kernel/distributions/exponential.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { Law } from "../../kernel/distributions/law.js";
import { exp } from "../../kernel/math/maths.js";
import type { Model } from "../../kernel/model.js";
import { Streams } from "../../kernel/random/streams.js";
import { Simulation } from "../simulation/simulation.js";

/** A clock with an exponential life that strikes seldom, and what it strikes is down until the clock runs again. */
export interface Strike {
  readonly activity: number;
  readonly subject: number;
  /** Mean life in seconds. */
  readonly life: number;
}

/** How long it is looked at. Seconds. */
export interface Span {
  /** After the last thing that was struck is back, until it is forgotten. */
  readonly forget: number;
  /** How long what is struck is down, about: meanwhile the others are struck more often, and weighted. */
  readonly outage: number;
}

/** A copy that was followed. */
export interface Followed {
  /** Its length in seconds, and of each level how long it lasted and how often it rose, all weighted. */
  readonly seconds: number;
  readonly levels: Float64Array;
  readonly rises: Float64Array;
  /** Its activities, and those of the trunk since the copy before. */
  readonly events: number;
}

/** Strikes a second while nothing is down. */
export const rateOf = (strikes: readonly Strike[]): number => strikes.reduce((sum, { life }) => sum + 1 / life, 0);

/** From one moment that is looked at to the next, as a share of the mean time between strikes. */
const PAUSE = 0.05;
/** Further strikes for each outage, about, in those looked at that are pushed towards them. */
const PUSH = 0.5;

/**
 * What follows when something strikes that is rare and takes much: from the strike until all of it is forgotten. An ordinary simulation
 * goes on by itself; from each of many moments at which nothing rare is on its way a copy is struck, and followed. A Poisson process
 * strikes a world as it is at any time, so the copies are a fair sample of what strikes meet.
 *
 * That a second one strikes meanwhile is rarer still, and may be most of the downtime. So in half of the copies the other clocks run
 * faster while something is down. A moment is weighted by the likelihood of the way to it as it is, over its likelihood in both kinds of
 * copies together (the balance heuristic), which is never above two.
 */
export class Aftermath {
  /** Of the copy that is being followed. */
  private seconds = 0;
  private readonly levels: Float64Array;
  private readonly rises: Float64Array;
  private readonly rate: number;

  private readonly trunk: Simulation;
  private readonly copy: Simulation;
  private readonly streams: Streams;
  /** How much faster the clocks run in a copy that is pushed. */
  private readonly push: number;
  private readonly lives: readonly Law[];
  /** The levels of the copy as they are. */
  private readonly now: Float64Array;
  private readonly before: Float64Array;
  /** Of each rare clock: does it run? */
  private readonly runs: boolean[];
  /** The last moment of the trunk that was looked at, and when something rare was last down on it. */
  private at = 0;
  private calmSince = 0;
  /** The copy whose moment that is. */
  private reached = Number.POSITIVE_INFINITY;

  constructor(
    private readonly model: Model,
    master: Int32Array,
    private readonly strikes: readonly Strike[],
    private readonly span: Span,
  ) {
    this.levels = new Float64Array(model.levels.length);
    this.rises = new Float64Array(model.levels.length);
    this.now = new Float64Array(model.levels.length);
    this.before = new Float64Array(model.levels.length);
    this.rate = rateOf(strikes);
    this.push = strikes.length === 1 ? 1 : Math.max(1, PUSH / (this.rate * span.outage));
    this.lives = strikes.map(({ life }) => exponential({ mean: life }));
    this.runs = strikes.map(() => true);
    this.streams = new Streams(master, ["aftermath"]);
    this.trunk = new Simulation(model, master);
    this.copy = new Simulation(model, master);
  }

  /** Follows the copy of a number from 0 on, which depends on no other. In rising order the trunk is simulated only once. */
  followed(number: number): Followed {
    const { trunk, copy } = this;
    if (number <= this.reached) this.begin();
    while (this.reached < number - 1) this.reachNext();
    const before = trunk.events;
    this.reachNext();
    // Other draws than those of the trunk, or copies set out soon after one another would meet the same.
    copy.restore(trunk.snapshot(1 + number));
    this.streams.replication(number);
    this.strike();
    this.follow(this.streams.of(0).uniform() < 0.5 ? this.push : 1);
    return {
      seconds: this.seconds,
      levels: this.levels.slice(),
      rises: this.rises.slice(),
      events: copy.events - before,
    };
  }

  private begin(): void {
    this.trunk.reset(0);
    this.at = 1 / this.rate;
    this.calmSince = 0;
    this.reached = -1;
  }

  private reachNext(): void {
    do this.goOn();
    while (this.at - this.calmSince < this.span.forget);
    this.reached++;
  }

  /** To the next moment that may be looked at. */
  private goOn(): void {
    const { trunk } = this;
    this.at += PAUSE / this.rate;
    while (trunk.due < this.at) {
      const isDown = this.isAnyDown();
      trunk.step();
      if (isDown) this.calmSince = trunk.now;
    }
    if (this.isAnyDown()) this.calmSince = this.at;
  }

  private isAnyDown(): boolean {
    return this.strikes.some(({ activity, subject }) => !this.trunk.isPending(activity, subject));
  }

  /** One of the rare clocks strikes, each as often as its rate says; how long the others have left is drawn anew. */
  private strike(): void {
    const { strikes, copy, lives } = this;
    let left = this.streams.of(0).uniform() * this.rate;
    const struck = strikes.findIndex(({ life }) => {
      left -= 1 / life;
      return left < 0;
    });
    this.model.measure(copy.world, this.now);
    copy.interrupt(this.at, (declare) => {
      for (const [s, { activity, subject }] of strikes.entries()) {
        declare.cancel(activity, subject);
        declare.start(activity, subject, s === Math.max(0, struck) ? immediate() : lives[s]!);
      }
    });
    this.runs.fill(true);
    this.look();
  }

  /** Notes which of the rare clocks run in the copy. @returns how many have struck since the last look. */
  private look(): number {
    const { strikes, runs, copy } = this;
    let struck = 0;
    for (let s = 0; s < strikes.length; s++) {
      const is = copy.isPending(strikes[s]!.activity, strikes[s]!.subject);
      if (runs[s] && !is) struck++;
      runs[s] = is;
    }
    return struck;
  }

  /** Until all is forgotten; while something is down the rare clocks run `faster`. */
  private follow(faster: number): void {
    const { copy, span } = this;
    this.seconds = 0;
    this.levels.fill(0);
    this.rises.fill(0);
    // The likelihood of the way so far in a pushed copy over that in one that is not.
    let ratio = 1;
    let end = Number.POSITIVE_INFINITY;
    this.turn(1);
    for (;;) {
      const running = this.running();
      const isDown = running < this.rate;
      if (isDown) end = Number.POSITIVE_INFINITY;
      else if (end === Number.POSITIVE_INFINITY) end = copy.now + span.forget;
      if (faster > 1) this.pace(isDown ? faster : 1);
      const seconds = Math.min(copy.due, end) - copy.now;
      if (isDown) ratio *= exp((1 - this.push) * running * seconds);
      if (end <= copy.due) return this.pass(seconds, 2 / (1 + ratio));
      copy.step();
      const struck = this.look();
      for (let s = 0; isDown && s < struck; s++) ratio *= this.push;
      this.pass(seconds, 2 / (1 + ratio));
      this.turn(2 / (1 + ratio));
    }
  }

  /** Rate of the rare clocks that run: all of it exactly while nothing is down. */
  private running(): number {
    let rate = 0;
    for (let s = 0; s < this.strikes.length; s++) if (this.runs[s]) rate += 1 / this.strikes[s]!.life;
    return rate;
  }

  private pace(speed: number): void {
    this.copy.interrupt(this.copy.now, (declare) => {
      for (const { activity, subject } of this.strikes) declare.scale(activity, subject, speed);
    });
  }

  private pass(seconds: number, weight: number): void {
    this.seconds += weight * seconds;
    const { levels, now } = this;
    for (let l = 0; l < now.length; l++) levels[l]! += weight * seconds * now[l]!;
  }

  /** The levels turn to what they are now. */
  private turn(weight: number): void {
    const { before, now, rises } = this;
    before.set(now);
    this.model.measure(this.copy.world, now);
    for (let l = 0; l < now.length; l++) if (now[l]! > before[l]!) rises[l]! += weight * (now[l]! - before[l]!);
  }
}
