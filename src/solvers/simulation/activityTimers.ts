import { PendingEventHeap } from "../../kernel/pendingEventHeap.js";
import type { int } from "../../kernel/portable.js";

const IMMEDIATE_LIMIT = 100_000;

/** The timer of one activity of one subject. */
export class ActivityTimer {
  /** 1 or 0, because JavaScript engines need several steps to test a field for truth. */
  isPending: int = 0;
  /** The sequence number at which it was scheduled; 0 if it is not scheduled. */
  stamp: int = 0;
  /** The time left at the moment `since`, and the aging speed. */
  left: number = 0;
  since: number = 0;
  speed: number = 1;
  /**
   * The stamp and time of its agenda entry, which may be earlier than it is due. The time is +Infinity if it has no
   * entry.
   */
  entry: int = 0;
  entryTime: number = Number.POSITIVE_INFINITY;

  constructor(readonly id: int) {}

  /** The time at which it fires; +Infinity while it is suspended. */
  get due(): number {
    if (this.speed === 1) return this.since + this.left;
    return this.speed > 0 ? this.since + this.left / this.speed : Number.POSITIVE_INFINITY;
  }
}

/** Placeholder for activities that have never been used. */
const UNUSED = new ActivityTimer(-1);

/**
 * The pending activities of a simulation. Timed ones fire in order of due time; immediate ones fire first-in-first-out
 * before time advances. A failure clock keeps the lifetime it drew, and scaling changes how fast that lifetime is used
 * up.
 */
export class ActivityTimerSet {
  now: number = 0;
  /** When the next timed activity is due, in seconds; +Infinity when none is. */
  due: number = 0;
  /** Number of timed and immediate activities fired since the last reset. */
  events: int = 0;

  /** The timers created so far. Of thousands of activities, most are never used. */
  protected readonly used: ActivityTimer[] = [];
  protected readonly immediates: ActivityTimer[] = [];
  /** The timer that is due next. It has already been taken from the agenda. */
  protected next: ActivityTimer = UNUSED;
  /** The most recently issued stamp. Timers started earlier have lower stamps. */
  protected sequence: int = 0;
  /** The last timer that was scheduled ahead of all others. It is usually the next to fire, which saves a lookup. */
  private soonest: ActivityTimer = UNUSED;
  private readonly timers: ActivityTimer[] = [];
  private readonly agenda: PendingEventHeap = new PendingEventHeap(64);

  constructor(activities: int) {
    this.timers.length = activities;
    this.timers.fill(UNUSED);
  }

  protected getTimer(id: int): ActivityTimer {
    if (this.timers[id] === UNUSED) this.createTimer(id);
    return this.timers[id];
  }

  private createTimer(id: int): void {
    this.timers[id] = new ActivityTimer(id);
    this.used.push(this.timers[id]);
  }

  /** Resets the time and the counters, and cancels all timers. */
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

  protected startImmediate(timer: ActivityTimer, speed: number): void {
    this.arm(timer, 0, speed);
    timer.stamp = 0;
    this.immediates.push(timer);
  }

  protected startTimed(timer: ActivityTimer, life: number, speed: number): void {
    this.arm(timer, life, speed);
    // Avoid reading back what was just written, which would stall the CPU.
    this.enqueue(timer, ++this.sequence, speed === 1 ? this.now + life : timer.due);
  }

  protected arm(timer: ActivityTimer, life: number, speed: number): void {
    timer.isPending = 1;
    timer.left = life;
    timer.since = this.now;
    timer.speed = speed;
  }

  protected cancelTimer(timer: ActivityTimer): void {
    if (timer.isPending === 0) return;
    timer.isPending = 0;
    timer.stamp = 0;
    if (this.immediates.length > 0) this.removeImmediate(timer);
  }

  private removeImmediate(timer: ActivityTimer): void {
    const { immediates } = this;
    const index = immediates.indexOf(timer);
    if (index < 0) return;
    for (let i = index + 1; i < immediates.length; i++) immediates[i - 1] = immediates[i];
    immediates.pop();
  }

  protected scaleTimer(timer: ActivityTimer, speed: number): void {
    if (timer.isPending === 0) return;
    if (timer.speed === speed) return;
    const left = timer.left - (this.now - timer.since) * timer.speed;
    this.startTimed(timer, left < 0 ? 0 : left, speed);
  }

  /**
   * Advances time to the next timed activity and ends it.
   * @returns its id.
   */
  protected endDue(): int {
    this.now = this.due;
    return this.end(this.next);
  }

  /**
   * Ends the first immediate activity; `before` others have fired at this instant.
   * @returns its id.
   */
  protected endImmediate(before: int): int {
    if (before > IMMEDIATE_LIMIT) throw new Error("a loop of immediate activities: time cannot move on");
    const timer = this.immediates[0];
    this.immediates.shift();
    return this.end(timer);
  }

  private end(timer: ActivityTimer): int {
    timer.isPending = 0;
    this.events++;
    return timer.id;
  }

  /**
   * Ensures that a timer comes out of the agenda by its due time, unless it is suspended or never ends. An existing
   * earlier entry suffices, because `findNext` then reschedules it. So a lifetime that is repeatedly suspended for the
   * seconds of a restart costs no heap operations.
   */
  protected enqueue(timer: ActivityTimer, stamp: int, due: number): void {
    timer.stamp = stamp;
    if (timer.entryTime <= due) return;
    timer.entry = stamp;
    timer.entryTime = due;
    if (this.agenda.schedule(due, timer.id, stamp)) this.soonest = timer;
  }

  /** Takes the next activity that is still pending from the agenda. */
  protected findNext(): void {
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
      // It has been postponed or canceled since the entry was made.
      if (timer.stamp !== 0) this.enqueue(timer, timer.stamp, timer.due);
    }
    this.due = Number.POSITIVE_INFINITY;
  }
}
