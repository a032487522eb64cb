import type { Cluster } from "../cluster.js";
import type { ClusterWorld } from "../clusterWorld.js";
import { Shot } from "../fencing/fencingSpec.js";
import { SUSPECTED } from "../network/groups.js";
import { Role } from "../vocabulary.js";

/** What a node can be seen to do, in the words of a picture. */
export const NODE_STATES = [
  "serves",
  "one of two writers",
  "stands by",
  "takes over",
  "may not serve",
  "reconciles",
  "suspected",
  "to be fenced",
  "failed, unseen",
  "failed",
  "restarts",
] as const;
/** What the network, the quorum and the writers of a service can be. */
export const WHOLE_STATES = ["whole", "divided", "held", "lost", "one at most", "two at once"] as const;
export type LaneState = (typeof NODE_STATES)[number] | (typeof WHOLE_STATES)[number];

const DOING: Readonly<Record<number, LaneState>> = {
  [Role.IDLE]: "stands by",
  [Role.ACTIVE]: "serves",
  [Role.TAKING]: "takes over",
  [Role.MANUAL]: "takes over",
  [Role.STOPPED]: "may not serve",
  [Role.CLAIMING]: "takes over",
  [Role.RIVAL]: "serves",
  [Role.RECONCILING]: "reconciles",
  [Role.LOST]: "failed, unseen",
  [Role.BROKEN]: "failed",
  [Role.LATENT]: "failed, unseen",
  [Role.RESTARTING]: "restarts",
};

/** Does a node write what another one writes too? Where every node writes, all do while two of them are apart. */
function isRivalled({ hasSpares }: Cluster, { nodes: { role }, membership }: ClusterWorld, node: number): boolean {
  if (!membership || membership.split[0] === 0) return false;
  if (!hasSpares || role[node] === Role.RIVAL) return role[node] === Role.ACTIVE || role[node] === Role.RIVAL;
  if (role[node] === Role.ACTIVE && membership.isolation?.stale.includes(1)) return true;
  let next = membership.next[node]!;
  while (next >= 0 && role[next] !== Role.RIVAL) next = membership.next[next]!;
  return role[node] === Role.ACTIVE && next >= 0;
}

/** What one node is doing; those that are rebuilt have failed. */
export function nodeState(cluster: Cluster, world: ClusterWorld, node: number): LaneState {
  const { membership: plan, plant } = cluster;
  const { nodes, membership } = world;
  const role = nodes.role[node]!;
  if (role < Role.LOST && membership?.watch[node] === SUSPECTED) return "suspected";
  if (role < Role.LOST && plan?.plan.fencing && world.view("node", "shot")[node] !== Shot.NONE) return "to be fenced";
  if (isRivalled(cluster, world, node)) return "one of two writers";
  // Where work is placed by the room that is left, a node that works serves.
  if (plant.room !== undefined && role === Role.IDLE) return "serves";
  return DOING[role] ?? "failed";
}

/** What is true of all nodes together, by the name of its lane; nothing where they cannot lose one another. */
export function wholeStates({ membership: plan }: Cluster, { membership, nodes }: ClusterWorld): [string, LaneState][] {
  if (!plan || !membership) return [];
  const working = [...nodes.role.keys()].filter((node) => nodes.role[node]! < Role.LOST);
  const groups = new Set(working.map((node) => membership.group[node]));
  const network: [string, LaneState] = ["network", groups.size > 1 ? "divided" : "whole"];
  const writers: [string, LaneState] = ["writers", membership.split[0]! > 0 ? "two at once" : "one at most"];
  if (plan.plan.quorum.policy === "none") return [network, writers];
  const isHeld = working.some((node) => membership.may[node] === 1);
  return [network, ["quorum", isHeld ? "held" : "lost"], writers];
}
