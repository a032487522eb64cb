import type { Law } from "../../kernel/distributions/law.js";
import { type Declare, DOWN, type Model, SERVICE_DOWN } from "../../kernel/model.js";
import type { World } from "../../kernel/world.js";
import { branchAt } from "../simulation/branchAt.js";
import { numberingOf } from "../simulation/numbering.js";
import type { Listener } from "../simulation/simulation.js";
import { type Chance, isRareWay, rareShare } from "./chance.js";
import { Crowds } from "./crowds.js";

const IMMEDIATE_LIMIT = 100_000;

/**
 * A sample path from a given world, which can be split into copies at any moment. Clocks store their age rather than
 * their firing time: the residual life is redrawn, conditional on the age, when a copy is made or the speed changes.
 * The next event is found by scanning all running activities. Identical exponential clocks are merged into one
 * (`MergedExponentialClocks`), so there are few even in a cluster of thousands of nodes.
 */
export class Course<W extends World = World> implements Declare {
  readonly model: Model<W>;
  readonly world: W;
  readonly levels: Float64Array;
  now = 0;
  /** The due time of the activity found by `findNext`. */
  due = Number.POSITIVE_INFINITY;
  events = 0;
  /** Number of choices that had a rare outcome. */
  surprises = 0;
  chance: Chance;
  listener: Listener = { heard() {} };

  /**
   * Parallel arrays over the activities, followed by the merged groups: whether it is a failure clock, its
   * distribution, its age at `since` (for other activities, the time left), its speed, and its due time (NaN if not
   * drawn yet).
   */
  readonly isClock: Uint8Array;
  readonly law: Law[];
  /** The mean of each distribution, cached because reading it from objects of many shapes is slow. */
  readonly mean: Float64Array;
  readonly age: Float64Array;
  readonly speed: Float64Array;
  readonly dueAt: Float64Array;
  /**
   * The pending timed activities and merged groups, unordered, in `running[0 … runningCount − 1]`. `timerCount` of them
   * are not failure clocks.
   */
  readonly running: Int32Array;
  runs = 0;
  timers = 0;
  /** Incremented whenever a clock starts, fires, is canceled or changes speed. */
  clockChanges = 0;

  private readonly crowds: Crowds;
  /** The id of the first merged group, which equals the number of activities. */
  private readonly firstCrowd: number;
  private readonly since: Float64Array;
  private readonly place: Int32Array;
  private readonly stamp: Float64Array;
  private readonly kindOf: Int32Array;
  private readonly subjectOf: Int32Array;
  private readonly firstOf: Int32Array;
  private readonly immediates: number[] = [];
  private readonly newCells: Int32Array;
  private sequence = 0;

  constructor(model: Model<W>, chance: Chance) {
    this.model = model;
    this.chance = chance;
    this.world = model.newWorld();
    this.newCells = this.world.cells.slice();
    this.levels = new Float64Array(model.levels.length);
    const { firstOf, kindOf, subjectOf, activities } = numberingOf(model);
    this.firstOf = firstOf;
    this.kindOf = kindOf;
    this.subjectOf = subjectOf;
    this.firstCrowd = activities;
    const isClock = (kind: number) => model.activities[kind]!.clock === true;
    const endOf = (kind: number) => firstOf[kind + 1] ?? activities;
    const clocks = [...firstOf.keys()].filter(isClock);
    // There are at most as many merged groups as clocks, since each has a member.
    const size = clocks.reduce((sum, kind) => sum + endOf(kind) - firstOf[kind]!, activities);
    this.isClock = new Uint8Array(size).fill(1, activities);
    for (const kind of clocks) this.isClock.fill(1, firstOf[kind], endOf(kind));
    this.crowds = new Crowds(clocks.length > 0 ? endOf(clocks.at(-1)!) : 0);
    this.law = new Array<Law>(size);
    this.mean = new Float64Array(size);
    this.age = new Float64Array(size);
    this.since = new Float64Array(size);
    this.speed = new Float64Array(size);
    this.dueAt = new Float64Array(size);
    this.stamp = new Float64Array(size);
    this.place = new Int32Array(size).fill(-1);
    this.running = new Int32Array(size);
  }

  /** Resets the path to a new world. */
  reset(): void {
    this.clear(0);
    this.crowds.clear();
    this.world.cells.set(this.newCells);
    this.model.begin(this.world, this);
    this.settle();
    this.model.measure(this.world, this.levels);
  }

