import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlTree } from "../../../../input/configFiles/yamlTreeEdits.js";
import { readRoles } from "../stateful/detectStore.js";
import { readEmbeddedFiles } from "../stateful/storeConfig.js";
import { bitnamiChart } from "./bitnami.js";
import {
  appendSuffixes,
  describeProxy,
  isTrue,
  listTexts,
  type OperatedPods,
  type Operator,
  readNestedSettings,
  readPods,
  reportNoBackups,
} from "./operator.js";
import { POSTGRES_OPERATORS } from "./postgres.js";
import { REDIS_OPERATORS } from "./redis.js";
import { rookGatewayOperator, rookOperator } from "./rook.js";
import { strimziOperator } from "./strimzi.js";

const getResources = (pod: YamlConfigNode): YamlConfigNode => (pod.get("containers").items[0] ?? pod).get("resources");
const getClaimClass = (templates: YamlConfigNode) => templates.items[0]?.get("spec", "storageClassName");

/** Source: api/v1beta1/rabbitmqcluster_types.go and internal/resource of rabbitmq/cluster-operator. */
const rabbitmq: Operator = {
  name: "cluster operator",
  kind: "rabbitmq.com/RabbitmqCluster",
  knownKeys: "replicas rabbitmq persistence override skipPostDeploySteps delayStartSeconds",
  read({ name, spec }) {
    const size = spec.get("persistence", "storage");
    const own = spec.get("rabbitmq", "additionalConfig");
    const { entries, files } = readEmbeddedFiles([own]);
    // The operator sets pause_minority, so a file that sets nothing else has nothing to report.
    const config = { entries, files: own.text?.includes("cluster_partition_handling") ? files : [] };
    const pods = readPods(spec, "replicas", {
      scheduling: [spec.get("override", "statefulSet", "spec", "template", "spec"), spec],
      storageClass: spec.get("persistence", "storageClassName"),
      ephemeral: /^0\D*$/.test(size.text ?? "") && size,
      config,
    });
    return [
      {
        product: "rabbitmq",
        type: "rabbitmq",
        pods: [pods],
        serviceNames: appendSuffixes(name, "", "-nodes"),
        secretNames: [`${name}-default-user`],
        nameLabel: "app.kubernetes.io/name",
        fixes: {
          "not-spread": "Add `affinity.podAntiAffinity` with `topologyKey: kubernetes.io/hostname`.",
          "data-not-kept": "Set `persistence.storage` to a size above 0.",
        },
      },
    ];
  },
};

/** Source: "Advanced Elasticsearch node scheduling" and "Pod disruption budget" in the ECK docs. */
const eck: Operator = {
  name: "ECK",
  kind: "elasticsearch.k8s.elastic.co/Elasticsearch",
  knownKeys: "nodeSets http transport secureSettings podDisruptionBudget remoteClusters",
  read: ({ name, spec }) => [
    {
      product: "elasticsearch",
      type: "elasticsearch",
      pods: spec.get("nodeSets").items.map((set, i) => {
        const pod = set.get("podTemplate", "spec");
        const config = readNestedSettings(set.get("config"));
        const data = pod.get("volumes").items.find((volume) => volume.get("name").text === "elasticsearch-data");
        return readPods(set, "count", {
          ...readRoles("elasticsearch", name, config),
          suffix: `-es-${set.get("name").text ?? i}`,
          scheduling: [pod],
          antiAffinity: !pod.get("affinity").exists && { isRequired: false },
          resources: getResources(pod),
          storageClass: getClaimClass(set.get("volumeClaimTemplates")),
          ephemeral: data?.get("emptyDir").exists && data,
          config,
        });
      }),
      serviceNames: appendSuffixes(name, "-es-http", "-es-internal-http", "-es-transport"),
      secretNames: appendSuffixes(name, "-es-elastic-user", "-es-http-certs-public"),
      fixes: {
        "not-spread": "Add `affinity.podAntiAffinity` to the `podTemplate`.",
        "data-not-kept": "Remove the `emptyDir` volume, so that ECK creates a claim.",
      },
    },
  ],
};

function readPerconaPods(node: YamlConfigNode): OperatedPods {
  const topologyKey = node.get("affinity", "antiAffinityTopologyKey").text;
  const volume = node.get("volumeSpec");
  const advanced = node.get("affinity", "advanced");
  return readPods(node, "size", {
    scheduling: [createYamlTree({ affinity: advanced }, node.at), node],
    antiAffinity: topologyKey !== "none" && !advanced.exists && { topologyKey, isRequired: true },
    storageClass: volume.get("persistentVolumeClaim", "storageClassName"),
    ephemeral: volume.get("emptyDir").exists && volume,
    config: readEmbeddedFiles([node.get("configuration")]),
  });
}

const PERCONA_FIXES = { "not-spread": "Set `affinity.antiAffinityTopologyKey: kubernetes.io/hostname`." };

