import type { Distribution } from "../../kernel/distributions/distribution.js";
import { addRepeatedlyBelow } from "../../kernel/math/repeatedAddition.js";
import { NamedRandomStreams } from "../../kernel/random/namedStreams.js";
import type { ActivityScheduler, Model } from "../../kernel/stochasticModel.js";
import type { WorldState } from "../../kernel/worldStateLayout.js";
import { type ActivityNumbering, getActivityNumbering } from "./activityNumbering.js";
import { type ActivityTimer, ActivityTimerSet } from "./activityTimers.js";
import { pickWeightedBranch } from "./pickWeightedBranch.js";

/** Receives the marks that handlers emit during a simulation. It reads the current time from the simulation. */
export interface SimulationEventListener {
  onMark(mark: number, subject: number): void;
}

/**
 * A discrete-event simulation that advances one step at a time, for callers that inspect the world or intervene. A
 * declared distribution becomes a delay drawn from the stream for (replication, component, purpose). `MonteCarloRunner`
 * runs whole replications with the same draws.
 */
export class StepwiseSimulation<W extends WorldState = WorldState>
  extends ActivityTimerSet
  implements ActivityScheduler
{
  world: W;
  listener: SimulationEventListener = { onMark() {} };
  /** Grows with every choice that draws a random number. */
  choices = 0;

  private readonly streams: NamedRandomStreams;
  private readonly numbering: ActivityNumbering;
  /** The first activity id of each kind. */
  private readonly firstOf: Int32Array;
  private readonly initialCells: Int32Array;
  /**
   * If true, failure clocks that start now get a random age: a uniform fraction of the drawn lifetime remains. Where
   * lifetimes vary widely, the warm-up corrects the difference.
   */
  private randomAges = false;

  constructor(
    readonly model: Model<W>,
    master: Int32Array,
  ) {
    const numbering = getActivityNumbering(model);
    super(numbering.activities);
    this.world = model.newWorld();
    this.initialCells = this.world.cells.slice();
    this.numbering = numbering;
    this.streams = new NamedRandomStreams(master, numbering.streams);
    this.firstOf = numbering.firstOf;
  }

  /** Starts the given replication with everything new, or with failure clocks of random ages. */
  reset(replication: number, randomAges = false): void {
    this.clear();
    this.streams.startReplication(replication);
    this.world.cells.set(this.initialCells);
    this.randomAges = randomAges;
    this.model.begin(this.world, this);
    this.fireImmediates();
    this.randomAges = false;
    this.findNext();
  }

  /** Fires the activity that is due, and then all resulting immediate activities. */
  step(): void {
    this.fire(this.endDue());
    this.fireImmediates();
    this.findNext();
  }

  /**
   * Lets a caller that is not a handler schedule activities between two steps, at a time from `now` up to `due`.
   * Resulting immediate activities fire before it returns.
   */
  interrupt(at: number, declare: (scheduler: ActivityScheduler) => void): void {
    if (this.due < Number.POSITIVE_INFINITY) this.enqueue(this.next, this.next.stamp, this.next.due);
    this.now = at;
    declare(this);
    this.fireImmediates();
    this.findNext();
  }

  /** Returns whether an activity of a subject is pending. */
  isPending(activity: number, subject: number): boolean {
    return this.timerFor(activity, subject).isPending === 1;
  }

  /** Returns when the first of the accepted activities is due; +Infinity if none is pending. */
  findFirstDue(accepts: (activity: number) => boolean): number {
    let first = Number.POSITIVE_INFINITY;
    for (const timer of this.used)
      if (timer.isPending === 1 && accepts(this.numbering.kindOf[timer.id]!)) first = Math.min(first, timer.due);
    return first;
  }

  /**
   * Moves each timer of an activity that restarts itself every `period` seconds to its last repetition before `until`. The
   * repetitions in between do not fire. Must be called between steps.
   */
  skipRepetitions(activity: number, period: number, until: number): void {
    this.interrupt(this.now, () => {
      for (const timer of this.used) {
        if (timer.isPending === 0 || this.numbering.kindOf[timer.id] !== activity) continue;
        const due = addRepeatedlyBelow(timer.due, period, until);
        if (due === timer.due) continue;
        timer.since = due;
        timer.left = 0;
        this.enqueue(timer, ++this.sequence, due);
      }
    });
  }

  start(activity: number, subject: number, distribution: Distribution, speed = 1): void {
    const timer = this.timerFor(activity, subject);
    const { kind } = distribution;
    if (kind === "immediate") return this.startImmediate(timer, speed);
    // A stream is seeded at its first use in a replication.
    if (kind === "deterministic" && !this.randomAges) return this.startTimed(timer, distribution.mean, speed);
    const stream = this.streams.stream(timer.id);
    // Most distributions are exponential. Drawing them inline avoids a call and a boxed float.
    if (kind === "exponential") return this.startTimed(timer, distribution.mean * stream.exponential(), speed);
    const life = distribution.sample(stream);
    this.startTimed(
      timer,
      this.randomAges && this.model.activities[activity]!.clock ? life * stream.uniform() : life,
      speed,
    );
  }

  cancel(activity: number, subject: number): void {
    this.cancelTimer(this.timerFor(activity, subject));
  }

  scale(activity: number, subject: number, speed: number): void {
    this.scaleTimer(this.timerFor(activity, subject), speed);
  }

  choose(choice: number, subject: number, weights: readonly number[]): number {
    if (weights[0]! >= 1) return 0;
    this.choices++;
    return pickWeightedBranch(this.streams.stream(this.numbering.firstChoice[choice]! + subject).uniform(), weights);
  }

  mark(mark: number, subject: number): void {
    this.listener.onMark(mark, subject);
  }

  /**
   * Captures everything that determines the future as plain data. Must be called between steps.
   * @param streams overrides the random streams, to continue with different draws.
   */
  snapshot(streams: SimulationSnapshot["streams"] = this.streams.saveStates()): SimulationSnapshot {
    return {
      now: this.now,
      events: this.events,
      sequence: this.sequence,
      cells: this.world.cells.slice(),
      timed: this.used
        .filter(({ isPending }) => isPending === 1)
        .map(({ id, stamp, left, since, speed }) => ({ id, stamp, left, since, speed }))
        .sort((a, b) => a.stamp - b.stamp),
      streams,
    };
  }

  /** Restores a snapshot of a simulation of the same model. The agenda is rebuilt, including the order of ties. */
  restore(from: SimulationSnapshot): void {
    this.clear();
    this.world.cells.set(from.cells);
    if (typeof from.streams === "number") this.streams.startReplication(from.streams);
    else this.streams.restoreStates(from.streams);
    for (const { id, stamp, left, since, speed } of from.timed) {
      this.now = since;
      const timer = this.getTimer(id);
      this.arm(timer, left, speed);
      this.enqueue(timer, stamp, timer.due);
    }
    this.now = from.now;
    this.events = from.events;
    this.sequence = from.sequence;
    this.findNext();
  }

  private timerFor(activity: number, subject: number): ActivityTimer {
    return this.getTimer(this.firstOf[activity]! + subject);
  }

  private fire(id: number): void {
    const { kindOf, subjectOf } = this.numbering;
    this.model.fire(kindOf[id]!, subjectOf[id]!, this.world, this);
  }

  private fireImmediates(): void {
    for (let fired = 0; this.immediates.length > 0; fired++) this.fire(this.endImmediate(fired));
  }
}

/** A pending activity: its sequence stamp, the time left at `since`, and its aging speed. */
type PendingTimer = Readonly<Record<"id" | "stamp" | "left" | "since" | "speed", number>>;

/**
 * The state of a simulation between two steps: the world, the pending timers and their order, and the random streams.
 */
interface SimulationSnapshot {
  /** The current time in seconds. */
  readonly now: number;
  readonly events: number;
  readonly sequence: number;
  readonly cells: Int32Array;
  /** The pending activities in the order in which they were scheduled, which breaks ties. */
  readonly timed: readonly PendingTimer[];
  /** The states of the streams, or the number of a replication at whose start they are. */
  readonly streams: Int32Array | number;
}
