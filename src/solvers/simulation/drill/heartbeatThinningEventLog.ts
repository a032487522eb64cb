/** A logged event and its time. */
export interface EventLogEntry<T> {
  readonly at: number;
  readonly event: T;
}

/**
 * Records events as they happen. Of a very frequent kind (`common`), it keeps for each subject only the last before and
 * the first after its opposite (`rare`): the received heartbeats around missed ones.
 */
export class HeartbeatThinningEventLog<T extends { readonly what: string; readonly subject: string }> {
  private readonly entries: EventLogEntry<T>[] = [];
  private readonly common: string;
  private readonly rare: string;
  private readonly pending = new Map<string, EventLogEntry<T>>();
  private readonly sawRare = new Set<string>();

  constructor(common: string, rare: string) {
    this.common = common;
    this.rare = rare;
  }

  write(at: number, event: T): void {
    const { subject, what } = event;
    const entry = { at, event };
    if (what === this.common) {
      if (this.sawRare.delete(subject)) this.entries.push(entry);
      else this.pending.set(subject, entry);
      return;
    }
    if (what === this.rare) {
      const last = this.pending.get(subject);
      if (last && !this.sawRare.has(subject)) this.entries.push(last);
      this.pending.delete(subject);
      this.sawRare.add(subject);
    }
    this.entries.push(entry);
  }

  /** Returns the entries in time order. Simultaneous ones keep the order in which they were written. */
  sortedEntries(): EventLogEntry<T>[] {
    return [...this.entries].sort((a, b) => a.at - b.at);
  }
}