/** Source of the Services: pkg/pxc/service.go of percona/percona-xtradb-cluster-operator. */
const perconaXtraDb: Operator = {
  name: "Percona operator",
  kind: "pxc.percona.com/PerconaXtraDBCluster",
  knownKeys: "pxc haproxy proxysql logcollector unsafeFlags allowUnsafeConfigurations",
  read: (object) => [
    {
      product: "mysql",
      type: "galera",
      pods: [readPerconaPods(object.spec.get("pxc"))],
      serviceNames: appendSuffixes(object.name, "-pxc", "-pxc-unready"),
      findings: [!object.spec.get("backup", "schedule").exists && reportNoBackups(object, "Add a `backup.schedule`.")],
      fixes: PERCONA_FIXES,
    },
    ...["HAProxy", "ProxySQL"].flatMap((title) => {
      const proxy = object.spec.get(title.toLowerCase());
      return isTrue(proxy.get("enabled"))
        ? { ...describeProxy(object, title, proxy, readPerconaPods(proxy)), fixes: PERCONA_FIXES }
        : [];
    }),
  ],
};

/** Source of the Services: pkg/psmdb/service.go of percona/percona-server-mongodb-operator. */
const perconaMongoDb: Operator = {
  name: "Percona operator",
  kind: "psmdb.percona.com/PerconaServerMongoDB",
  knownKeys: "replsets mongod roles logcollector unsafeFlags allowUnsafeConfigurations",
  read(object) {
    const [set, ...shards] = object.spec.get("replsets").items;
    if (!set || shards.length > 0) return [];
    const arbiters = isTrue(set.get("arbiter", "enabled"))
      ? [readPods(set.get("arbiter"), "size", { holdsData: false })]
      : [];
    return [
      {
        product: "mongodb",
        type: "mongodb",
        pods: [readPerconaPods(set), ...arbiters],
        serviceNames: appendSuffixes(object.name, `-${set.get("name").text}`, "-mongos"),
        findings: [!object.spec.get("backup", "tasks").exists && reportNoBackups(object, "Add `backup.tasks`.")],
        fixes: PERCONA_FIXES,
      },
    ];
  },
};

const mongoDbCommunity: Operator = {
  name: "MongoDB operator",
  kind: "mongodbcommunity.mongodb.com/MongoDBCommunity",
  knownKeys: "members arbiters type statefulSet prometheus agent",
  read({ name, spec }) {
    const pod = spec.get("statefulSet", "spec", "template", "spec");
    const members = readPods(spec, "members", {
      scheduling: [pod],
      resources: getResources(pod),
      storageClass: getClaimClass(spec.get("statefulSet", "spec", "volumeClaimTemplates")),
    });
    const users = spec.get("users").items;
    return [
      {
        product: "mongodb",
        type: "mongodb",
        pods: [members, readPods(spec, "arbiters", { defaultCount: 0, holdsData: false })],
        serviceNames: [`${name}-svc`],
        secretNames: users.map(
          (user) =>
            user.get("connectionStringSecretName").text ??
            `${name}-${user.get("db").text ?? "admin"}-${user.get("name").text}`,
        ),
        fixes: { "not-spread": "Add `topologySpreadConstraints` to `statefulSet.spec.template.spec`." },
      },
    ];
  },
};

/** No platform models the operator's own failover of asynchronous replicas. */
const mariadb: Operator = {
  name: "mariadb-operator",
  kind: "k8s.mariadb.com/MariaDB",
  knownKeys: "replicas galera username myCnf \\w*[cC]onnection podDisruptionBudget bootstrapFrom timeZone",
  read({ name, spec }) {
    if (isTrue(spec.get("replication", "enabled"))) return [];
    const pods = readPods(spec, "replicas", {
      antiAffinity: isTrue(spec.get("affinity", "antiAffinityEnabled")) && { isRequired: true },
      storageClass: spec.get("storage", "storageClassName"),
      ephemeral: isTrue(spec.get("storage", "ephemeral")) && spec.get("storage"),
    });
    return [
      {
        product: "mysql",
        type: isTrue(spec.get("galera", "enabled")) ? "galera" : undefined,
        pods: [pods],
        serviceNames: appendSuffixes(name, "", "-primary", "-secondary", "-internal"),
        secretNames: listTexts(...["connection", "primaryConnection"].map((key) => spec.get(key, "secretName"))),
        fixes: { "not-spread": "Set `affinity.antiAffinityEnabled: true`." },
      },
    ];
  },
};

const OPERATORS = [
  ...POSTGRES_OPERATORS,
  ...REDIS_OPERATORS,
  ...[strimziOperator, rabbitmq, eck, rookGatewayOperator, rookOperator, bitnamiChart],
  ...[perconaXtraDb, perconaMongoDb, mongoDbCommunity, mariadb],
];

/** The operators whose objects are modeled, by API group and kind. */
export const OPERATORS_BY_KIND: ReadonlyMap<string, Operator> = new Map(OPERATORS.map((item) => [item.kind, item]));
