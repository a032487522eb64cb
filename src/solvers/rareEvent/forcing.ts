import type { Mixture } from "../../kernel/distributions/composite/mixture.js";
import type { Shifted } from "../../kernel/distributions/composite/shifted.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { Lognormal } from "../../kernel/distributions/lognormal.js";
import { exp, log, log1p } from "../../kernel/math/maths.js";
import type { Stream } from "../../kernel/random/stream.js";
import { remembered } from "../../kernel/remembered.js";
import { branchAt } from "../simulation/branchAt.js";
import { type Chance, isRareWay } from "./chance.js";
import type { Course } from "./course.js";
import { lengthBiased, type Sampler } from "./lengthBiased.js";

/**
 * How strongly a branch is biased toward further faults. All values give unbiased results; they affect only the
 * variance.
 */
export interface Push {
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

export const PUSH: Push = { force: 0.9, balance: 0.5 };

/**
 * An activity counts as long, and so can end a forcing window, if its mean is at least the longest mean divided by
 * this.
 */
const LONG = 16;

/**
 * The time outside the current window in which an outage may also arise, as a fraction of the mean excursion. Tuned
 * empirically.
 */
const ELSEWHERE = 0.3;

/**
 * The relative strength of the bias once a branch has reached its outage. What may follow is a different, minor cause.
 */
const AFTERWARDS = 0.05;

/** A clock expected to fire at least this often before the next repair ends is not biased. */
const FREQUENT = 0.5;

/**
 * Importance sampling for branches, by forcing and balanced failure biasing. With a set probability another fault
 * occurs before the next long repair ends; long repairs are drawn half from their distribution and half from its
 * length-biased version; and rare outcomes of choices, such as a failed failover, are taken more often. The weight is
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
export class Forcing implements Chance {
  on = false;
  /** The time at which the plan ends; +Infinity if nothing is biased. */
  until = 0;

  private readonly course: Course;
  private readonly stream: Stream;
  private readonly reach: number;
  private readonly push: Push;
  /** If at least this many faults are expected before the next repair ends, nothing is biased. */
  private readonly target: number;
  /** The probability that the plan fires a clock. */
  private force = 0;
  /** The log likelihood ratio when the plan was made, and now. */
  private logBefore = 0;
  private logRatio = 0;
  /** The most recently computed ratio and its logarithm, as a cache. */
  private ratio = 1;
  private logOfRatio = 0;
  /**
   * The clocks in the plan: their number, ids, cumulative hazards at planning time, hazards over the window, and
   * selection probabilities.
   */
  private planned = 0;
  private readonly ids: Int32Array;
  private readonly hazard: Float64Array;
  private readonly ahead: Float64Array;
  private readonly chance: Float64Array;
  /** The index in the plan of the clock that will fire; −1 if none. */
  private striker = -1;
  private end = 0;
  private changes = -1;
  /**
   * Whether the current event has drawn a length-biased delay. One is enough; many at once, as after a common cause,
   * would only add variance.
   */
  private stretched = false;
  /** The current strength of the bias, from 0 to 1. */
  private zeal = 1;
  /** Number of choices with a rare outcome that the branch has encountered. */
  private choices = 0;
  /** The current choice's weights, conditional on whether its outcome is rare. */
  private readonly ways: number[] = [];
  private readonly longer: (law: Law) => Sampler | null = remembered((law) =>
    law.variance > 0 ? lengthBiased(law) : null,
  );
  private readonly hasHazard: (law: Law) => boolean = remembered(hasHazard);

  /**
   * `reach` is the mean length of an excursion in seconds. It is the forcing window while no long activity is pending.
   */
  constructor(course: Course, stream: Stream, reach: number, push: Push) {
    this.course = course;
    this.stream = stream;
    this.reach = reach;
    this.push = push;
    this.target = -log1p(-push.force);
    const size = course.law.length;
    this.ids = new Int32Array(size);
    this.hazard = new Float64Array(size);
    this.ahead = new Float64Array(size);
    this.chance = new Float64Array(size);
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
    this.on = true;
    this.logBefore = 0;
    this.logRatio = 0;
    this.planned = 0;
    this.changes = -1;
    this.stretched = false;
    this.zeal = 1;
    this.choices = 0;
    const { course } = this;
    for (let i = 0; i < course.runs; i++) {
      const id = course.running[i]!;
      if (!this.isSmooth(id)) course.redraw(id);
    }
  }

