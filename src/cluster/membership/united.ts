import { haveEqualElements } from "../../kernel/collections.js";
import type { NodeId } from "../ids.js";
import { joinSwitches } from "../network/fabric.js";
import { goesByHistory } from "../quorum/quorumSpec.js";
import { Role } from "../vocabulary.js";
import { looksAlive } from "./groups.js";
import { type Groups, type GroupsBench, needsQuorum } from "./groupsBench.js";
import type { MembershipWorld } from "./membershipWorld.js";

const { CLAIMING, RIVAL, LOST } = Role;

/**
 * Returns whether the cluster is converged: all nodes reach each other and know it, no slot has two claimants, and the
 * working nodes have quorum by their own votes. This needs no scan of the nodes, and is always false if quorum depends
 * on history. In a large cluster some NIC or switch is always down, so nodes excluded by `excludeCutOffNodes` are
 * ignored.
 */
export function isUnited({ state, nodes, membership }: GroupsBench): boolean {
  const cutOff = state.cutOff[0]!;
  if (state.whole[0] === 0 && cutOff === 0) return false;
  if (state.suspects[0]! > 0 || nodes.count[CLAIMING]! + nodes.count[RIVAL]! > 0) return false;
  let working = -cutOff;
  for (let role = 0; role < LOST; role++) working += nodes.count[role]!;
  return working > 0 && haveQuorum(membership, working);
}

/**
 * Excludes the nodes that cannot reach the quorate group, if nothing that happens in that group can affect them. This
 * holds on a single ring without partitions, once all faults are known.
 */
export function findCutOff(own: GroupsBench): void {
  const { state, membership } = own;
  const { topology, room } = membership;
  if (state.whole[0] === 1 || topology.rings > 1 || !needsQuorum(own) || goesByHistory(membership.plan.quorum)) return;
  if (state.partitionOn.includes(1) || state.partitionSeen.includes(1)) return;
  const first = state.able.indexOf(1);
  const isUpToDate =
    haveEqualElements(state.wireDown, state.wireSeen) && haveEqualElements(state.portDown, state.portSeen);
  if (first < 0 || !isUpToDate) return;
  joinSwitches(topology, state.wireDown, room.fabric);
  const main = room.fabric[topology.rackOf[first]!]!;
  if (main < 0) return;
  for (const [rack, part] of room.fabric.entries())
    state.rackCutOff[rack] = part === main ? 0 : part < 0 ? -1 : 1 + part;
  let count = 0;
  for (let node = 0; node < topology.nodes; node++) if (state.islandOf(node) !== 0) count++;
  state.cutOff[0] = count;
}

/** Returns whether any `working` nodes would have quorum without a witness. */
function haveQuorum(
  { plan: { quorum }, spareVotes, mostVotes, votes }: GroupsBench["membership"],
  working: number,
): boolean {
  if (goesByHistory(quorum)) return false;
  if (quorum.policy === "none" || quorum.whenLost === "ignore") return true;
  return (votes.length - working) * mostVotes <= spareVotes;
}

/** Updates the actual and perceived groups of a converged cluster when a node joins or leaves. */
export function followNode(own: Groups, node: NodeId): void {
  const { state, nodes } = own;
  const role = nodes.role[node]!;
  if (state.isCutOff(node)) {
    state.parts[0]! += followCutOff(own, state.group, node, role < LOST);
    followCutOff(own, state.seenGroup, node, looksAlive(role));
    return;
  }
  follow(state, state.group, state.able, node, role < LOST);
  follow(state, state.seenGroup, state.may, node, looksAlive(role));
}

/**
 * Updates the group of a node that is cut off, which has no quorum either way.
 * @returns the change in the number of groups.
 */
function followCutOff({ state, rosters }: Groups, group: Int32Array, node: NodeId, isThere: boolean): number {
  if (group[node]! >= 0 === isThere) return 0;
  group[node] = isThere ? node : -1;
  const island = state.islandOf(node);
  const near = island < 0 ? [node] : rosters.cutOff.all(state.cutOff[0]!);
  const members = near.filter((one) => group[one]! >= 0 && state.islandOf(one) === island);
  for (const one of members) group[one] = members[0]!;
  if (isThere) return members.length === 1 ? 1 : 0;
  return members.length === 0 ? -1 : 0;
}

/** Adds a node to the main group or removes it. A group's id is its lowest node. */
function follow(state: MembershipWorld, group: Int32Array, holds: Int32Array, node: NodeId, isThere: boolean): void {
  if (group[node]! >= 0 === isThere) return;
  const lowest = lowestOf(state, group);
  holds[node] = isThere ? 1 : 0;
  group[node] = isThere ? lowest : -1;
  if (node > lowest) return;
  const now = isThere ? node : lowestOf(state, group);
  for (let other = now; other < group.length; other++) if (group[other] === lowest) group[other] = now;
}

/** Returns the id of a converged cluster's main group, which is its lowest node. */
export function lowestOf(state: MembershipWorld, group: Int32Array): number {
  let node = 0;
  while (group[node]! < 0 || state.isCutOff(node)) node++;
  return node;
}
