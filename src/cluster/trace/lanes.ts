import type { Cluster } from "../cluster.js";
import type { ClusterWorld } from "../clusterWorld.js";
import { Shot } from "../fencing/fencingSpec.js";
import { SUSPECTED } from "../network/groups.js";
import { Role } from "../vocabulary.js";

/** The states of a node, as labeled in a timeline. */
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
/** The states of the network, the quorum and a service's writers, as labeled in a timeline. */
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

/**
 * Returns whether a node writes the same data as another. If all nodes write, all are rivals while any two are
 * partitioned.
 */
function isRivalled({ hasSpares }: Cluster, { nodes: { role }, membership }: ClusterWorld, node: number): boolean {
  if (!membership || membership.split[0] === 0) return false;
  if (!hasSpares || role[node] === Role.RIVAL) return role[node] === Role.ACTIVE || role[node] === Role.RIVAL;
  if (role[node] === Role.ACTIVE && membership.isolation?.stale.includes(1)) return true;
  let next = membership.next[node]!;
  while (next >= 0 && role[next] !== Role.RIVAL) next = membership.next[next]!;
  return role[node] === Role.ACTIVE && next >= 0;
}

/** Returns the timeline state of a node. A node that is being rebuilt counts as failed. */
export function nodeState(cluster: Cluster, world: ClusterWorld, node: number): LaneState {
  const { membership: plan, plant } = cluster;
  const { nodes, membership } = world;
  const role = nodes.role[node]!;
  if (role < Role.LOST && membership?.watch[node] === SUSPECTED) return "suspected";
  if (role < Role.LOST && plan?.plan.fencing && world.view("node", "shot")[node] !== Shot.NONE) return "to be fenced";
  if (isRivalled(cluster, world, node)) return "one of two writers";
  // If pods are placed wherever there is room, every working node counts as serving.
  if (plant.room !== undefined && role === Role.IDLE) return "serves";
  return DOING[role] ?? "failed";
}

/**
 * Returns the cluster-wide states, each with the name of its timeline lane. The list is empty if the cluster cannot be
 * partitioned.
 */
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
