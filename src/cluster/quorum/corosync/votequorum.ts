import { majoritySize } from "../majority.js";
import type { EffectiveVotequorumSettings } from "./votequorumSettings.js";
import { CorosyncNodeState, type VotequorumWorld } from "./votequorumWorld.js";

/**
 * How one Corosync node evaluates the quorum of its own partition. It knows only what members have sent it: their
 * expected votes, whether they are quorate, and whether they are in wait_for_all. Nodes of one partition may therefore
 * disagree.
 * Sources: corosync 3.1, exec/votequorum.c (nodeinfo handler, recalculate_quorum, calculate_quorum, are_we_quorate,
 * check_auto_tie_breaker) and votequorum(5). Validated against real daemons in test/fixtures/votequorum.csv.
 */

/** The nodeinfo message in which a Corosync node sends its state to the members of its partition. */
export interface NodeinfoMessage {
  readonly sender: number;
  readonly expected: number;
  readonly quorate: boolean;
  readonly waiting: boolean;
  readonly leaving: boolean;
}

export function createNodeinfoMessage(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  sender: number,
  leaving = false,
): NodeinfoMessage {
  return {
    sender,
    expected: world.expected[sender * rules.nodes + sender]!,
    quorate: world.quorate[sender] === 1,
    waiting: world.waiting[sender] === 1,
    leaving,
  };
}

/**
 * Handles a nodeinfo message from a member or from `node` itself. It adopts expected votes only from a quorate sender,
 * and recalculates quorum on its own message or on new information.
 */
export function receiveNodeinfo(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  node: number,
  info: NodeinfoMessage,
): void {
  const own = node * rules.nodes + node;
  const pair = node * rules.nodes + info.sender;
  const adopts = world.quorate[node] === 0 && info.quorate;
  if (adopts) world.expected[own] = info.expected;
  const changed = storeNodeinfo(rules, world, pair, info, world.expected[own]!);
  if (changed || pair === own) recalculateQuorum(rules, world, node, adopts || info.leaving, info.leaving);
  if (rules.waitForAll && info.quorate && !info.waiting) world.waiting[node] = 0;
}

/**
 * Stores a member's nodeinfo and returns whether anything changed. For an inquorate sender, the receiver substitutes
 * its own expected votes.
 */
function storeNodeinfo(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  pair: number,
  info: NodeinfoMessage,
  own: number,
): boolean {
  const standing = info.leaving ? CorosyncNodeState.LEAVING : CorosyncNodeState.MEMBER;
  const expected = info.quorate || rules.allowDownscale ? info.expected : own;
  const flags = 1 + Number(info.quorate) + 2 * Number(info.waiting);
  const known = world.standing[pair] === standing && world.expected[pair] === expected && world.heard[pair] === flags;
  world.standing[pair] = standing;
  world.expected[pair] = expected;
  world.heard[pair] = flags;
  return !known;
}

/**
 * Handles the expiry of a node's last_man_standing window: a quorate partition lowers its expected votes to the
 * remaining members.
 */
export function onLastManStandingExpiry(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  node: number,
): void {
  world.window[node] = 0;
  if (world.quorate[node] === 1) recalculateQuorum(rules, world, node, true, true);
}

/**
 * Counts votes, recalculates the quorum and updates whether the node is quorate. The quorum decreases only if
 * `mayDecrease` is set. `byMembers` sets the expected votes to the number of members.
 */
