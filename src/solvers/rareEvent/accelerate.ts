import type { Law } from "../../kernel/distributions/law.js";
import { DOWN, type Model } from "../../kernel/model.js";
import type { Stream } from "../../kernel/random/stream.js";
import { Streams } from "../../kernel/random/streams.js";
import { remembered } from "../../kernel/remembered.js";
import { Column, longRunFrom, type Observation } from "../simulation/observers/observation.js";
import { naturally } from "./chance.js";
import { Course } from "./course.js";
import { follow, type Share, untilGood } from "./excursion.js";
import { Forcing, hasHazard, PUSH, type Push } from "./forcing.js";
import { lengthBiased } from "./lengthBiased.js";
import { Tally } from "./tally.js";

/** Tuning parameters of rare-event simulation. They affect the variance, not what is estimated. */
export interface Effort extends Push {
  /** Number of branches split off for each excursion of the trunk. */
  readonly branches: number;
}

export const EFFORT: Effort = { ...PUSH, branches: 2 };

/**
 * A clock is rare if its rate is below this fraction of the average; the trunk would hardly ever see the excursions it
 * starts.
 */
const RARE = 0.25;

const BEFORE_SECOND: Share = { from: 0, to: 2, factor: 1 };
const NOTHING: Share = { from: 0, to: 0, factor: 0 };

/** Statistics of the terms that sum to the downtime estimate, which show whether it rests on too few of them. */
export class Terms {
  count = 0;
  sum = 0;
  squares = 0;
  largest = 0;
  /** If set, terms are also appended here, so that another thread can add them up. */
  tape: number[] | null = null;

  add(x: number): void {
    if (!(x > 0)) return;
    this.tape?.push(x);
    this.count++;
    this.sum += x;
    this.squares += x * x;
    if (x > this.largest) this.largest = x;
  }

  /** The effective number of terms, (Σx)²/Σx²; 0 without terms. */
  get effective(): number {
    return this.squares > 0 ? (this.sum / this.squares) * this.sum : 0;
  }
}

/**
 * Rare-event simulation by splitting and importance sampling. The trunk is an ordinary simulation, in which a fault in
 * a healthy state starts an excursion. The part of an excursion before a second fault or a rare outcome of a choice
 * (such as a failed failover) is frequent, and is measured on the trunk. What follows is rare, and is measured on
 * branches: copies of the excursion from its first fault on, biased toward further faults and rare outcomes and
 * weighted by their likelihood ratio. Rows have the same columns as those of `MonteCarloRunner`, and rare and frequent
 * downtime share one confidence interval.
 *
 * Excursions started by a rare clock (a common cause) are not counted on the trunk. Instead, each healthy stretch gets
 * a branch that starts with such a fault at a time drawn by its hazard, weighted by the stretch's cumulative hazard
 * (Campbell's formula). An excursion counts in full if it starts in the observation period. Source: Nicola,
 * Shahabuddin, Heidelberger, Glynn, FTCS-23, 1993, with hazards in place of rates.
 */
export class Acceleration {
  readonly terms = new Terms();
  /**
   * Number of excursions that did not return to a healthy state within the limit, which is a reason to reject the run.
   */
  lost = 0;
  excursions = 0;
  /** Number of excursions with an outage on the unbiased trunk, which serves as a check on the weights. */
  outages = 0;
  /** Mean in seconds of the rarest clock that cannot be biased; 0 if there is none. */
  readonly seldomest: number;

  private readonly what: Observation;
  private readonly effort: Effort;
  private readonly trunk: Course;
  private readonly branch: Course;
  private readonly forcing: Forcing;
  readonly tally: Tally;
  private readonly streams: Streams;
  private readonly trunkStream: Stream;
  private readonly branchStream: Stream;
  private readonly isRare: (law: Law) => boolean;
  private readonly rareHazard: Float64Array;
  private readonly again: Share;

  /** `reach` is the approximate mean length of an excursion, in seconds. */
  constructor(model: Model, master: Int32Array, what: Observation, reach: number, effort: Effort = EFFORT) {
    this.what = what;
    this.effort = effort;
    this.streams = new Streams(master, ["accelerated/trunk", "accelerated/branches"]);
    this.trunkStream = this.streams.of(0);
    this.branchStream = this.streams.of(1);
    this.trunk = new Course(model, naturally(this.trunkStream));
    this.branch = new Course(model, naturally(this.branchStream));
    this.forcing = new Forcing(this.branch, this.branchStream, reach, effort);
    this.branch.chance = this.forcing;
    this.tally = new Tally(this.trunk, what);
    this.again = { from: 2, to: Number.POSITIVE_INFINITY, factor: 1 / effort.branches };
    this.trunk.reset();
    const rate = RARE * averageRate(this.trunk);
    const isSeldom = ({ mean }: Law) => mean < Number.POSITIVE_INFINITY && 1 / mean < rate;
    this.isRare = remembered((law) => isSeldom(law) && hasHazard(law));
    const unforced = clocksOf(this.trunk)
      .map((id) => this.trunk.law[id]!)
      .filter((law) => isSeldom(law) && !hasHazard(law));
    this.seldomest = unforced.reduce((most, { mean }) => Math.max(most, mean), 0);
    this.rareHazard = new Float64Array(this.trunk.law.length);
  }

