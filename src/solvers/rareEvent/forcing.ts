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

/** How hard a branch is pushed towards further faults. Any values give unbiased results; they decide the spread. */
export interface Push {
  /** Chance of a further fault before the next repair ends, where that takes long, in (0, 1). */
  readonly force: number;
  /** Share of that chance which is spread evenly over the clocks; the rest is in proportion to their hazards. */
  readonly balance: number;
  /** Multiplies every likelihood ratio per firing: 1. Other values are wrong, so that tests can see it noticed. */
  readonly misweight?: number;
}

export const PUSH: Push = { force: 0.9, balance: 0.5 };

/** An activity counts as long, and its end as what to push towards, when its mean is at least the longest over this. */
const LONG = 16;

/** What an outage may come of elsewhere than in the present window, as a share of a mean excursion: found by trying. */
const ELSEWHERE = 0.3;

/** How hard a branch is still pushed once it has the outage it was made for, next to before: what may follow is another cause, and small. */
const AFTERWARDS = 0.05;

/** A clock that is due so often before the next repair ends, on average, needs no push. */
const FREQUENT = 0.5;

/**
 * The chance of a branch: with the probability asked for, another fault comes before the next long repair ends, and long
 * repairs are drawn half from their law and half from its length-biased one; rare ways of choices, such as a takeover that does
 * not work, are taken more often. The weight is the likelihood ratio of what has happened so far. Timers that are short next to
 * an excursion are never touched.
 *
 * A window that is short next to an excursion is pushed in less: a branch that comes through one without a fault, as nearly all
 * do, would else weigh ten times as much, and so would all that a takeover which then fails brings with it. That matters less the
 * more has failed.
 *
 * A plan is made at an event and kept until a long repair ends or a clock changes, so it never looks ahead. With probability
 * b it lets clock j strike, chosen with pⱼ, at an age drawn by its own hazard within the window; else nothing strikes in
 * the window. With Hⱼ the hazard of clock j since the plan was made, Wⱼ over its window, H = ΣHⱼ, the ratio is
 * e^(−H)·Wⱼ/(b·pⱼ) when j strikes, the same for early and late, and e^(−H)/(1 − b·Σpⱼ·Hⱼ/Wⱼ) while nothing has.
 * Sources: forcing, E. E. Lewis, F. Böhm, Nuclear Engineering and Design 77, 1984; branches for the numerator, Nicola,
 * Shahabuddin, Heidelberger, Glynn, FTCS-23, 1993; balance, P. Shahabuddin, Management Science 40, 1994.
 */
export class Forcing implements Chance {
  on = false;
  /** When the plan ends; +Infinity where nothing is pushed. */
  until = 0;

  private readonly course: Course;
  private readonly stream: Stream;
  private readonly reach: number;
  private readonly push: Push;
  /** Strikes to be expected before the next repair ends from which on nothing is pushed. */
  private readonly target: number;
  /** The chance that the plan lets a clock strike. */
  private force = 0;
  /** Logarithm of the ratio: when the plan was made, and now. */
  private logBefore = 0;
  private logRatio = 0;
  /** The ratio when it was last asked for, and its logarithm. */
  private ratio = 1;
  private logOfRatio = 0;
  /** The clocks of the plan: how many, which, their hazards when it was made and over its window, their chances. */
  private planned = 0;
  private readonly ids: Int32Array;
  private readonly hazard: Float64Array;
  private readonly ahead: Float64Array;
  private readonly chance: Float64Array;
  /** The clock that strikes, as a place in the plan; −1 when none does. */
  private striker = -1;
  private end = 0;
  private changes = -1;
  /** Has the present event drawn a length-biased delay? One is enough: many at once (a common cause) would only add spread. */
  private stretched = false;
  /** How hard it is pushed now, from 0 to 1. */
  private zeal = 1;
  /** Choices with a rare way that the branch has met. */
  private choices = 0;
  /** The weights of the present one, once it is drawn whether it goes a rare way. */
  private readonly ways: number[] = [];
  private readonly longer: (law: Law) => Sampler | null = remembered((law) =>
    law.variance > 0 ? lengthBiased(law) : null,
  );
  private readonly hasHazard: (law: Law) => boolean = remembered(hasHazard);

  /** `reach` is the mean length of an excursion in seconds: what to push towards while no long activity is pending. */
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

  /** The likelihood ratio of the branch up to now. */
  get weight(): number {
    if (this.logRatio !== this.logOfRatio) {
      this.logOfRatio = this.logRatio;
      this.ratio = exp(this.logRatio);
    }
    return this.ratio;
  }

  /** A new branch: the course stands just before its first fault. */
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
   * Samples a repair time with a heavy tail. The downtime of a second fault grows with the square of that time: the fault is likelier,
   * and it waits longer. So 75% of the samples have the density x²·g(x)/E[X²], 10% are length-biased and 15% follow g.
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

  /** The k-th choice of a branch goes a rare way with a probability of at least 1/2k, so that not every one that does not costs half. */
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

  /** Brings the ratio up to now, when activity `next` is about to happen (−1: none). */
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

  /** After an event, `strikes` into the excursion: plans anew where the next long activity ends at another time or a clock changed. */
  renew(strikes: number): void {
    const end = this.endOfWindow();
    const { course } = this;
    if (course.clockChanges === this.changes && end === this.end && course.now < this.until) return;
    this.changes = course.clockChanges;
    this.end = end;
    this.logBefore = this.logRatio;
    this.plan(end < Number.POSITIVE_INFINITY ? end : course.now + this.reach, strikes);
  }

  /** The outage that the branch was made for has come: once that will last, it is hardly pushed any more. */
  reached(): void {
    if (this.zeal < 1 || !this.lasting()) return;
    this.zeal = AFTERWARDS;
    this.changes = -1;
  }

  /** Is every pending timer long, and none a reaction? Then what is down stays down. */
  private lasting(): boolean {
    const { course } = this;
    const least = this.longest() / LONG;
    for (let i = 0; i < course.runs; i++) {
      const id = course.running[i]!;
      if (course.isClock[id] === 0 && (course.isReaction(id) || course.mean[id]! < least)) return false;
    }
    return true;
  }

  /** From here on everything follows its own law; the ratio stays. */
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

  /** When the next of the long activities ends; +Infinity when none is pending. */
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
    // Never less than strikes by itself, nearly: what is held back would weigh more than others.
    this.force = Math.max(total / (1 + total), (force * window) / (window + (ELSEWHERE * this.reach) / strikes));
    for (let k = 0; k < count; k++) chance[k] = balance / count + ((1 - balance) * ahead[k]!) / total;
    if (count > 0 && this.stream.uniform() < this.force) this.letStrike();
  }

  /** A clock that strikes often enough as it is follows its own law until the next plan. */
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

/** On a lattice, as of heartbeats, where each moment alone has so small a chance, the hazard that jumps by it is as good as a smooth one, to as many digits. */
const SELDOM = 1e-4;

/**
 * Does the law have a hazard that can be multiplied? Not where a value has a chance of its own, and not where life ends
 * for certain (uniform): the hazard grows past all bounds there, and so would the variance of the weights.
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
