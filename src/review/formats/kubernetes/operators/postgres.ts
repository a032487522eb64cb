import { firstExistingConfigNode, type YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlTree } from "../../../../input/configFiles/yamlTreeEdits.js";
import type { KubernetesManifest } from "../manifests.js";
import { listUnreadSections } from "../unreadSettings.js";
import {
  appendSuffixes,
  describeProxy,
  isFalse,
  isTrue,
  listTexts,
  type OperatedPods,
  type OperatedStore,
  type Operator,
  pickAffinity,
  pickKeys,
  readNestedSettings,
  readPods,
  reportNoBackups,
} from "./operator.js";

/** Source: api/v1/cluster_types.go and the replication docs of CloudNativePG. */
const cloudNativePg: Operator = {
  name: "CloudNativePG",
  kind: "postgresql.cnpg.io/Cluster",
  knownKeys: `instances postgresql bootstrap externalClusters managed tablespaces replicationSlots primaryLease
    \\w+Delay m(?:in|ax)SyncReplicas enablePDB enableSuperuserAccess superuserSecret postgres[UG]ID seccompProfile`,
  read(object, index) {
    const { name, namespace, spec } = object;
    const affinity = spec.get("affinity");
    const archives = spec
      .get("plugins")
      .items.some((plugin) => /barman|backrest|backup/.test(plugin.get("name").text ?? ""));
    const hasBackups =
      archives ||
      ["barmanObjectStore", "volumeSnapshot"].some((key) => spec.get("backup", key).exists) ||
      index.list("CronJob", namespace).some((job) => /backup|dump/.test(job.name)) ||
      index.list("ScheduledBackup", namespace).some((backup) => backup.spec.get("cluster", "name").text === name);
    const own = pickKeys(spec, { failoverDelay: "failoverDelay", maxSyncReplicas: "maxSyncReplicas" });
    return [
      {
        product: "postgres",
        type: "cloudNativePg",
        pods: [
          {
            count: spec.get("instances"),
            scheduling: [pickAffinity(affinity, "additionalPodAntiAffinity", "additionalPodAffinity"), affinity, spec],
            antiAffinity: !isFalse(affinity.get("enablePodAntiAffinity")) && {
              topologyKey: affinity.get("topologyKey").text,
              isRequired: affinity.get("podAntiAffinityType").text === "required",
            },
            resources: spec.get("resources"),
            storageClass: firstExistingConfigNode(
              spec.get("storage", "storageClass"),
              spec.get("storage", "pvcTemplate", "storageClassName"),
            ),
            config: readNestedSettings(
              own,
              spec.get("postgresql"),
              spec.get("probes", "readiness"),
              spec.get("primaryLease"),
            ),
          },
        ],
        serviceNames: appendSuffixes(name, "-rw", "-ro", "-r"),
        secretNames: [
          ...appendSuffixes(name, "-app", "-superuser"),
          ...listTexts(spec.get("bootstrap", "initdb", "secret", "name")),
        ],
        findings: [
          !hasBackups &&
            reportNoBackups(object, "Archive the WAL with the Barman Cloud plugin, and add a ScheduledBackup."),
        ],
        fixes: { "not-spread": "Remove `affinity.enablePodAntiAffinity: false`." },
      },
    ];
  },
};

const cloudNativePgPooler: Operator = {
  name: "PgBouncer",
  kind: "postgresql.cnpg.io/Pooler",
  knownKeys: "cluster instances type pgbouncer template deploymentStrategy",
  read({ name, namespace, spec }, index) {
    const pod = spec.get("template", "spec");
    const cluster = spec.get("cluster", "name");
    const resources = pod.get("containers").items[0]?.get("resources") ?? pod.get("resources");
    return [
      {
        pods: [{ count: spec.get("instances"), scheduling: [pod], resources }],
        serviceNames: [name],
        needs: { object: index.find("Cluster", cluster.text, namespace), by: cluster },
        fixes: { "not-spread": "Add `topologySpreadConstraints` to `template.spec`." },
      },
    ];
  },
};

const ZALANDO_FIXES = { "not-spread": "Set `enable_pod_antiaffinity: true` in the operator's configuration." };

const ZALANDO_CONFIGURATION_KEYS = `m(?:in|ax)_instances kubernetes connection_pooler patroni aws_or_gcp load_balancer
  teams_api debug workers crd_categories \\w+_period enable_\\w+ kubernetes_use_configmaps set_memory_request_to_limit`;

