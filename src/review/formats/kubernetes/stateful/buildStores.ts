import { majoritySize } from "../../../../cluster/quorum/majority.js";
import type { SourceLocation } from "../../../../input/configFiles/configFileText.js";
import { formatCountWithNoun } from "../../../../input/format/wordingHelpers.js";
import { sumBy } from "../../../../kernel/collections.js";
import type { DataProduct } from "../../../catalog/classifyContainerImage.js";
import { ImportDiagnostics } from "../../../model/configValueReader.js";
import {
  type ConfigFinding,
  createAssumedValue,
  type ImportedValueWithOrigin,
  type UnreadSetting,
} from "../../../model/importedService.js";
import type { RuleCode } from "../../../model/rules.js";
import { createFinding } from "../../../rules/findings.js";
import { checkVoterCount, reportSingleInstance } from "../../../rules/redundancy.js";
import { needsSeveralNodes } from "../../../rules/writeCopyFindings.js";
import { buildCluster, type ClusterFacts } from "./buildCluster.js";
import { CLUSTER_TYPES, type ClusterTypeName } from "./clusterTypes.js";
import type { DataStore, ResolvedWorkload } from "./dataStore.js";
import type { StoreMember } from "./detectStore.js";
import type { StoreGroup } from "./groupMembers.js";
import { findEvidence, findSetting, mergeConfigs } from "./storeConfig.js";
import { adaptFindingToPods, reportNoFailover } from "./storeFindings.js";

type Count = ImportedValueWithOrigin<number>;

/** A data store with the name of its service. */
interface NamedStoreGroup extends StoreGroup {
  readonly name: string;
  /** The operator that runs it. */
  readonly operator?: string | undefined;
}

const PRODUCT_LABELS: Partial<Record<DataProduct, string>> = {
  postgres: "PostgreSQL",
  mysql: "MySQL",
  mongodb: "MongoDB",
  redis: "Redis",
  rabbitmq: "RabbitMQ",
  elasticsearch: "Elasticsearch",
  minio: "MinIO",
};

/** Products that are called by the name of their image, where that differs. */
const FORK_LABELS = new Map(Object.entries({ mariadb: "MariaDB", valkey: "Valkey", opensearch: "OpenSearch" }));

/** The types of the data nodes and of the voters, for products that can run them as separate pods. */
const TIERS: Partial<Record<ClusterTypeName, readonly [ClusterTypeName, ClusterTypeName]>> = {
  kafka: ["kafka", "kafkaControllers"],
  elasticsearch: ["elasticsearchData", "elasticsearch"],
};

/** Builds one workload for a data store, and a second if dedicated pods elect its leaders. */
export function buildStoreWorkloads(group: NamedStoreGroup, notes: ImportDiagnostics): ResolvedWorkload[] {
  const tiers = group.type && TIERS[group.type];
  const [voter, ...voters] = group.members.filter(({ votes, holdsData }) => votes && !holdsData);
  if (!tiers || !voter) return [buildStoreWorkload(group, notes)];
  const [first, ...others] = group.members.filter(({ votes, holdsData }) => holdsData || !votes);
  const electing = [voter, ...voters, ...group.members.filter(({ votes, holdsData }) => votes && holdsData)] as const;
  const name = first ? voter.workload.name : group.name;
  const electors = buildStoreWorkload({ ...group, name, type: tiers[1], members: electing }, notes);
  if (!first) return [electors];
  const data = buildStoreWorkload({ ...group, type: tiers[0], members: [first, ...others] }, notes);
  return [
    { ...data, dependsOn: [{ name, at: voter.workload.at, basis: { kind: "member" }, origin: "elects its leaders" }] },
    { ...electors, store: { ...electors.store!, members: [voter, ...voters].map(({ workload }) => workload) } },
  ];
}

function countPods(members: readonly StoreMember[]): Count | undefined {
  const [first, second] = members.map(({ workload }) => workload.replicas);
  if (!first || !second) return first;
  const value = sumBy(members, ({ workload }) => workload.replicas.value);
  return { value, origin: `the pods of ${members.length} workloads`, at: first.at };
}

