import type { Distribution } from "../../kernel/distributions/distribution.js";
import {
  type ActivityScheduler,
  type Model,
  SERVICE_DOWN_SHARE_REWARD_INDEX,
  SYSTEM_DOWN_REWARD_INDEX,
} from "../../kernel/stochasticModel.js";
import type { WorldState } from "../../kernel/worldStateLayout.js";
import { getActivityNumbering } from "../simulation/activityNumbering.js";
import { pickWeightedBranch } from "../simulation/pickWeightedBranch.js";
import type { SimulationEventListener } from "../simulation/stepwiseSimulation.js";
import { MergedExponentialClocks } from "./mergedExponentialClocks.js";
import { isRareOutcome, type PathSamplingStrategy, rareOutcomeProbability } from "./pathSamplingInterface.js";

const IMMEDIATE_LIMIT = 100_000;

/**
 * A sample path from a given world, which can be split into copies at any moment. Clocks store their age rather than
 * their firing time: the residual life is redrawn, conditional on the age, when a copy is made or the speed changes.
 * The next event is found by scanning all running activities. Identical exponential clocks are merged into one
 * (`MergedExponentialClocks`), so there are few even in a cluster of thousands of nodes.
 */
export class SplittableSamplePath<W extends WorldState = WorldState> implements ActivityScheduler {
  readonly model: Model<W>;
  readonly world: W;
  readonly rewards: Float64Array;
  now = 0;
  /** The due time of the activity found by `findNext`. */
  due = Number.POSITIVE_INFINITY;
  events = 0;
  /** Number of choices that had a rare outcome. */
  rareOutcomes = 0;
  sampling: PathSamplingStrategy;
  listener: SimulationEventListener = { onMark() {} };

  /**
   * Parallel arrays over the activities, followed by the merged groups: whether it is a failure clock, its
   * distribution, its age at `since` (for other activities, the time left), its speed, and its due time (NaN if not
   * drawn yet).
   */
  readonly isClock: Uint8Array;
  readonly distribution: Distribution[];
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
  runningCount = 0;
  timerCount = 0;
  /** Incremented whenever a clock starts, fires, is canceled or changes speed. */
  clockChanges = 0;

  private readonly groups: MergedExponentialClocks;
  /** The id of the first merged group, which equals the number of activities. */
  private readonly firstGroup: number;
  private readonly since: Float64Array;
  private readonly position: Int32Array;
  private readonly stamp: Float64Array;
  private readonly kindOf: Int32Array;
  private readonly subjectOf: Int32Array;
  private readonly firstOf: Int32Array;
  private readonly immediates: number[] = [];
  private readonly initialCells: Int32Array;
  private sequence = 0;

  constructor(model: Model<W>, sampling: PathSamplingStrategy) {
    this.model = model;
    this.sampling = sampling;
    this.world = model.newWorld();
    this.initialCells = this.world.cells.slice();
    this.rewards = new Float64Array(model.levels.length);
    const { firstOf, kindOf, subjectOf, activities } = getActivityNumbering(model);
    this.firstOf = firstOf;
    this.kindOf = kindOf;
    this.subjectOf = subjectOf;
    this.firstGroup = activities;
    const isClock = (kind: number) => model.activities[kind]!.clock === true;
    const endId = (kind: number) => firstOf[kind + 1] ?? activities;
    const clocks = [...firstOf.keys()].filter(isClock);
    // There are at most as many merged groups as clocks, since each has a member.
    const size = clocks.reduce((sum, kind) => sum + endId(kind) - firstOf[kind]!, activities);
    this.isClock = new Uint8Array(size).fill(1, activities);
    for (const kind of clocks) this.isClock.fill(1, firstOf[kind], endId(kind));
    this.groups = new MergedExponentialClocks(clocks.length > 0 ? endId(clocks.at(-1)!) : 0);
    this.distribution = new Array<Distribution>(size);
    this.mean = new Float64Array(size);
    this.age = new Float64Array(size);
    this.since = new Float64Array(size);
    this.speed = new Float64Array(size);
    this.dueAt = new Float64Array(size);
    this.stamp = new Float64Array(size);
    this.position = new Int32Array(size).fill(-1);
    this.running = new Int32Array(size);
  }

  /** Resets the path to a new world. */
  reset(): void {
    this.clear(0);
    this.groups.clear();
    this.world.cells.set(this.initialCells);
    this.model.begin(this.world, this);
    this.fireImmediates();
    this.model.measure(this.world, this.rewards);
  }

  /**
   * Copies the state at time `at` of another path in which only failure clocks run. No clock is due until it is drawn.
   */
  copyFrom(other: SplittableSamplePath<W>, at: number): void {
    this.clear(at);
    this.world.cells.set(other.world.cells);
    this.groups.copy(other.groups);
    for (let i = 0; i < other.runningCount; i++) {
      const id = other.running[i]!;
      this.distribution[id] = other.distribution[id]!;
      this.mean[id] = other.mean[id]!;
      this.age[id] = other.ageAt(id, at);
      this.since[id] = at;
      this.speed[id] = other.speed[id]!;
      this.dueAt[id] = Number.POSITIVE_INFINITY;
      this.add(id);
    }
  }

