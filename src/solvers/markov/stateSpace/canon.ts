import type { Model } from "../../../kernel/model.js";
import { Words } from "../../../kernel/words.js";
import type { Layout } from "../../../kernel/world.js";
import { Changes } from "./changes.js";
import { STILL } from "./clocks.js";

/** A group as the canonicalizer sees it: the cells of its fields by role, its activities and its child groups. */
interface Plan {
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
const NONE = -1;

/**
 * Symmetry reduction: assigns the same id to states that differ only by a permutation of interchangeable members. A
 * member's record is a sequence of integers: its class, values, queue ranks and pending clocks, the record of the
 * member it links to, and the sorted records of its children. Each distinct record is interned, and its id stands for
 * it in the enclosing record, so the id of the root record is the id of the state. Labels are ignored.
 */
export class Canon {
  /** The record id of each member in the most recently examined state, by group. */
  private readonly records: readonly Int32Array[];
  private readonly plans: readonly Plan[];
  private readonly changes: Changes;
  /** 1 for members that a field links to. Their records belong to the linking record. */
  private readonly linked: readonly Uint8Array[];
  private readonly words = new Words();
  private readonly states = new Words();
  private readonly stack: Int32Array;
  private top = 0;

  constructor(model: Model, firstOf: Int32Array) {
    const { groups } = model.layout;
    this.plans = groups.map((_, g) => planOf(model, firstOf, g));
    this.records = groups.map(({ size }) => new Int32Array(size));
    this.changes = new Changes(model);
    this.linked = this.changes.linked;
    // Room for all records at once: each member's fields, its id in the enclosing record, and the list separators.
    const members = groups.reduce((sum, { size }) => sum + size, 0);
    this.stack = new Int32Array(model.layout.size + model.activities.length * members + (groups.length + 3) * members);
  }

  /** Returns the id of a state, given the world's cells and each activity's clock. New states get consecutive ids. */
  numberOf(cells: Int32Array, clocks: Int32Array): number {
    this.lookAt(cells, clocks);
    return this.states.numberOf(this.stack, 0, this.top);
  }

  /**
   * Computes the records of a state without assigning it an id, as needed for intermediate states. Records that are
   * unchanged since the last state are reused.
   */
  lookAt(cells: Int32Array, clocks: Int32Array): void {
    this.changes.follow(cells, clocks);
    this.top = 0;
    this.write(0, 0, cells, clocks);
  }

  /**
   * Returns whether two members of a group are interchangeable in the most recently examined state, together with all
   * they contain. A link target belongs to another record and never counts as interchangeable.
   */
  areAlike(group: number, one: number, other: number): boolean {
    let [g, a, b] = [group, one, other];
    while (a !== b) {
      if (this.linked[g]![a] === 1 || this.linked[g]![b] === 1 || this.records[g]![a] !== this.records[g]![b])
        return false;
      const { within, parent } = this.plans[g]!;
      [g, a, b] = [within, parent[a]!, parent[b]!];
    }
    return true;
  }

  /**
   * Returns how many states the most recently numbered state expands to, after symmetry reduction, if each clock can be
   * in any of `phases[clock]` phases. It is an upper bound, and rarely far above the reachable number.
   */
  variants(cells: Int32Array, clocks: Int32Array, phases: readonly number[]): number {
    return this.variantsOf(0, 0, cells, clocks, phases);
  }

  private variantsOf(
    g: number,
    member: number,
    cells: Int32Array,
    clocks: Int32Array,
    phases: readonly number[],
  ): number {
    const { links, kinds, inside } = this.plans[g]!;
    let ways = 1;
    for (const first of kinds) if (clocks[first + member]! !== STILL) ways *= phases[clocks[first + member]!]!;
    for (const { at, to } of links) {
      if (cells[at + member]! >= 0) ways *= this.variantsOf(to, cells[at + member]!, cells, clocks, phases);
    }
    for (const { group, members } of inside) {
      const free = members[member]!.filter((m) => this.linked[group]![m] === 0);
      for (const [m, count] of countAlike(free, this.records[group]!))
        ways *= multisets(this.variantsOf(group, m, cells, clocks, phases), count);
    }
    return ways;
  }

