import type { SymmetryRenumbering } from "../../kernel/stochasticModel.js";
import type { WorldStateLayout } from "../../kernel/worldStateLayout.js";
import type { ClusterWorld } from "../clusterWorld.js";
import type { CompiledCluster } from "../compiledCluster.js";
import { NodeRole, ObserverEventKind } from "../nodeRolesAndEventKinds.js";

/** With more nodes than this, a cluster has too many states to cache however its slots are numbered. */
const MAX_NODES = 350;
/**
 * Up to this many nodes, slots are renumbered after every activity. With more that is too slow, and it is done only
 * when the initially serving nodes serve again.
 */
const MAX_NODES_EAGER = 20;

/**
 * Creates a renumbering that makes equivalent worlds identical: slots are numbered in the order of their nodes, and
 * tickets reset when all queues are empty. Five services on six nodes then have 6 healthy states, instead of 720 times
 * an unbounded count. Returns undefined if that would not help.
 */
export function createWorkSlotCanonicalizer(
  { nodes, config: { slots } }: CompiledCluster,
  { groups }: WorldStateLayout,
): SymmetryRenumbering<ClusterWorld> | undefined {
  if (nodes > MAX_NODES) return undefined;
  const ranks = groups.flatMap(({ fields, size }) =>
    fields.flatMap(({ role, at }) => (role === "rank" ? Array.from({ length: size }, (_, i) => at + i) : [])),
  );
  const group = groups.findIndex(({ name }) => name === "slot");
  const slotFields = groups[group]!.fields.map(({ at }) => at);
  const links = groups.flatMap(({ fields, size }) =>
    fields.flatMap(({ to, at }) => (to === group ? Array.from({ length: size }, (_, i) => at + i) : [])),
  );

  function exchange(cells: Int32Array, a: number, b: number): void {
    for (const link of links) {
      if (cells[link] === a) cells[link] = b;
      else if (cells[link] === b) cells[link] = a;
    }
    for (const at of slotFields) {
      const value = cells[at + a]!;
      cells[at + a] = cells[at + b]!;
      cells[at + b] = value;
    }
  }

  return {
    group,
    marks: [ObserverEventKind.LOST, ObserverEventKind.DECLARED, ObserverEventKind.RESTORED],
    tidy({ cells, nodes: { slotOf, slotsByRole }, work: { tickets } }, listener) {
      if (nodes > MAX_NODES_EAGER && (slotsByRole[NodeRole.ACTIVE]! < slots || holdsAny(slotOf, slots))) return;
      if (tickets[0]! > 0 && ranks.every((at) => cells[at] === 0)) tickets[0] = 0;
      for (let node = 0, next = 0; node < nodes; node++) {
        const slot = slotOf[node]!;
        if (slot < next) continue;
        if (slot > next) {
          exchange(cells, slot, next);
          listener.exchanged(slot, next);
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
