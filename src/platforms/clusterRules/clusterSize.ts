import type { HostPool } from "../../cluster/stack/pools/hostPool.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { createPresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { MAX_COROSYNC_RING_NODES } from "../corosync.js";
import type { PlatformName } from "../registry.js";
import { getSettingAt, withSettingAt } from "../shared/settings/applySettingRules.js";
import { getPlatformDefaults } from "../shared/settings/platformDefaults.js";

/** A platform's own setting for the size of its cluster. */
interface SizeSetting {
  readonly path: string;
  /** The range of values that the number of nodes is brought into. */
  readonly min: number;
  readonly max: number;
  /** True if it counts a group that keeps its default size in a larger cluster, such as the replicas of a stream. */
  readonly isGroup?: true;
  /** True if it counts a witness too. */
  readonly countsWitness?: true;
  /** True if it counts the hosts of a Corosync ring, which vote whatever runs on them. */
  readonly isRing?: true;
}

const voters = (path: string): SizeSetting => ({ path, min: 1, max: 25 });
const group = (path: string): SizeSetting => ({ path, min: 1, max: 3, isGroup: true });
const ring = (path: string): SizeSetting => ({ path, min: 2, max: MAX_COROSYNC_RING_NODES, isRing: true });

const SIZE_SETTINGS: Readonly<Partial<Record<PlatformName, SizeSetting>>> = {
  etcd: voters("members"),
  mongodb: voters("members"),
  consul: voters("servers"),
  "nomad-servers": voters("servers"),
  vault: voters("servers"),
  zookeeper: voters("servers"),
  kafka: group("controllers"),
  rabbitmq: group("members"),
  nats: group("replicas"),
  cockroachdb: group("replicas"),
  corosync: ring("nodes"),
  pacemaker: ring("ring.nodes"),
  proxmox: { ...ring("nodes"), countsWitness: true },
};

/** What a scenario says about the cluster that a platform runs on. */
export interface ClusterSize {
  readonly nodes: number;
  readonly hasWitness?: boolean;
  /** True if the nodes are all the members by definition, so that a setting cannot count others. */
  readonly isEveryMember?: boolean;
}

/** Returns the number of voting members that some settings state, if it is valid. The settings need not be. */
export function findStatedVoters(name: PlatformName, settings: unknown): number | undefined {
  const size = SIZE_SETTINGS[name];
  if (!size || size.isGroup || size.isRing) return undefined;
  const count = Number(getSettingAt(Object(settings), size.path));
  return Number.isInteger(count) && count >= size.min && count <= size.max ? count : undefined;
}

/**
 * Returns the given settings with those that follow from the size of the cluster, such as etcd's `members`. A value
 * that is the default anyway is left out.
 */
export function fitSettingsToCluster(
  name: PlatformName,
  given: object,
  cluster: ClusterSize | undefined,
  catalog: PresetCatalog,
): object {
  if (name === "redis-cluster" && cluster) return fitRedisCluster(given, cluster.nodes, catalog);
  if (name === "rds" && cluster?.nodes === RDS_CLUSTER_NODES) return fitRdsCluster(given, catalog);
  const size = SIZE_SETTINGS[name];
  if (!size || !cluster) return given;
  const { nodes, hasWitness, isEveryMember } = cluster;
  const stated = getSettingAt(given, size.path);
  if (stated !== undefined && (size.isGroup || !isEveryMember)) return given;
  const count = Math.min(size.max, Math.max(size.min, nodes + (hasWitness && size.countsWitness ? 1 : 0)));
  if (count === (stated ?? getSettingAt(getPlatformDefaults(name, catalog), size.path))) return given;
  const sized = withSettingAt(given, size.path.split("."), count);
  // Both `pcs cluster setup` and `crm cluster init` turn on two_node for a pair.
  return name === "pacemaker" && count === 2 ? { quorum: hasWitness ? "qdevice" : "two_node", ...sized } : sized;
}

/** With two standbys, RDS is a Multi-AZ DB cluster. */
const RDS_CLUSTER_NODES = 3;

/** Such a cluster fails over faster than an instance with one standby. A stated bound goes with the other default. */
function fitRdsCluster(given: object, catalog: PresetCatalog): object {
  if ("from" in given || "to" in given) return given;
  const { seconds } = createPresetDefaultsTracker(catalog);
  const from = seconds("managed.database.clusterFailover.from");
  return { from, to: seconds("managed.database.clusterFailover.to"), patience: from / 2, ...given };
}

/** The nodes may be only one shard, so they count only if they are more than the default. */
function fitRedisCluster(given: object, nodes: number, catalog: PresetCatalog): object {
  const usual = getSettingAt(getPlatformDefaults("redis-cluster", catalog), "nodes") as number;
  return nodes > usual ? { nodes, ...given } : given;
}

/**
 * Returns the number of nodes that a platform's settings describe, or undefined if it has no setting for that. A drill
 * of Corosync alone times the new membership, which forms with or without a quorum.
 */
export function countNodesInSettings(name: PlatformName, settings: object): number | undefined {
  const size = SIZE_SETTINGS[name];
  if (!size || name === "corosync") return undefined;
  const count = getSettingAt(settings, size.path) as number;
  return size.isGroup && (name === "kafka" || count >= size.max) ? undefined : count;
}

/**
 * Returns the quorum that a platform requires of the hosts of a pool, from the settings that are given. `votes` is the
 * total that they state. Pacemaker's two_node and quorum device both let a pair act as if it had three.
 */
export function findQuorumOfHosts(name: PlatformName, given: object): HostPool["quorum"] {
  const size = SIZE_SETTINGS[name];
  if (!size?.isRing) return undefined;
  const breaksTies = name === "pacemaker" && getSettingAt(given, "quorum") !== "majority";
  return { votes: (getSettingAt(given, size.path) as number | undefined) ?? (breaksTies ? 3 : undefined) };
}

/** Returns the settings that give the hosts of a platform a number of votes; undefined if they need no quorum. */
export function buildVoteSettings(name: string, votes: number): unknown {
  const size = SIZE_SETTINGS[name.toLowerCase() as PlatformName];
  return size?.isRing
    ? size.path.split(".").reduceRight<unknown>((value, key) => ({ [key]: value }), votes)
    : undefined;
}
