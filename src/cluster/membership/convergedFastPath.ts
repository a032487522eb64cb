import { haveEqualElements } from "../../kernel/collections.js";
import type { NodeId } from "../ids.js";
import { labelSwitchComponents } from "../network/switchConnectivity.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { isHistoryDependentQuorum } from "../quorum/quorumSpec.js";
import { roleAppearsAliveToPeers } from "./actualAndPerceivedGroups.js";
import {
  isQuorumEnforced,
  type MembershipMechanismContext,
  type PartitionAwareFailoverContext,
} from "./membershipContext.js";
import type { MembershipWorld } from "./membershipWorld.js";

const { CLAIMING, RIVAL_WRITER, LOST } = NodeRole;

/**
 * Returns whether the cluster is converged: all nodes reach each other and know it, no slot has two claimants, and the
 * working nodes have quorum by their own votes. This needs no scan of the nodes, and is always false if quorum depends
 * on history. In a large cluster some NIC or switch is always down, so nodes excluded by `excludeCutOffNodes` are
 * ignored.
 */
export function isMembershipConverged({ state, nodes, membership }: MembershipMechanismContext): boolean {
  const cutOff = state.cutOff[0]!;
  if (state.whole[0] === 0 && cutOff === 0) return false;
  if (state.suspects[0]! > 0 || nodes.count[CLAIMING]! + nodes.count[RIVAL_WRITER]! > 0) return false;
  let working = -cutOff;
  for (let role = 0; role < LOST; role++) working += nodes.count[role]!;
  return working > 0 && isQuorumCertain(membership, working);
}

/**
 * Excludes the nodes that cannot reach the quorate group, if nothing that happens in that group can affect them. This
 * holds on a single ring without partitions, once all faults are known.
 */
export function excludeCutOffNodes(context: MembershipMechanismContext): void {
  const { state, membership } = context;
  const { topology, scratch } = membership;
  if (
    state.whole[0] === 1 ||
    topology.rings > 1 ||
    !isQuorumEnforced(context) ||
    isHistoryDependentQuorum(membership.config.quorum)
  )
    return;
  if (state.partitionOn.includes(1) || state.partitionKnown.includes(1)) return;
  const first = state.able.indexOf(1);
  const isUpToDate =
    haveEqualElements(state.wireDown, state.wireKnownDown) && haveEqualElements(state.portDown, state.portKnownDown);
  if (first < 0 || !isUpToDate) return;
  labelSwitchComponents(topology, state.wireDown, scratch.fabric);
  const main = scratch.fabric[topology.rackOf[first]!]!;
  if (main < 0) return;
  for (const [rack, segment] of scratch.fabric.entries())
    state.rackCutOff[rack] = segment === main ? 0 : segment < 0 ? -1 : 1 + segment;
  let count = 0;
  for (let node = 0; node < topology.nodes; node++) if (state.getIsland(node) !== 0) count++;
  state.cutOff[0] = count;
}

/** Returns whether any `working` nodes would have quorum without a witness. */
function isQuorumCertain(
  { config: { quorum }, spareVotes, maxVotes, votes }: MembershipMechanismContext["membership"],
  working: number,
): boolean {
  if (isHistoryDependentQuorum(quorum)) return false;
  if (quorum.policy === "none" || quorum.whenLost === "ignore") return true;
  return (votes.length - working) * maxVotes <= spareVotes;
}

/** Updates the actual and perceived groups of a converged cluster when a node joins or leaves. */
export function regroupOnNodeJoinOrLeave(context: PartitionAwareFailoverContext, node: NodeId): void {
  const { state, nodes } = context;
  const role = nodes.role[node]!;
  if (state.isCutOff(node)) {
    state.parts[0]! += updateCutOffGroup(context, state.group, node, role < LOST);
    updateCutOffGroup(context, state.seenGroup, node, roleAppearsAliveToPeers(role));
    return;
  }
  updateMainGroup(state, state.group, state.able, node, role < LOST);
  updateMainGroup(state, state.seenGroup, state.may, node, roleAppearsAliveToPeers(role));
}

/**
 * Updates the group of a node that is cut off, which has no quorum either way.
 * @returns the change in the number of groups.
 */
function updateCutOffGroup(
  { state, index }: PartitionAwareFailoverContext,
  group: Int32Array,
  node: NodeId,
  isPresent: boolean,
): number {
  if (group[node]! >= 0 === isPresent) return 0;
  group[node] = isPresent ? node : -1;
  const island = state.getIsland(node);
  const candidates = island < 0 ? [node] : index.cutOff.list(state.cutOff[0]!);
  const members = candidates.filter((member) => group[member]! >= 0 && state.getIsland(member) === island);
  for (const member of members) group[member] = members[0]!;
  if (isPresent) return members.length === 1 ? 1 : 0;
  return members.length === 0 ? -1 : 0;
}

/** Adds a node to the main group or removes it. A group's id is its lowest node. */
function updateMainGroup(
  state: MembershipWorld,
  group: Int32Array,
  quorate: Int32Array,
  node: NodeId,
  isPresent: boolean,
): void {
  if (group[node]! >= 0 === isPresent) return;
  const lowest = findMainNodeGroupId(state, group);
  quorate[node] = isPresent ? 1 : 0;
  group[node] = isPresent ? lowest : -1;
  if (node > lowest) return;
  const now = isPresent ? node : findMainNodeGroupId(state, group);
  for (let other = now; other < group.length; other++) if (group[other] === lowest) group[other] = now;
}

/** Returns the id of a converged cluster's main group, which is its lowest node. */
export function findMainNodeGroupId(state: MembershipWorld, group: Int32Array): number {
  let node = 0;
  while (group[node]! < 0 || state.isCutOff(node)) node++;
  return node;
}
