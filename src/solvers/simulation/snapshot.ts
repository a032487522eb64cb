/** A pending activity: when it was booked in the sequence, life left at `since`, ageing speed. */
type Timed = Readonly<Record<"id" | "stamp" | "left" | "since" | "speed", number>>;

/** A simulation between two steps: world, life left of what is pending, positions of the streams, order of booking. */
export interface Snapshot {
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