  delay(law: Law): number {
    if (!this.on || this.stretched || this.zeal < 1 || law.mean * LONG < this.reach) return law.sample(this.stream);
    const longer = this.longer(law);
    if (longer === null) return law.sample(this.stream);
    this.stretched = true;
    if (favorsTail(law)) return this.sampleHeavyTail(law);
    const seconds = this.stream.uniform() < 0.5 ? law.sample(this.stream) : longer(this.stream);
    this.weigh(1 / (0.5 + (0.5 * seconds) / law.mean));
    return seconds;
  }

  /**
   * Samples a repair time with a heavy tail. The downtime from a second fault grows with the square of that time, since
   * the fault is both more likely and waits longer. So 75% of the samples have the density x²·g(x)/E[X²], 10% are
   * length-biased and 15% follow g.
   */
  private sampleHeavyTail(law: Lognormal): number {
    const shift = exp(law.sigma * law.sigma);
    const part = this.stream.uniform();
    const seconds = law.sample(this.stream) * (part < 0.15 ? 1 : part < 0.25 ? shift : shift * shift);
    const relative = seconds / law.mean;
    this.weigh(1 / (0.15 + 0.1 * relative + (0.75 * relative * relative) / shift));
    return seconds;
  }

  private isSmooth(id: number): boolean {
    return this.course.isLiveCrowd(id) || this.hasHazard(this.course.law[id]!);
  }

  private weigh(ratio: number): void {
    const gain = log(ratio);
    this.logRatio += gain;
    this.logBefore += gain;
  }

  life(id: number, law: Law, age: number): number {
    if (!this.on || !this.isSmooth(id)) return law.residual(age, this.stream);
    return Number.POSITIVE_INFINITY;
  }

  /**
   * The k-th choice of a branch takes a rare outcome with probability at least 1/2k. A constant 1/2 would halve the
   * surviving branches at every choice.
   */
  branch(weights: readonly number[], rare: number): number {
    const { stream } = this;
    if (!this.on) return branchAt(stream.uniform(), weights);
    const chance = Math.max(rare, this.zeal / (2 * ++this.choices));
    const isRare = stream.uniform() < chance;
    this.weigh(isRare ? rare / chance : (1 - rare) / (1 - chance));
    const share = isRare ? rare : 1 - rare;
    const { ways } = this;
    ways.length = weights.length;
    for (let i = 0; i < ways.length; i++) ways[i] = isRareWay(weights[i]!) === isRare ? weights[i]! / share : 0;
    return branchAt(stream.uniform(), ways);
  }

  uniform(): number {
    return this.stream.uniform();
  }

  /** Updates the likelihood ratio to the current time, just before activity `next` fires (−1 for none). */
  settle(next: number): void {
    this.stretched = false;
    if (this.planned === 0) return;
    const { course, ids, hazard, ahead, chance, striker } = this;
    let total = 0;
    let passed = 0;
    for (let k = 0; k < this.planned; k++) {
      const id = ids[k]!;
      const since = Math.max(0, course.hazardAt(id, course.now) - hazard[k]!);
      total += since;
      passed += (chance[k]! * since) / ahead[k]!;
    }
    const { force } = this;
    const { misweight = 1 } = this.push;
    this.logRatio =
      this.logBefore -
      total +
      (striker >= 0 && next === ids[striker]
        ? log((misweight * ahead[striker]!) / (force * chance[striker]!))
        : -log1p(-force * Math.min(1, passed)));
  }

  /**
   * Called after each event, `faults` faults into the excursion. Makes a new plan if the window's end has moved or a
   * clock has changed.
   */
  renew(strikes: number): void {
    const end = this.endOfWindow();
    const { course } = this;
    if (course.clockChanges === this.changes && end === this.end && course.now < this.until) return;
    this.changes = course.clockChanges;
    this.end = end;
    this.logBefore = this.logRatio;
    this.plan(end < Number.POSITIVE_INFINITY ? end : course.now + this.reach, strikes);
  }

  /** Notes that the branch has reached its outage. Once the outage will last, the bias is mostly switched off. */
  reached(): void {
    if (this.zeal < 1 || !this.lasting()) return;
    this.zeal = AFTERWARDS;
    this.changes = -1;
  }

  /** Returns whether every pending timer is long and none is a reaction, in which case whatever is down stays down. */
  private lasting(): boolean {
    const { course } = this;
    const least = this.longest() / LONG;
    for (let i = 0; i < course.runs; i++) {
      const id = course.running[i]!;
      if (course.isClock[id] === 0 && (course.isReaction(id) || course.mean[id]! < least)) return false;
    }
    return true;
  }

