import { exponential } from "../../kernel/distributions/exponential.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { Law } from "../../kernel/distributions/law.js";
import { exp } from "../../kernel/math/maths.js";
import type { Model } from "../../kernel/model.js";
import { Streams } from "../../kernel/random/streams.js";
import { Simulation } from "../simulation/simulation.js";

/** An exponential failure clock that rarely fires. What it hits stays down until the clock runs again. */
export interface Strike {
  readonly activity: number;
  readonly subject: number;
  /** Mean time to failure in seconds. */
  readonly life: number;
}

/** The time scales of an episode, in seconds. */
export interface Span {
  /** Time from the recovery of the last affected element until the fault has no further effect. */
  readonly forget: number;
  /** Approximate duration of the outage, during which the other clocks are sped up and the path is reweighted. */
  readonly outage: number;
}

/** The outcome of following one copy of the simulation from an injected fault. */
export interface Followed {
  /**
   * The episode's length in seconds, and each reward's time integral and total increase, all weighted by the likelihood
   * ratio.
   */
  readonly seconds: number;
  readonly levels: Float64Array;
  readonly rises: Float64Array;
  /** Number of events in the episode, plus those of the trunk since the previous episode. */
  readonly events: number;
}

/** Returns the total rate per second of the rare faults while nothing is down. */
export const rateOf = (strikes: readonly Strike[]): number => strikes.reduce((sum, { life }) => sum + 1 / life, 0);

/** Time between sampling points on the trunk, as a fraction of the mean time between rare faults. */
const PAUSE = 0.05;
/** Approximate number of further faults per outage in the biased copies. */
const PUSH = 0.5;

/**
 * Samples the aftermath of a rare, high-impact fault, from the fault until its effects have died out. An ordinary
 * simulation runs as a trunk. At many points where no rare fault is in progress, a copy is hit by one and followed.
 * Poisson arrivals see time averages (PASTA), so the copies are an unbiased sample of the states that such faults hit.
 *
 * A second fault during the first is rarer still, but may account for most of the downtime. So in half of the copies
 * the other clocks run faster while something is down. Each moment is weighted by the path's true likelihood over its
 * likelihood under the mixture of both kinds of copies (the balance heuristic of multiple importance sampling), which
 * is at most 2.
 */
export class Aftermath {
  /** Accumulators for the current episode. */
  private seconds = 0;
  private readonly levels: Float64Array;
  private readonly rises: Float64Array;
  private readonly rate: number;

  private readonly trunk: Simulation;
  private readonly copy: Simulation;
  private readonly streams: Streams;
  /** The factor by which the clocks are sped up in a biased copy. */
  private readonly push: number;
  private readonly lives: readonly Law[];
  /** The copy's current reward values. */
  private readonly now: Float64Array;
  private readonly before: Float64Array;
  /** Whether each rare clock is running. */
  private readonly runs: boolean[];
  /** The latest sampling point on the trunk, and the last time that a rare fault was in progress there. */
  private at = 0;
  private calmSince = 0;
  /** Index of the episode that belongs to the latest sampling point. */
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

  /**
   * Samples the episode with the given index, counted from 0. The result does not depend on which others were sampled;
   * in ascending order the trunk is simulated only once.
   */
  followed(number: number): Followed {
    const { trunk, copy } = this;
    if (number <= this.reached) this.begin();
    while (this.reached < number - 1) this.reachNext();
    const before = trunk.events;
    this.reachNext();
    // Use other random numbers than the trunk's; otherwise copies taken close together would see the same events.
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

  /** Advances the trunk to the next potential sampling point. */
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

  /** Fires one of the rare clocks, chosen in proportion to its rate, and redraws the remaining time of the others. */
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

  /**
   * Records which rare clocks are running in the copy.
   * @returns how many have fired since the last call.
   */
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

  /**
   * Follows the copy until the fault's effects have died out. While something is down, the rare clocks run faster by
   * `speedup`.
   */
  private follow(faster: number): void {
    const { copy, span } = this;
    this.seconds = 0;
    this.levels.fill(0);
    this.rises.fill(0);
    // The likelihood of the path so far under biased sampling, divided by that under unbiased sampling.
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

  /** Returns the total rate of the running rare clocks. It equals the full rate exactly when nothing is down. */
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

  /** Re-measures the rewards and adds their increases. */
  private turn(weight: number): void {
    const { before, now, rises } = this;
    before.set(now);
    this.model.measure(this.copy.world, now);
    for (let l = 0; l < now.length; l++) if (now[l]! > before[l]!) rises[l]! += weight * (now[l]! - before[l]!);
  }
}
