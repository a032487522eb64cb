import { type int, withRoom } from "./portable.js";

/**
 * The pending-event set: a binary min-heap on growable typed arrays, ordered by time and then by stamp. Cancellation is
 * lazy: the owner advances its stamp and discards any entry that comes out with an old one.
 *
 * `take` leaves the root vacant, so that the next `schedule` can fill it with one sift-down; refilling it at once and
 * inserting later would take two sifts. The heap moves only (time, slot); an entry's id and stamp stay in its slot.
 * Free slots are stored after the heap in the same array.
 *
 * An entry that is the earliest when added is held in a front buffer, and enters the heap only if an earlier one
 * displaces it. So the events that follow a fault within seconds, among lifetimes of years, cost no sifting at all.
 */
export class PendingEventHeap {
  /** Time of the entry last taken. */
  takenTime: number = 0;
  /** Stamp of the entry last taken. */
  takenStamp: int = 0;

  private times: Float64Array;
  private slots: Int32Array;
  private ids: Int32Array;
  private stamps: Int32Array;
  /** Number of entries in the heap, including a vacant root. */
  private count: int = 0;
  /**
   * 1 while the root is vacant. Flags are numbers here because JavaScript engines need several steps to test a field
   * for truth.
   */
  private rootIsVacant: int = 0;
  /** 1 while the front buffer holds an entry. That entry precedes every heap entry, by time or by stamp. */
  private hasFront: int = 0;
  private frontTime: number = 0;
  private frontId: int = 0;
  private frontStamp: int = 0;
  /** Time of the entry being sifted. It is a field because passing it as an argument would allocate a boxed float. */
  private newTime: number = 0;

  /** `capacity` is only the initial size; the arrays grow as needed. */
  constructor(capacity: int) {
    const length = capacity > 2 ? capacity : 2;
    this.times = new Float64Array(length);
    this.slots = new Int32Array(length);
    this.ids = new Int32Array(length);
    this.stamps = new Int32Array(length);
    this.initSlots(0);
  }

  /** Number of pending entries. */
  get size(): int {
    return this.count - this.rootIsVacant + this.hasFront;
  }

  /** Removes all entries. */
  clear(): void {
    this.count = 0;
    this.rootIsVacant = 0;
    this.hasFront = 0;
  }

  /**
   * Adds an entry and returns true if it is now the earliest. `time` must not be NaN. `id` and `stamp` are 32-bit
   * integers that `take` reports; entries with equal times must have different stamps.
   */
  schedule(time: number, id: int, stamp: int): boolean {
    if (this.comesFirst(time, stamp)) {
      if (this.hasFront) this.insertFront();
      this.hasFront = 1;
      this.frontTime = time;
      this.frontId = id;
      this.frontStamp = stamp;
      return true;
    }
    this.newTime = time;
    this.insert(id, stamp);
    return false;
  }

  private insertFront(): void {
    this.newTime = this.frontTime;
    this.insert(this.frontId, this.frontStamp);
  }

  /** Returns whether (time, stamp) precedes every pending entry. */
  private comesFirst(time: number, stamp: int): boolean {
    if (this.hasFront) return time < this.frontTime || (time === this.frontTime && stamp < this.frontStamp);
    if (!this.rootIsVacant) return this.precedes(time, stamp, 0);
    return this.precedes(time, stamp, 1) && this.precedes(time, stamp, 2);
  }

  /** Returns whether (time, stamp) precedes the heap entry at `index`; true if there is none. */
  private precedes(time: number, stamp: int, index: int): boolean {
    if (index >= this.count) return true;
    const other = this.times[index];
    return time < other || (time === other && stamp < this.stamps[this.slots[index]]);
  }

  private insert(id: int, stamp: int): void {
    if (this.count === this.times.length && !this.rootIsVacant) this.grow();
    const slot = this.slots[this.rootIsVacant ? 0 : this.count];
    this.ids[slot] = id;
    this.stamps[slot] = stamp;
    if (this.rootIsVacant) {
      this.rootIsVacant = 0;
      this.siftDown(slot);
    } else {
      this.siftUp(slot);
    }
  }

  /** Returns the time of the earliest entry, or Infinity if the agenda is empty. */
  nextTime(): number {
    if (this.hasFront) return this.frontTime;
    if (this.rootIsVacant) this.fillRoot();
    return this.count > 0 ? this.times[0] : Infinity;
  }

  /**
   * Removes the earliest entry and returns its id, or -1 if the agenda is empty. Its time and stamp are left in
   * `takenTime` and `takenStamp`.
   */
  take(): int {
    if (this.hasFront) {
      this.hasFront = 0;
      this.takenTime = this.frontTime;
      this.takenStamp = this.frontStamp;
      return this.frontId;
    }
    if (this.rootIsVacant) this.fillRoot();
    if (this.count === 0) return -1;
    this.rootIsVacant = 1;
    const slot = this.slots[0];
    this.takenTime = this.times[0];
    this.takenStamp = this.stamps[slot];
    return this.ids[slot];
  }

  /** Fills the vacant root with the last entry. */
  private fillRoot(): void {
    this.rootIsVacant = 0;
    const last = --this.count;
    const freed = this.slots[0];
    const slot = this.slots[last];
    this.slots[last] = freed;
    this.newTime = this.times[last];
    if (last > 0) this.siftDown(slot);
  }

  /** Sifts an entry down from the vacant root to its position. */
  private siftDown(slot: int): void {
    const { times, slots, stamps, count } = this;
    const time = this.newTime;
    let i = 0;
    for (let child = 1; child < count; child = 2 * i + 1) {
      if (child + 1 < count) {
        const left = times[child];
        const right = times[child + 1];
        // Add the comparison instead of branching on it: the CPU cannot predict which child is smaller.
        if (left !== right) child += +(right < left);
        else if (stamps[slots[child + 1]] < stamps[slots[child]]) child++;
      }
      const min = times[child];
      if (time < min || (time === min && stamps[slot] < stamps[slots[child]])) break;
      times[i] = min;
      slots[i] = slots[child];
      i = child;
    }
    times[i] = time;
    slots[i] = slot;
  }

  /** Sifts an entry up from the end of the heap to its position. */
  private siftUp(slot: int): void {
    const { times, slots, stamps } = this;
    const time = this.newTime;
    let i = this.count++;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const parentTime = times[parent];
      if (parentTime < time || (parentTime === time && stamps[slots[parent]] < stamps[slot])) break;
      times[i] = times[parent];
      slots[i] = slots[parent];
      i = parent;
    }
    times[i] = time;
    slots[i] = slot;
  }

  private grow(): void {
    const { length } = this.times;
    this.times = withRoom(this.times, length + 1);
    this.slots = withRoom(this.slots, length + 1);
    this.ids = withRoom(this.ids, length + 1);
    this.stamps = withRoom(this.stamps, length + 1);
    this.initSlots(length);
  }

  private initSlots(from: int): void {
    for (let slot = from; slot < this.slots.length; slot++) this.slots[slot] = slot;
  }
}
