import { joinSwitches } from "../network/fabric.js";
import { type Contact, groupNodes, partOf, someApart } from "../network/groups.js";
import { goesByHistory } from "../quorum/quorumSpec.js";
import { Role } from "../vocabulary.js";
import type { GroupsBench } from "./groupsBench.js";
import { Reach } from "./isolation/isolationState.js";
import type { Membership } from "./membership.js";
import type { MembershipWorld } from "./membershipWorld.js";
import { countVotes, type Poll } from "./votes/votes.js";

const { LOST, LATENT } = Role;

/**
 * Updates the actual groups of working nodes and, unless the quorum policy depends on history, whether each actually
 * has quorum.
 */
export function findGroups({ membership, state, nodes }: GroupsBench): void {
  const { there } = membership.room;
  for (let node = 0; node < there.length; node++) there[node] = nodes.role[node]! < LOST ? 1 : 0;
  const poll = pollOf(membership, state, asThingsAre(membership, state), state.group);
  if (!goesByHistory(membership.plan.quorum)) countVotes(membership, poll, state.able);
  let parts = 0;
  for (let node = 0; node < there.length; node++) if (state.group[node] === node) parts++;
  state.parts[0] = parts;
}

/** Returns whether a connected node with this role appears to the others as a live member. */
export const looksAlive = (role: number): boolean => role <= LOST || role === LATENT;

/**
 * Updates the groups as the nodes perceive them: nodes not declared dead, over links not known to be down. If the
 * quorum policy depends on history, a working node's actual quorum equals its perceived one.
 */
export function findSeenGroups({ membership, state, nodes, gates }: GroupsBench): void {
  const { there } = membership.room;
  const { role } = nodes;
  for (let node = 0; node < there.length; node++) {
    there[node] = looksAlive(role[node]!) ? 1 : 0;
  }
  const poll = pollOf(membership, state, asKnown(membership, state, state.watch), state.seenGroup);
  if (!gates.count(poll)) return countVotes(membership, poll, state.may);
  for (let node = 0; node < there.length; node++) state.able[node] = role[node]! < LOST ? state.may[node]! : 0;
}

interface Condition {
  readonly wires: Int32Array;
  readonly ports: Int32Array;
  readonly partitions: Contact["partitions"];
  readonly watch: Int32Array;
  /** The `ClientReachability` of each node. Set only on a platform. */
  readonly reach: Int32Array | undefined;
}

const NOBODY = new Int32Array(0);

const asThingsAre = ({ partitions }: Membership, state: MembershipWorld): Condition => ({
  wires: state.wireDown,
  ports: state.portDown,
  partitions: { kinds: partitions, on: state.partitionOn, sides: state.sides },
  watch: NOBODY,
  reach: state.isolation?.reach,
});

/** Returns the state of links, ports and partitions as the nodes know it. */
const asKnown = ({ partitions }: Membership, state: MembershipWorld, watch: Int32Array = NOBODY): Condition => ({
  wires: state.wireSeen,
  ports: state.portSeen,
  partitions: { kinds: partitions, on: state.partitionSeen, sides: state.sidesSeen },
  watch,
  reach: state.isolation?.knownReach,
});

function pollOf(membership: Membership, state: MembershipWorld, condition: Condition, group: Int32Array): Poll {
  const contact = contactOf(membership, condition);
  groupNodes(membership.topology, contact, group);
  const witnessUp = state.witnessDown[0] === 0;
  const reachesWitness = (node: number) =>
    witnessUp && reachesRackOfWitness(membership, contact, node, condition.reach?.[node]);
  return { group, reachesWitness };
}

function contactOf({ topology, room }: Membership, { wires, ports, partitions, watch }: Condition): Contact {
  joinSwitches(topology, wires, room.fabric);
  return { fabric: room.fabric, portDown: ports, there: room.there, partitions, watch };
}

/**
 * Returns whether a node can reach the witness. An independent witness is reachable from every node that clients reach.
 * One in a rack is reachable from nodes connected to that rack's switch.
 */
function reachesRackOfWitness(
  { plan, topology }: Membership,
  contact: Contact,
  node: number,
  reach: number = Reach.REACHABLE,
): boolean {
  const rack = plan.quorum.witness?.rack;
  if (rack === undefined) return reach === Reach.REACHABLE;
  for (let ring = 0; ring < topology.rings; ring++) {
    const part = partOf(topology, contact, node, ring);
    if (part >= 0 && part === contact.fabric[ring * topology.racks + rack]) return true;
  }
  return false;
}

/** Returns whether the groups differ from those the nodes know of, assuming that all nodes are alive. */
export function contactChanged(membership: Membership, state: MembershipWorld): boolean {
  const seen = groupsOfAll(membership, asKnown(membership, state));
  return groupsAsWired(membership, state).some((lowest, node) => lowest !== seen[node]);
}

/** Returns whether all nodes would actually form one group if they were all alive. */
export function isWhole(membership: Membership, state: MembershipWorld): boolean {
  const { topology, plan, room } = membership;
  if (topology.rings > 1 || topology.nodes === 1 || state.partitionOn.includes(1))
    return groupsAsWired(membership, state).every((lowest) => lowest === 0);
  if (state.portDown.includes(1)) return false;
  joinSwitches(topology, state.wireDown, room.fabric);
  const part = room.fabric[topology.rackOf[0]!]!;
  return part >= 0 && plan.network.racks.every(({ nodes }, rack) => nodes === 0 || room.fabric[rack] === part);
}

/** For each node, the lowest node of the group that it would be in if all nodes were alive. */
export const groupsAsWired = (membership: Membership, state: MembershipWorld): Int32Array =>
  groupsOfAll(membership, asThingsAre(membership, state));

/** Updates the nodes' view of the network, so that their perceived groups match the actual ones. */
export function regroupNow(membership: Membership, state: MembershipWorld): void {
  learnNetwork(state);
  state.whole[0] = isWhole(membership, state) ? 1 : 0;
}

/** Makes the current state of links, switches, ports and partitions known to the nodes. */
export function learnNetwork(state: MembershipWorld): void {
  state.wireSeen.set(state.wireDown);
  state.portSeen.set(state.portDown);
  state.partitionSeen.set(state.partitionOn);
  state.sidesSeen.set(state.sides);
}

function groupsOfAll(membership: Membership, condition: Condition): Int32Array {
  const { topology, room } = membership;
  const group = new Int32Array(topology.nodes);
  room.there.fill(1);
  groupNodes(topology, contactOf(membership, condition), group);
  return group;
}

/** Returns whether two nodes with the given role actually cannot reach each other, or one of them is suspected dead. */
export function areApart({ membership, state, nodes }: GroupsBench, role: number): boolean {
  const { topology, room } = membership;
  for (let node = 0; node < room.there.length; node++) room.there[node] = nodes.role[node] === role ? 1 : 0;
  const contact = contactOf(membership, { ...asThingsAre(membership, state), watch: state.watch });
  return someApart(topology, contact, room.sum);
}
