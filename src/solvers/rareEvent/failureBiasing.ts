import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { LognormalDistribution } from "../../kernel/distributions/lognormal.js";
import { exp, log, log1p } from "../../kernel/math/deterministicMath.js";
import { memoize } from "../../kernel/memoize.js";
import type { RandomStream } from "../../kernel/random/randomStream.js";
import { pickWeightedBranch } from "../simulation/pickWeightedBranch.js";
import { createLengthBiasedSampler, type DurationSampler } from "./lengthBiasedSampler.js";
import { createLongTailSampler } from "./longTailSampler.js";
import { isRareOutcome, type PathSamplingStrategy } from "./pathSamplingInterface.js";
import { createTimerList, type PathTimer } from "./pathTimer.js";
import type { SplittableSamplePath } from "./splittableSamplePath.js";

/**
 * How strongly a branch is biased toward further faults. All values give unbiased results; they affect only the
 * variance.
 */
export interface FailureBiasingOptions {
  /** The probability, in (0, 1), of forcing another fault before the next repair ends, if that takes long. */
  readonly force: number;
  /**
   * The fraction of that probability that is spread evenly over the clocks (balanced failure biasing). The rest is
   * proportional to their hazards.
   */
  readonly balance: number;
  /**
   * A factor on the likelihood ratio of each forced fault. Only 1 is correct; tests use other values to check that the
   * bias is detected.
   */
  readonly misweight?: number;
}

export const DEFAULT_FAILURE_BIASING: FailureBiasingOptions = { force: 0.9, balance: 0.5 };

/**
 * An activity counts as long, and so can end a forcing window, if its mean is at least the longest mean divided by
 * this.
 */
const LONG_ACTIVITY_RATIO = 16;

/**
 * The time outside the current window in which an outage may also arise, as a fraction of the mean excursion. Tuned
 * empirically.
 */
const OUTSIDE_WINDOW_FRACTION = 0.3;

/**
 * The relative strength of the bias once a branch has reached its outage. What may follow is a different, minor cause.
 */
const INTENSITY_AFTER_OUTAGE = 0.05;

/** A clock expected to fire at least this often before the next repair ends is not biased. */
const FREQUENT_HAZARD = 0.5;

/**
 * Importance sampling for branches, by forcing and balanced failure biasing. With a set probability another fault
 * occurs before the next long repair ends; long repairs are drawn half from their distribution and half from its
 * length-biased version, or by `createLongTailSampler`; and rare outcomes of choices, such as a failed failover, are taken more often. The weight is
 * the likelihood ratio of the path so far. Timers that are short compared with an excursion are never biased.
 *
 * Windows that are short compared with an excursion are forced less. Otherwise a branch that passes one without a
 * fault, as nearly all do, would weigh ten times as much, and so would every consequence of a failover that then fails.
 * This matters less the more has already failed.
 *
 * A plan is made at an event and kept until a long repair ends or a clock changes, so it never depends on the future.
 * With probability b it fires clock j, chosen with probability pⱼ, at an age drawn by its own hazard within the window;
 * otherwise nothing fires in the window. Let Hⱼ be clock j's hazard since the plan was made, Wⱼ its hazard over the
 * window, and H = ΣHⱼ. The ratio is e^(−H)·Wⱼ/(b·pⱼ) when j fires, whether early or late, and e^(−H)/(1 − b·Σpⱼ·Hⱼ/Wⱼ)
 * while nothing has fired.
 *
 * Sources: forcing, E. E. Lewis, F. Böhm, Nuclear Engineering and Design 77, 1984; branches for the numerator, Nicola,
 * Shahabuddin, Heidelberger, Glynn, FTCS-23, 1993; balancing, P. Shahabuddin, Management Science 40, 1994.
 */
export class FailureBiasing implements PathSamplingStrategy {
  isActive = false;
  /** The time at which the plan ends; +Infinity if nothing is biased. */
  until = 0;

