import { assignQnetdVotes, type QnetdView } from "./qdevice.js";
import { createNodeinfoMessage, isCorosyncMemberSeenByNode, recalculateQuorum, receiveNodeinfo } from "./votequorum.js";
import type { EffectiveVotequorumSettings } from "./votequorumSettings.js";
import { CorosyncNodeState, QnetdReply, type VotequorumWorld } from "./votequorumWorld.js";

/**
 * Events of a Corosync cluster: daemons start and stop, and the network partitions and heals. Call
 * `startCorosyncDaemon` or `killCorosyncDaemon` for each affected node, and then
 * `formCorosyncMemberships` once with the connectivity. The caller's timer ends a last_man_standing window
 * (`onLastManStandingExpiry`).
 */

/** Starts a node's daemon, which knows only its configuration and forms a membership of its own. */
export function startCorosyncDaemon(rules: EffectiveVotequorumSettings, world: VotequorumWorld, node: number): void {
  clearState(rules, world, node);
  const own = node * rules.nodes + node;
  world.running[node] = 1;
  world.waiting[node] = rules.waitForAll ? 1 : 0;
  world.standing[own] = CorosyncNodeState.MEMBER;
  world.expected[own] = rules.expected;
  recalculateQuorum(rules, world, node, false, false);
  enterMembership(rules, world, node, [node]);
  exchangeNodeinfo(rules, world, [node]);
}

/** Kills a node's daemon without notice. The others find out at the next `formCorosyncMemberships`. */
export function killCorosyncDaemon(rules: EffectiveVotequorumSettings, world: VotequorumWorld, node: number): void {
  clearState(rules, world, node);
}

/**
 * Forms new memberships. `partition[node]` identifies the groups of connected nodes, and `reaches[node]` is 1 if the
 * node reaches qnetd (see `QnetdView`). A group whose membership is unchanged does nothing, unless `force` makes every
 * ring re-form, as after a lost token.
 */
export function formCorosyncMemberships(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  view: QnetdView,
  force = false,
): void {
  const running = [...world.running.keys()].filter((node) => world.running[node] === 1);
  const groups = [...new Set(running.map((node) => view.partition[node]!))].map((id) =>
    running.filter((node) => view.partition[node] === id),
  );
  const changed = groups.filter((group) => force || group.some((node) => !hasSameMembers(rules, world, node, group)));
  for (const group of changed) for (const node of group) enterMembership(rules, world, node, group);
  const deviceChanged = updateDeviceVotes(rules, world, {
    ...view,
    partition: world.running.map((on, i) => (on ? view.partition[i]! : -1)),
  });
  for (const group of changed) exchangeNodeinfo(rules, world, group);
  for (const group of groups) {
    if (!changed.includes(group))
      for (const node of group) if (deviceChanged.includes(node)) broadcastNodeinfo(rules, world, node, group);
  }
}

/** Updates the quorum device's votes, and returns the nodes that gained or lost them. */
function updateDeviceVotes({ device }: EffectiveVotequorumSettings, world: VotequorumWorld, view: QnetdView): number[] {
  if (!device) return [];
  assignQnetdVotes(device, view, world.told);
  const had = world.hasDevice.slice();
  for (const node of had.keys()) world.hasDevice[node] = world.told[node] === QnetdReply.YES ? 1 : 0;
  return [...had.keys()].filter((node) => had[node] !== world.hasDevice[node]);
}

/** Moves `node` into a new membership. Missing nodes are marked gone, and the last_man_standing window may start. */
function enterMembership(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  node: number,
  group: readonly number[],
): void {
  const { nodes } = rules;
  const row = node * nodes;
  let lost = 0;
  for (let other = 0; other < nodes; other++) {
    const wasMember = world.member[row + other]!;
    const isMember = group.includes(other) ? 1 : 0;
    world.before[row + other] = wasMember;
    world.member[row + other] = isMember;
    if (wasMember <= isMember) continue;
    lost++;
    world.standing[row + other] = CorosyncNodeState.GONE;
    // A returning node sends its expected votes and flags again.
    world.expected[row + other] = 0;
    world.heard[row + other] = 0;
  }
  if (rules.lastManStanding && startsWindow(rules, world, node, group.length, lost)) world.window[node] = 1;
}

/**
 * Returns whether the last_man_standing window starts. As in Corosync, the tie-breaker that starts it in a small
 * partition is always the lowest node.
 */
function startsWindow(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  node: number,
  size: number,
  lost: number,
): boolean {
  const quorum = world.quorum[node]!;
  if (size >= quorum && lost > 0) return true;
  return (
    size <= quorum && rules.tieBreaker !== "none" && isCorosyncMemberSeenByNode(rules, world, node, world.lowest[node]!)
  );
}

/**
 * Exchanges nodeinfo messages, lowest node first. All are built before any is delivered, because those of a new
 * membership are in flight at the same time. Each node then recalculates once more.
 */
function exchangeNodeinfo(rules: EffectiveVotequorumSettings, world: VotequorumWorld, group: readonly number[]): void {
  const infos = group.map((sender) => createNodeinfoMessage(rules, world, sender));
  for (const info of infos) for (const node of group) receiveNodeinfo(rules, world, node, info);
  for (const node of group) recalculateQuorum(rules, world, node, false, false);
}

function broadcastNodeinfo(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  sender: number,
  group: readonly number[],
): void {
  const info = createNodeinfoMessage(rules, world, sender);
  for (const node of group) receiveNodeinfo(rules, world, node, info);
}

function hasSameMembers(
  rules: EffectiveVotequorumSettings,
  world: VotequorumWorld,
  node: number,
  group: readonly number[],
): boolean {
  const row = node * rules.nodes;
  let members = 0;
  for (let other = 0; other < rules.nodes; other++) members += world.member[row + other]!;
  return members === group.length && group.every((member) => world.member[row + member] === 1);
}

/** Clears a node's state, none of which survives its daemon. */
function clearState({ nodes }: EffectiveVotequorumSettings, world: VotequorumWorld, node: number): void {
  for (const field of [world.running, world.quorate, world.quorum, world.waiting, world.window]) field[node] = 0;
  for (const field of [world.hasDevice, world.told]) field[node] = 0;
  world.lowest[node] = -1;
  world.highest[node] = -1;
  for (const field of [world.standing, world.expected, world.heard, world.member, world.before]) {
    field.fill(0, node * nodes, (node + 1) * nodes);
  }
}
