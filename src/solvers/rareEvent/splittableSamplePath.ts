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
import { createTimerList, PathTimer } from "./pathTimer.js";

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

  /** The timer of each activity; null if it has never run on its own. */
  readonly timers: (PathTimer | null)[];
  /** The pending timed activities and merged groups, unordered, in the first `runningCount` elements. */
  readonly running = createTimerList();
  runningCount = 0;
  /** Those that are not failure clocks, in the first `delayCount` elements. */
  readonly delays = createTimerList();
  delayCount = 0;
  /** Incremented whenever a clock starts, fires, is canceled or changes speed. */
  clockChanges = 0;

  private readonly groups: MergedExponentialClocks;
  /** For each kind of activity, whether it is a failure clock. */
  private readonly isClock: readonly boolean[];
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
    this.isClock = model.activities.map(({ clock }) => clock === true);
    this.groups = new MergedExponentialClocks(firstOf[this.isClock.lastIndexOf(true) + 1] ?? activities);
    this.timers = new Array<PathTimer | null>(activities).fill(null);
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
      const original = other.running[i]!;
      const timer = this.getCounterpart(original);
      timer.setDistribution(original.distribution);
      timer.age = original.ageAt(at);
      timer.since = at;
      timer.speed = original.speed;
      timer.dueAt = Number.POSITIVE_INFINITY;
      this.add(timer);
    }
  }

  /** Returns this path's timer for a clock of the path that it was copied from. */
  getCounterpart({ id, isGroup }: PathTimer): PathTimer {
    return isGroup ? this.groups.getGroup(id) : this.getTimer(id, true);
  }

  /** True if only failure clocks run and every service is up, so that no fault has any remaining effect. */
  get isHealthy(): boolean {
    return (
      this.delayCount === 0 &&
      this.rewards[SYSTEM_DOWN_REWARD_INDEX] === 0 &&
      this.rewards[SERVICE_DOWN_SHARE_REWARD_INDEX] === 0
    );
  }

  /** Returns the timer that is due first, or null if there is none. */
  findNext(): PathTimer | null {
    const { running, runningCount } = this;
    let next: PathTimer | null = null;
    let due = Number.POSITIVE_INFINITY;
    for (let i = 0; i < runningCount; i++) {
      const timer = running[i]!;
      if (Number.isNaN(timer.dueAt)) this.redraw(timer);
      const at = timer.dueAt;
      if (at < due || (at === due && next !== null && timer.stamp < next.stamp)) {
        due = at;
        next = timer;
      }
    }
    this.due = due;
    return next;
  }

  /** Fires a pending activity, or a random member of a merged group, and then all resulting immediate activities. */
  execute(next: PathTimer): void {
    const id = next.isGroup ? next.pickMember(this.sampling.uniform()) : next.id;
    if (next.isGroup) this.leaveGroup(id, next);
    else this.remove(next);
    this.fire(id);
    if (this.immediates.length > 0) this.fireImmediates();
    this.model.measure(this.world, this.rewards);
  }

  /**
   * Returns whether a non-clock activity is an automatic reaction such as detection, which other activities will
   * follow.
   */
  isReaction({ id }: PathTimer): boolean {
    return this.model.activities[this.kindOf[id]!]!.reaction === true;
  }

  /** Redraws a clock's residual life. */
  redraw(clock: PathTimer): void {
    const { now } = this;
    const { speed } = clock;
    clock.age = clock.ageAt(now);
    clock.since = now;
    const left = speed > 0 ? this.sampling.residualLife(clock) : Number.POSITIVE_INFINITY;
    clock.dueAt = now + (left === Number.POSITIVE_INFINITY ? left : left / speed);
  }

  start(activity: number, subject: number, distribution: Distribution, speed = 1): void {
    const id = this.firstOf[activity]! + subject;
    const { kind } = distribution;
    if (kind === "immediate") {
      this.immediates.push(id);
      return;
    }
    const isClock = this.isClock[activity] === true;
    this.drop(id, isClock);
    if (isClock && kind === "exponential") {
      this.syncGroup(this.groups.join(id, distribution, speed));
      return;
    }
    const timer = this.getTimer(id, isClock);
    timer.setDistribution(distribution);
    timer.since = this.now;
    timer.speed = speed;
    this.add(timer);
    if (isClock) {
      timer.age = 0;
      this.redraw(timer);
    } else {
      timer.age = this.sampling.delay(timer);
      timer.dueAt = speed > 0 ? this.now + timer.age / speed : Number.POSITIVE_INFINITY;
    }
  }

  cancel(activity: number, subject: number): void {
    const id = this.firstOf[activity]! + subject;
    this.drop(id, this.isClock[activity] === true);
    if (this.immediates.length === 0) return;
    const waiting = this.immediates.indexOf(id);
    if (waiting >= 0) this.immediates.splice(waiting, 1);
  }

  scale(activity: number, subject: number, speed: number): void {
    const id = this.firstOf[activity]! + subject;
    const group = this.isClock[activity] === true ? this.groups.findGroupOfClock(id) : null;
    if (group === null) {
      const timer = this.timers[id]!;
      if (timer !== null && timer.position >= 0 && timer.speed !== speed) this.changeSpeed(timer, speed);
    } else if (group.memberSpeed !== speed) {
      this.leaveGroup(id, group);
      this.syncGroup(this.groups.join(id, group.distribution, speed));
    }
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
    for (let i = 0; i < this.runningCount; i++) this.running[i]!.position = -1;
    this.runningCount = 0;
    this.delayCount = 0;
    this.sequence = 0;
    if (this.immediates.length > 0) this.immediates.length = 0;
  }

  private getTimer(id: number, isClock: boolean): PathTimer {
    this.timers[id] ??= new PathTimer(id, isClock, false);
    return this.timers[id];
  }

  private changeSpeed(timer: PathTimer, speed: number): void {
    const { now } = this;
    timer.age = timer.isClock ? timer.ageAt(now) : Math.max(0, timer.age - (now - timer.since) * timer.speed);
    timer.since = now;
    timer.speed = speed;
    if (timer.isClock) {
      this.clockChanges++;
      this.redraw(timer);
    } else timer.dueAt = speed > 0 ? now + timer.age / speed : Number.POSITIVE_INFINITY;
  }

  /** Removes an activity if it is pending. */
  private drop(id: number, isClock: boolean): void {
    const timer = this.timers[id]!;
    if (timer !== null && timer.position >= 0) this.remove(timer);
    else if (isClock) {
      const group = this.groups.findGroupOfClock(id);
      if (group !== null) this.leaveGroup(id, group);
    }
  }

  private leaveGroup(clock: number, group: PathTimer): void {
    this.groups.leave(clock, group);
    if (group.count === 0) this.remove(group);
    else this.syncGroup(group);
  }

  /** Restarts the timer of a merged group that has gained or lost a member, and is not empty. */
  private syncGroup(group: PathTimer): void {
    if (group.position < 0) this.add(group);
    else this.clockChanges++;
    group.age = 0;
    group.since = this.now;
    group.speed = group.count * group.memberSpeed;
    group.dueAt = group.speed > 0 ? Number.NaN : Number.POSITIVE_INFINITY;
  }

  private add(timer: PathTimer): void {
    timer.stamp = ++this.sequence;
    timer.position = this.runningCount;
    this.running[this.runningCount++] = timer;
    if (timer.isClock) this.clockChanges++;
    else this.delays[this.delayCount++] = timer;
  }

  private remove(timer: PathTimer): void {
    const last = this.running[--this.runningCount]!;
    this.running[timer.position] = last;
    last.position = timer.position;
    timer.position = -1;
    if (timer.isClock) this.clockChanges++;
    else this.removeDelay(timer);
  }

  private removeDelay(timer: PathTimer): void {
    const { delays } = this;
    const last = --this.delayCount;
    let i = last;
    while (delays[i] !== timer) i--;
    delays[i] = delays[last]!;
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
