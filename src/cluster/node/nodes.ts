import type { Activity } from "../../kernel/assembly/part.js";
import type { Cluster } from "../cluster.js";
import type { NodeId, SlotId } from "../ids.js";
import { Role } from "../vocabulary.js";
import { noteTurned, type Turned } from "./turned.js";

/** The role and slot of every node: the state that all cluster mechanisms share. */
export interface Nodes {
  /** Per node: its `NodeRole`, the slot it holds or −1, and its current fault or −1. */
  readonly role: Int32Array;
  readonly slotOf: Int32Array;
  readonly fault: Int32Array;
  /** Per role: the number of nodes, and the number of slots that they hold. */
  readonly count: Int32Array;
  readonly slotsIn: Int32Array;
  /** Per component: 1 if it has failed. */
  readonly failed: Int32Array;
  /** A single cell: 1 if the failure clocks of all nodes are paused. */
  readonly suspended: Int32Array;
  /** The nodes whose role has changed. Tracked only if membership is modeled. */
  readonly turned: Turned;
}

/** Node states together with the components' failure clocks, for code that changes a node's role. */
export interface LiveNodes extends Nodes {
  readonly cluster: Cluster;
  readonly fail: Activity;
}

type View = (group: string, field: string) => Int32Array;

/** Creates views of a world's node states. */
export const nodesOf = (view: View): Nodes => ({
  role: view("node", "role"),
  slotOf: view("node", "slot"),
  fault: view("node", "fault"),
  count: view("tally", "count"),
  slotsIn: view("tally", "slots"),
  failed: view("part", "failed"),
  suspended: view("whole", "suspended"),
  turned: view("turned", "next"),
});

/** Initializes a new world: the first nodes serve one slot each and the rest are standbys. */
export function makeNew({ cluster, role, slotOf, fault, count, slotsIn, turned }: LiveNodes): void {
  const { nodes, plant } = cluster;
  fault.fill(-1);
  for (let node = 0; node < nodes; node++) {
    const serves = node < plant.slots;
    role[node] = serves ? Role.ACTIVE : Role.IDLE;
    slotOf[node] = serves ? node : -1;
    if (turned.length > 0) noteTurned(turned, node);
  }
  count[Role.ACTIVE] = Math.min(nodes, plant.slots);
  slotsIn[Role.ACTIVE] = count[Role.ACTIVE]!;
  count[Role.IDLE] = nodes - count[Role.ACTIVE]!;
}

/** Sets a node's role, and the aging rate of its failure clocks to match. */
export function become(nodes: LiveNodes, node: NodeId, role: number): void {
  const { cluster, count, slotsIn } = nodes;
  const old = nodes.role[node]!;
  nodes.role[node] = role;
  count[old]!--;
  count[role]!++;
  if (nodes.slotOf[node]! >= 0) {
    slotsIn[old]!--;
    slotsIn[role]!++;
  }
  const speed = cluster.speedIn[role]!;
  if (nodes.turned.length > 0) noteTurned(nodes.turned, node);
  if (speed !== cluster.speedIn[old]! && !standStill(nodes)) ageAt(nodes, node, speed);
}

/** Assigns a slot to a node that holds none. */
export function hold(nodes: Nodes, node: NodeId, slot: SlotId): void {
  nodes.slotOf[node] = slot;
  nodes.slotsIn[nodes.role[node]!]!++;
}

/** Removes a node's slot, if it holds one. */
export function release(nodes: Nodes, node: NodeId): void {
  if (nodes.slotOf[node]! < 0) return;
  nodes.slotOf[node] = -1;
  nodes.slotsIn[nodes.role[node]!]!--;
}

/**
 * Returns how fast a node's failure clocks age: 1 when working, the standby factor when idle, 0 when failed or paused.
 */
export function ageingSpeed(nodes: LiveNodes, node: NodeId): number {
  return standStill(nodes) ? 0 : nodes.cluster.speedIn[nodes.role[node]!]!;
}

const standStill = ({ suspended, cluster }: LiveNodes): boolean => suspended[0] === 1 && !cluster.forgetsIdleTime;

/** Pauses or resumes the failure clocks of all nodes. */
export function suspendAll(nodes: LiveNodes, suspended: 0 | 1): void {
  nodes.suspended[0] = suspended;
  if (nodes.cluster.forgetsIdleTime) return;
  for (let node = 0; node < nodes.cluster.nodes; node++) ageAt(nodes, node, ageingSpeed(nodes, node));
}

/** Sets the rate at which a node's failure clocks age. Failed components have no clock. */
export function ageAt({ cluster, fail, failed }: LiveNodes, node: NodeId, speed: number): void {
  const end = cluster.firstPart[node + 1]!;
  for (let part = cluster.firstPart[node]!; part < end; part++) if (failed[part] === 0) fail.scale(part, speed);
}

/**
 * Returns how worn a node is: the number of its failed components, with those of later modes weighted slightly more.
 */
export function wearOf({ firstPart, parts }: Cluster, { failed }: Nodes, node: NodeId): number {
  let wear = 0;
  for (let part = firstPart[node]!; part < firstPart[node + 1]!; part++) {
    if (failed[part] === 1) wear += 1 + parts[part]!.fault / 1024;
  }
  return wear;
}