  /** True if only failure clocks run and every service is up, so that no fault has any remaining effect. */
  get isHealthy(): boolean {
    return (
      this.timerCount === 0 &&
      this.rewards[SYSTEM_DOWN_REWARD_INDEX] === 0 &&
      this.rewards[SERVICE_DOWN_SHARE_REWARD_INDEX] === 0
    );
  }

  /** Returns the activity that is due first, or −1 if there is none. */
  findNext(): number {
    const { running, dueAt, stamp, runningCount } = this;
    let next = -1;
    let due = Number.POSITIVE_INFINITY;
    for (let i = 0; i < runningCount; i++) {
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
  execute(next: number): void {
    const { firstGroup } = this;
    const id = next < firstGroup ? next : this.groups.pick(next - firstGroup, this.sampling.uniform());
    this.drop(id);
    this.fire(id);
    if (this.immediates.length > 0) this.fireImmediates();
    this.model.measure(this.world, this.rewards);
  }

  /** Returns the number of activities that a running entry represents; more than one for a merged group. */
  multiplicity(id: number): number {
    return id < this.firstGroup ? 1 : this.groups.counts[id - this.firstGroup]!;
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
    return id < this.firstGroup ? +this.distribution[id]!.cumulativeHazard(age) : age / this.mean[id]!;
  }

  /** Returns whether the id is a merged group that can fire. */
  isLiveGroup(id: number): boolean {
    return id >= this.firstGroup && this.mean[id]! < Number.POSITIVE_INFINITY;
  }

  /** Redraws a clock's residual life. */
  redraw(id: number): void {
    this.age[id] = this.ageAt(id, this.now);
    this.since[id] = this.now;
    const speed = this.speed[id]!;
    const left =
      speed > 0 ? this.sampling.residualLife(id, this.distribution[id]!, this.age[id]!) : Number.POSITIVE_INFINITY;
    this.dueAt[id] = this.now + (left === Number.POSITIVE_INFINITY ? left : left / speed);
  }

  start(activity: number, subject: number, distribution: Distribution, speed = 1): void {
    const id = this.firstOf[activity]! + subject;
    if (distribution.kind === "immediate") {
      this.immediates.push(id);
      return;
    }
    this.drop(id);
    if (this.isClock[id] === 1 && distribution.kind === "exponential") {
      this.syncGroup(this.groups.join(id, distribution, speed));
      return;
    }
    this.distribution[id] = distribution;
    this.mean[id] = distribution.mean;
    this.since[id] = this.now;
    this.speed[id] = speed;
    this.add(id);
    if (this.isClock[id] === 1) {
      this.age[id] = 0;
      this.redraw(id);
    } else {
      this.age[id] = this.sampling.delay(distribution);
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
    if (this.isMerged(id)) this.changeGroup(id, speed);
    if (this.position[id]! < 0 || this.speed[id] === speed) return;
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
    const rare = rareOutcomeProbability(weights);
    if (rare === 0) return pickWeightedBranch(this.sampling.uniform(), weights);
    const outcome = this.sampling.branch(weights, rare);
    if (isRareOutcome(weights[outcome]!)) this.rareOutcomes++;
    return outcome;
  }

  mark(mark: number, subject: number): void {
    this.listener.onMark(mark, subject);
  }

  private clear(now: number): void {
    this.now = now;
    for (let i = 0; i < this.runningCount; i++) this.position[this.running[i]!] = -1;
    this.runningCount = 0;
    this.timerCount = 0;
    if (this.immediates.length > 0) this.immediates.length = 0;
  }

  /** Removes an activity if it is pending. */
  private drop(id: number): void {
    if (this.position[id]! >= 0) this.remove(id);
    else if (this.isMerged(id)) this.syncGroup(this.groups.leave(id));
  }

  private isMerged(id: number): boolean {
    return this.isClock[id] === 1 && this.groups.groupOfClock[id]! >= 0;
  }

  /** Moves a merged clock to the group for its new speed. */
  private changeGroup(id: number, speed: number): void {
    const { groups } = this;
    const group = groups.groupOfClock[id]!;
    if (groups.speeds[group] === speed) return;
    const distribution = groups.distributions[group]!;
    this.syncGroup(groups.leave(id));
    this.syncGroup(groups.join(id, distribution, speed));
  }

  /** Updates a merged group's entry after it has gained or lost a member. */
  private syncGroup(group: number): void {
    const id = this.firstGroup + group;
    const { distributions, speeds, counts } = this.groups;
    const count = counts[group]!;
    if (this.position[id]! >= 0 && count === 0) this.remove(id);
    if (count === 0) return;
    if (this.position[id]! < 0) this.add(id);
    else this.clockChanges++;
    this.distribution[id] = distributions[group]!;
    this.mean[id] = distributions[group]!.mean;
    this.age[id] = 0;
    this.since[id] = this.now;
    this.speed[id] = count * speeds[group]!;
    this.dueAt[id] = Number.NaN;
  }

  private add(id: number): void {
    this.stamp[id] = ++this.sequence;
    this.position[id] = this.runningCount;
    this.running[this.runningCount++] = id;
    if (this.isClock[id] === 0) this.timerCount++;
    else this.clockChanges++;
  }

  private remove(id: number): void {
    const hole = this.position[id]!;
    const last = this.running[--this.runningCount]!;
    this.running[hole] = last;
    this.position[last] = hole;
    this.position[id] = -1;
    if (this.isClock[id] === 0) this.timerCount--;
    else this.clockChanges++;
  }

  private fireImmediates(): void {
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
