import { IntSequenceInterner } from "../../../kernel/sequenceInterner.js";
import type { Model } from "../../../kernel/stochasticModel.js";
import type { WorldStateLayout } from "../../../kernel/worldStateLayout.js";
import { ACTIVITY_NOT_PENDING } from "./activityPhaseInterner.js";
import { DirtyMemberTracker } from "./dirtyMemberTracker.js";

/** A group as the canonicalizer sees it: the cells of its fields by role, its activities and its child groups. */
interface GroupSchema {
  readonly size: number;
  readonly classes: Int32Array;
  readonly values: readonly number[];
  readonly ranks: readonly number[];
  readonly links: readonly { readonly at: number; readonly to: number }[];
  /** The first activity id of each kind of activity that applies to its members. */
  readonly kinds: readonly number[];
  /** The child groups that carry any state, with their members listed by parent. */
  readonly inside: readonly { readonly group: number; readonly members: readonly number[][] }[];
  readonly within: number;
  readonly parent: Int32Array;
}

/** Marks an empty link. */
const NO_LINK = -1;

/**
 * Symmetry reduction: assigns the same id to states that differ only by a permutation of interchangeable members. A
 * member's record is a sequence of integers: its class, values, queue ranks and pending clocks, the record of the
 * member it links to, and the sorted records of its children. Each distinct record is interned, and its id stands for
 * it in the enclosing record, so the id of the root record is the id of the state. Labels are ignored.
 */
export class StateCanonicalizer {
  /** The record id of each member in the most recently examined state, by group. */
  private readonly records: readonly Int32Array[];
  private readonly schemas: readonly GroupSchema[];
  private readonly changes: DirtyMemberTracker;
  /** 1 for members that a field links to. Their records belong to the linking record. */
  private readonly linked: readonly Uint8Array[];
  private readonly recordIds = new IntSequenceInterner();
  private readonly states = new IntSequenceInterner();
  private readonly stack: Int32Array;
  private top = 0;

  constructor(model: Model, firstId: Int32Array) {
    const { groups } = model.layout;
    this.schemas = groups.map((_, g) => buildGroupSchema(model, firstId, g));
    this.records = groups.map(({ size }) => new Int32Array(size));
    this.changes = new DirtyMemberTracker(model);
    this.linked = this.changes.linked;
    // Room for all records at once: each member's fields, its id in the enclosing record, and the list separators.
    const members = groups.reduce((sum, { size }) => sum + size, 0);
    this.stack = new Int32Array(model.layout.size + model.activities.length * members + (groups.length + 3) * members);
  }

  /** Returns the id of a state, given the world's cells and each activity's clock. New states get consecutive ids. */
  stateId(cells: Int32Array, clocks: Int32Array): number {
    this.updateRecords(cells, clocks);
    return this.states.intern(this.stack, 0, this.top);
  }

  /**
   * Computes the records of a state without assigning it an id, as needed for intermediate states. Records that are
   * unchanged since the last state are reused.
   */
  updateRecords(cells: Int32Array, clocks: Int32Array): void {
    this.changes.advanceTo(cells, clocks);
    this.top = 0;
    this.write(0, 0, cells, clocks);
  }

  /**
   * Returns whether two members of a group are interchangeable in the most recently examined state, together with all
   * they contain. A link target belongs to another record and never counts as interchangeable.
   */
  areEquivalent(group: number, first: number, second: number): boolean {
    let g = group;
    let a = first;
    let b = second;
    while (a !== b) {
      if (this.linked[g]![a] === 1 || this.linked[g]![b] === 1 || this.records[g]![a] !== this.records[g]![b])
        return false;
      const { within, parent } = this.schemas[g]!;
      [g, a, b] = [within, parent[a]!, parent[b]!];
    }
    return true;
  }

  /**
   * Orders two members of a group by their records in the most recently examined state, and then by those of their
   * containers. Equivalent states list their members in corresponding order.
   */
  compareMembers(group: number, first: number, second: number): number {
    if (first === second) return 0;
    const { within, parent } = this.schemas[group]!;
    const records = this.records[group]!;
    return records[first]! - records[second]! || this.compareMembers(within, parent[first]!, parent[second]!);
  }

  /**
   * Returns how many states the most recently numbered state expands to, after symmetry reduction, if each clock can be
   * in any of `phases[clock]` phases. It is an upper bound, and rarely far above the reachable number.
   */
  countPhaseVariants(cells: Int32Array, clocks: Int32Array, phases: readonly number[]): number {
    return this.countMemberVariants(0, 0, cells, clocks, phases);
  }

  private countMemberVariants(
    g: number,
    member: number,
    cells: Int32Array,
    clocks: Int32Array,
    phases: readonly number[],
  ): number {
    const { links, kinds, inside } = this.schemas[g]!;
    let total = 1;
    for (const first of kinds)
      if (clocks[first + member]! !== ACTIVITY_NOT_PENDING) total *= phases[clocks[first + member]!]!;
    for (const { at, to } of links) {
      if (cells[at + member]! >= 0) total *= this.countMemberVariants(to, cells[at + member]!, cells, clocks, phases);
    }
    for (const { group, members } of inside) {
      const free = members[member]!.filter((m) => this.linked[group]![m] === 0);
      for (const [m, count] of countEquivalent(free, this.records[group]!))
        total *= countMultisets(this.countMemberVariants(group, m, cells, clocks, phases), count);
    }
    return total;
  }