export function recalculateQuorum(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  node: number,
  mayDecrease: boolean,
  byMembers: boolean,
): void {
  const { nodes, votes, device } = rules;
  const { standing, expected } = world;
  const row = node * nodes;
  // These are plain loops for speed: every member receives from every other whenever a membership forms.
  let members = 0;
  let present = 0;
  for (let member = 0; member < nodes; member++) {
    if (standing[row + member] !== CorosyncNodeState.MEMBER) continue;
    members++;
    present += votes[member]!;
  }
  expected[row + node] = Math.max(expected[row + node]!, present + (device?.votes ?? 0));
  let highest = 0;
  for (let member = 0; member < nodes; member++) {
    const isMember = standing[row + member] === CorosyncNodeState.MEMBER;
    if (isMember && expected[row + member]! > highest) highest = expected[row + member]!;
  }
  const total = present + (world.hasDevice[node] === 1 && device ? device.votes : 0);
  const shrunk = rules.allowDownscale ? Math.max(rules.expected, members) : members;
  const needed = Math.max(majoritySize(byMembers ? shrunk : highest), majoritySize(total));
  world.quorum[node] = mayDecrease ? needed : Math.max(needed, world.quorum[node]!);
  if (rules.twoNode && members <= 2) world.quorum[node] = 1;
  if (byMembers) {
    for (let member = 0; member < nodes; member++) {
      if (standing[row + member] === CorosyncNodeState.MEMBER) expected[row + member] = members;
    }
  }
  updateQuorate(rules, world, node, total);
}

/**
 * Returns the votes that a node counts: those of the members it has heard from, plus the quorum device's if qnetd
 * granted them.
 */
export function countVotesSeenByNode(
  { nodes, votes, device }: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  node: number,
): number {
  const standings = world.standing.subarray(node * nodes, (node + 1) * nodes);
  const present = votes.reduce((sum, v, member) => sum + (standings[member] === CorosyncNodeState.MEMBER ? v : 0), 0);
  return present + (world.hasDevice[node] === 1 && device ? device.votes : 0);
}

function updateQuorate(rules: EffectiveVotequorumSettings, world: VotequorumWorld, node: number, total: number): void {
  const expected = world.expected[node * rules.nodes + node]!;
  if (rules.waitForAll && world.waiting[node] === 1 && total !== expected) {
    world.quorate[node] = 0;
    return;
  }
  const hasVotes = total >= world.quorum[node]!;
  if (hasVotes) {
    const standings = world.standing.subarray(node * rules.nodes, (node + 1) * rules.nodes);
    world.lowest[node] = standings.indexOf(CorosyncNodeState.MEMBER);
    world.highest[node] = standings.lastIndexOf(CorosyncNodeState.MEMBER);
  }
  const quorate = hasVotes || (total === Math.floor(expected / 2) && winsTieBreak(rules, world, node));
  world.quorate[node] = quorate ? 1 : 0;
  if (rules.waitForAll) world.waiting[node] = quorate ? 0 : 1;
}

/**
 * Returns whether this half wins an even split under auto_tie_breaker. It does not if the missing nodes could be
 * quorate themselves.
 */
function winsTieBreak(rules: EffectiveVotequorumSettings, world: VotequorumWorld, node: number): boolean {
  const { nodes, tieBreaker } = rules;
  if (tieBreaker === "none") return false;
  const row = (field: Int32Array): Int32Array => field.subarray(node * nodes, (node + 1) * nodes);
  const now = row(world.member);
  const before = row(world.before);
  const missing = before.reduce((sum, m) => sum + m, 0) - now.reduce((sum, m) => sum + m, 0);
  if (missing >= world.quorum[node]!) return false;
  if (tieBreaker === "lowest") return isCorosyncMemberSeenByNode(rules, world, node, world.lowest[node]!);
  if (tieBreaker === "highest") return isCorosyncMemberSeenByNode(rules, world, node, world.highest[node]!);
  const first = tieBreaker.findIndex((listed) => now[listed] === 1);
  return first >= 0 && tieBreaker.slice(0, first).every((listed) => before[listed] === 0);
}

/** Returns whether `node` considers `other` a member. False if `other` is negative. */
export function isCorosyncMemberSeenByNode(
  { nodes }: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  node: number,
  other: number,
): boolean {
  return other >= 0 && world.standing[node * nodes + other] === CorosyncNodeState.MEMBER;
}
