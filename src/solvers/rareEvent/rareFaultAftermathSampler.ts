import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { exp } from "../../kernel/math/deterministicMath.js";
import { NamedRandomStreams } from "../../kernel/random/namedStreams.js";
import type { Model } from "../../kernel/stochasticModel.js";
import { StepwiseSimulation } from "../simulation/stepwiseSimulation.js";

/** An exponential failure clock that rarely fires. What it hits stays down until the clock runs again. */
export interface RareFaultSpec {
  readonly activity: number;
  readonly subject: number;
  /** Mean time to failure in seconds. */
  readonly meanLife: number;
}

/** The time scales of an episode, in seconds. */
export interface RareFaultTimeScales {
  /** Time from the recovery of the last affected element until the fault has no further effect. */
  readonly settle: number;
  /** Approximate duration of the outage, during which the other clocks are sped up and the path is reweighted. */
  readonly outage: number;
}

/** The outcome of following one copy of the simulation from an injected fault. */
export interface RareFaultAftermathResult {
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
export const totalRareFaultRate = (faults: readonly RareFaultSpec[]): number =>
  faults.reduce((sum, { meanLife }) => sum + 1 / meanLife, 0);

/** Time between sampling points on the trunk, as a fraction of the mean time between rare faults. */
const SAMPLE_SPACING = 0.05;
/** Approximate number of further faults per outage in the biased copies. */
const EXTRA_FAULTS_PER_OUTAGE = 0.5;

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
export class RareFaultAftermathSampler {
  /** Accumulators for the current episode. */
  private seconds = 0;
  private readonly rewards: Float64Array;
  private readonly rises: Float64Array;
  private readonly rate: number;

  private readonly trunk: StepwiseSimulation;
  private readonly copy: StepwiseSimulation;
  private readonly streams: NamedRandomStreams;
  /** The factor by which the clocks are sped up in a biased copy. */
  private readonly speedup: number;
  private readonly lifetimes: readonly Distribution[];
  /** The copy's current reward values. */
  private readonly current: Float64Array;
  private readonly previous: Float64Array;
  /** Whether each rare clock is running. */
  private readonly isRunning: boolean[];
  /** The latest sampling point on the trunk, and the last time that a rare fault was in progress there. */
  private sampleTime = 0;
  private lastDownAt = 0;
  /** Index of the episode that belongs to the latest sampling point. */
  private sampleIndex = Number.POSITIVE_INFINITY;

  constructor(
    private readonly model: Model,
    master: Int32Array,
    private readonly faults: readonly RareFaultSpec[],
    private readonly durations: RareFaultTimeScales,
  ) {
    this.rewards = new Float64Array(model.levels.length);
    this.rises = new Float64Array(model.levels.length);
    this.current = new Float64Array(model.levels.length);
    this.previous = new Float64Array(model.levels.length);
    this.rate = totalRareFaultRate(faults);
    this.speedup = faults.length === 1 ? 1 : Math.max(1, EXTRA_FAULTS_PER_OUTAGE / (this.rate * durations.outage));
    this.lifetimes = faults.map(({ meanLife }) => exponential({ mean: meanLife }));
    this.isRunning = faults.map(() => true);
    this.streams = new NamedRandomStreams(master, ["aftermath"]);
    this.trunk = new StepwiseSimulation(model, master);
    this.copy = new StepwiseSimulation(model, master);
  }

  /**
   * Samples the episode with the given index, counted from 0. The result does not depend on which others were sampled;
   * in ascending order the trunk is simulated only once.
   */
  sampleEpisode(index: number): RareFaultAftermathResult {
    const { trunk, copy } = this;
    if (index <= this.sampleIndex) this.begin();
    while (this.sampleIndex < index - 1) this.reachNext();
    const before = trunk.events;
    this.reachNext();
    // Use other random numbers than the trunk's; otherwise copies taken close together would see the same events.
    copy.restore(trunk.snapshot(1 + index));
    this.streams.startReplication(index);
    this.injectFault();
    this.follow(this.streams.stream(0).uniform() < 0.5 ? this.speedup : 1);
    return {
      seconds: this.seconds,
      levels: this.rewards.slice(),
      rises: this.rises.slice(),
      events: copy.events - before,
    };
  }

  private begin(): void {
    this.trunk.reset(0);
    this.sampleTime = 1 / this.rate;
    this.lastDownAt = 0;
    this.sampleIndex = -1;
  }

