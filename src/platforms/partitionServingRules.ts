import {
  type IsolatedPrimaryBehavior,
  NODE_DISCONNECTION_KINDS,
  type NodeDisconnectionKind,
} from "../cluster/membership/platformPartitions/partitionBehavior.js";
import type { QuorumSpec } from "../cluster/quorum/quorumSpec.js";
import { REDIS_REPLICA_LAG_LIMIT } from "./clusterRules/isolatedWrites.js";
import { getVotingRules } from "./clusterRules/voting.js";
import type { FaultKind } from "./platformFailoverModel.js";
import type { PlatformName } from "./registry.js";
import type { PlatformSettings } from "./shared/settings/platformDefaults.js";

/**
 * Which nodes may serve on a platform during a network partition. The timing comes from the platform's incident model.
 */
export interface PartitionServingRules {
  /**
   * Who decides: a majority of the nodes, nobody (each side acts alone), or an external arbiter, named as it would
   * appear in a sentence.
   */
  readonly decidedBy: "majority" | "nobody" | { readonly arbiter: string };
  readonly oldPrimary: IsolatedPrimaryBehavior;
  /**
   * True if an operator must reconcile the data after a split-brain. Otherwise the old primary steps down
   * automatically.
   */
  readonly needsReconciling?: boolean;
  /**
   * True if the platform's quorum can be configured or disabled, so that the scenario's `quorum:` section applies
   * unchanged.
   */
  readonly hasConfigurableQuorum?: boolean;
  /**
   * Why the platform does not determine who writes, if it does not. Completes a sentence that begins with the
   * platform's name.
   */
  readonly limitation?: string;
  /** True if a primary that is cut off keeps running, and is never replaced. */
  readonly staysPrimary?: boolean;
  /** True if a provider runs the arbiter and the fencing as part of the service. */
  readonly isManaged?: boolean;
  /** True if the platform powers off a lost node, so that each node needs a fence device. */
  readonly usesFenceDevices?: boolean;
  /** Settings that make the old primary stop, on a platform whose defaults let it keep writing. */
  readonly singleWriterSettings?: Readonly<Record<string, string | number>>;
  /** True if the platform has no way to fence a node, so that only its settings can stop the old primary. */
  readonly lacksFencing?: boolean;
}

/** The rules without the decider, which follows from the platform's voting rules. */
type WriterRules = Omit<PartitionServingRules, "decidedBy">;

const stops = (): WriterRules => ({ oldPrimary: "stops" });
const keepsWriting = (): WriterRules => ({ oldPrimary: "keepsWriting" });
const diverges = (): WriterRules => ({ oldPrimary: "keepsWriting", needsReconciling: true });
const managed = (): WriterRules => ({ oldPrimary: "stops", isManaged: true });

/** Returns the rules for a platform that tracks membership but does not control the services that run on it. */
const membershipOnly = (limitation: string): WriterRules => ({
  oldPrimary: "stopsWithoutQuorum",
  needsReconciling: true,
  hasConfigurableQuorum: true,
  limitation,
});
const ONLY_MEMBERSHIP = "only tracks membership and does not determine whether a partitioned node stops writing";

/**
 * Partition rules by platform, derived from what each platform's file says about its old primary unless a comment names
 * a source. Unlike the timing, they are not validated against real daemons.
 *
 * Three simplifications overstate downtime, and give no warning:
 * - pg_auto_failover and CloudNativePG stop waiting for an old primary that returns. The cluster model waits in full.
 * - If a platform never fails over, no operator does either, so the outage lasts until the network is repaired.
 * - An isolated instance behind an ALB stays out until then too, although Auto Scaling would replace it.
 */
