import { Agenda } from "../../kernel/agenda.js";
import type { int } from "../../kernel/portable.js";

const IMMEDIATE_LIMIT = 100_000;

/** An activity of one subject. */
export class Timer {
  /** 1 or 0: an engine tests a field for true in many steps. */
  isPending: int = 0;
  /** When it was booked in the sequence; 0 = not. */
  stamp: int = 0;
  /** Life left at a moment, that moment, and how fast it ages. */
  left: number = 0;
  since: number = 0;
  speed: number = 1;
  /** The stamp of its entry in the agenda, and the time of that, which may be too early; +Infinity where it has none. */
  entry: int = 0;
  entryTime: number = Number.POSITIVE_INFINITY;

  constructor(readonly id: int) {}

  /** +Infinity where it stands still. */
  get due(): number {
    if (this.speed === 1) return this.since + this.left;
    return this.speed > 0 ? this.since + this.left / this.speed : Number.POSITIVE_INFINITY;
  }
}

/** Stands where an activity has never been named. */
const UNUSED = new Timer(-1);

/**
 * The activities that are pending. The one that is due first happens first; immediates run first-in-first-out before time moves on. A
 * failure clock keeps the life it drew; scaling changes how fast that life is used up.
 */
export class Timers {
  now: number = 0;
  /** When the next timed activity is due, in seconds; +Infinity when none is. */
  due: number = 0;
  /** Timed and immediate activities that have happened since the last reset. */
  events: int = 0;

  /** All that have been named: of thousands most never are. */
  protected readonly used: Timer[] = [];
  protected readonly immediates: Timer[] = [];
  /** The one that is due next; it has left the agenda. */
  protected next: Timer = UNUSED;
  /** The stamp last given out: who started earlier has the lower one. */
  protected sequence: int = 0;
  /** The last that was booked before all others: it is mostly the next, and need not be looked up. */
  private soonest: Timer = UNUSED;
  private readonly timers: Timer[] = [];
  private readonly agenda: Agenda = new Agenda(64);

  constructor(activities: int) {
    this.timers.length = activities;
    this.timers.fill(UNUSED);
  }

  protected timerOf(id: int): Timer {
    if (this.timers[id] === UNUSED) this.name(id);
    return this.timers[id];
  }

  private name(id: int): void {
    this.timers[id] = new Timer(id);
    this.used.push(this.timers[id]);
  }

  /** Nothing is pending, and nothing has happened. */
  protected clear(): void {
    this.now = 0;
    this.events = 0;
    this.sequence = 0;
    this.immediates.length = 0;
    this.agenda.clear();
    for (let i = 0; i < this.used.length; i++) {
      const timer = this.used[i];
      timer.isPending = 0;
      timer.stamp = 0;
      timer.entry = 0;
      timer.entryTime = Number.POSITIVE_INFINITY;
    }
  }

  protected startImmediate(timer: Timer, speed: number): void {
    this.wind(timer, 0, speed);
    timer.stamp = 0;
    this.immediates.push(timer);
  }

  protected startTimed(timer: Timer, life: number, speed: number): void {
    this.wind(timer, life, speed);
    // What has just been written is not read back where that can be helped: a processor waits for it.
    this.book(timer, ++this.sequence, speed === 1 ? this.now + life : timer.due);
  }

  protected wind(timer: Timer, life: number, speed: number): void {
    timer.isPending = 1;
    timer.left = life;
    timer.since = this.now;
    timer.speed = speed;
  }

  protected cancelTimer(timer: Timer): void {
    if (timer.isPending === 0) return;
    timer.isPending = 0;
    timer.stamp = 0;
    if (this.immediates.length > 0) this.leave(timer);
  }

  private leave(timer: Timer): void {
    const { immediates } = this;
    const place = immediates.indexOf(timer);
    if (place < 0) return;
    for (let i = place + 1; i < immediates.length; i++) immediates[i - 1] = immediates[i];
    immediates.pop();
  }

  protected scaleTimer(timer: Timer, speed: number): void {
    if (timer.isPending === 0) return;
    if (timer.speed === speed) return;
    const left = timer.left - (this.now - timer.since) * timer.speed;
    this.startTimed(timer, left < 0 ? 0 : left, speed);
  }

  /** Moves on to the timed activity that is due, and ends it. @returns its number. */
  protected endDue(): int {
    this.now = this.due;
    return this.end(this.next);
  }

  /** Ends the first immediate activity, after `before` others at this moment. @returns its number. */
  protected endImmediate(before: int): int {
    if (before > IMMEDIATE_LIMIT) throw new Error("a loop of immediate activities: time cannot move on");
    const timer = this.immediates[0];
    this.immediates.shift();
    return this.end(timer);
  }

  private end(timer: Timer): int {
    timer.isPending = 0;
    this.events++;
    return timer.id;
  }

  /**
   * Sees to it that a timed activity leaves the agenda when it is due, unless it stands still or never ends. An entry that leaves before
   * does as well, as `lookAhead` then puts in the right one: a life that stands still for the seconds of a restart, again and again, costs
   * no walk through the agenda.
   */
  protected book(timer: Timer, stamp: int, due: number): void {
    timer.stamp = stamp;
    if (timer.entryTime <= due) return;
    timer.entry = stamp;
    timer.entryTime = due;
    if (this.agenda.schedule(due, timer.id, stamp)) this.soonest = timer;
  }

  /** Takes the next activity that is still pending out of the agenda. */
  protected lookAhead(): void {
    const { agenda } = this;
    for (;;) {
      const id = agenda.take();
      if (id < 0) break;
      const timer = id === this.soonest.id ? this.soonest : this.timers[id];
      if (agenda.takenStamp !== timer.entry) continue;
      timer.entry = 0;
      timer.entryTime = Number.POSITIVE_INFINITY;
      if (agenda.takenStamp === timer.stamp) {
        this.next = timer;
        this.due = agenda.takenTime;
        return;
      }
      // It has been put off since, or cancelled.
      if (timer.stamp !== 0) this.book(timer, timer.stamp, timer.due);
    }
    this.due = Number.POSITIVE_INFINITY;
  }
}
