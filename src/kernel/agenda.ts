import { type int, withRoom } from "./portable.js";

/**
 * What is due, by time: a binary heap on typed arrays that grow. Entries of equal time leave in the order of their stamps.
 * The agenda knows no owners: to cancel, let the owner's stamp move on and drop what comes out with an old one.
 *
 * Taking leaves the root of the heap open (`hole`); the next `schedule` fills it with one walk down, where closing it
 * at once and inserting later would take two walks. The order of the heap holds (time, slot); what else belongs to an
 * entry lies still in its slot. Slots not in use stand behind the heap in the same array.
 *
 * An entry that comes before all others when it is added waits in front of the heap and never enters it, unless an earlier
 * one takes its place: what follows a fault within seconds, among lives that last years, costs no walk at all.
 */
export class Agenda {
  /** Time of the entry last taken. */
  takenTime: number = 0;
  /** Stamp of the entry last taken. */
  takenStamp: int = 0;

  private times: Float64Array;
  private slots: Int32Array;
  private ids: Int32Array;
  private stamps: Int32Array;
  /** Entries in the heap, an open root included. */
  private count: int = 0;
  /** 1 while the root is open. Flags are numbers here: an engine tests a field for true in many steps. */
  private hole: int = 0;
  /** The entry in front: before all of the heap, in time or by its stamp. */
  private inFront: int = 0;
  private frontTime: number = 0;
  private frontId: int = 0;
  private frontStamp: int = 0;
  /** The time of the entry that is walking to its place: as an argument it would be allocated. */
  private newTime: number = 0;

  /** `capacity` is only what room is made for at first. */
  constructor(capacity: int) {
    const room = capacity > 2 ? capacity : 2;
    this.times = new Float64Array(room);
    this.slots = new Int32Array(room);
    this.ids = new Int32Array(room);
    this.stamps = new Int32Array(room);
    this.numberSlots(0);
  }

  /** How many entries are pending. */
  get size(): int {
    return this.count - this.hole + this.inFront;
  }

  /** Forgets every entry. */
  clear(): void {
    this.count = 0;
    this.hole = 0;
    this.inFront = 0;
  }

  /** Adds an entry: `time` a number, not NaN; `id` and `stamp` 32-bit integers that `take` gives back, the stamp unlike those of its time. True: it is the earliest. */
  schedule(time: number, id: int, stamp: int): boolean {
    if (this.comesFirst(time, stamp)) {
      if (this.inFront) this.insertFront();
      this.inFront = 1;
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

  /** Is this before every entry? */
  private comesFirst(time: number, stamp: int): boolean {
    if (this.inFront) return time < this.frontTime || (time === this.frontTime && stamp < this.frontStamp);
    if (!this.hole) return this.precedes(time, stamp, 0);
    return this.precedes(time, stamp, 1) && this.precedes(time, stamp, 2);
  }

  /** Is this before the entry at a place of the heap, if there is one? */
  private precedes(time: number, stamp: int, place: int): boolean {
    if (place >= this.count) return true;
    const other = this.times[place];
    return time < other || (time === other && stamp < this.stamps[this.slots[place]]);
  }

  private insert(id: int, stamp: int): void {
    if (this.count === this.times.length && !this.hole) this.grow();
    const slot = this.slots[this.hole ? 0 : this.count];
    this.ids[slot] = id;
    this.stamps[slot] = stamp;
    if (this.hole) {
      this.hole = 0;
      this.sink(slot);
    } else {
      this.rise(slot);
    }
  }

  /** Time of the entry that `take` would give; Infinity when there is none. */
  earliest(): number {
    if (this.inFront) return this.frontTime;
    if (this.hole) this.close();
    return this.count > 0 ? this.times[0] : Infinity;
  }

  /** Removes the earliest entry and gives its id, leaving its time and stamp in takenTime and takenStamp; -1 if none. */
  take(): int {
    if (this.inFront) {
      this.inFront = 0;
      this.takenTime = this.frontTime;
      this.takenStamp = this.frontStamp;
      return this.frontId;
    }
    if (this.hole) this.close();
    if (this.count === 0) return -1;
    this.hole = 1;
    const slot = this.slots[0];
    this.takenTime = this.times[0];
    this.takenStamp = this.stamps[slot];
    return this.ids[slot];
  }

  /** Fills an open root with the last entry. */
  private close(): void {
    this.hole = 0;
    const last = --this.count;
    const freed = this.slots[0];
    const slot = this.slots[last];
    this.slots[last] = freed;
    this.newTime = this.times[last];
    if (last > 0) this.sink(slot);
  }

  /** Walks from the open root down to where the entry belongs. */
  private sink(slot: int): void {
    const { times, slots, stamps, count } = this;
    const time = this.newTime;
    let i = 0;
    for (let child = 1; child < count; child = 2 * i + 1) {
      if (child + 1 < count) {
        const left = times[child];
        const right = times[child + 1];
        // Adding the comparison, not branching on it: which child is the lesser cannot be predicted.
        if (left !== right) child += +(right < left);
        else if (stamps[slots[child + 1]] < stamps[slots[child]]) child++;
      }
      const least = times[child];
      if (time < least || (time === least && stamps[slot] < stamps[slots[child]])) break;
      times[i] = least;
      slots[i] = slots[child];
      i = child;
    }
    times[i] = time;
    slots[i] = slot;
  }

  /** Walks from behind the last entry up to where the entry belongs. */
  private rise(slot: int): void {
    const { times, slots, stamps } = this;
    const time = this.newTime;
    let i = this.count++;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const before = times[parent];
      if (before < time || (before === time && stamps[slots[parent]] < stamps[slot])) break;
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
    this.numberSlots(length);
  }

  private numberSlots(from: int): void {
    for (let slot = from; slot < this.slots.length; slot++) this.slots[slot] = slot;
  }
}
