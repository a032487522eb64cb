import type { Law } from "../../kernel/distributions/law.js";
import type { Declare, Model } from "../../kernel/model.js";
import { Streams } from "../../kernel/random/streams.js";
import type { World } from "../../kernel/world.js";
import { branchAt } from "./branchAt.js";
import { type Numbering, numberingOf } from "./numbering.js";
import { type Timer, Timers } from "./timers.js";

/** Receives the marks that handlers emit during a simulation. It reads the current time from the simulation. */
export interface Listener {
  heard(mark: number, subject: number): void;
}

/**
 * A discrete-event simulation that advances one step at a time, for callers that inspect the world or intervene. A
 * declared distribution becomes a delay drawn from the stream for (replication, component, purpose). `MonteCarloRunner`
 * runs whole replications with the same draws.
 */
export class Simulation<W extends World = World> extends Timers implements Declare {
  world: W;
  listener: Listener = { heard() {} };

  private readonly streams: Streams;
  private readonly numbering: Numbering;
  /** The first activity id of each kind. */
  private readonly firstOf: Int32Array;
  private readonly newCells: Int32Array;
  /**
   * If true, failure clocks that start now get a random age: a uniform fraction of the drawn lifetime remains. Where
   * lifetimes vary widely, the warm-up corrects the difference.
   */
  private ofAllAges = false;

  constructor(
    readonly model: Model<W>,
    master: Int32Array,
  ) {
    const numbering = numberingOf(model);
    super(numbering.activities);
    this.world = model.newWorld();
    this.newCells = this.world.cells.slice();
    this.numbering = numbering;
    this.streams = new Streams(master, numbering.streams);
    this.firstOf = numbering.firstOf;
  }

  /** Starts the given replication with everything new, or with failure clocks of random ages. */
  reset(replication: number, ofAllAges = false): void {
    this.clear();
    this.streams.replication(replication);
    this.world.cells.set(this.newCells);
    this.ofAllAges = ofAllAges;
    this.model.begin(this.world, this);
    this.settle();
    this.ofAllAges = false;
    this.lookAhead();
  }

  /** Fires the activity that is due, and then all resulting immediate activities. */
  step(): void {
    this.fire(this.endDue());
    this.settle();
    this.lookAhead();
  }

  /**
   * Lets a caller that is not a handler schedule activities between two steps, at a time from `now` up to `due`.
   * Resulting immediate activities fire before it returns.
   */
  interrupt(at: number, say: (declare: Declare) => void): void {
    if (this.due < Number.POSITIVE_INFINITY) this.book(this.next, this.next.stamp, this.next.due);
    this.now = at;
    say(this);
    this.settle();
    this.lookAhead();
  }

  /** Returns whether an activity of a subject is pending. */
  isPending(activity: number, subject: number): boolean {
    return this.timerFor(activity, subject).isPending === 1;
  }

  start(activity: number, subject: number, law: Law, speed = 1): void {
    const timer = this.timerFor(activity, subject);
    const { kind } = law;
    if (kind === "immediate") return this.startImmediate(timer, speed);
    const stream = this.streams.of(timer.id);
    // Most distributions are exponential. Drawing them inline avoids a call and a boxed float.
    if (kind === "exponential") return this.startTimed(timer, law.mean * stream.exponential(), speed);
    const life = law.sample(stream);
    this.startTimed(
      timer,
      this.ofAllAges && this.model.activities[activity]!.clock ? life * stream.uniform() : life,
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
    return branchAt(this.streams.of(this.numbering.firstChoice[choice]! + subject).uniform(), weights);
  }

  mark(mark: number, subject: number): void {
    this.listener.heard(mark, subject);
  }

  /**
   * Captures everything that determines the future as plain data. Must be called between steps.
   * @param streams overrides the random streams, to continue with different draws.
   */
  snapshot(streams: Snapshot["streams"] = this.streams.positions()): Snapshot {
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
  restore(from: Snapshot): void {
    this.clear();
    this.world.cells.set(from.cells);
    if (typeof from.streams === "number") this.streams.replication(from.streams);
    else this.streams.moveTo(from.streams);
    for (const { id, stamp, left, since, speed } of from.timed) {
      this.now = since;
      const timer = this.timerOf(id);
      this.wind(timer, left, speed);
      this.book(timer, stamp, timer.due);
    }
    this.now = from.now;
    this.events = from.events;
    this.sequence = from.sequence;
    this.lookAhead();
  }

  private timerFor(activity: number, subject: number): Timer {
    return this.timerOf(this.firstOf[activity]! + subject);
  }

  private fire(id: number): void {
    const { kindOf, subjectOf } = this.numbering;
    this.model.fire(kindOf[id]!, subjectOf[id]!, this.world, this);
  }

  private settle(): void {
    for (let fired = 0; this.immediates.length > 0; fired++) this.fire(this.endImmediate(fired));
  }
}

/** A pending activity: its sequence stamp, the time left at `since`, and its aging speed. */
type Timed = Readonly<Record<"id" | "stamp" | "left" | "since" | "speed", number>>;

/**
 * The state of a simulation between two steps: the world, the pending timers and their order, and the random streams.
 */
interface Snapshot {
  /** The current time in seconds. */
  readonly now: number;
  readonly events: number;
  readonly sequence: number;
  readonly cells: Int32Array;
  /** The pending activities in the order in which they were scheduled, which breaks ties. */
  readonly timed: readonly Timed[];
  /** The states of the streams, or the number of a replication at whose start they are. */
  readonly streams: Int32Array | number;
}
