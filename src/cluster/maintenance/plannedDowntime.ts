import type { Activity, Choice } from "../../kernel/assembly/part.js";
import type { ClusterBench } from "../clusterPart.js";
import type { FaultId, NodeId, SlotId } from "../ids.js";
import { PHASES, Role } from "../vocabulary.js";
import { suffices } from "../work/service.js";
import type { NodeWork } from "./maintenanceSpec.js";

const { ACTIVE, IDLE, TAKING } = Role;
const PLANNED = PHASES.indexOf("planned");

/**
 * Returns whether a node is down for maintenance within its window, or is taking over from one that is. Operators then
 * supervise the move.
 */
export function isAttended(own: Maintenance, node: NodeId): boolean {
  const { cluster, nodes, state, plans, first } = own;
  const plan = nodes.fault[node]! - first;
  if (plan >= 0 && plan < plans.length) return state[plan * cluster.nodes + node] === Stand.UNDER_WAY;
  return nodes.role[node] === TAKING && isPlanned(own, nodes.slotOf[node]!);
}

/** Returns whether a slot was lost because of maintenance. */
export const isPlanned = ({ cluster, work, plans, first }: Maintenance, slot: SlotId): boolean =>
  plans.some((_, p) => cluster.originOf[first + p] === work.origin[slot]);

/**
 * Attributes downtime to maintenance if maintenance alone takes the service down and nothing else would. A failure
 * during maintenance is unplanned, even if it would otherwise have been survived.
 */
export function attribute(own: Maintenance, seconds: number, sums: Float64Array, from: number): true | undefined {
  const { cluster, nodes, work } = own;
  const planned = slotsAway(own);
  const isDownWithout = !suffices(cluster, work, nodes.slotsIn[ACTIVE]! + planned.length);
  if (planned.length === 0 || isDownWithout || suffices(cluster, work, cluster.plant.slots - planned.length))
    return undefined;
  sums[from + PLANNED]! += seconds;
  for (const slot of planned) sums[from + PHASES.length + work.origin[slot]!]! += seconds / planned.length;
  return true;
}

/**
 * Returns the slots that are unserved only because of maintenance: they are on the affected node, are moving to
 * another, or find no room on the others.
 */
function slotsAway(own: Maintenance): SlotId[] {
  const { cluster, nodes, work, gates } = own;
  if (cluster.plant.room === undefined) {
    return [...nodes.slotOf.keys()]
      .filter((node) => nodes.slotOf[node]! >= 0 && isAttended(own, node))
      .map((node) => nodes.slotOf[node]!);
  }
  const underWay = own.state.filter((state) => state === Stand.UNDER_WAY).length;
  const areOthersThere = underWay > 0 && nodes.count[IDLE]! === cluster.nodes - underWay;
  const isAway = (slot: SlotId) => gates.isStarting(slot) || (areOthersThere && work.waitingTurn[slot]! > 0);
  return [...work.origin.keys()].filter((slot) => isPlanned(own, slot) && isAway(slot));
}

/**
 * The state of a maintenance plan on one node: not yet due, due, under way, past its announced window, or draining the
 * node beforehand.
 */
export const Stand = { AHEAD: 0, DUE: 1, UNDER_WAY: 2, OVERRUN: 3, DRAINING: 4 } as const;

/**
 * The state of the maintenance mechanism, bound to a world. Each member of the group "upkeep" is a task: plan p on node
 * n has index p · nodes + n.
 */
export interface Maintenance extends ClusterBench {
  readonly plans: readonly NodeWork[];
  /** The fault that represents the first plan's work on a node. Those of the other plans follow it. */
  readonly first: FaultId;
  /** For each plan and fault, whether the work renews its components. */
  readonly renews: readonly (readonly boolean[])[];
  readonly state: Int32Array;
  /** A plan becomes due on all nodes (`workDue`), or one node's components reach their replacement age (`partsOld`). */
  readonly workDue: Activity;
  readonly partsOld: Activity;
  readonly begins: Activity;
  readonly windowCloses: Activity;
  readonly turn: Choice;
}
