/**
 * Caches the few nodes or slots, among many, that currently match a predicate, to avoid scanning all of them. It is not
 * part of the world. The world holds their count, and if some are missing from the cache, as after a restore, it falls
 * back to a full scan.
 */
export class SparseSetCache {
  private readonly members: number[] = [];
  private readonly isListed: Uint8Array;

  /** @param rank the sort key of each member. Default: its index. */
  constructor(
    size: number,
    private readonly matches: (member: number) => boolean,
    private readonly rank?: Int32Array,
  ) {
    this.isListed = new Uint8Array(size);
  }

  /** Adds a member that may have started to match. */
  track(member: number): void {
    if (this.isListed[member] === 1 || !this.matches(member)) return;
    this.isListed[member] = 1;
    const { members, rank } = this;
    let at = members.length;
    for (; !rank && at > 0 && members[at - 1]! > member; at--) members[at] = members[at - 1]!;
    members[at] = member;
  }

  /** Returns all `count` matching members in order. The list is valid until the next call. */
  list(count: number): readonly number[] {
    if (count === 0) return EMPTY;
    const { members, isListed, rank } = this;
    let kept = 0;
    for (let i = 0; i < members.length; i++) {
      const member = members[i]!;
      if (this.matches(member)) members[kept++] = member;
      else isListed[member] = 0;
    }
    while (members.length > kept) members.pop();
    for (let member = 0; members.length < count && member < isListed.length; member++) this.track(member);
    for (let i = 1; rank && i < members.length; i++)
      if (rank[members[i - 1]!]! > rank[members[i]!]!) return members.sort((a, b) => rank[a]! - rank[b]!);
    return members;
  }
}

const EMPTY: readonly number[] = [];
