// A large cluster loses a link or a NIC every few hours. These functions keep it converged through such a change
// (see `isMembershipConverged`), which saves an evaluation of all nodes.

import { haveEqualElements } from "../../kernel/collections.js";
import type { NodeId } from "../ids.js";
import { labelSwitchComponents } from "../network/switchConnectivity.js";
import { markNodeRoleChanged } from "../node/roleChangeList.js";
import { isQuorumEnforced, type PartitionAwareFailoverContext } from "./membershipContext.js";

/** Returns whether the change to a link or switch that has just happened leaves all switches connected as they were. */
export function isRedundantWireChange(context: PartitionAwareFailoverContext): boolean {
  const { state } = context;
  const { topology, scratch } = context.membership;
  if (!isConvergedWithoutPartitions(context) || listUndetectedPorts(context).length > 0) return false;
  labelSwitchComponents(topology, state.wireDown, scratch.fabric);
  labelSwitchComponents(topology, state.wireKnownDown, scratch.knownFabric);
  return haveEqualElements(scratch.fabric, scratch.knownFabric);
}

/**
 * Moves a node out of or into the actual main group after its only port has failed or recovered. It counts as cut off
 * until the others have detected its recovery.
 * @returns false if the cluster does not stay converged.
 */
export function regroupOnPortChange(context: PartitionAwareFailoverContext, port: number): boolean {
  const { state } = context;
  const { topology } = context.membership;
  if (topology.rings > 1 || !isQuorumEnforced(context) || !isConvergedWithoutPartitions(context)) return false;
  const node = port;
  const isInMainRack = state.rackCutOff[topology.rackOf[node]!] === 0;
  const hasPeer = topology.nodes - state.cutOff[0]! > 1;
  if (!isInMainRack || !hasPeer || state.portDown[node] === state.portKnownDown[node]) return false;
  state.whole[0] = 0;
  state.cutOff[0]! += state.portDown[node]!;
  context.index.cutOff.track(node);
  if (listUndetectedPorts(context).length > 1) return false;
  if (ungroup(context, state.group, node)) state.parts[0]!--;
  return true;
}

/** Moves the node of `regroupOnPortChange` in the perceived groups too, just before the others detect the change. */
export function regroupOnPortChangeDetected(context: PartitionAwareFailoverContext): void {
  const { state } = context;
  if (state.united[0] === 0) return;
  for (const node of listUndetectedPorts(context)) {
    ungroup(context, state.seenGroup, node);
    state.cutOff[0]! -= state.portKnownDown[node]!;
  }
}

const isConvergedWithoutPartitions = ({ state }: PartitionAwareFailoverContext): boolean =>
  state.united[0] === 1 && !state.partitionOn.includes(1) && !state.partitionKnown.includes(1);

/** Returns the nodes of a converged cluster whose port has changed without the others knowing it. */
const listUndetectedPorts = ({ state, index }: PartitionAwareFailoverContext): NodeId[] =>
  index.cutOff.list(state.cutOff[0]!).filter((node) => state.portDown[node] !== state.portKnownDown[node]);

/**
 * Takes a node out of its group, and has the next evaluation put it into the one it now belongs to.
 * @returns true if it was the only member.
 */
function ungroup({ nodes }: PartitionAwareFailoverContext, group: Int32Array, node: NodeId): boolean {
  const wasLowest = group[node] === node;
  group[node] = -1;
  markNodeRoleChanged(nodes.turned, node);
  if (!wasLowest) return false;
  const next = group.indexOf(node, node);
  for (let other = next; other >= 0 && other < group.length; other++) if (group[other] === node) group[other] = next;
  return next < 0;
}
