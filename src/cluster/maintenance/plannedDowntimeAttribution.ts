import type { ActivityHandle, WeightedBranchChooser } from "../../kernel/assembly/modelMechanism.js";
import type { ClusterMechanismContext } from "../clusterMechanism.js";
import type { NodeFaultId, NodeId, WorkSlotId } from "../ids.js";
import { DOWNTIME_PHASES, NodeRole } from "../nodeRolesAndEventKinds.js";
import { servedSlotsMeetDemand } from "../service/serviceLevel.js";
import type { NodeMaintenancePlan } from "./maintenanceSpec.js";

const { ACTIVE, IDLE, TAKING_OVER } = NodeRole;
const PLANNED = DOWNTIME_PHASES.indexOf("planned");

/**
 * Returns whether a node is down for maintenance within its window, or is taking over from one that is. Operators then
 * supervise the move.
 */
export function isUnderMaintenance(self: MaintenanceMechanismContext, node: NodeId): boolean {
  const { cluster, nodes, state, plans, firstFault } = self;
  const plan = nodes.fault[node]! - firstFault;
  if (plan >= 0 && plan < plans.length) return state[plan * cluster.nodes + node] === MaintenanceTaskState.UNDER_WAY;
  return nodes.role[node] === TAKING_OVER && isWorkSlotLostToMaintenance(self, nodes.slotOf[node]!);
}

/** Returns whether a slot was lost because of maintenance. */
export const isWorkSlotLostToMaintenance = (
  { cluster, work, plans, firstFault }: MaintenanceMechanismContext,
  slot: WorkSlotId,
): boolean => plans.some((_, p) => cluster.faultOrigin[firstFault + p] === work.origin[slot]);

/**
 * Attributes downtime to maintenance if maintenance alone takes the service down and nothing else would. A failure
 * during maintenance is unplanned, even if it would otherwise have been survived.
 */
export function attributePlannedDowntime(
  self: MaintenanceMechanismContext,
  seconds: number,
  sums: Float64Array,
  from: number,
): true | undefined {
  const { cluster, nodes, work } = self;
  const planned = listPlannedLosses(self);
  const isDownWithout = !servedSlotsMeetDemand(cluster, work, nodes.slotsByRole[ACTIVE]! + planned.length);
  if (
    planned.length === 0 ||
    isDownWithout ||
    servedSlotsMeetDemand(cluster, work, cluster.config.slots - planned.length)
  )
    return undefined;
  sums[from + PLANNED]! += seconds;
  for (const slot of planned) sums[from + DOWNTIME_PHASES.length + work.origin[slot]!]! += seconds / planned.length;
  return true;
}

/**
 * Returns the slots that are unserved only because of maintenance: they are on the affected node, are moving to
 * another, or find no room on the others.
 */
function listPlannedLosses(self: MaintenanceMechanismContext): WorkSlotId[] {
  const { cluster, nodes, work, gates } = self;
  if (cluster.config.room === undefined) {
    return [...nodes.slotOf.keys()]
      .filter((node) => nodes.slotOf[node]! >= 0 && isUnderMaintenance(self, node))
      .map((node) => nodes.slotOf[node]!);
  }
  const underWay = self.state.filter((state) => state === MaintenanceTaskState.UNDER_WAY).length;
  const areOthersUp = underWay > 0 && nodes.count[IDLE]! === cluster.nodes - underWay;
  const isAway = (slot: WorkSlotId) => gates.isSlotStarting(slot) || (areOthersUp && work.waitingTurn[slot]! > 0);
  return [...work.origin.keys()].filter((slot) => isWorkSlotLostToMaintenance(self, slot) && isAway(slot));
}

/**
 * The state of a maintenance plan on one node: not yet due, due, under way, past its announced window, or draining the
 * node beforehand.
 */
export const MaintenanceTaskState = { NOT_DUE: 0, DUE: 1, UNDER_WAY: 2, OVERRUN: 3, DRAINING: 4 } as const;

/**
 * The state of the maintenance mechanism, bound to a world. Each member of the group "upkeep" is a task: plan p on node
 * n has index p · nodes + n.
 */
export interface MaintenanceMechanismContext extends ClusterMechanismContext {
  readonly plans: readonly NodeMaintenancePlan[];
  /** The fault that represents the first plan's work on a node. Those of the other plans follow it. */
  readonly firstFault: NodeFaultId;
  /** For each plan and fault, whether the work renews its components. */
  readonly renews: readonly (readonly boolean[])[];
  readonly state: Int32Array;
  /** A plan becomes due on all nodes (`workDue`), or one node's components reach their replacement age (`partsOld`). */
  readonly workDue: ActivityHandle;
  readonly partsOld: ActivityHandle;
  readonly begins: ActivityHandle;
  readonly windowCloses: ActivityHandle;
  readonly chooseNext: WeightedBranchChooser;
}