  /** Stops biasing: from now on everything follows its true distribution, and the ratio stays fixed. */
  stop(): void {
    const { course } = this;
    this.on = false;
    this.planned = 0;
    this.until = Number.POSITIVE_INFINITY;
    for (let i = 0; i < course.runs; i++) {
      const id = course.running[i]!;
      if (course.isClock[id] === 1) course.redraw(id);
    }
  }

  private longest(): number {
    const { course } = this;
    let longest = this.reach;
    for (let i = 0; i < course.runs; i++) {
      const id = course.running[i]!;
      if (course.isClock[id] === 0) longest = Math.max(longest, course.mean[id]!);
    }
    return longest;
  }

  /** Returns the time at which the next long activity ends; +Infinity if none is pending. */
  private endOfWindow(): number {
    const { course } = this;
    const least = this.longest() / LONG;
    let end = Number.POSITIVE_INFINITY;
    for (let i = 0; i < course.runs; i++) {
      const id = course.running[i]!;
      if (course.isClock[id] === 0 && course.mean[id]! >= least) end = Math.min(end, course.dueAt[id]!);
    }
    return end;
  }

  private plan(until: number, strikes: number): void {
    const { course, ids, hazard, ahead, chance } = this;
    this.until = until;
    this.striker = -1;
    let total = 0;
    let count = 0;
    for (let i = 0; i < course.runs; i++) {
      const id = course.running[i]!;
      if (course.isClock[id] === 0 || course.speed[id] === 0 || !this.isSmooth(id)) continue;
      course.dueAt[id] = Number.POSITIVE_INFINITY;
      const reached = course.hazardAt(id, course.now);
      const more = course.hazardAt(id, until) - reached;
      if (!(more > 0)) continue;
      if (more >= FREQUENT) {
        this.leaveAlone(id);
        continue;
      }
      ids[count] = id;
      hazard[count] = reached;
      ahead[count] = more;
      total += more;
      count++;
    }
    if (total >= this.target) {
      this.until = Number.POSITIVE_INFINITY;
      for (let k = 0; k < count; k++) this.leaveAlone(ids[k]!);
      count = 0;
    }
    this.planned = count;
    const { balance } = this.push;
    const force = this.zeal * this.push.force;
    const window = until - course.now;
    // Never force with much less than the natural probability, since suppressed faults would get large weights.
    this.force = Math.max(total / (1 + total), (force * window) / (window + (ELSEWHERE * this.reach) / strikes));
    for (let k = 0; k < count; k++) chance[k] = balance / count + ((1 - balance) * ahead[k]!) / total;
    if (count > 0 && this.stream.uniform() < this.force) this.letStrike();
  }

  /** Lets a clock that already fires often enough follow its true distribution until the next plan. */
  private leaveAlone(id: number): void {
    const { course } = this;
    const age = course.ageAt(id, course.now);
    course.dueAt[id] = course.now + course.law[id]!.residual(age, this.stream) / course.speed[id]!;
  }

  private letStrike(): void {
    const { course, ids, hazard, ahead, chance, stream } = this;
    let left = stream.uniform();
    let k = 0;
    while (k < this.planned - 1 && left >= chance[k]!) left -= chance[k++]!;
    const id = ids[k]!;
    const age = course.ageAt(id, course.now);
    const reached = course.law[id]!.inverseHazard(hazard[k]! + stream.uniform() * ahead[k]!);
    this.striker = k;
    course.dueAt[id] = Math.min(this.until, course.now + Math.max(0, reached - age) / course.speed[id]!);
  }
}

const favorsTail = (law: Law): law is Lognormal => (law as Lognormal).favorsTail === true;

/**
 * On a lattice this fine relative to the mean, as with heartbeats, each point has so little probability that the
 * stepwise hazard equals a smooth one to that many digits.
 */
const SELDOM = 1e-4;

/**
 * Returns whether a distribution has a hazard rate that can be scaled. It has none if a single value has positive
 * probability, or if its support is bounded (uniform): the hazard is then unbounded, and so would be the variance of
 * the weights.
 */
export function hasHazard(law: Law): boolean {
  switch (law.kind) {
    case "exponential":
      return Number.isFinite(law.mean);
    case "weibull":
    case "lognormal":
    case "gamma":
    case "hyperexponential":
      return true;
    case "mixture":
      return (law as Mixture).parts.every((part) => hasHazard(part.law));
    case "shifted":
      return hasHazard((law as Shifted).law);
    default:
      return law.lattice !== undefined && law.lattice < SELDOM * law.mean;
  }
}
