import { sum, sumBy, unique } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";

/** Amounts of several resources, in the same order for all items and bins. */
export type ResourceVector = readonly number[];

/** Items of one size. */
export interface PackingGroup {
  readonly size: ResourceVector;
  readonly count: number;
  /** No two items that have one of these names in common may share a bin. */
  readonly antiAffinity?: readonly string[] | undefined;
}

/** A number of items of one group in one bin. */
export type Placement = readonly [group: number, bin: number, count: number];

/** Bins are this much larger than stated, so that whatever fits exactly still fits. */
const ROUNDING = 1 + 1e-9;
/** The most items that are spread one by one, the bins compared for each, and the limits of the exhaustive search. */
const LIMITS = { spreadItems: 200_000, comparedBins: 24, searchedItems: 40, searchSteps: 20_000 } as const;

const listFreeRoom = (bins: readonly ResourceVector[]): number[][] =>
  bins.map((bin) => bin.map((amount) => amount * ROUNDING));

function countFitting(free: ResourceVector, size: ResourceVector): number {
  let count = Number.POSITIVE_INFINITY;
  for (let d = 0; d < size.length; d++) {
    if (size[d]! > free[d]!) return 0;
    if (size[d]! > 0) count = Math.min(count, Math.floor(free[d]! / size[d]!));
  }
  return count;
}

function take(free: number[], size: ResourceVector, count: number): void {
  for (let d = 0; d < size.length; d++) free[d]! -= count * size[d]!;
}

/** Tracks the bins that anti-affinity bars, for one group of items after another. */
class BarredBins {
  /** 1 for each bin that the current group cannot use. */
  readonly flags: Uint8Array;
  private readonly binsByName = new Map<string, number[]>();
  private current: number[][] = [];

  constructor(bins: number) {
    this.flags = new Uint8Array(bins);
  }

  beginGroup(names: readonly string[] | undefined): void {
    if (!names && this.current.length === 0) return;
    this.flags.fill(0);
    this.current = (names ?? []).map((name) => getOrCompute(this.binsByName, name, () => []));
    for (const bins of this.current) for (const bin of bins) this.flags[bin] = 1;
  }

  /** Records that a bin has received an item of the current group. */
  add(bin: number): void {
    for (const bins of this.current) {
      bins.push(bin);
      this.flags[bin] = 1;
    }
  }
}

/** Turns each name of anti-affinity into a resource, of which every bin has one. */
function addAntiAffinityAsResources(
  groups: readonly PackingGroup[],
  bins: readonly ResourceVector[],
): [PackingGroup[], ResourceVector[]] {
  const names = unique(groups.flatMap(({ antiAffinity = [] }) => antiAffinity));
  return [
    groups.map(({ size, count, antiAffinity = [] }) => ({
      size: [...size, ...names.map((name) => Number(antiAffinity.includes(name)))],
      count,
    })),
    bins.map((bin) => [...bin, ...names.map(() => 1)]),
  ];
}

/**
 * Packs items into bins of any sizes (vector bin packing). Returns undefined if it finds no packing. That is exact for a
 * dozen items; with more, two heuristics may miss a very tight one.
 * @param groups from the largest size to the smallest.
 */
export function packGroups(groups: readonly PackingGroup[], bins: readonly ResourceVector[]): Placement[] | undefined {
  const exceeds = (_: number, d: number) =>
    sumBy(groups, ({ size, count }) => count * size[d]!) > ROUNDING * sumBy(bins, (bin) => bin[d]!);
  if (groups[0]?.size.some(exceeds)) return undefined;
  const items = sumBy(groups, ({ count }) => count);
  const spread = groups.length > 1 && items <= LIMITS.spreadItems ? packEvenly(groups, bins) : undefined;
  if (spread) return spread;
  const { placements, left } = packFirstFit(groups, bins);
  if (left === 0) return placements;
  return groups.length > 1 && items <= LIMITS.searchedItems
    ? searchPackings(...addAntiAffinityAsResources(groups, bins))
    : undefined;
}

