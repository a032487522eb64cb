import type { PlatformName } from "../../../../platforms/registry.js";
import type { ConfigFileImporter } from "../../../model/importerInterface.js";
import { galeraImporter } from "../../galera/importer.js";
import { mongodbImporter } from "../../mongodb/importer.js";
import { patroniImporter } from "../../patroni/importer.js";
import { rabbitmqImporter } from "../../rabbitmq/importer.js";

/** How to read a platform setting: the product's name for it, its unit, and its default if findings need one. */
type SettingSource = readonly [key: string, unit: "ms" | "s" | "count", fallback?: number];

/** A way in which the pods of a data store replicate and fail over. */
export interface ClusterType {
  readonly label: string;
  readonly platform: PlatformName;
  readonly design: "majorityDecides" | "standbysFollow" | "sharesLoad";
  /** The platform setting that counts the members. */
  readonly memberSetting?: string;
  /** For a product that keeps each piece of data on only some pods: what a piece is called, and its usual copies. */
  readonly shard?: readonly [name: string, copies: number];
  /** The importer for its config file, if a ConfigMap holds one. */
  readonly importer?: ConfigFileImporter;
  readonly settings?: Readonly<Record<string, SettingSource>>;
  /** Platform settings that follow from the type. */
  readonly fixed?: Readonly<Record<string, string>>;
  /** The setting to shorten for a faster failover. */
  readonly timeout?: string;
}

const quorum = (label: string, platform: PlatformName, rest: Partial<ClusterType> = {}): ClusterType => ({
  label,
  platform,
  design: "majorityDecides",
  ...rest,
});

const standbys = (label: string, platform: PlatformName, rest: Partial<ClusterType> = {}): ClusterType => ({
  ...quorum(label, platform, rest),
  design: "standbysFollow",
});

/** The settings of Kafka and Elasticsearch are read by their own importers. */
export const CLUSTER_TYPES = {
  patroni: standbys("Patroni", "patroni", {
    importer: patroniImporter,
    settings: { ttl: ["ttl", "s", 30], loopWait: ["loop_wait", "s", 10], retryTimeout: ["retry_timeout", "s", 10] },
    timeout: "ttl",
  }),
  repmgr: standbys("PostgreSQL with repmgr", "repmgr", {
    settings: {
      monitor: ["monitor_interval_secs", "s"],
      attempts: ["reconnect_attempts", "count"],
      interval: ["reconnect_interval", "s", 10],
      connectTimeout: ["connect_timeout", "s"],
    },
    timeout: "interval",
  }),
  pgAutoFailover: standbys("PostgreSQL with pg_auto_failover", "pg-auto-failover"),
  cloudNativePg: standbys("PostgreSQL", "cloudnativepg", {
    settings: {
      failoverDelay: ["failoverDelay", "s"],
      probePeriod: ["periodSeconds", "s"],
      probeTimeout: ["timeoutSeconds", "s"],
      probeFailures: ["failureThreshold", "count"],
      lease: ["leaseDurationSeconds", "s"],
    },
    timeout: "failoverDelay",
  }),
  orchestrator: standbys("MySQL with Orchestrator", "orchestrator"),
  galera: quorum("Galera", "galera", {
    importer: galeraImporter,
    settings: { suspect: ["evs.suspect_timeout", "s", 5] },
    timeout: "suspect",
  }),
  groupReplication: quorum("MySQL group replication", "innodb-cluster", {
    settings: { expel: ["group_replication_member_expel_timeout", "s", 5] },
    timeout: "expel",
  }),
  mongodb: quorum("MongoDB replica set", "mongodb", {
    memberSetting: "members",
    importer: mongodbImporter,
    settings: { election: ["electionTimeoutMillis", "ms", 10_000] },
    timeout: "election",
  }),
  sentinel: standbys("Redis", "sentinel", {
    settings: {
      quorum: ["quorum", "count"],
      downAfter: ["down-after-milliseconds", "ms", 30_000],
      failoverTimeout: ["failover-timeout", "ms"],
    },
    timeout: "downAfter",
  }),
  redisCluster: standbys("Redis Cluster", "redis-cluster", {
    shard: ["shard", 2],
    settings: { nodeTimeout: ["cluster-node-timeout", "ms", 15_000] },
    timeout: "nodeTimeout",
  }),
  kafka: quorum("Kafka", "kafka"),
  kafkaControllers: quorum("Kafka's KRaft controllers", "kafka", { fixed: { struck: "controller" } }),
  zookeeper: quorum("ZooKeeper", "zookeeper", {
    memberSetting: "servers",
    settings: { tickTime: ["tickTime", "ms", 2000], syncLimit: ["syncLimit", "count"] },
    timeout: "tickTime",
  }),
  etcd: quorum("etcd", "etcd", {
    memberSetting: "members",
    settings: { heartbeat: ["heartbeat-interval", "ms"], election: ["election-timeout", "ms", 1000] },
    timeout: "election",
  }),
  consul: quorum("Consul", "consul", {
    memberSetting: "servers",
    settings: { raftMultiplier: ["raft_multiplier", "count"] },
  }),
  vault: quorum("Vault with integrated storage", "vault", {
    memberSetting: "servers",
    settings: { performanceMultiplier: ["performance_multiplier", "count"] },
    fixed: { storage: "raft" },
  }),
  vaultOnConsul: standbys("Vault on Consul", "vault", { fixed: { storage: "consul" } }),
  cockroachdb: quorum("CockroachDB", "cockroachdb", { memberSetting: "replicas", shard: ["range", 3] }),
  rabbitmq: quorum("RabbitMQ", "rabbitmq", {
    memberSetting: "members",
    shard: ["quorum queue", 3],
    importer: rabbitmqImporter,
    settings: { pollInterval: ["raft.adaptive_failure_detector.poll_interval", "ms", 5000] },
    timeout: "pollInterval",
  }),
  nats: quorum("NATS JetStream", "nats", { memberSetting: "replicas", shard: ["stream", 3] }),
  elasticsearch: quorum("Elasticsearch", "elasticsearch"),
  elasticsearchData: standbys("Elasticsearch data nodes", "elasticsearch", {
    shard: ["shard", 2],
    fixed: { struck: "data" },
  }),
  cassandra: {
    label: "Cassandra",
    platform: "cassandra",
    design: "sharesLoad",
    shard: ["token range", 3],
    settings: { threshold: ["phi_convict_threshold", "count"] },
  },
  ceph: quorum("Ceph", "ceph", {
    shard: ["placement group", 3],
    settings: { grace: ["osd_heartbeat_grace", "s", 20] },
    timeout: "grace",
  }),
} as const satisfies Record<string, ClusterType>;

export type ClusterTypeName = keyof typeof CLUSTER_TYPES;
