import { firstExistingConfigNode, type YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlTree } from "../../../../input/configFiles/yamlTreeEdits.js";
import { ImportDiagnostics } from "../../../model/configValueReader.js";
import { createAssumedValue, type ImportedValueWithOrigin } from "../../../model/importedService.js";
import type { KubernetesManifest, ManifestIndex } from "../manifests.js";
import { HOSTNAME_LABEL_KEY } from "../nodes.js";
import { PREFERRED, REQUIRED } from "../schedulingRules.js";
import { type KubernetesWorkload, parseKubernetesWorkloads } from "../workloads.js";
import type { OperatedPods, OperatedStore } from "./operator.js";

/** The scheduling keys that go into the pod as they are. */
const COPIED_KEYS = [
  ...["nodeName", "nodeSelector", "tolerations", "priorityClassName", "schedulerName", "runtimeClassName"],
  ...["schedulingGates", "resourceClaims", "podAffinityPreset"],
];

function parsePodCount({ count, defaultCount = 1 }: OperatedPods): ImportedValueWithOrigin<number> {
  if (count.text === undefined) return { value: defaultCount, origin: count.key, at: count.at };
  const assumed = createAssumedValue(3, `3 pods, because the files do not give ${count.key} as a number`);
  return new ImportDiagnostics().parseCount(count) ?? assumed;
}

/** Builds the workload that an operator creates for a set of pods: a StatefulSet, or a Deployment for a proxy. */
export function buildOperatedWorkload(
  object: KubernetesManifest,
  { product, nameLabel, suffix = "" }: OperatedStore,
  pods: OperatedPods,
  index: ManifestIndex,
  notes: ImportDiagnostics,
): KubernetesWorkload {
  const { resources, storageClass, ephemeral } = pods;
  const replicas = parsePodCount(pods);
  const { at } = pods.count;
  const image = createYamlTree(product, (ephemeral || pods.count).at);
  const claim = { spec: { storageClassName: storageClass } };
  const template = {
    metadata: { labels: nameLabel ? { [nameLabel]: object.name } : {} },
    spec: { ...buildScheduling(pods), containers: [{ image, resources }] },
  };
  const spec = createYamlTree(
    { replicas: String(replicas.value), template, volumeClaimTemplates: product && !ephemeral ? [claim] : undefined },
    at,
  );
  const budgets = nameLabel ? index.list("PodDisruptionBudget", object.namespace) : [];
  // A proxy does not answer to the name of the store behind it. The object's status is not that of a StatefulSet.
  const id = product ? { kind: "StatefulSet" } : { kind: "Deployment", name: object.name + suffix };
  const manifest = { ...object, ...id, spec, status: spec.get("status") };
  return { ...parseKubernetesWorkloads([manifest, ...budgets], notes)[0]!, replicas };
}

/** Builds the scheduling keys of a pod. Its rules are taken to select the pods, whose labels the operator sets. */
export function buildScheduling({
  scheduling,
  antiAffinity,
  count,
}: Pick<OperatedPods, "scheduling" | "antiAffinity" | "count">) {
  const get = (key: string) => firstExistingConfigNode(count.get(key), ...scheduling.map((node) => node.get(key)));
  const selectOwn = (rule: YamlConfigNode) =>
    createYamlTree(
      { ...Object.fromEntries(rule.entries.map((entry) => [entry.key, entry])), labelSelector: {} },
      rule.at,
    );
  const rules = get("affinity").get("podAntiAffinity");
  const added = antiAffinity
    ? [createYamlTree({ topologyKey: antiAffinity.topologyKey ?? HOSTNAME_LABEL_KEY }, count.at)]
    : [];
  const isRequired = antiAffinity !== false && antiAffinity?.isRequired;
  const preferred = rules.get(PREFERRED).items.map((item) => item.get("podAffinityTerm"));
  return {
    ...Object.fromEntries(COPIED_KEYS.map((key) => [key, get(key)])),
    topologySpreadConstraints: get("topologySpreadConstraints").items.map(selectOwn),
    affinity: {
      nodeAffinity: get("affinity").get("nodeAffinity"),
      podAffinity: get("affinity").get("podAffinity"),
      podAntiAffinity: {
        [REQUIRED]: [...rules.get(REQUIRED).items, ...(isRequired ? added : [])].map(selectOwn),
        [PREFERRED]: [...preferred, ...(isRequired ? [] : added)].map((term) => ({ podAffinityTerm: selectOwn(term) })),
      },
    },
  };
}