  private record(g: number, member: number, cells: Int32Array, clocks: Int32Array): number {
    if (!this.changes.take(g, member)) return this.records[g]![member]!;
    const base = this.top;
    this.write(g, member, cells, clocks);
    const record = this.words.numberOf(this.stack, base, this.top);
    this.top = base;
    this.records[g]![member] = record;
    return record;
  }

  /** Writes a member's record on the stack. It starts with the group index, so records of different groups differ. */
  private write(g: number, member: number, cells: Int32Array, clocks: Int32Array): void {
    const { stack } = this;
    const { size, classes, values, ranks, links, kinds, inside } = this.plans[g]!;
    stack[this.top++] = g;
    stack[this.top++] = classes[member]!;
    for (let i = 0; i < values.length; i++) stack[this.top++] = cells[values[i]! + member]!;
    for (let i = 0; i < ranks.length; i++) stack[this.top++] = rank(cells, ranks[i]!, size, member);
    for (let i = 0; i < links.length; i++) {
      const linked = cells[links[i]!.at + member]!;
      const letter = linked < 0 ? NONE : this.record(links[i]!.to, linked, cells, clocks);
      stack[this.top++] = letter;
    }
    for (let i = 0; i < kinds.length; i++) stack[this.top++] = clocks[kinds[i]! + member]!;
    for (let i = 0; i < inside.length; i++) {
      const { group, members } = inside[i]!;
      const within = members[member]!;
      const linked = this.linked[group]!;
      const from = this.top;
      for (let j = 0; j < within.length; j++) {
        if (linked[within[j]!] === 1) continue;
        const letter = this.record(group, within[j]!, cells, clocks);
        stack[this.top++] = letter;
      }
      sort(stack, from, this.top);
      stack[this.top++] = NONE;
    }
  }
}

/** Returns one representative of each distinct record, with the number of members that share it. */
function countAlike(members: readonly number[], records: Int32Array): [number, number][] {
  const counts = new Map<number, [number, number]>();
  for (const m of members) {
    const known = counts.get(records[m]!);
    if (known) known[1]++;
    else counts.set(records[m]!, [m, 1]);
  }
  return [...counts.values()];
}

/** Returns the number of multisets of `count` elements from `kinds` kinds. */
function multisets(kinds: number, count: number): number {
  let ways = 1;
  for (let i = 0; i < count; i++) ways = (ways * (kinds + i)) / (i + 1);
  return ways;
}

/** Returns a member's position in a queue ordered by ticket, starting at 1; 0 if it is not queued. */
function rank(cells: Int32Array, at: number, size: number, member: number): number {
  const ticket = cells[at + member]!;
  if (ticket <= 0) return 0;
  let rank = 1;
  for (let i = at; i < at + size; i++) if (cells[i]! > 0 && cells[i]! < ticket) rank++;
  return rank;
}

/** Sorts `ids[from]` … `ids[to − 1]` by insertion, since there are few and they are often sorted already. */
function sort(letters: Int32Array, from: number, to: number): void {
  for (let i = from + 1; i < to; i++) {
    const letter = letters[i]!;
    let j = i;
    for (; j > from && letters[j - 1]! > letter; j--) letters[j] = letters[j - 1]!;
    letters[j] = letter;
  }
}

function planOf(model: Model, firstOf: Int32Array, g: number): Plan {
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
    kinds: model.activities.flatMap((kind, k) => (kind.group === g ? [firstOf[k]!] : [])),
    inside: childrenOf(model, g),
  };
}

function childrenOf({ layout, activities }: Model, outer: number): { group: number; members: number[][] }[] {
  return layout.groups.flatMap((group, g) => {
    if (group.within !== outer) return [];
    const tellsNothing = group.fields.every(({ role }) => role === "label") && activities.every((k) => k.group !== g);
    return tellsNothing ? [] : [{ group: g, members: membersByParent(layout, g, outer) }];
  });
}

function membersByParent({ groups }: Layout, g: number, outer: number): number[][] {
  const members: number[][] = Array.from({ length: groups[outer]!.size }, () => []);
  for (let m = 0; m < groups[g]!.size; m++) members[groups[g]!.parent[m]!]!.push(m);
  return members;
}