/** Source: the manifest and parameter references, and `getNumberOfInstances`, of zalando/postgres-operator. */
const zalando: Operator = {
  name: "Zalando operator",
  kind: "acid.zalan.do/postgresql",
  knownKeys: `numberOfInstances teamId postgresql patroni nodeAffinity (?:enableC|c)onnectionPooler clone streams
    enable\\w+LoadBalancer allowedSourceRanges podPriorityClassName spilo\\w+`,
  read(object, index) {
    const { name, spec } = object;
    const settings = index.list("OperatorConfiguration")[0]?.tree.get("configuration");
    const legacy = index.find("ConfigMap", "postgres-operator")?.tree.get("data");
    const getParameter = (...path: string[]) => settings?.get(...path) ?? (legacy ?? spec).get(path.at(-1)!);
    const instances = spec.get("numberOfInstances");
    const limit = getParameter("max_instances");
    const hasBackups =
      isTrue(spec.get("enableLogicalBackup")) ||
      spec.get("env").items.some((variable) => /WAL|BACKUP/.test(variable.get("name").text ?? "")) ||
      ["wal_s3_bucket", "wal_gs_bucket", "wal_az_storage_account"].some((key) => getParameter("aws_or_gcp", key).text);
    const noBackups = reportNoBackups(
      object,
      "Configure WAL archiving in the operator, or set `enableLogicalBackup: true`.",
    );
    const users = ["postgres", ...spec.get("users").entries.map(({ key }) => key.replaceAll("_", "-"))];
    const antiAffinity = isTrue(getParameter("kubernetes", "enable_pod_antiaffinity")) && {
      topologyKey: getParameter("kubernetes", "pod_antiaffinity_topology_key").text,
      isRequired: !isTrue(getParameter("kubernetes", "pod_antiaffinity_preferred_during_scheduling")),
    };
    const poolers = readZalandoPooler(
      object,
      antiAffinity,
      getParameter("connection_pooler", "connection_pooler_number_of_instances"),
    );
    return [
      {
        product: "postgres",
        type: "patroni",
        pods: [
          {
            count: /^\d+$/.test(limit.text ?? "") && Number(limit.text) < Number(instances.text) ? limit : instances,
            scheduling: [pickAffinity(spec), spec],
            antiAffinity,
            resources: spec.get("resources"),
            storageClass: spec.get("volume", "storageClass"),
            config: readNestedSettings(spec.get("patroni")),
          },
        ],
        serviceNames: appendSuffixes(name, "", "-repl", "-pooler-repl", ...(poolers[0] ? [] : ["-pooler"])),
        secretNames: users.map((user) => `${user}.${name}.credentials.postgresql.acid.zalan.do`),
        // The operator's own configuration may archive every cluster, and is often kept elsewhere.
        findings: [!hasBackups && { ...noBackups, severity: "note" }],
        unreadSettings: settings && listUnreadSections(settings, ZALANDO_CONFIGURATION_KEYS),
        fixes: ZALANDO_FIXES,
      },
      ...poolers,
    ];
  },
};

/**
 * Reads the pooler in front of the primary. A `connectionPooler` section turns it on unless `enableConnectionPooler` is
 * false. Source: pkg/cluster/connection_pooler.go of zalando/postgres-operator.
 */
function readZalandoPooler(
  object: KubernetesManifest,
  antiAffinity: NonNullable<OperatedPods["antiAffinity"]>,
  defaultCount: YamlConfigNode,
): OperatedStore[] {
  const enabled = object.spec.get("enableConnectionPooler");
  const pooler = object.spec.get("connectionPooler");
  if (!(enabled.exists ? isTrue(enabled) : pooler.exists)) return [];
  const own = pooler.get("numberOfInstances").withKey("connectionPooler.numberOfInstances");
  return [
    {
      suffix: "-pooler",
      title: "PgBouncer",
      pods: [
        {
          count: firstExistingConfigNode(own, defaultCount),
          defaultCount: 2,
          scheduling: [pickAffinity(object.spec), object.spec],
          antiAffinity,
          resources: pooler.get("resources"),
        },
      ],
      serviceNames: [`${object.name}-pooler`],
      needs: { object, by: firstExistingConfigNode(enabled, pooler) },
      fixes: ZALANDO_FIXES,
    },
  ];
}

/** What PGO adds to the constraints of each instance set, which also spreads the instances over zones. */
const PGO_SPREAD = ["kubernetes.io/hostname", "topology.kubernetes.io/zone"].map((topologyKey) => ({
  maxSkew: "1",
  topologyKey,
  whenUnsatisfiable: "ScheduleAnyway",
}));

/**
 * Reads the objects of Crunchy Data's PGO, and of Percona's operator, which derives from it. Source: internal/naming,
 * postgrescluster/topology.go and the defaults of PGBouncerPodSpec in CrunchyData/postgres-operator.
 */
function readPgo(object: KubernetesManifest): OperatedStore[] {
  const { name, spec } = object;
  const users = [name, ...spec.get("users").items.flatMap((user) => listTexts(user.get("name")))];
  const spread = isTrue(spec.get("disableDefaultPodScheduling")) ? [] : PGO_SPREAD;
  const readSet = (set: YamlConfigNode, rest?: Partial<OperatedPods>) => {
    const topologySpreadConstraints = [...set.get("topologySpreadConstraints").items, ...spread];
    return readPods(set, "replicas", {
      scheduling: [createYamlTree({ topologySpreadConstraints }, set.at), set],
      ...rest,
    });
  };
  const pooler = spec.get("proxy", "pgBouncer");
  return [
    {
      product: "postgres",
      type: "patroni",
      pods: spec.get("instances").items.map((set, i) =>
        readSet(set, {
          suffix: `-${i + 1}`,
          storageClass: set.get("dataVolumeClaimSpec", "storageClassName"),
          config: readNestedSettings(
            spec.get("patroni", "dynamicConfiguration"),
            pickKeys(spec.get("patroni"), { ttl: "leaderLeaseDurationSeconds", loop_wait: "syncPeriodSeconds" }),
          ),
        }),
      ),
      serviceNames: appendSuffixes(name, "-primary", "-ha", "-replicas"),
      secretNames: users.map((user) => `${name}-pguser-${user}`),
    },
    ...(pooler.exists ? [describeProxy(object, "PgBouncer", pooler, readSet(pooler))] : []),
  ];
}

const PGO_KEYS =
  "instances patroni proxy dataSource disableDefaultPodScheduling openshift expose\\w* extensions authentication";

export const POSTGRES_OPERATORS: readonly Operator[] = [
  cloudNativePg,
  cloudNativePgPooler,
  zalando,
  {
    name: "Crunchy operator",
    kind: "postgres-operator.crunchydata.com/PostgresCluster",
    knownKeys: PGO_KEYS,
    read: readPgo,
  },
  { name: "Percona operator", kind: "pgv2.percona.com/PerconaPGCluster", knownKeys: PGO_KEYS, read: readPgo },
];
