import type { Cluster } from "../cluster.js";
import type { ClusterWorld } from "../clusterWorld.js";
import { Shot } from "../fencing/fencingSpec.js";
import { SUSPECTED } from "../network/groups.js";
import { Role } from "../vocabulary.js";
import { podsOn } from "./podStory.js";
import { nodeName, type Told } from "./storyWords.js";

/**
 * Returns whether every node and component works, every slot is served and not halted, there is no partition, and no
 * node is suspected or about to be fenced.
 */
export function allWell({ nodes, plant, membership }: Cluster, world: ClusterWorld): boolean {
  const { count, failed, slotsIn } = world.nodes;
  if (world.work.halted[0]! > 0) return false;
  const works = count[Role.ACTIVE]! + count[Role.IDLE]! === nodes && slotsIn[Role.ACTIVE] === plant.slots;
  if (!works || failed.includes(1)) return false;
  if (world.membership === null) return true;
  const { partitionOn, watch } = world.membership;
  if (partitionOn.includes(1) || watch.includes(SUSPECTED)) return false;
  return !membership!.plan.fencing || world.view("node", "shot").every((state) => state === Shot.NONE);
}

const DOING: Readonly<Record<number, string>> = {
  [Role.IDLE]: "stands by",
  [Role.ACTIVE]: "serves",
  [Role.TAKING]: "takes over",
  [Role.MANUAL]: "waits for a person to finish its takeover",
  [Role.STOPPED]: "works and may not serve, for want of quorum",
  [Role.CLAIMING]: "takes over what another node holds",
  [Role.RIVAL]: "serves too",
  [Role.RECONCILING]: "reconciles its data",
  [Role.LOST]: "has failed, unseen",
  [Role.BROKEN]: "failed, in repair or waiting for it",
  [Role.LATENT]: "has failed, and looks as if it stood by",
  [Role.RESTARTING]: "is restarted in place",
  [Role.DECLARING]: "is lost; a person decides",
  [Role.PROVISIONING]: "is lost; a new machine is made ready",
  [Role.RESTORING]: "is rebuilt; its backup is restored",
};

/** Returns one status line per node. Consecutive nodes with the same status share a line. */
export function statusOf(cluster: Cluster, world: ClusterWorld): Told[] {
  const told: Told[] = [];
  let from = 0;
  for (let node = 0; node < cluster.nodes; node++) {
    const detail = doing(cluster, world, node);
    if (node + 1 < cluster.nodes && doing(cluster, world, node + 1) === detail) continue;
    const subject = from === node ? nodeName(node) : `${nodeName(from)} to ${nodeName(node)}`;
    told.push({ what: "status", subject, detail });
    from = node + 1;
  }
  return told;
}

function doing(cluster: Cluster, world: ClusterWorld, node: number): string {
  const { plant } = cluster;
  const { role, slotOf } = world.nodes;
  if (plant.room !== undefined && role[node] === Role.IDLE) return podsOn(cluster, world, node);
  const slot = slotOf[node]!;
  const named = plant.hosting === "each" && plant.slots > 1 && slot >= 0;
  return `${DOING[role[node]!]!}${named ? ` (service ${slot + 1})` : ""}`;
}