  private readonly path: SplittableSamplePath;
  private readonly stream: RandomStream;
  private readonly reach: number;
  private readonly biasing: Required<FailureBiasingOptions>;
  /** If at least this many faults are expected before the next repair ends, nothing is biased. */
  private readonly maxHazard: number;
  /** The probability that the plan fires a clock. */
  private force = 0;
  /** The log likelihood ratio when the plan was made, and now. */
  private logBefore = 0;
  private logRatio = 0;
  /** The most recently computed ratio and its logarithm, as a cache. */
  private ratio = 1;
  private logOfRatio = 0;
  /** The clocks in the plan, in the first `planned` elements. */
  private readonly clocks = createTimerList();
  private planned = 0;
  /** The clock that will fire; null if none. */
  private forced: PathTimer | null = null;
  private end = 0;
  private changes = -1;
  /**
   * The mean of the longest delay that the current event has drawn with a bias; 0 if none. Many at once, as after a
   * common cause, would only add variance. But a failover must not take the place of a long-tailed repair that starts with it.
   */
  private biasedMean = 0;
  /** The mean seconds between faults of the rarest kind that the branch has had. */
  private faultGap = 0;
  /** The current strength of the bias, from 0 to 1. */
  private intensity = 1;
  /** Number of choices with a rare outcome that the branch has encountered. */
  private choices = 0;
  private readonly biasedSampler: (distribution: Distribution) => DurationSampler | null = memoize((distribution) =>
    distribution.variance > 0 ? createLengthBiasedSampler(distribution) : null,
  );

  /**
   * `reach` is the mean length of an excursion in seconds. It is the forcing window while no long activity is pending.
   */
  constructor(path: SplittableSamplePath, stream: RandomStream, reach: number, biasing: FailureBiasingOptions) {
    this.path = path;
    this.stream = stream;
    this.reach = reach;
    this.biasing = { force: biasing.force, balance: biasing.balance, misweight: biasing.misweight ?? 1 };
    this.maxHazard = -log1p(-biasing.force);
  }

  /** The likelihood ratio of the branch so far. */
  get weight(): number {
    if (this.logRatio !== this.logOfRatio) {
      this.logOfRatio = this.logRatio;
      this.ratio = exp(this.logRatio);
    }
    return this.ratio;
  }

  /** Starts a new branch. The path must be just before its first fault. */
  begin(): void {
    this.isActive = true;
    this.logBefore = 0;
    this.logRatio = 0;
    this.planned = 0;
    this.changes = -1;
    this.biasedMean = 0;
    this.intensity = 1;
    this.choices = 0;
    this.faultGap = 0;
    const { path } = this;
    for (let i = 0; i < path.runningCount; i++) {
      const clock = path.running[i]!;
      if (!clock.canBeBiased) path.redraw(clock);
    }
  }

  delay(timer: PathTimer): number {
    const { distribution, mean } = timer;
    if (!this.isActive || mean <= this.biasedMean || this.intensity < 1 || mean * LONG_ACTIVITY_RATIO < this.reach)
      return distribution.sample(this.stream);
    const longTail =
      favorsTail(distribution) || this.hasRunningTwin(timer) ? null : getLongTailSampler(distribution)(this.faultGap);
    if (longTail !== null) {
      const { seconds, ratio } = longTail(this.stream);
      this.biasedMean = mean;
      this.multiplyRatio(ratio);
      return seconds;
    }
    const biased = this.biasedSampler(distribution);
    if (biased === null || (this.biasedMean > 0 && !favorsTail(distribution))) return distribution.sample(this.stream);
    this.biasedMean = mean;
    if (favorsTail(distribution)) return this.sampleHeavyTail(distribution);
    const seconds = this.stream.uniform() < 0.5 ? distribution.sample(this.stream) : biased(this.stream);
    this.multiplyRatio(1 / (0.5 + (0.5 * seconds) / mean));
    return seconds;
  }

