import type { Plant } from "../../cluster/plant.js";
import type { CountedFault } from "./faultCounters.js";

/**
 * One outcome of an event in a PRISM model: additional guards, the factors of its probability, and the counters it
 * changes by one.
 */
export interface Way {
  readonly when: readonly string[];
  readonly share: readonly string[];
  readonly change: ReadonlyMap<string, number>;
}

export const way = (
  change: Readonly<Record<string, number>>,
  when: readonly string[] = [],
  share: readonly string[] = [],
): Way => ({
  when,
  share,
  change: new Map(Object.entries(change)),
});

/**
 * Combines a first step with each of its possible continuations, so that immediate activities happen in the same
 * command.
 */
export function joined(first: Way, next: readonly Way[]): Way[] {
  return next.map(({ when, share, change }) => {
    const sum = new Map(first.change);
    for (const [counter, by] of change) sum.set(counter, (sum.get(counter) ?? 0) + by);
    for (const [counter, by] of sum) if (by === 0) sum.delete(counter);
    return { when: [...first.when, ...when], share: [...first.share, ...share], change: sum };
  });
}

/**
 * Returns the outcomes when a slot's node is declared failed. `taking` is true if the node was still taking over the
 * slot, which then starts over after an in-place repair. Without spares, the waiting slots equal the nodes in repair.
 */
export function onDeclared(plant: Plant, of: CountedFault, taking: boolean): Way[] {
  if (of.fault.inPlace) return [way({ [taking ? of.restartingTaking : of.restarting]: 1 })];
  if (!hasSpares(plant)) return [way({ [of.broken]: 1 })];
  return [
    ...joined(way({ [of.broken]: 1, sp: -1 }, ["sp>0"]), onTaken(plant)),
    way({ [of.broken]: 1, wt: 1 }, ["sp=0"]),
  ];
}

/** Returns the outcomes when a node is repaired: it takes a waiting slot or becomes an idle spare. */
export function freed(plant: Plant, faults: readonly CountedFault[]): Way[] {
  if (!hasSpares(plant)) return onTaken(plant);
  if (faults.every(({ fault }) => fault.inPlace)) return [way({ sp: 1 })];
  return [...joined(way({ wt: -1 }, ["wt>0"]), onTaken(plant)), way({ sp: 1 }, ["wt=0"])];
}

/** Returns the outcomes when a node starts to take over a slot. */
export function onTaken(plant: Plant): Way[] {
  return plant.takeover.law.kind === "immediate" ? onTakeoverEnd(plant) : [way({ tak: 1 })];
}

/**
 * Returns the outcomes when a failover ends. It succeeds with probability `coverage`, and otherwise an operator
 * completes it. A node that resumes its own slot always succeeds.
 */
export function onTakeoverEnd(plant: Plant): Way[] {
  const { coverage, manual, waitsForPerson } = plant.takeover;
  if (coverage === 1 || manual.kind === "immediate" || !(waitsForPerson || hasSpares(plant))) return [way({ act: 1 })];
  const byHand = way({ hum: 1 }, [], coverage === 0 ? [] : ["(1-c)"]);
  return coverage === 0 ? [byHand] : [way({ act: 1 }, [], ["c"]), byHand];
}

/** Returns whether the cluster has more nodes than slots, that is, has spares. */
export const hasSpares = ({ classes, slots }: Plant): boolean => classes[0]!.count > slots;