  /**
   * Copies the state at time `at` of another path in which only failure clocks run. No clock is due until it is drawn.
   */
  enter(other: Course<W>, at: number): void {
    this.clear(at);
    this.world.cells.set(other.world.cells);
    this.crowds.copy(other.crowds);
    for (let i = 0; i < other.runs; i++) {
      const id = other.running[i]!;
      this.law[id] = other.law[id]!;
      this.mean[id] = other.mean[id]!;
      this.age[id] = other.ageAt(id, at);
      this.since[id] = at;
      this.speed[id] = other.speed[id]!;
      this.dueAt[id] = Number.POSITIVE_INFINITY;
      this.add(id);
    }
  }

  /** True if only failure clocks run and every service is up, so that no fault has any remaining effect. */
  get allGood(): boolean {
    return this.timers === 0 && this.levels[DOWN] === 0 && this.levels[SERVICE_DOWN] === 0;
  }

  /** Returns the activity that is due first, or −1 if there is none. */
  lookAhead(): number {
    const { running, dueAt, stamp, runs } = this;
    let next = -1;
    let due = Number.POSITIVE_INFINITY;
    for (let i = 0; i < runs; i++) {
      const id = running[i]!;
      if (Number.isNaN(dueAt[id]!)) this.redraw(id);
      const at = dueAt[id]!;
      if (at < due || (at === due && next >= 0 && stamp[id]! < stamp[next]!)) {
        due = at;
        next = id;
      }
    }
    this.due = due;
    return next;
  }

  /** Fires a pending activity, or a random member of a merged group, and then all resulting immediate activities. */
  happen(next: number): void {
    const { firstCrowd } = this;
    const id = next < firstCrowd ? next : this.crowds.pick(next - firstCrowd, this.chance.uniform());
    this.drop(id);
    this.fire(id);
    if (this.immediates.length > 0) this.settle();
    this.model.measure(this.world, this.levels);
  }

  /** Returns the number of activities that a running entry represents; more than one for a merged group. */
  many(id: number): number {
    return id < this.firstCrowd ? 1 : this.crowds.counts[id - this.firstCrowd]!;
  }

  /**
   * Returns whether a non-clock activity is an automatic reaction such as detection, which other activities will
   * follow.
   */
  isReaction(id: number): boolean {
    return this.model.activities[this.kindOf[id]!]!.reaction === true;
  }

  /** Returns a clock's age at a time no earlier than its last change. */
  ageAt(id: number, time: number): number {
    return this.age[id]! + (time - this.since[id]!) * this.speed[id]!;
  }

  /**
   * Returns a clock's cumulative hazard at a time. For a merged group it is computed without calling the distribution.
   */
  hazardAt(id: number, time: number): number {
    const age = this.ageAt(id, time);
    return id < this.firstCrowd ? +this.law[id]!.cumulativeHazard(age) : age / this.mean[id]!;
  }

  /** Returns whether the id is a merged group that can fire. */
  isLiveCrowd(id: number): boolean {
    return id >= this.firstCrowd && this.mean[id]! < Number.POSITIVE_INFINITY;
  }

  /** Redraws a clock's residual life. */
  redraw(id: number): void {
    this.age[id] = this.ageAt(id, this.now);
    this.since[id] = this.now;
    const speed = this.speed[id]!;
    const left = speed > 0 ? this.chance.life(id, this.law[id]!, this.age[id]!) : Number.POSITIVE_INFINITY;
    this.dueAt[id] = this.now + (left === Number.POSITIVE_INFINITY ? left : left / speed);
  }

  start(activity: number, subject: number, law: Law, speed = 1): void {
    const id = this.firstOf[activity]! + subject;
    if (law.kind === "immediate") {
      this.immediates.push(id);
      return;
    }
    this.drop(id);
    if (this.isClock[id] === 1 && law.kind === "exponential") {
      this.turn(this.crowds.join(id, law, speed));
      return;
    }
    this.law[id] = law;
    this.mean[id] = law.mean;
    this.since[id] = this.now;
    this.speed[id] = speed;
    this.add(id);
    if (this.isClock[id] === 1) {
      this.age[id] = 0;
      this.redraw(id);
    } else {
      this.age[id] = this.chance.delay(law);
      this.dueAt[id] = speed > 0 ? this.now + this.age[id]! / speed : Number.POSITIVE_INFINITY;
    }
  }