/** First-fit decreasing. It also counts the items that find no room. */
function packFirstFit(
  groups: readonly PackingGroup[],
  bins: readonly ResourceVector[],
): { readonly placements: Placement[]; readonly left: number } {
  const free = listFreeRoom(bins);
  const placements: Placement[] = [];
  const barred = new BarredBins(bins.length);
  const left = sumBy(groups, ({ size, count, antiAffinity }, group) => {
    let waiting = count;
    barred.beginGroup(antiAffinity);
    for (let bin = 0; bin < free.length && waiting > 0; bin++) {
      const allowed = antiAffinity ? 1 - barred.flags[bin]! : waiting;
      const placed = Math.min(allowed, countFitting(free[bin]!, size));
      if (placed === 0) continue;
      barred.add(bin);
      take(free[bin]!, size, placed);
      placements.push([group, bin, placed]);
      waiting -= placed;
    }
    return waiting;
  });
  return { placements, left };
}

/**
 * Puts each item in the bin whose free room has the largest dot product with it, which keeps the resources balanced. Of
 * many bins, each item compares the next few that have room.
 */
function packEvenly(groups: readonly PackingGroup[], bins: readonly ResourceVector[]): Placement[] | undefined {
  const free = listFreeRoom(bins);
  const placements: Placement[] = [];
  let bin = -1;
  const totals = groups[0]!.size.map((_, d) => sumBy(bins, (room) => room[d]!) || 1);
  const barred = new BarredBins(bins.length);
  const { flags } = barred;
  const weights = new Float64Array(totals.length);
  for (let group = 0; group < groups.length; group++) {
    const { size, count, antiAffinity } = groups[group]!;
    barred.beginGroup(antiAffinity);
    for (let d = 0; d < size.length; d++) weights[d] = size[d]! / totals[d]! / totals[d]!;
    for (let item = 0; item < count; item++) {
      let best = -1;
      let bestScore = -1;
      for (let seen = 0, compared = 0; seen < free.length && compared < LIMITS.comparedBins; seen++) {
        bin = bin + 1 < free.length ? bin + 1 : 0;
        if (flags[bin]) continue;
        const room = free[bin]!;
        let score = 0;
        for (let d = 0; d < size.length; d++) score += size[d]! > room[d]! ? -Infinity : room[d]! * weights[d]!;
        if (score >= 0) compared++;
        if (score <= bestScore) continue;
        best = bin;
        bestScore = score;
      }
      if (best < 0) return undefined;
      take(free[best]!, size, 1);
      barred.add(best);
      placements.push([group, best, 1]);
    }
  }
  return placements;
}

/** Backtracks over all packings, without permuting equal items or equally full bins. */
function searchPackings(groups: readonly PackingGroup[], bins: readonly ResourceVector[]): Placement[] | undefined {
  const free = listFreeRoom(bins);
  const items = groups.flatMap(({ count }, group) => new Array<number>(count).fill(group));
  const placements: Placement[] = [];
  let steps = 0;
  const place = (item: number): boolean => {
    if (item === items.length) return true;
    const group = items[item]!;
    const { size } = groups[group]!;
    const first = items[item - 1] === group ? placements[item - 1]![1] : 0;
    const tried: ResourceVector[] = [];
    for (let bin = first; bin < free.length && steps < LIMITS.searchSteps; bin++) {
      const room = free[bin]!;
      if (countFitting(room, size) === 0 || tried.some((other) => other.every((left, d) => left === room[d]))) continue;
      steps++;
      tried.push(room);
      free[bin] = room.map((left, d) => left - size[d]!);
      placements[item] = [group, bin, 1];
      if (place(item + 1)) return true;
      free[bin] = room;
    }
    return false;
  };
  return place(0) ? placements : undefined;
}

/** Returns the sum of a vector's amounts as shares of the totals, by which items and bins are sorted. */
export const weighVector = (vector: ResourceVector, totals: ResourceVector): number =>
  sum(vector.map((amount, d) => (totals[d]! > 0 ? amount / totals[d]! : 0)));

/** Counts the members of each group of anti-affinity. */
export function countMembers(items: readonly Pick<PackingGroup, "count" | "antiAffinity">[]): Map<string, number> {
  const members = new Map<string, number>();
  for (const { count, antiAffinity = [] } of items)
    for (const group of antiAffinity) members.set(group, (members.get(group) ?? 0) + count);
  return members;
}
