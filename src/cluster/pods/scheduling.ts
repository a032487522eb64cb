import { oneOf } from "../../kernel/assembly/part.js";
import type { NodeId, SlotId } from "../ids.js";
import { wearOf } from "../node/nodes.js";
import { Role } from "../vocabulary.js";
import type { Pods } from "./places.js";

const { ACTIVE, IDLE } = Role;

/**
 * Scheduling weights. Slots in the zone outweigh slots on the node, which outweigh its worn components (at most 64 of a
 * kind).
 */
const PER_SLOT_OF_ZONE = 1e9;
const PER_SLOT = 1e6;

/** Spreads the slots across the nodes of a new world, all serving. No node has a slot of its own. */
export function settle(own: Pods): void {
  const { cluster, nodes, slotAt, state, held, room } = own;
  const { role, slotOf, count, slotsIn } = nodes;
  role.fill(IDLE);
  slotOf.fill(-1);
  count.fill(0);
  slotsIn.fill(0);
  count[IDLE] = cluster.nodes;
  slotAt.fill(-1);
  for (let slot = 0; slot < cluster.plant.slots; slot++) {
    const node = cluster.plant.spread ? bestNodes(own)[0]! : slot % cluster.nodes;
    const place = node * room + held[node]!++;
    slotAt[place] = slot;
    state[place] = ACTIVE;
  }
  slotsIn[ACTIVE] = cluster.plant.slots;
}

/**
 * Chooses a working node for a slot: the least worn of those with the most room, with ties broken at random. Returns −1
 * if no node has room.
 */
export const nodeWithRoom = (own: Pods, slot: SlotId): NodeId => oneOf(own.goesTo, slot, bestNodes(own)) ?? -1;

/** Returns whether one more pod can be scheduled. */
export const hasRoom = (own: Pods): boolean => bestNodes(own).length > 0;

function bestNodes(own: Pods): NodeId[] {
  const { cluster, nodes, held, room, zoneOf, cordoned } = own;
  const inZone = spreadOver(own);
  const emptiest = inZone ? Math.min(...inZone) : 0;
  let best: NodeId[] = [];
  let least = Number.POSITIVE_INFINITY;
  for (let node = 0; node < cluster.nodes; node++) {
    if (nodes.role[node] !== IDLE || held[node] === room || cordoned[node] === 1) continue;
    const around = inZone ? inZone[zoneOf[node]!]! : 0;
    if (cluster.plant.spread === "required" && around > emptiest) continue;
    const worn = cluster.redundantParts ? wearOf(cluster, nodes, node) : 0;
    const cost = around * PER_SLOT_OF_ZONE + held[node]! * PER_SLOT + worn;
    if (cost < least) best = [];
    if (cost <= least) best.push(node);
    least = Math.min(least, cost);
  }
  return best;
}

/**
 * Counts the pods in each zone. A zone whose nodes are gone still counts, with none. Returns undefined if pods are not
 * spread.
 */
function spreadOver({ cluster, held, zoneOf }: Pods): number[] | undefined {
  if (cluster.plant.spread === undefined) return undefined;
  const inZone: number[] = new Array(Math.max(...zoneOf) + 1).fill(0);
  for (let node = 0; node < held.length; node++) inZone[zoneOf[node]!]! += held[node]!;
  return inZone;
}
