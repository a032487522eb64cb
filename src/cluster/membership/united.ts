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
 * Is the cluster united: does everybody hear everybody and know it, does no slot have two that claim it, and do those who work have
 * quorum by their own votes? Told without a look at single nodes; false also where who has quorum depends on what went before.
 * Among thousands some card or switch is always down: nodes that `findCutOff` has set aside do not count.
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
 * Sets aside the nodes that cannot reach those with quorum, where nothing that happens among these is news to them: on one ring without
 * partitions, once all know what is down.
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

/** Would any so many nodes have quorum, without a witness? */
function haveQuorum(
  { plan: { quorum }, spareVotes, mostVotes, votes }: GroupsBench["membership"],
  working: number,
): boolean {
  if (goesByHistory(quorum)) return false;
  if (quorum.policy === "none" || quorum.whenLost === "ignore") return true;
  return (votes.length - working) * mostVotes <= spareVotes;
}

/** In a united cluster a node comes or goes, as it is and as the others see it. */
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

/** One that is cut off has no quorum either way. @returns how many groups there are more. */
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

/** Its group has the number of its lowest node. */
function follow(state: MembershipWorld, group: Int32Array, holds: Int32Array, node: NodeId, isThere: boolean): void {
  if (group[node]! >= 0 === isThere) return;
  const lowest = lowestOf(state, group);
  holds[node] = isThere ? 1 : 0;
  group[node] = isThere ? lowest : -1;
  if (node > lowest) return;
  const now = isThere ? node : lowestOf(state, group);
  for (let other = now; other < group.length; other++) if (group[other] === lowest) group[other] = now;
}

/** The first node of the group of a united cluster. */
export function lowestOf(state: MembershipWorld, group: Int32Array): number {
  let node = 0;
  while (group[node]! < 0 || state.isCutOff(node)) node++;
  return node;
}