  private reachNext(): void {
    do this.advanceTrunk();
    while (this.sampleTime - this.lastDownAt < this.durations.settle);
    this.sampleIndex++;
  }

  /** Advances the trunk to the next potential sampling point. */
  private advanceTrunk(): void {
    const { trunk } = this;
    this.sampleTime += SAMPLE_SPACING / this.rate;
    while (trunk.due < this.sampleTime) {
      const isDown = this.isAnyDown();
      trunk.step();
      if (isDown) this.lastDownAt = trunk.now;
    }
    if (this.isAnyDown()) this.lastDownAt = this.sampleTime;
  }

  private isAnyDown(): boolean {
    return this.faults.some(({ activity, subject }) => !this.trunk.isPending(activity, subject));
  }

  /** Fires one of the rare clocks, chosen in proportion to its rate, and redraws the remaining time of the others. */
  private injectFault(): void {
    const { faults, copy, lifetimes } = this;
    let left = this.streams.stream(0).uniform() * this.rate;
    const fired = faults.findIndex(({ meanLife }) => {
      left -= 1 / meanLife;
      return left < 0;
    });
    this.model.measure(copy.world, this.current);
    copy.interrupt(this.sampleTime, (scheduler) => {
      for (const [s, { activity, subject }] of faults.entries()) {
        scheduler.cancel(activity, subject);
        scheduler.start(activity, subject, s === Math.max(0, fired) ? immediate() : lifetimes[s]!);
      }
    });
    this.isRunning.fill(true);
    this.countNewFaults();
  }

  /**
   * Records which rare clocks are running in the copy.
   * @returns how many have fired since the last call.
   */
  private countNewFaults(): number {
    const { faults, isRunning, copy } = this;
    let fired = 0;
    for (let s = 0; s < faults.length; s++) {
      const isPending = copy.isPending(faults[s]!.activity, faults[s]!.subject);
      if (isRunning[s] && !isPending) fired++;
      isRunning[s] = isPending;
    }
    return fired;
  }

  /**
   * Follows the copy until the fault's effects have died out. While something is down, the rare clocks run faster by
   * `speedup`.
   */
  private follow(speedup: number): void {
    const { copy, durations } = this;
    this.seconds = 0;
    this.rewards.fill(0);
    this.rises.fill(0);
    // The likelihood of the path so far under biased sampling, divided by that under unbiased sampling.
    let ratio = 1;
    let end = Number.POSITIVE_INFINITY;
    this.updateRewards(1);
    for (;;) {
      const running = this.runningRate();
      const isDown = running < this.rate;
      if (isDown) end = Number.POSITIVE_INFINITY;
      else if (end === Number.POSITIVE_INFINITY) end = copy.now + durations.settle;
      if (speedup > 1) this.setSpeed(isDown ? speedup : 1);
      const seconds = Math.min(copy.due, end) - copy.now;
      if (isDown) ratio *= exp((1 - this.speedup) * running * seconds);
      if (end <= copy.due) return this.accumulate(seconds, 2 / (1 + ratio));
      copy.step();
      const fired = this.countNewFaults();
      for (let s = 0; isDown && s < fired; s++) ratio *= this.speedup;
      this.accumulate(seconds, 2 / (1 + ratio));
      this.updateRewards(2 / (1 + ratio));
    }
  }

  /** Returns the total rate of the running rare clocks. It equals the full rate exactly when nothing is down. */
  private runningRate(): number {
    let rate = 0;
    for (let s = 0; s < this.faults.length; s++) if (this.isRunning[s]) rate += 1 / this.faults[s]!.meanLife;
    return rate;
  }

  private setSpeed(speed: number): void {
    this.copy.interrupt(this.copy.now, (scheduler) => {
      for (const { activity, subject } of this.faults) scheduler.scale(activity, subject, speed);
    });
  }

  private accumulate(seconds: number, weight: number): void {
    this.seconds += weight * seconds;
    const { rewards, current } = this;
    for (let l = 0; l < current.length; l++) rewards[l]! += weight * seconds * current[l]!;
  }

  /** Re-measures the rewards and adds their increases. */
  private updateRewards(weight: number): void {
    const { previous, current, rises } = this;
    previous.set(current);
    this.model.measure(this.copy.world, current);
    for (let l = 0; l < current.length; l++)
      if (current[l]! > previous[l]!) rises[l]! += weight * (current[l]! - previous[l]!);
  }
}