  cancel(activity: number, subject: number): void {
    const id = this.firstOf[activity]! + subject;
    this.drop(id);
    if (this.immediates.length === 0) return;
    const waiting = this.immediates.indexOf(id);
    if (waiting >= 0) this.immediates.splice(waiting, 1);
  }

  scale(activity: number, subject: number, speed: number): void {
    const id = this.firstOf[activity]! + subject;
    if (this.isInCrowd(id)) this.changeCrowd(id, speed);
    if (this.place[id]! < 0 || this.speed[id] === speed) return;
    if (this.isClock[id] === 1) {
      this.age[id] = this.ageAt(id, this.now);
      this.since[id] = this.now;
      this.speed[id] = speed;
      this.clockChanges++;
      this.redraw(id);
      return;
    }
    this.age[id] = Math.max(0, this.age[id]! - (this.now - this.since[id]!) * this.speed[id]!);
    this.since[id] = this.now;
    this.speed[id] = speed;
    this.dueAt[id] = speed > 0 ? this.now + this.age[id]! / speed : Number.POSITIVE_INFINITY;
  }

  choose(_choice: number, _subject: number, weights: readonly number[]): number {
    if (weights[0]! >= 1) return 0;
    const rare = rareShare(weights);
    if (rare === 0) return branchAt(this.chance.uniform(), weights);
    const way = this.chance.branch(weights, rare);
    if (isRareWay(weights[way]!)) this.surprises++;
    return way;
  }

  mark(mark: number, subject: number): void {
    this.listener.heard(mark, subject);
  }

  private clear(now: number): void {
    this.now = now;
    for (let i = 0; i < this.runs; i++) this.place[this.running[i]!] = -1;
    this.runs = 0;
    this.timers = 0;
    if (this.immediates.length > 0) this.immediates.length = 0;
  }

  /** Removes an activity if it is pending. */
  private drop(id: number): void {
    if (this.place[id]! >= 0) this.remove(id);
    else if (this.isInCrowd(id)) this.turn(this.crowds.leave(id));
  }

  private isInCrowd(id: number): boolean {
    return this.isClock[id] === 1 && this.crowds.of[id]! >= 0;
  }

  /** Moves a merged clock to the group for its new speed. */
  private changeCrowd(id: number, speed: number): void {
    const { crowds } = this;
    const crowd = crowds.of[id]!;
    if (crowds.speeds[crowd] === speed) return;
    const law = crowds.laws[crowd]!;
    this.turn(crowds.leave(id));
    this.turn(crowds.join(id, law, speed));
  }

  /** Updates a merged group's entry after it has gained or lost a member. */
  private turn(crowd: number): void {
    const id = this.firstCrowd + crowd;
    const { laws, speeds, counts } = this.crowds;
    const count = counts[crowd]!;
    if (this.place[id]! >= 0 && count === 0) this.remove(id);
    if (count === 0) return;
    if (this.place[id]! < 0) this.add(id);
    else this.clockChanges++;
    this.law[id] = laws[crowd]!;
    this.mean[id] = laws[crowd]!.mean;
    this.age[id] = 0;
    this.since[id] = this.now;
    this.speed[id] = count * speeds[crowd]!;
    this.dueAt[id] = Number.NaN;
  }

  private add(id: number): void {
    this.stamp[id] = ++this.sequence;
    this.place[id] = this.runs;
    this.running[this.runs++] = id;
    if (this.isClock[id] === 0) this.timers++;
    else this.clockChanges++;
  }

  private remove(id: number): void {
    const hole = this.place[id]!;
    const last = this.running[--this.runs]!;
    this.running[hole] = last;
    this.place[last] = hole;
    this.place[id] = -1;
    if (this.isClock[id] === 0) this.timers--;
    else this.clockChanges++;
  }

  private settle(): void {
    for (let fired = 0; this.immediates.length > 0; fired++) {
      if (fired > IMMEDIATE_LIMIT) throw new Error("a loop of immediate activities: time cannot move on");
      this.fire(this.immediates.shift()!);
    }
  }

  private fire(id: number): void {
    this.events++;
    this.model.fire(this.kindOf[id]!, this.subjectOf[id]!, this.world, this);
  }
}
