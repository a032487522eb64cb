import type { Renumbering } from "../../kernel/model.js";
import type { Layout } from "../../kernel/world.js";
import type { Cluster } from "../cluster.js";
import type { ClusterWorld } from "../clusterWorld.js";
import { Mark, Role } from "../vocabulary.js";

/** With more nodes than this, a cluster has too many states to cache however its slots are numbered. */
const MOST_NODES = 350;
/**
 * Up to this many nodes, slots are renumbered after every activity. With more that is too slow, and it is done only
 * when the initially serving nodes serve again.
 */
const ALWAYS = 20;

/**
 * Creates a renumbering that makes equivalent worlds identical: slots are numbered in the order of their nodes, and
 * tickets reset when all queues are empty. Five services on six nodes then have 6 healthy states, instead of 720 times
 * an unbounded count. Returns undefined if that would not help.
 */
export function renumberingOf(
  { nodes, plant: { slots } }: Cluster,
  { groups }: Layout,
): Renumbering<ClusterWorld> | undefined {
  if (nodes > MOST_NODES) return undefined;
  const ranks = groups.flatMap(({ fields, size }) =>
    fields.flatMap(({ role, at }) => (role === "rank" ? Array.from({ length: size }, (_, i) => at + i) : [])),
  );
  const group = groups.findIndex(({ name }) => name === "slot");
  const own = groups[group]!.fields.map(({ at }) => at);
  const links = groups.flatMap(({ fields, size }) =>
    fields.flatMap(({ to, at }) => (to === group ? Array.from({ length: size }, (_, i) => at + i) : [])),
  );

  function exchange(cells: Int32Array, one: number, other: number): void {
    for (const link of links) {
      if (cells[link] === one) cells[link] = other;
      else if (cells[link] === other) cells[link] = one;
    }
    for (const at of own) {
      const value = cells[at + one]!;
      cells[at + one] = cells[at + other]!;
      cells[at + other] = value;
    }
  }

  return {
    group,
    marks: [Mark.LOST, Mark.DECLARED, Mark.RESTORED],
    tidy({ cells, nodes: { slotOf, slotsIn }, work: { tickets } }, told) {
      if (nodes > ALWAYS && (slotsIn[Role.ACTIVE]! < slots || holdsAny(slotOf, slots))) return;
      if (tickets[0]! > 0 && ranks.every((at) => cells[at] === 0)) tickets[0] = 0;
      for (let node = 0, next = 0; node < nodes; node++) {
        const slot = slotOf[node]!;
        if (slot < next) continue;
        if (slot > next) {
          exchange(cells, slot, next);
          told.exchanged(slot, next);
        }
        next++;
      }
    },
  };
}

/** Returns whether any node from index `from` onward holds a slot. */
function holdsAny(slotOf: Int32Array, from: number): boolean {
  for (let node = from; node < slotOf.length; node++) if (slotOf[node]! >= 0) return true;
  return false;
}