  private record(g: number, member: number, cells: Int32Array, clocks: Int32Array): number {
    if (!this.changes.takeDirty(g, member)) return this.records[g]![member]!;
    const base = this.top;
    this.write(g, member, cells, clocks);
    const record = this.recordIds.intern(this.stack, base, this.top);
    this.top = base;
    this.records[g]![member] = record;
    return record;
  }

  /** Writes a member's record on the stack. It starts with the group index, so records of different groups differ. */
  private write(g: number, member: number, cells: Int32Array, clocks: Int32Array): void {
    const { stack } = this;
    const { size, classes, values, ranks, links, kinds, inside } = this.schemas[g]!;
    stack[this.top++] = g;
    stack[this.top++] = classes[member]!;
    for (let i = 0; i < values.length; i++) stack[this.top++] = cells[values[i]! + member]!;
    for (let i = 0; i < ranks.length; i++) stack[this.top++] = queueRank(cells, ranks[i]!, size, member);
    for (let i = 0; i < links.length; i++) {
      const linked = cells[links[i]!.at + member]!;
      const recordId = linked < 0 ? NO_LINK : this.record(links[i]!.to, linked, cells, clocks);
      stack[this.top++] = recordId;
    }
    for (let i = 0; i < kinds.length; i++) stack[this.top++] = clocks[kinds[i]! + member]!;
    for (let i = 0; i < inside.length; i++) {
      const { group, members } = inside[i]!;
      const within = members[member]!;
      const linked = this.linked[group]!;
      const from = this.top;
      for (let j = 0; j < within.length; j++) {
        if (linked[within[j]!] === 1) continue;
        const recordId = this.record(group, within[j]!, cells, clocks);
        stack[this.top++] = recordId;
      }
      insertionSort(stack, from, this.top);
      stack[this.top++] = NO_LINK;
    }
  }
}

/** Returns one representative of each distinct record, with the number of members that share it. */
function countEquivalent(members: readonly number[], records: Int32Array): [number, number][] {
  const counts = new Map<number, [number, number]>();
  for (const m of members) {
    const known = counts.get(records[m]!);
    if (known) known[1]++;
    else counts.set(records[m]!, [m, 1]);
  }
  return [...counts.values()];
}

/** Returns the number of multisets of `count` elements from `kinds` kinds. */
function countMultisets(kinds: number, count: number): number {
  let total = 1;
  for (let i = 0; i < count; i++) total = (total * (kinds + i)) / (i + 1);
  return total;
}

/** Returns a member's position in a queue ordered by ticket, starting at 1; 0 if it is not queued. */
function queueRank(cells: Int32Array, at: number, size: number, member: number): number {
  const ticket = cells[at + member]!;
  if (ticket <= 0) return 0;
  let rank = 1;
  for (let i = at; i < at + size; i++) if (cells[i]! > 0 && cells[i]! < ticket) rank++;
  return rank;
}

/** Sorts `ids[from]` … `ids[to − 1]` by insertion, since there are few and they are often sorted already. */
function insertionSort(ids: Int32Array, from: number, to: number): void {
  for (let i = from + 1; i < to; i++) {
    const recordId = ids[i]!;
    let j = i;
    for (; j > from && ids[j - 1]! > recordId; j--) ids[j] = ids[j - 1]!;
    ids[j] = recordId;
  }
}

function buildGroupSchema(model: Model, firstId: Int32Array, g: number): GroupSchema {
  const { size, classes, fields, within, parent } = model.layout.groups[g]!;
  const withRole = (role: string) => fields.filter((field) => field.role === role);
  return {
    size,
    classes,
    within,
    parent,
    values: withRole("value").map(({ at }) => at),
    ranks: withRole("rank").map(({ at }) => at),
    links: withRole("link"),
    kinds: model.activities.flatMap((kind, k) => (kind.group === g ? [firstId[k]!] : [])),
    inside: listChildGroups(model, g),
  };
}

function listChildGroups({ layout, activities }: Model, outer: number): { group: number; members: number[][] }[] {
  return layout.groups.flatMap((group, g) => {
    if (group.within !== outer) return [];
    const isStateless = group.fields.every(({ role }) => role === "label") && activities.every((k) => k.group !== g);
    return isStateless ? [] : [{ group: g, members: membersByParent(layout, g, outer) }];
  });
}

function membersByParent({ groups }: WorldStateLayout, g: number, outer: number): number[][] {
  const members: number[][] = Array.from({ length: groups[outer]!.size }, () => []);
  for (let m = 0; m < groups[g]!.size; m++) members[groups[g]!.parent[m]!]!.push(m);
  return members;
}