/** Returns the members whose pods are the nodes of the model. */
function listCountedMembers({ type, members }: StoreGroup): readonly StoreMember[] {
  const isElection = type === "elasticsearch" || type === "kafkaControllers";
  const counted = members.filter(({ holdsData, votes }) => (isElection ? votes : holdsData || type === "mongodb"));
  return counted.length > 0 ? counted : members;
}

function buildStoreWorkload(group: NamedStoreGroup, notes: ImportDiagnostics): ResolvedWorkload {
  const { name, type, members, operator } = group;
  const [{ workload, product, container, software }] = members;
  const counted = listCountedMembers(group);
  const pods = countPods(counted)!;
  const plain = PRODUCT_LABELS[product] ?? software.name;
  const label = (type ? CLUSTER_TYPES[type].label : plain).replace(
    plain,
    () => FORK_LABELS.get(software.name) ?? plain,
  );
  const { details = [], replicas = pods, ...model } = modelStore(group, label, pods, notes);
  const where =
    counted.length > 1 ? `${counted.length} Kubernetes workloads` : `a Kubernetes ${workload.manifest.kind}`;
  // The summary of a service ends in its node count.
  const count = model.cluster?.fields.nodes === pods ? "" : ` with ${formatCountWithNoun(pods.value, "pod")}`;
  const summary = `${label} ${operator ? `(${operator})` : `in ${where}`}${count}`;
  // A budget still allows the same number of evictions.
  const added = replicas.value - workload.replicas.value;
  return {
    ...workload,
    name,
    container,
    software: { ...software, hasData: true },
    replicas,
    budgets: workload.budgets.map((budget) => ({ ...budget, value: Math.max(0, budget.value + added) })),
    store: {
      ...model,
      summary: [summary, ...details].join(", "),
      engine: product === "other" ? software.name : (ENGINES[product] ?? product),
      members: members.map((member) => member.workload),
      unreadSettings: model.cluster ? listUnreadCopySettings(group) : model.unreadSettings,
    },
  };
}

/** Lists the settings that may leave data or votes on one pod, although the model has them on several. */
function listUnreadCopySettings({ type, members }: StoreGroup): UnreadSetting[] {
  const requireSetting = (key: string, wanted: RegExp, risk: string) =>
    members.some(({ config }) => wanted.test(findSetting(config, key)?.text ?? ""))
      ? []
      : [{ key, at: members[0].workload.at, risk }];
  if (type === "kafka")
    return requireSetting("default.replication.factor", /^\d+$/, "is not set, so a topic may have one replica");
  if (type === "rabbitmq")
    return requireSetting(
      "default_queue_type",
      /^quorum$/,
      "is not quorum, so a classic queue may go down with its pod",
    );
  return members
    .flatMap(({ config }) => findSetting(config, "node.roles") ?? [])
    .filter(({ text }) => /voting_only|data_/.test(text!));
}

const ENGINES: Partial<Record<DataProduct, string>> = { patroni: "postgres", repmgr: "postgres", galera: "mysql" };

interface StoreModel extends Pick<DataStore, "cluster" | "need" | "findings" | "waivedCodes" | "unreadSettings"> {
  readonly details?: readonly string[];
  /** The pods to model, if not all. */
  readonly replicas?: Count;
}

const ONE_POD_CODES: readonly RuleCode[] = [
  "single-replica",
  "not-spread",
  "rule-selects-nothing",
  "no-budget",
  "one-zone",
];

function modelStore(group: NamedStoreGroup, label: string, pods: Count, notes: ImportDiagnostics): StoreModel {
  const { name, type, members } = group;
  const { at } = members[0].workload;
  if (!type) return pods.value === 1 ? { findings: [] } : modelUnclusteredPods(group, label, pods);
  const config = mergeConfigs(members.toReversed().map((member) => member.config));
  if (pods.value === 1) return modelSinglePod(group, type, { name, at, pods, config });
  if (type === "redisCluster" && pods.value < MIN_REPLICATED_REDIS_CLUSTER) return modelBareShards(name, pods, at);
  const voting = members.filter(({ votes }) => votes);
  const sentinels = members.every(({ votes, holdsData }) => votes && holdsData) ? undefined : countPods(voting);
  const controllers = type === "kafka" ? countPods(voting) : undefined;
  const facts = { name, at, pods, config, sentinels, controllers };
  const { details, findings, ...cluster } = buildCluster(type, facts, notes);
  const quorumFindings = controllers
    ? checkVoterCount(controllers.value, controllers.at ?? at, `The KRaft quorum of ${name}`, "controller")
    : [];
  const all = [...findings, ...quorumFindings.map((finding) => ({ ...finding, effect: undefined }))];
  if (cluster.fields["platform.name"]) return { cluster, details, findings: all };
  return {
    details,
    need: { ...pods, origin: "it tolerates the loss of no pod" },
    findings: all.map((finding) => adaptFindingToPods(finding, type)),
    waivedCodes: ONE_POD_CODES,
  };
}

