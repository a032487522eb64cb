/** Bitnami's charts of data stores, read from their values. Source: bitnami/NAME/values.yaml of bitnami/charts. */

import { firstExistingConfigNode, type YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlTree } from "../../../../input/configFiles/yamlTreeEdits.js";
import { classifyContainerImage } from "../../../catalog/classifyContainerImage.js";
import {
  isFalse,
  isTrue,
  listTexts,
  type OperatedPods,
  type OperatedStore,
  type Operator,
  readNestedSettings,
  readPods,
} from "./operator.js";

export const isKnownBitnamiChart = (chart: string): boolean =>
  /^(postgresql|mysql|mariadb|mongodb|redis|valkey|rabbitmq)$/.test(chart);

function readGroup(node: YamlConfigNode, rest: Partial<OperatedPods> = {}): OperatedPods {
  const preset = node.get("podAntiAffinityPreset").text ?? "soft";
  return readPods(node, "replicaCount", {
    antiAffinity: preset !== "" && node.get("affinity").entries.length === 0 && { isRequired: preset === "hard" },
    storageClass: node.get("persistence", "storageClass"),
    ephemeral: isFalse(node.get("persistence", "enabled")) && node.get("persistence", "enabled"),
    ...rest,
  });
}

function readTopology(chart: string, values: YamlConfigNode): Pick<OperatedStore, "type" | "pods"> {
  const isRedis = /redis|valkey/.test(chart);
  const architecture = values.get("architecture");
  const isReplicated = (architecture.text ?? (isRedis ? "replication" : "standalone")) !== "standalone";
  // These charts have no setting for the number of primaries.
  const one = { count: createYamlTree(undefined, architecture.at, "replicaCount") };
  if (chart === "rabbitmq") return { type: "rabbitmq", pods: [readGroup(values)] };
  if (chart === "mongodb") {
    const arbiters = isFalse(values.get("arbiter", "enabled"))
      ? []
      : [readGroup(values.get("arbiter"), { holdsData: false })];
    return isReplicated
      ? { type: "mongodb", pods: [readGroup(values, { defaultCount: 2 }), ...arbiters] }
      : { pods: [readGroup(values, one)] };
  }
  const replicas = values.get(isRedis ? "replica" : chart === "postgresql" ? "readReplicas" : "secondary");
  const defaultCount = isRedis ? 3 : 1;
  if (isRedis && isReplicated && isTrue(values.get("sentinel", "enabled"))) {
    const defaults = createYamlTree({ quorum: "2", downAfterMilliseconds: "60000" }, values.get("sentinel").at);
    const config = readNestedSettings(defaults, values.get("sentinel"));
    return { type: "sentinel", pods: [readGroup(replicas, { defaultCount, votes: true, config })] };
  }
  const primary = readGroup(firstExistingConfigNode(values.get("primary"), values.get("master")), one);
  return {
    pods: [
      primary,
      ...(isReplicated ? [readGroup(replicas, { defaultCount, isReplica: true, suffix: "-replicas" })] : []),
    ],
  };
}

const SENTINEL_FIX =
  "Set `architecture: replication` and `sentinel.enabled: true`, and have the clients ask Sentinel for the master.";

/** Reads the object that `expandKnownCharts` puts in the place of a release. */
export const bitnamiChart: Operator = {
  name: "Bitnami chart",
  kind: "charts.bitnami.com/Chart",
  read({ spec }) {
    const chart = spec.get("chart").text ?? "";
    const { product } = classifyContainerImage(chart);
    if (!product) return [];
    const serviceNames = listTexts(...spec.get("serviceNames").items);
    return [
      {
        product,
        ...readTopology(chart, spec.get("values")),
        serviceNames,
        secretNames: serviceNames.slice(0, 1),
        fixes: {
          ...(product === "redis" && { "single-replica": SENTINEL_FIX, "no-automatic-failover": SENTINEL_FIX }),
          ...(product === "mongodb" && { "single-replica": "Set `architecture: replicaset` and `replicaCount: 3`." }),
          "data-not-kept": "Set `persistence.enabled: true`.",
          "not-spread": "Set `podAntiAffinityPreset: hard`.",
        },
      },
    ];
  },
};
