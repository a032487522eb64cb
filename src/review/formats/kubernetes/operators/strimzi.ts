import { firstExistingConfigNode, type YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlTree } from "../../../../input/configFiles/yamlTreeEdits.js";
import { flattenAndDropFalsy } from "../../../../input/format/wordingHelpers.js";
import type { ConfigFinding } from "../../../model/importedService.js";
import { formatDistinctNames } from "../../../model/listHelpers.js";
import { createFinding } from "../../../rules/findings.js";
import type { KubernetesManifest } from "../manifests.js";
import {
  appendSuffixes,
  listTexts,
  type OperatedPods,
  type OperatedStore,
  type Operator,
  pickKeys,
  readNestedSettings,
} from "./operator.js";

const FIXES = {
  "not-spread": "Add `topologySpreadConstraints` to `template.pod`.",
  "data-not-kept": "Use storage of `type: persistent-claim`.",
};

/** Reads the pods of a node pool or of a section of a Kafka object. A pool inherits what it does not set. */
function readKafkaPods(own: YamlConfigNode, inherited = own): OperatedPods {
  const get = (...path: string[]) => firstExistingConfigNode(own.get(...path), inherited.get(...path));
  const volume = own.get("storage", "volumes").items[0] ?? own.get("storage");
  return {
    count: own.get("replicas"),
    scheduling: [get("template", "pod")],
    resources: get("resources"),
    storageClass: volume.get("class"),
    ephemeral: volume.get("type").text === "ephemeral" && volume.get("type"),
  };
}

/** Source: the examples and KafkaResources.java of strimzi/strimzi-kafka-operator. */
export const strimziOperator: Operator = {
  name: "Strimzi",
  kind: "kafka.strimzi.io/Kafka",
  knownKeys: "kafka zookeeper entityOperator cruiseControl clusterCa clientsCa",
  read({ name, namespace, spec }, index) {
    const listOwn = (kind: string) =>
      index
        .list(kind, namespace)
        .filter(({ metadata }) => metadata.get("labels", "strimzi.io/cluster").text === name)
        .sort((a, b) => (a.name < b.name ? -1 : 1));
    const kafka = spec.get("kafka");
    const zookeeper = spec.get("zookeeper");
    const pools = listOwn("KafkaNodePool");
    const topics = listOwn("KafkaTopic");
    const usesZooKeeper = zookeeper.exists && !pools.some((pool) => hasRole(pool, "controller"));
    const mode = createYamlTree(usesZooKeeper ? { "zookeeper.connect": name } : {}, zookeeper.at);
    const version = pickKeys(kafka, { "inter.broker.protocol.version": "version" });
    const [single] = listUnreplicatedTopics(topics);
    // The model has one replication factor, which is that of the weakest topic.
    const weakest = createYamlTree(
      single ? { "default.replication.factor": "1", "min.insync.replicas": "1" } : {},
      single?.spec.get("replicas").at ?? kafka.at,
    );
    const rack = pickKeys(kafka.get("rack"), { "broker.rack": "topologyKey" });
    const config = readNestedSettings(version, rack, kafka.get("config"), mode, weakest);
    if (pools.length === 0 && !kafka.get("replicas").exists) return [];
    const pooled = pools.map((pool) => ({
      ...readKafkaPods(pool.spec, kafka),
      suffix: `-${pool.name}`,
      holdsData: hasRole(pool, "broker"),
      votes: hasRole(pool, "controller"),
      config,
    }));
    const listeners = kafka.get("listeners").items.flatMap((listener) => listTexts(listener.get("name")));
    return flattenAndDropFalsy<OperatedStore>(
      {
        product: "kafka",
        type: "kafka",
        pods: pooled.length > 0 ? pooled : [{ ...readKafkaPods(kafka), config }],
        serviceNames: [
          ...appendSuffixes(name, "-kafka-bootstrap", "-kafka-brokers"),
          ...listeners.map((listener) => `${name}-kafka-${listener}-bootstrap`),
        ],
        secretNames: [`${name}-cluster-ca-cert`, ...listOwn("KafkaUser").map((user) => user.name)],
        parts: [...pools, ...topics],
        needs: usesZooKeeper ? { suffix: "-zookeeper", by: zookeeper } : undefined,
        findings: [checkTopics(topics)],
        // The model has the cluster's minimum. A topic that needs all its replicas stops with any one of them.
        unreadSettings: topics.flatMap(({ spec: topic }) => {
          const minimum = topic.get("config", "min.insync.replicas");
          return Number(minimum.text) >= Math.max(2, Number(topic.get("replicas").text)) ? minimum : [];
        }),
        fixes: FIXES,
      },
      usesZooKeeper && {
        suffix: "-zookeeper",
        product: "zookeeper",
        type: "zookeeper",
        pods: [{ ...readKafkaPods(zookeeper), config: readNestedSettings(zookeeper.get("config")) }],
        serviceNames: [`${name}-zookeeper-client`],
        fixes: FIXES,
      },
    );
  },
};

const hasRole = ({ spec }: KubernetesManifest, role: string): boolean =>
  listTexts(...spec.get("roles").items).includes(role);

const listUnreplicatedTopics = (topics: readonly KubernetesManifest[]): KubernetesManifest[] =>
  topics.filter(({ spec }) => spec.get("replicas").text === "1");

function checkTopics(topics: readonly KubernetesManifest[]): ConfigFinding | undefined {
  const single = listUnreplicatedTopics(topics);
  return (
    single[0] &&
    createFinding("unreplicated-topics", {
      severity: "warning",
      at: single[0].spec.get("replicas").at,
      text: `The partitions of ${formatDistinctNames(single.map(({ name }) => name))} have one replica, so they are unavailable whenever their broker is down.`,
      change: "Set `replicas: 3`, on a cluster of at least three brokers.",
    })
  );
}
