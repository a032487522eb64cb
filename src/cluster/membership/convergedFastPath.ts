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
import type { GroupView } from "./membershipWorld.js";

const { CLAIMING, RIVAL_WRITER, LOST } = NodeRole;

/**
 * Returns whether the cluster is converged: all nodes reach each other and know it, no slot has two claimants, and the
 * working nodes have quorum by their own votes. This needs no scan of the nodes, and is always false if quorum depends
 * on history. In a large cluster some NIC or switch is always down, so nodes excluded by `excludeCutOffNodes` are
 * ignored, as is one whose NIC has changed undetected (`regroupOnPortChange`).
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
  const { rackCutOff, portDown } = state;
  let count = 0;
  for (const [rack, segment] of scratch.fabric.entries()) {
    rackCutOff[rack] = segment === main ? 0 : segment < 0 ? -1 : 1 + segment;
    if (segment !== main) count += membership.config.network.racks[rack]!.nodes;
  }
  for (let node = portDown.indexOf(1); node >= 0; node = portDown.indexOf(1, node + 1))
    if (rackCutOff[topology.rackOf[node]!] === 0) count++;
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
  state.parts[0]! += updateGroup(context, state.actual, node, role < LOST);
  updateGroup(context, state.perceived, node, roleAppearsAliveToPeers(role));
}

/**
 * Adds a node to its group or removes it. A group's id is its lowest node, and only the main group has quorum.
 * @returns the change in the number of groups.
 */
function updateGroup(
  context: PartitionAwareFailoverContext,
  view: GroupView,
  node: NodeId,
  isPresent: boolean,
): number {
  const { state, index } = context;
  const { group, quorate, ports } = view;
  const island = state.getIsland(node, ports);
  const hasChanged = group[node]! >= 0 !== isPresent;
  if (hasChanged && island === 0) updateMainGroup(view, node, isPresent);
  quorate[node] = isPresent && island === 0 ? 1 : 0;
  if (!hasChanged || island === 0) return 0;
  group[node] = isPresent ? node : -1;
  const candidates = island < 0 ? [node] : index.cutOff.list(state.cutOff[0]!);
  const members = candidates.filter((member) => group[member]! >= 0 && state.getIsland(member, ports) === island);
  for (const member of members) group[member] = members[0]!;
  if (isPresent) return members.length === 1 ? 1 : 0;
  return members.length === 0 ? -1 : 0;
}

function updateMainGroup(view: GroupView, node: NodeId, isPresent: boolean): void {
  const { group } = view;
  const lowest = findMainNodeGroupId(view);
  group[node] = isPresent ? lowest : -1;
  if (node > lowest) return;
  const now = isPresent ? node : findMainNodeGroupId(view);
  for (let other = now; other < group.length; other++) if (group[other] === lowest) group[other] = now;
}

/** Returns the id of a converged cluster's main group, which is its lowest node. */
export function findMainNodeGroupId({ group, quorate }: GroupView): number {
  let node = 0;
  while (group[node]! < 0 || quorate[node] === 0) node++;
  return node;
}