/** Models one pod as a pod, unless its writes wait for others. Ceph's pods are its monitors, which hold no copies. */
function modelSinglePod(group: NamedStoreGroup, type: ClusterTypeName, facts: ClusterFacts): StoreModel {
  const { design, fields } = buildCluster(type, facts, new ImportDiagnostics());
  return type !== "ceph" && !facts.pods.isAssumed && needsSeveralNodes({ fields })
    ? { cluster: { design, fields: { ...fields, "replication.mode": undefined } }, findings: [] }
    : { findings: [reportSinglePod(group, type, facts.pods, facts.at)] };
}

function reportSinglePod(
  { name, operator }: NamedStoreGroup,
  type: ClusterTypeName,
  pods: Count,
  at: SourceLocation,
): ConfigFinding {
  const more = type === "kafka" ? "replicate its topics three times" : !operator && "have the pods form one cluster";
  const change = `Set \`${pods.origin}: 3\`${more ? `, and ${more}` : ""}.`;
  return adaptFindingToPods(
    reportSingleInstance(
      { name, at: pods.at ?? at, unit: "pod" },
      { change, settings: [{ name: pods.origin, value: "3" }] },
      {},
    ),
    type,
  );
}

/** Three masters, which Redis Cluster needs, with one replica each. */
const MIN_REPLICATED_REDIS_CLUSTER = 6;

function modelBareShards(name: string, pods: Count, at: SourceLocation): StoreModel {
  const finding: ConfigFinding = createFinding("no-automatic-failover", {
    severity: "warning",
    at: pods.at ?? at,
    text: `Redis Cluster needs three masters, so with ${pods.value} pods some masters of ${name} have no replica. The cluster stops while one of these is down.`,
    change: `Run ${MIN_REPLICATED_REDIS_CLUSTER} pods, with one replica per master.`,
    effect: { metric: "downtime", fixed: { fields: { nodes: 2 } } },
  });
  return {
    need: { ...pods, origin: "every master is needed" },
    findings: [adaptFindingToPods(finding, "redisCluster")],
    waivedCodes: ONE_POD_CODES,
  };
}

const REPLICATION =
  /replicaof|slaveof|primary_conninfo|pg_basebackup|xtrabackup|change (master|replication source) to|^\w*REPLICATION_MODE=/i;

/** Models pods that form no cluster. They are as available as the one pod that takes the writes. */
function modelUnclusteredPods(group: NamedStoreGroup, label: string, pods: Count): StoreModel {
  const { name, members } = group;
  const [{ workload, product, config, isReplica }] = members;
  const at = (members.find((member) => member.isReplica)?.workload.replicas ?? pods).at ?? workload.at;
  const replicates = members.length > 1 || isReplica || findEvidence(config, REPLICATION) !== undefined;
  const finding = reportNoFailover({ name, product, label }, pods.value, at, replicates);
  if (finding)
    return {
      details: ["no automatic failover"],
      replicas: { value: 1, origin: replicates ? "only the primary takes writes" : "each pod has its own data", at },
      findings: [finding],
      waivedCodes: ONE_POD_CODES,
    };
  if (product === "minio" && pods.value >= MIN_DISTRIBUTED_MINIO)
    return {
      need: createAssumedValue(
        Math.max(majoritySize(pods.value), pods.value - MAX_DEFAULT_MINIO_PARITY),
        "MinIO's erasure sets need more than half of the pods to write, and survive the loss of at most four",
      ),
      findings: [],
    };
  const risk = "decides whether one of its pods can take over from another";
  return { findings: [], unreadSettings: [{ key: "replication", at: workload.at, risk }] };
}

const MIN_DISTRIBUTED_MINIO = 4;
const MAX_DEFAULT_MINIO_PARITY = 4;
