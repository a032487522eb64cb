import type { ActivityHandle } from "../../kernel/assembly/modelMechanism.js";
import type { CompiledCluster } from "../compiledCluster.js";
import type { NodeId, WorkSlotId } from "../ids.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { markNodeRoleChanged, type NodeRoleChangeList } from "./roleChangeList.js";

/** The role and slot of every node: the state that all cluster mechanisms share. */
export interface NodeStates {
  /** Per node: its `NodeRole`, the slot it holds or −1, and its current fault or −1. */
  readonly role: Int32Array;
  readonly slotOf: Int32Array;
  readonly fault: Int32Array;
  /** Per role: the number of nodes, and the number of slots that they hold. */
  readonly count: Int32Array;
  readonly slotsByRole: Int32Array;
  /** Per component: 1 if it has failed. */
  readonly failed: Int32Array;
  /** A single cell: 1 if the failure clocks of all nodes are paused. */
  readonly suspended: Int32Array;
  /** The nodes whose role has changed. Tracked only if membership is modeled. */
  readonly turned: NodeRoleChangeList;
}

/** Node states together with the components' failure clocks, for code that changes a node's role. */
export interface NodeStatesWithFailureClocks extends NodeStates {
  readonly cluster: CompiledCluster;
  readonly fail: ActivityHandle;
}

type View = (group: string, field: string) => Int32Array;

/** Creates views of a world's node states. */
export const createNodeStateViews = (view: View): NodeStates => ({
  role: view("node", "role"),
  slotOf: view("node", "slot"),
  fault: view("node", "fault"),
  count: view("tally", "count"),
  slotsByRole: view("tally", "slots"),
  failed: view("part", "failed"),
  suspended: view("whole", "suspended"),
  turned: view("turned", "next"),
});

/** Initializes a new world: the first nodes serve one slot each and the rest are standbys. */
export function initializeNodes({
  cluster,
  role,
  slotOf,
  fault,
  count,
  slotsByRole,
  turned: changed,
}: NodeStatesWithFailureClocks): void {
  const { nodes, config } = cluster;
  fault.fill(-1);
  for (let node = 0; node < nodes; node++) {
    const serves = node < config.slots;
    role[node] = serves ? NodeRole.ACTIVE : NodeRole.IDLE;
    slotOf[node] = serves ? node : -1;
    if (changed.length > 0) markNodeRoleChanged(changed, node);
  }
  count[NodeRole.ACTIVE] = Math.min(nodes, config.slots);
  slotsByRole[NodeRole.ACTIVE] = count[NodeRole.ACTIVE]!;
  count[NodeRole.IDLE] = nodes - count[NodeRole.ACTIVE]!;
}

/** Sets a node's role, and the aging rate of its failure clocks to match. */
export function setNodeRole(nodes: NodeStatesWithFailureClocks, node: NodeId, role: number): void {
  const { cluster, count, slotsByRole } = nodes;
  const old = nodes.role[node]!;
  nodes.role[node] = role;
  count[old]!--;
  count[role]!++;
  if (nodes.slotOf[node]! >= 0) {
    slotsByRole[old]!--;
    slotsByRole[role]!++;
  }
  const speed = cluster.agingRateByRole[role]!;
  if (nodes.turned.length > 0) markNodeRoleChanged(nodes.turned, node);
  if (speed !== cluster.agingRateByRole[old]! && !areClocksPaused(nodes)) setNodeAgingRate(nodes, node, speed);
}

/** Assigns a slot to a node that holds none. */
export function assignWorkSlotToNode(nodes: NodeStates, node: NodeId, slot: WorkSlotId): void {
  nodes.slotOf[node] = slot;
  nodes.slotsByRole[nodes.role[node]!]!++;
}

/** Removes a node's slot, if it holds one. */
export function unassignWorkSlotFromNode(nodes: NodeStates, node: NodeId): void {
  if (nodes.slotOf[node]! < 0) return;
  nodes.slotOf[node] = -1;
  nodes.slotsByRole[nodes.role[node]!]!--;
}

/**
 * Returns how fast a node's failure clocks age: 1 when working, the standby factor when idle, 0 when failed or paused.
 */
export function getNodeAgingRate(nodes: NodeStatesWithFailureClocks, node: NodeId): number {
  return areClocksPaused(nodes) ? 0 : nodes.cluster.agingRateByRole[nodes.role[node]!]!;
}

const areClocksPaused = ({ suspended, cluster }: NodeStatesWithFailureClocks): boolean =>
  suspended[0] === 1 && !cluster.skipsIdlePause;

/** Pauses or resumes the failure clocks of all nodes. */
export function setFailureClocksPaused(nodes: NodeStatesWithFailureClocks, suspended: 0 | 1): void {
  nodes.suspended[0] = suspended;
  if (nodes.cluster.skipsIdlePause) return;
  for (let node = 0; node < nodes.cluster.nodes; node++) setNodeAgingRate(nodes, node, getNodeAgingRate(nodes, node));
}

/** Sets the rate at which a node's failure clocks age. Failed components have no clock. */
export function setNodeAgingRate(
  { cluster, fail, failed }: NodeStatesWithFailureClocks,
  node: NodeId,
  speed: number,
): void {
  const end = cluster.firstComponent[node + 1]!;
  for (let component = cluster.firstComponent[node]!; component < end; component++)
    if (failed[component] === 0) fail.scale(component, speed);
}

/**
 * Scores a node by the number of its failed components, with those of later modes weighted slightly more.
 */
export function scoreNodeByFailedComponents(
  { firstComponent, components }: CompiledCluster,
  { failed }: NodeStates,
  node: NodeId,
): number {
  let score = 0;
  for (let component = firstComponent[node]!; component < firstComponent[node + 1]!; component++) {
    if (failed[component] === 1) score += 1 + components[component]!.fault / 1024;
  }
  return score;
}
