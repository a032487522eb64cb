import type { Model } from "../../../kernel/stochasticModel.js";

/** The location and role of a field, which determine what other members a change affects. */
interface Field {
  readonly role: "value" | "rank" | "link";
  readonly at: number;
  readonly size: number;
  /** Global index of the first member of the group that a link points to. */
  readonly target: number;
}

/**
 * Tracks a world from state to state and marks the members whose records must be recomputed: those with a changed cell
 * or clock, and all that contain or link to them. One step affects few members, however large the world. Members of all
 * groups are numbered consecutively.
 */
export class DirtyMemberTracker {
  /** For each group, 1 for members that a field links to. */
  readonly linked: readonly Uint8Array[];
  private readonly firstMember: readonly number[];
  /** The parent of each member; −1 for the root. */
  private readonly container: Int32Array;
  /** The member and the field that each cell belongs to; −1 and undefined for a label. */
  private readonly memberOf: Int32Array;
  private readonly fieldOf: readonly (Field | undefined)[];
  private readonly links: readonly Field[];
  private readonly memberOfClock: Int32Array;
  private readonly isLinked: Uint8Array;
  private readonly isDirty: Uint8Array;
  private readonly cells: Int32Array;
  private readonly clocks: Int32Array;
  private readonly worklist: number[] = [];

  constructor({ layout: { groups, size }, activities }: Model) {
    const firstMember = groups.map((_, g) => groups.slice(0, g).reduce((sum, before) => sum + before.size, 0));
    const members = groups.reduce((sum, group) => sum + group.size, 0);
    this.firstMember = firstMember;
    this.container = Int32Array.from(
      groups.flatMap(({ within, parent }) => Array.from(parent, (p) => (within < 0 ? -1 : firstMember[within]! + p))),
    );
    this.isDirty = new Uint8Array(members).fill(1);
    this.isLinked = new Uint8Array(members);
    this.linked = groups.map((group, g) => this.isLinked.subarray(firstMember[g]!, firstMember[g]! + group.size));
    this.memberOf = new Int32Array(size).fill(-1);
    const fieldOf = new Array<Field | undefined>(size).fill(undefined);
    for (const [g, group] of groups.entries()) {
      for (const { role, at, to } of group.fields) {
        if (role === "label") continue;
        const field = { role, at, size: group.size, target: role === "link" ? firstMember[to]! : -1 };
        fieldOf.fill(field, at, at + group.size);
        for (let i = 0; i < group.size; i++) this.memberOf[at + i] = firstMember[g]! + i;
      }
    }
    this.fieldOf = fieldOf;
    this.links = [...new Set(fieldOf)].filter((field) => field?.role === "link") as Field[];
    this.memberOfClock = Int32Array.from(
      activities.flatMap(({ group }) => Array.from({ length: groups[group]!.size }, (_, i) => firstMember[group]! + i)),
    );
    // Start with no links and every member dirty, so that any state may come first.
    this.cells = new Int32Array(size).fill(-1);
    this.clocks = new Int32Array(this.memberOfClock.length);
  }

  /** Moves to another state, marking the members that it changes. */
  advanceTo(cells: Int32Array, clocks: Int32Array): void {
    const { worklist, memberOf, memberOfClock, cells: seen, clocks: running } = this;
    let relinked = false;
    for (let i = 0; i < cells.length; i++) {
      const before = seen[i]!;
      if (cells[i] === before) continue;
      seen[i] = cells[i]!;
      if (memberOf[i]! < 0) continue;
      worklist.push(memberOf[i]!);
      const field = this.fieldOf[i]!;
      if (field.role === "rank") this.enqueueRanked(field, cells);
      else if (field.role === "link") {
        relinked = true;
        for (const to of [before, cells[i]!]) if (to >= 0) worklist.push(this.container[field.target + to]!);
      }
    }
    for (let i = 0; i < clocks.length; i++) {
      if (clocks[i] === running[i]) continue;
      running[i] = clocks[i]!;
      worklist.push(memberOfClock[i]!);
    }
    if (relinked) this.link();
    while (worklist.length > 0) this.markDirty(worklist.pop()!);
  }

  /** Returns whether a member's record must be recomputed, and clears the flag. */
  takeDirty(group: number, member: number): boolean {
    const at = this.firstMember[group]! + member;
    const isDirty = this.isDirty[at] === 1;
    this.isDirty[at] = 0;
    return isDirty;
  }

  /** Joining or leaving a queue changes the ranks of all waiting members. */
  private enqueueRanked({ at, size }: Field, cells: Int32Array): void {
    for (let i = at; i < at + size; i++) if (cells[i]! > 0) this.worklist.push(this.memberOf[i]!);
  }

  private link(): void {
    this.isLinked.fill(0);
    for (const { at, size, target } of this.links)
      for (let i = at; i < at + size; i++) if (this.cells[i]! >= 0) this.isLinked[target + this.cells[i]!] = 1;
  }

  private markDirty(member: number): void {
    if (member < 0 || this.isDirty[member] === 1) return;
    this.isDirty[member] = 1;
    this.markDirty(this.container[member]!);
    if (this.isLinked[member] === 0) return;
    for (const { at, size, target } of this.links)
      for (let i = at; i < at + size; i++)
        if (this.cells[i]! >= 0 && target + this.cells[i]! === member) this.markDirty(this.memberOf[i]!);
  }
}
