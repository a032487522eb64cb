import type { ClusterWorld } from "../clusterWorld.js";
import type { CompiledCluster } from "../compiledCluster.js";
import { FencingStage } from "../fencing/fencingSpec.js";
import { NODE_SUSPECTED } from "../network/connectedNodeGroups.js";
import { NodeRole } from "../nodeRolesAndEventKinds.js";
import { describePodsOnNode } from "./podTracer.js";
import { type ClusterTraceEvent, formatNodeName } from "./traceEvent.js";

/**
 * Returns whether every node and component works, every slot is served and not halted, there is no partition, and no
 * node is suspected or about to be fenced.
 */
export function isClusterFullyHealthy({ nodes, config, membership }: CompiledCluster, world: ClusterWorld): boolean {
  const { count, failed, slotsByRole } = world.nodes;
  if (world.work.halted[0]! > 0) return false;
  const works =
    count[NodeRole.ACTIVE]! + count[NodeRole.IDLE]! === nodes && slotsByRole[NodeRole.ACTIVE] === config.slots;
  if (!works || failed.includes(1)) return false;
  if (world.membership === null) return true;
  const { partitionOn, watch } = world.membership;
  if (partitionOn.includes(1) || watch.includes(NODE_SUSPECTED)) return false;
  return !membership!.config.fencing || world.view("node", "shot").every((state) => state === FencingStage.NONE);
}

const ROLE_TEXTS: Readonly<Record<number, string>> = {
  [NodeRole.IDLE]: "stands by",
  [NodeRole.ACTIVE]: "serves",
  [NodeRole.TAKING_OVER]: "takes over",
  [NodeRole.MANUAL]: "waits for a person to finish its takeover",
  [NodeRole.STOPPED]: "works and may not serve, for want of quorum",
  [NodeRole.CLAIMING]: "takes over what another node holds",
  [NodeRole.RIVAL_WRITER]: "serves too",
  [NodeRole.RECONCILING]: "reconciles its data",
  [NodeRole.LOST]: "has failed, unseen",
  [NodeRole.BROKEN]: "failed, in repair or waiting for it",
  [NodeRole.LATENT]: "has failed, and looks as if it stood by",
  [NodeRole.RESTARTING]: "is restarted in place",
  [NodeRole.DECLARING]: "is lost; a person decides",
  [NodeRole.PROVISIONING]: "is lost; a new machine is made ready",
  [NodeRole.RESTORING]: "is rebuilt; its backup is restored",
};

/** Returns one status line per node. Consecutive nodes with the same status share a line. */
export function describeNodeStatuses(cluster: CompiledCluster, world: ClusterWorld): ClusterTraceEvent[] {
  const events: ClusterTraceEvent[] = [];
  let from = 0;
  for (let node = 0; node < cluster.nodes; node++) {
    const detail = describeNode(cluster, world, node);
    if (node + 1 < cluster.nodes && describeNode(cluster, world, node + 1) === detail) continue;
    const subject = from === node ? formatNodeName(node) : `${formatNodeName(from)} to ${formatNodeName(node)}`;
    events.push({ what: "status", subject, detail });
    from = node + 1;
  }
  return events;
}

function describeNode(cluster: CompiledCluster, world: ClusterWorld, node: number): string {
  const { config } = cluster;
  const { role, slotOf } = world.nodes;
  if (config.room !== undefined && role[node] === NodeRole.IDLE) return describePodsOnNode(cluster, world, node);
  const slot = slotOf[node]!;
  const showsService = config.hosting === "each" && config.slots > 1 && slot >= 0;
  return `${ROLE_TEXTS[role[node]!]!}${showsService ? ` (service ${slot + 1})` : ""}`;
}
