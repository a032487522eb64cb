import { formatSourceLocation } from "../../../../input/configFiles/configFileText.js";
import { groupBy } from "../../../../kernel/collections.js";
import type { DataProduct } from "../../../catalog/classifyContainerImage.js";
import type { ClusterTypeName } from "./clusterTypes.js";
import { listensOn, type StoreMember } from "./detectStore.js";
import { findEvidence, findSetting, mergeConfigs } from "./storeConfig.js";

/** The workloads of one data store. */
export interface StoreGroup {
  /** The primary, or another workload that holds data, comes first. */
  readonly members: readonly [StoreMember, ...StoreMember[]];
  /** Absent if nothing shows that its pods form a cluster. */
  readonly type: ClusterTypeName | undefined;
}

/** The ends of names that tell the workloads of one data store apart. */
const ROLE_SUFFIX =
  /(^|[-_.])(masters?|primary|leader|replicas?|slaves?|secondary|standby|followers?|read|sentinels?|arbiter|hidden|nodes?|servers?|controllers?|brokers?|data|ingest|coordinating|client|hot|warm|cold)$|[-_.]?\d{1,3}$/;

export const stripRoleSuffixes = (name: string): string => name.replace(ROLE_SUFFIX, "").replace(ROLE_SUFFIX, "");

/** The cluster types of each product, each with the setting that shows it. The first that matches applies. */
const TYPES_BY_PRODUCT: Readonly<Record<DataProduct, readonly (readonly [ClusterTypeName, evidence?: RegExp])[]>> = {
  patroni: [["patroni"]],
  repmgr: [["repmgr"]],
  postgres: [
    ["patroni", /^(PATRONI_|SPILO_|loop_wait=|(exec=)?patroni\b)/],
    ["repmgr", /^(REPMGR_|(exec=)?repmgrd\b)/],
    ["pgAutoFailover", /^(PG_AUTOCTL_|(exec=)?pg_autoctl\b)/],
  ],
  galera: [["galera"]],
  mysql: [
    ["galera", /^wsrep[-_]cluster[-_]address=|^\w*GALERA_|^wsrep[-_]on=(on|1|true)/i],
    ["groupReplication", /^(loose[-_])?group[-_]replication[-_]/i],
  ],
  mongodb: [["mongodb", /^(replSet(Name)?=|MONGODB_REPLICA_SET_(NAME|MODE)=|MONGO_SIDECAR_)|--replSet\b/]],
  redis: [["redisCluster", /^(cluster-enabled|(REDIS|VALKEY)_CLUSTER_ENABLED)=["']?yes|^(REDIS|VALKEY)_NODES=/]],
  kafka: [["kafka"]],
  zookeeper: [["zookeeper"]],
  etcd: [["etcd"]],
  consul: [["consul", /^(server=(true|\\)|bootstrap[-_]expect=|CONSUL_BOOTSTRAP_EXPECT=)/]],
  cockroachdb: [["cockroachdb"]],
  rabbitmq: [["rabbitmq", /^(cluster_formation\.|RABBITMQ_(USE_LONGNAME|ERL(ANG)?_COOKIE|CLUSTER_))|join_cluster/]],
  elasticsearch: [["elasticsearch"]],
  cassandra: [["cassandra"]],
  minio: [],
  nats: [["nats", /^(jetstream|js)=(?!false|disable)/]],
  vault: [
    ["vault", /^storage="?raft/],
    ["vaultOnConsul", /^(ha_)?storage="?consul/],
  ],
  other: [],
};

function inferClusterType(members: StoreGroup["members"], hasOrchestrator: boolean): ClusterTypeName | undefined {
  const [{ product, container }] = members;
  const config = mergeConfigs(members.map((member) => member.config));
  if (product === "redis" && members.some(({ votes }) => votes)) return "sentinel";
  if (findSetting(config, "discovery.type")?.text === "single-node") return undefined;
  const [type] = TYPES_BY_PRODUCT[product].find(([, evidence]) => !evidence || findEvidence(config, evidence)) ?? [];
  if (type || product !== "mysql") return type;
  if (listensOn(container, GROUP_REPLICATION_PORT)) return "groupReplication";
  return hasOrchestrator ? "orchestrator" : undefined;
}

const GROUP_REPLICATION_PORT = "33061";

/**
 * Groups the workloads of one product whose names differ only by role or number, if they form a cluster or some are
 * replicas. Replicas and sentinels of another name belong to the only such store in their namespace.
 * @param orchestrated the namespaces in which MySQL Orchestrator runs.
 */
export function groupStoreMembers(
  members: readonly StoreMember[],
  orchestrated: ReadonlySet<string | undefined>,
): StoreGroup[] {
  const byProduct = groupBy(members, ({ product, workload }) => `${product} ${workload.manifest.namespace}`);
  return [...byProduct.values()].flatMap((siblings) => {
    const byPeers = groupBy(siblings, locatePeerList);
    const getKey = (member: StoreMember) => {
      const peers = locatePeerList(member);
      return peers && byPeers.get(peers)!.length > 1 ? peers : stripRoleSuffixes(member.workload.manifest.name);
    };
    const byName = [...groupBy(siblings, getKey).values()];
    const complete = byName.filter(hasPrimary);
    const partial = byName.filter((group) => !hasPrimary(group));
    const groups = complete.length === 1 ? [[...complete[0]!, ...partial.flat()]] : byName;
    const toGroup = (items: readonly StoreMember[]): StoreGroup => {
      const sorted = items.toSorted(compareMembers) as [StoreMember, ...StoreMember[]];
      return {
        members: sorted,
        type: inferClusterType(sorted, orchestrated.has(sorted[0].workload.manifest.namespace)),
      };
    };
    return groups.flatMap((items) => {
      const group = toGroup(items);
      const isOneStore = group.type || items.length === 1 || items.some(({ isReplica }) => isReplica);
      return isOneStore ? group : items.map((item) => toGroup([item]));
    });
  });
}

/** Returns where the list of an ensemble's servers is. Workloads that share one list are one ensemble. */
function locatePeerList({ config }: StoreMember): string | undefined {
  const list = findEvidence(config, /^(server\.\d+|ZOO(KEEPER)?_SERVERS|ETCD_INITIAL_CLUSTER)=/);
  return list && formatSourceLocation(list.at);
}

const isPrimary = ({ holdsData, isReplica }: StoreMember): boolean => holdsData && !isReplica;
const hasPrimary = (members: readonly StoreMember[]): boolean => members.some(isPrimary);

const compareMembers = (a: StoreMember, b: StoreMember): number =>
  Number(isPrimary(b)) - Number(isPrimary(a)) ||
  Number(b.holdsData) - Number(a.holdsData) ||
  (a.workload.name < b.workload.name ? -1 : 1);