const RULES_BY_PLATFORM: {
  readonly [Name in PlatformName]: (settings: PlatformSettings<Name>, nodes: number) => WriterRules;
} = {
  etcd: stops,
  consul: stops,
  zookeeper: stops,
  kafka: stops,
  mongodb: stops,
  "nomad-servers": stops,
  elasticsearch: stops,
  rabbitmq: stops,
  nats: stops,
  cockroachdb: stops,
  "innodb-cluster": stops,
  ceph: stops,
  galera: stops,
  akka: stops,
  vault: stops,
  patroni: stops,
  "pg-auto-failover": stops,
  // The primary lease gates promotion and does not fence (CloudNativePG 1.30 release notes).
  cloudnativepg: ({ isolationCheck }) => (isolationCheck ? stops() : keepsWriting()),
  repmgr: diverges,
  orchestrator: diverges,
  // Sentinel cannot fence. A master stops by itself if no minority of the nodes has the replicas that its writes need.
  // It notices that only after the limit on their lag, so an earlier failover leaves two masters for a few seconds.
  sentinel: ({ minReplicas, downAfter }, nodes) => {
    const safe = Math.floor(nodes / 2);
    if (minReplicas >= safe && downAfter >= REDIS_REPLICA_LAG_LIMIT) return { oldPrimary: "stops", lacksFencing: true };
    return { oldPrimary: "keepsWriting", lacksFencing: true, singleWriterSettings: { minReplicas: safe } };
  },
  // A master refuses writes once it has been cut off from the majority for the node timeout, which is before its
  // replica is promoted.
  "redis-cluster": stops,
  keepalived: keepsWriting,
  pacemaker: ({ fencing }) => ({
    oldPrimary: fencing > 0 ? "stops" : "stopsWithoutQuorum",
    usesFenceDevices: fencing > 0,
    needsReconciling: true,
    hasConfigurableQuorum: true,
  }),
  proxmox: stops,
  windows: stops,
  "sql-server": stops,
  vsphere: () => ({ oldPrimary: "stops", staysPrimary: true }),
  // The pod keeps running until its kubelet learns of the eviction. A volume moves only after it is detached or its
  // node is powered off.
  kubernetes: ({ workload, freedBy }) => {
    const runsTwice = workload === "deployment" || (workload === "statefulset" && freedBy !== "outOfServiceTaint");
    return {
      oldPrimary: runsTwice ? "keepsWriting" : "stops",
      usesFenceDevices: freedBy === "outOfServiceTaint",
      singleWriterSettings: { workload: "statefulset", freedBy: "outOfServiceTaint" },
    };
  },
  nomad: keepsWriting,
  haproxy: stops,
  nginx: stops,
  "aws-alb": stops,
  rds: managed,
  aurora: managed,
  corosync: () => membershipOnly(ONLY_MEMBERSHIP),
  serf: () => membershipOnly(ONLY_MEMBERSHIP),
  cassandra: () => ({
    ...membershipOnly("lets the consistency level of each write decide whether both sides of a partition accept it"),
    needsReconciling: false,
  }),
};

/** Returns the partition rules of a platform with the given settings and number of nodes. */
export function getPartitionServingRules(
  platform: PlatformName,
  settings: object,
  nodes: number,
  { nodesVote, outside } = getVotingRules(platform, settings, nodes),
): PartitionServingRules {
  return {
    decidedBy: outside ? { arbiter: outside.name } : nodesVote ? "majority" : "nobody",
    ...(RULES_BY_PLATFORM[platform] as (settings: object, nodes: number) => WriterRules)(settings, nodes),
  };
}

/**
 * Checks whether a scenario's `quorum:` applies to a platform. It can say where the votes are. It cannot add votes to a
 * platform that counts none, or switch off those that it needs.
 */
export function platformAcceptsQuorum(
  { decidedBy, hasConfigurableQuorum }: PartitionServingRules,
  { policy, whenLost }: QuorumSpec,
): boolean {
  return hasConfigurableQuorum === true || (decidedBy !== "nobody" && policy !== "none" && whenLost !== "ignore");
}

/** Returns whether a fault cuts a node off from the network. */
export const isNetworkIsolationFault = (fault: FaultKind): fault is NodeDisconnectionKind =>
  NODE_DISCONNECTION_KINDS.some((kind) => kind === fault);

/**
 * Returns whether a failover after this network partition leaves two writers, or null if the platform does not
 * determine that. A node whose link is down receives no writes, so it counts only if it is still a primary when it
 * returns.
 */
export function failoverLeavesTwoWriters(
  { oldPrimary, needsReconciling = false, limitation }: PartitionServingRules,
  disconnection: NodeDisconnectionKind,
): boolean | null {
  if (limitation) return null;
  return oldPrimary !== "stops" && (disconnection === "partition" || needsReconciling);
}