  /**
   * Samples a repair time with a heavy tail. The downtime from a second fault grows with the square of that time, since
   * the fault is both more likely and waits longer. So 75% of the samples have the density x²·g(x)/E[X²], 10% are
   * length-biased and 15% follow g.
   */
  private sampleHeavyTail(distribution: LognormalDistribution): number {
    const shift = exp(distribution.sigma * distribution.sigma);
    const u = this.stream.uniform();
    const seconds = distribution.sample(this.stream) * (u < 0.15 ? 1 : u < 0.25 ? shift : shift * shift);
    const relative = seconds / distribution.mean;
    this.multiplyRatio(1 / (0.15 + 0.1 * relative + (0.75 * relative * relative) / shift));
    return seconds;
  }

  /** An overlap ends with the first of two parallel repairs, so the far tail of the second adds nothing. */
  private hasRunningTwin(timer: PathTimer): boolean {
    const { delays, delayCount } = this.path;
    for (let i = 0; i < delayCount; i++)
      if (delays[i] !== timer && delays[i]!.distribution === timer.distribution) return true;
    return false;
  }

  private multiplyRatio(ratio: number): void {
    const gain = log(ratio);
    this.logRatio += gain;
    this.logBefore += gain;
  }

  residualLife(clock: PathTimer): number {
    if (this.isActive && clock.canBeBiased) return Number.POSITIVE_INFINITY;
    return clock.distribution.residual(clock.age, this.stream);
  }

  /**
   * The k-th choice of a branch takes a rare outcome with probability at least 1/2k. A constant 1/2 would halve the
   * surviving branches at every choice.
   */
  branch(weights: readonly number[], rare: number): number {
    const { stream } = this;
    if (!this.isActive) return pickWeightedBranch(stream.uniform(), weights);
    const probability = Math.max(rare, this.intensity / (2 * ++this.choices));
    const isRare = stream.uniform() < probability;
    this.multiplyRatio(isRare ? rare / probability : (1 - rare) / (1 - probability));
    const share = isRare ? rare : 1 - rare;
    // Draw the outcome, conditional on whether it is rare.
    const last = weights.length - 1;
    let rest = stream.uniform();
    for (let i = 0; i < last; i++) {
      if (isRareOutcome(weights[i]!) === isRare) rest -= weights[i]! / share;
      if (rest < 0) return i;
    }
    return last;
  }

  uniform(): number {
    return this.stream.uniform();
  }

  /** Updates the likelihood ratio to the current time, just before the timer `next` fires (null for none). */
  updateRatio(next: PathTimer | null): void {
    this.biasedMean = 0;
    if (next?.isClock) this.faultGap = Math.max(this.faultGap, next.mean / next.count);
    const { clocks, planned, forced, force } = this;
    if (planned === 0) return;
    const { now } = this.path;
    const isForced = forced !== null && next === forced;
    let total = 0;
    let passed = 0;
    for (let k = 0; k < planned; k++) {
      const clock = clocks[k]!;
      const since = Math.max(0, clock.hazardAt(now) - clock.startHazard);
      total += since;
      passed += (clock.pickProbability * since) / clock.windowHazard;
    }
    this.logRatio =
      this.logBefore -
      total +
      (isForced
        ? log((this.biasing.misweight * forced.windowHazard) / (force * forced.pickProbability))
        : -log1p(-force * Math.min(1, passed)));
  }

  /**
   * Called after each event, `faults` faults into the excursion. Makes a new plan if the window's end has moved or a
   * clock has changed.
   */
  replan(faults: number): void {
    const end = this.endOfWindow();
    const { path } = this;
    if (path.clockChanges === this.changes && end === this.end && path.now < this.until) return;
    this.changes = path.clockChanges;
    this.end = end;
    this.logBefore = this.logRatio;
    this.plan(end < Number.POSITIVE_INFINITY ? end : path.now + this.reach, faults);
  }

  /** Notes that the branch has reached its outage. Once the outage will last, the bias is mostly switched off. */
  noteOutage(): void {
    if (this.intensity < 1 || !this.isOutageLasting()) return;
    this.intensity = INTENSITY_AFTER_OUTAGE;
    this.changes = -1;
  }

  /** Returns whether every pending timer is long and none is a reaction, in which case whatever is down stays down. */
  private isOutageLasting(): boolean {
    const { path } = this;
    const min = this.longestMean() / LONG_ACTIVITY_RATIO;
    for (let i = 0; i < path.delayCount; i++) {
      const timer = path.delays[i]!;
      if (timer.mean < min || path.isReaction(timer)) return false;
    }
    return true;
  }