  /** Runs one replication and returns its row. */
  replicate(replication: number): Float64Array {
    const { trunk, branch, tally, what } = this;
    const start = longRunFrom(what, replication);
    const end = start + what.horizon;
    this.begin(replication);
    while (trunk.now < end && trunk.allGood) {
      const next = trunk.lookAhead();
      const due = Math.min(trunk.due, end);
      if (due > start) tally.rest(trunk, due - Math.max(trunk.now, start));
      if (due > start) this.rareBegin(Math.max(trunk.now, start), due, end);
      if (next < 0 || trunk.due >= end) break;
      const counts = trunk.due >= start;
      if (counts) this.excursions++;
      tally.firstHalf = trunk.due < start + what.horizon / 2;
      if (counts && !this.isRare(trunk.law[next]!)) {
        for (let b = 0; b < this.effort.branches; b++) this.setOut(next, trunk.due, this.again);
        trunk.now = trunk.due;
        this.goOn(next, BEFORE_SECOND);
      } else {
        trunk.now = trunk.due;
        this.goOn(next, NOTHING);
      }
      if (counts && tally.hasFailed) this.outages++;
    }
    tally.finish(what.horizon, trunk.events + branch.events);
    return tally.row;
  }

  private begin(replication: number): void {
    const { trunk, branch, tally } = this;
    this.streams.replication(replication);
    this.streams.of(0);
    this.streams.of(1);
    tally.open(replication);
    trunk.events = 0;
    branch.events = 0;
    trunk.reset();
    for (let i = 0; i < trunk.runs; i++) this.grownUp(trunk.running[i]!);
    if (!untilGood(trunk)) this.lost++;
  }

  /** Starts a clock that has memory at its stationary age, which shortens the warm-up. */
  private grownUp(id: number): void {
    const { trunk } = this;
    const law = trunk.law[id]!;
    if (trunk.isClock[id] === 0 || law.kind === "exponential") return;
    const sampler = lengthBiased(law);
    if (sampler === null) return;
    trunk.age[id] = this.trunkStream.uniform() * sampler(this.trunkStream);
    trunk.redraw(id);
  }

  private goOn(first: number, share: Share): void {
    const before = this.downSeconds;
    if (!follow(this.trunk, first, this.tally, share, null)) this.lost++;
    this.terms.add(this.downSeconds - before);
  }

  /** Runs a branch that starts with clock `first` firing at a time when the trunk is healthy. */
  private setOut(first: number, at: number, share: Share): void {
    const before = this.downSeconds;
    this.branch.enter(this.trunk, at);
    this.forcing.begin();
    if (!follow(this.branch, first, this.tally, share, this.forcing)) this.lost++;
    this.terms.add(this.downSeconds - before);
  }

  /** Runs one branch for the rare clocks, in a healthy stretch of the trunk. */
  private rareBegin(from: number, to: number, end: number): void {
    const { trunk, isRare, rareHazard, branchStream } = this;
    let total = 0;
    let count = 0;
    for (let i = 0; i < trunk.runs; i++) {
      const id = trunk.running[i]!;
      const law = trunk.law[id]!;
      if (!isRare(law)) continue;
      rareHazard[id] = law.cumulativeHazard(trunk.ageAt(id, to)) - law.cumulativeHazard(trunk.ageAt(id, from));
      if (!(rareHazard[id]! > 0)) continue;
      total += rareHazard[id]!;
      count++;
    }
    if (count === 0) return;
    const evenly = branchStream.uniform() < 0.5;
    let left = branchStream.uniform() * (evenly ? count : total);
    let chosen = -1;
    for (let i = 0; i < trunk.runs && left >= 0; i++) {
      const id = trunk.running[i]!;
      if (!isRare(trunk.law[id]!) || !(rareHazard[id]! > 0)) continue;
      chosen = id;
      left -= evenly ? 1 : rareHazard[id]!;
    }
    const chance = 0.5 / count + (0.5 * rareHazard[chosen]!) / total;
    const at = this.strikeTime(chosen, from, to);
    this.tally.firstHalf = at < end - this.what.horizon / 2;
    this.setOut(chosen, at, { from: 0, to: Number.POSITIVE_INFINITY, factor: rareHazard[chosen]! / chance });
  }

  /** Draws the time at which a clock fires, by its hazard, given that it fires between two times. */
  private strikeTime(id: number, from: number, to: number): number {
    const { trunk } = this;
    const law = trunk.law[id]!;
    const age = trunk.ageAt(id, from);
    const hazard = law.cumulativeHazard(age) + this.branchStream.uniform() * this.rareHazard[id]!;
    return Math.min(to, from + Math.max(0, law.inverseHazard(hazard) - age) / trunk.speed[id]!);
  }

  private get downSeconds(): number {
    return this.tally.row[Column.LEVELS + DOWN]!;
  }
}

/** Returns the running clocks, including merged ones. */
const clocksOf = ({ running, runs, isClock }: Course): number[] =>
  [...running.subarray(0, runs)].filter((id) => isClock[id] === 1);

/** Returns the mean firing rate over all running clocks. */
function averageRate(course: Course): number {
  const clocks = clocksOf(course);
  const many = clocks.reduce((sum, id) => sum + course.many(id), 0);
  return clocks.reduce((sum, id) => sum + course.many(id) / course.law[id]!.mean, 0) / many;
}
