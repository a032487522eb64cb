import type { Law } from "../../kernel/distributions/law.js";
import type { Declare, Model } from "../../kernel/model.js";
import { Streams } from "../../kernel/random/streams.js";
import type { World } from "../../kernel/world.js";
import { branchAt } from "./branchAt.js";
import { type Numbering, numberingOf } from "./numbering.js";
import { type Timer, Timers } from "./timers.js";

/** Hears the marks of handlers while a simulation runs; what time it is, it reads off the simulation. */
export interface Listener {
  heard(mark: number, subject: number): void;
}

/**
 * The simulate reading, step by step, for who looks at the world or interferes: a declared law becomes a delay drawn from the stream that
 * belongs to (replication, component, purpose). Whole replications are made by `Watch`, with the same draws.
 */
export class Simulation<W extends World = World> extends Timers implements Declare {
  world: W;
  listener: Listener = { heard() {} };

  private readonly streams: Streams;
  private readonly numbering: Numbering;
  /** First activity number of each kind. */
  private readonly firstOf: Int32Array;
  private readonly newCells: Int32Array;
  /** Are clocks that start now of any age? What is left of a life is as likely any share of it; where lives differ much, the warm-up sees to it. */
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

  /** Starts the given replication with everything new, or with clocks of all ages. */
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

  /** Lets the activity that is due happen, and every immediate one that follows from it. */
  step(): void {
    this.fire(this.endDue());
    this.settle();
    this.lookAhead();
  }

  /**
   * Lets somebody who is no handler declare something between two steps, at a time from `now` up to `due`; what follows at once from it
   * has happened then.
   */
  interrupt(at: number, say: (declare: Declare) => void): void {
    if (this.due < Number.POSITIVE_INFINITY) this.book(this.next, this.next.stamp, this.next.due);
    this.now = at;
    say(this);
    this.settle();
    this.lookAhead();
  }

  /** Is this activity pending? */
  isPending(activity: number, subject: number): boolean {
    return this.timerFor(activity, subject).isPending === 1;
  }

  start(activity: number, subject: number, law: Law, speed = 1): void {
    const timer = this.timerFor(activity, subject);
    const { kind } = law;
    if (kind === "immediate") return this.startImmediate(timer, speed);
    const stream = this.streams.of(timer.id);
    // Most laws are exponential: drawn here, they cost no call and put no number on the heap.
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

  /** Everything that decides what comes next, as plain data; to be taken between steps. @param streams to go on with other draws. */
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

  /** Goes on from where a simulation of the same model was; the agenda is rebuilt, ties included. */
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

/** A pending activity: when it was booked in the sequence, life left at `since`, ageing speed. */
type Timed = Readonly<Record<"id" | "stamp" | "left" | "since" | "speed", number>>;

/** A simulation between two steps: world, life left of what is pending, positions of the streams, order of booking. */
interface Snapshot {
  /** Seconds. */
  readonly now: number;
  readonly events: number;
  readonly sequence: number;
  readonly cells: Int32Array;
  /** The activities that are pending, in the order in which they were booked: those due at one time happen in it. */
  readonly timed: readonly Timed[];
  /** Where the streams stand, or the replication at whose beginning they do. */
  readonly streams: Int32Array | number;
}