  /** Stops biasing: from now on everything follows its true distribution, and the ratio stays fixed. */
  stop(): void {
    const { path } = this;
    this.isActive = false;
    this.planned = 0;
    this.until = Number.POSITIVE_INFINITY;
    for (let i = 0; i < path.runningCount; i++) {
      const timer = path.running[i]!;
      if (timer.isClock) path.redraw(timer);
    }
  }

  private longestMean(): number {
    const { path } = this;
    let longest = this.reach;
    for (let i = 0; i < path.delayCount; i++) longest = Math.max(longest, path.delays[i]!.mean);
    return longest;
  }

  /** Returns the time at which the next long activity ends; +Infinity if none is pending. */
  private endOfWindow(): number {
    const { path } = this;
    const min = this.longestMean() / LONG_ACTIVITY_RATIO;
    let end = Number.POSITIVE_INFINITY;
    for (let i = 0; i < path.delayCount; i++) {
      const timer = path.delays[i]!;
      if (timer.mean >= min && timer.dueAt < end) end = timer.dueAt;
    }
    return end;
  }

  private plan(until: number, faults: number): void {
    const { path, clocks } = this;
    const { running, runningCount, now } = path;
    this.until = until;
    this.forced = null;
    let total = 0;
    let count = 0;
    for (let i = 0; i < runningCount; i++) {
      const clock = running[i]!;
      if (!clock.canBeBiased || clock.speed === 0) continue;
      clock.dueAt = Number.POSITIVE_INFINITY;
      const reached = clock.hazardAt(now);
      const increment = clock.hazardAt(until) - reached;
      if (!(increment > 0)) continue;
      if (increment >= FREQUENT_HAZARD) {
        this.drawUnbiased(clock);
        continue;
      }
      clock.startHazard = reached;
      clock.windowHazard = increment;
      clocks[count++] = clock;
      total += increment;
    }
    if (total >= this.maxHazard) {
      this.until = Number.POSITIVE_INFINITY;
      for (let k = 0; k < count; k++) this.drawUnbiased(clocks[k]!);
      count = 0;
    }
    this.planned = count;
    const { balance } = this.biasing;
    const force = this.intensity * this.biasing.force;
    const window = until - now;
    // Never force with much less than the natural probability, since suppressed faults would get large weights.
    this.force = Math.max(
      total / (1 + total),
      (force * window) / (window + (OUTSIDE_WINDOW_FRACTION * this.reach) / faults),
    );
    const even = balance / count;
    for (let k = 0; k < count; k++) {
      const clock = clocks[k]!;
      clock.pickProbability = even + ((1 - balance) * clock.windowHazard) / total;
    }
    if (count > 0 && this.stream.uniform() < this.force) this.forceFault();
  }

  /** Lets a clock that already fires often enough follow its true distribution until the next plan. */
  private drawUnbiased(clock: PathTimer): void {
    const { now } = this.path;
    clock.dueAt = now + clock.distribution.residual(clock.ageAt(now), this.stream) / clock.speed;
  }

  private forceFault(): void {
    const { clocks, stream } = this;
    const { now } = this.path;
    let left = stream.uniform();
    let k = 0;
    while (k < this.planned - 1 && left >= clocks[k]!.pickProbability) left -= clocks[k++]!.pickProbability;
    const clock = clocks[k]!;
    const reached = clock.ageAtHazard(clock.startHazard + stream.uniform() * clock.windowHazard);
    this.forced = clock;
    clock.dueAt = Math.min(this.until, now + Math.max(0, reached - clock.ageAt(now)) / clock.speed);
  }
}

const getLongTailSampler = memoize(
  (distribution: Distribution) => memoize((faultGap: number) => createLongTailSampler(distribution, faultGap)),
  new WeakMap(),
);

const favorsTail = (distribution: Distribution): distribution is LognormalDistribution =>
  (distribution as LognormalDistribution).favorsTail === true;
