import { chooseUniformly } from "../../kernel/assembly/modelMechanism.js";
import type { NodeId, WorkSlotId } from "../ids.js";
import { scoreNodeByFailedComponents } from "../node/nodeStates.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import type { PodsMechanismContext } from "./podPositions.js";

const { ACTIVE, IDLE } = NodeRole;

/**
 * Scheduling weights. Slots in the zone outweigh slots on the node, which outweigh its failed components (at most 64 of
 * a kind).
 */
const ZONE_SLOT_WEIGHT = 1e9;
const NODE_SLOT_WEIGHT = 1e6;

/** Spreads the slots across the nodes of a new world, all serving. No node has a slot of its own. */
export function placeInitialPods(self: PodsMechanismContext): void {
  const { cluster, nodes, slotAt, state, held, room } = self;
  const { role, slotOf, count, slotsByRole } = nodes;
  role.fill(IDLE);
  slotOf.fill(-1);
  count.fill(0);
  slotsByRole.fill(0);
  count[IDLE] = cluster.nodes;
  slotAt.fill(-1);
  for (let slot = 0; slot < cluster.config.slots; slot++) {
    const node = cluster.config.spread ? listBestNodes(self)[0]! : slot % cluster.nodes;
    const position = node * room + held[node]!++;
    slotAt[position] = slot;
    state[position] = ACTIVE;
  }
  slotsByRole[ACTIVE] = cluster.config.slots;
}

/**
 * Chooses a working node for a slot: the healthiest of those with the most room, with ties broken at random. Returns −1
 * if no node has room.
 */
export const chooseNodeForPod = (self: PodsMechanismContext, slot: WorkSlotId): NodeId =>
  chooseUniformly(self.chooseNode, slot, listBestNodes(self)) ?? -1;

/** Returns whether one more pod can be scheduled. */
export const hasRoomForPod = (self: PodsMechanismContext): boolean => listBestNodes(self).length > 0;

function listBestNodes(self: PodsMechanismContext): NodeId[] {
  const { cluster, nodes, held, room, zoneOf, cordoned } = self;
  const inZone = countPodsByZone(self);
  const emptiest = inZone ? Math.min(...inZone) : 0;
  let best: NodeId[] = [];
  let lowestCost = Number.POSITIVE_INFINITY;
  for (let node = 0; node < cluster.nodes; node++) {
    if (nodes.role[node] !== IDLE || held[node] === room || cordoned[node] === 1) continue;
    const zonePods = inZone ? inZone[zoneOf[node]!]! : 0;
    if (cluster.config.spread === "required" && zonePods > emptiest) continue;
    const failureScore = cluster.hasRedundantComponents ? scoreNodeByFailedComponents(cluster, nodes, node) : 0;
    const cost = zonePods * ZONE_SLOT_WEIGHT + held[node]! * NODE_SLOT_WEIGHT + failureScore;
    if (cost < lowestCost) best = [];
    if (cost <= lowestCost) best.push(node);
    lowestCost = Math.min(lowestCost, cost);
  }
  return best;
}

/**
 * Counts the pods in each zone. A zone whose nodes are gone still counts, with none. Returns undefined if pods are not
 * spread.
 */
function countPodsByZone({ cluster, held, zoneOf }: PodsMechanismContext): number[] | undefined {
  if (cluster.config.spread === undefined) return undefined;
  const inZone: number[] = new Array(Math.max(...zoneOf) + 1).fill(0);
  for (let node = 0; node < held.length; node++) inZone[zoneOf[node]!]! += held[node]!;
  return inZone;
}
