/** The fields that Kustomize's transformers change, from its `api/internal/konfig/builtinpluginconsts`. */

import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";

/** A field of the objects of one kind, or of all objects. A list on its path stands for each item. */
export interface FieldSpec {
  readonly kind: string | undefined;
  readonly path: readonly string[];
  /** Whether it is added if it is missing. */
  readonly create: boolean;
}

/** No field of a real object is deeper. */
export const MAX_FIELD_DEPTH = 50;

/** Splits a path at slashes that are not escaped. */
const splitPath = (path: string): string[] =>
  path.split(/(?<!\\)\//, MAX_FIELD_DEPTH).flatMap((key) => key.replaceAll("\\/", "/").replace(/\[\]$/, "") || []);

export const parseFieldSpecs = (list: YamlConfigNode): FieldSpec[] =>
  list.items
    .map((spec) => ({
      kind: spec.get("kind").text,
      path: splitPath(spec.get("path").text ?? ""),
      create: spec.get("create").text === "true",
    }))
    .filter(({ path }) => path.length > 0);

const define = (kinds: readonly (string | undefined)[], paths: readonly string[], create = false): FieldSpec[] =>
  kinds.flatMap((kind) => paths.map((path) => ({ kind, path: splitPath(path), create })));

const CONTROLLERS = ["Deployment", "ReplicaSet", "DaemonSet", "StatefulSet"];

/** The fields that hold an object's own labels or annotations, and those of its templates. */
export const listMetadataFields = (key: string, includeTemplates: boolean): FieldSpec[] => [
  ...define([undefined], [`metadata/${key}`], true),
  ...(includeTemplates
    ? [
        ...define([...CONTROLLERS, "ReplicationController", "Job"], [`spec/template/metadata/${key}`], true),
        ...define(
          ["CronJob"],
          [`spec/jobTemplate/metadata/${key}`, `spec/jobTemplate/spec/template/metadata/${key}`],
          true,
        ),
      ]
    : []),
];

const AFFINITY_TERMS = ["podAffinity", "podAntiAffinity"].flatMap((rule) => [
  `affinity/${rule}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm`,
  `affinity/${rule}/requiredDuringSchedulingIgnoredDuringExecution`,
]);

export const SELECTOR_FIELDS: readonly FieldSpec[] = [
  ...define(["Service", "ReplicationController"], ["spec/selector"], true),
  ...define(CONTROLLERS, ["spec/selector/matchLabels"], true),
  ...define(["Job", "PodDisruptionBudget"], ["spec/selector/matchLabels"]),
  ...define(
    ["Deployment", "StatefulSet"],
    [...AFFINITY_TERMS, "topologySpreadConstraints"].map(
      (term) => `spec/template/spec/${term}/labelSelector/matchLabels`,
    ),
  ),
  ...define(
    ["NetworkPolicy"],
    ["spec", "spec/ingress/from", "spec/egress/to"].map((peer) => `${peer}/podSelector/matchLabels`),
  ),
  ...define(["StatefulSet"], ["spec/volumeClaimTemplates/metadata/labels"]),
];

export const REPLICA_KINDS = new Set(["Deployment", "ReplicaSet", "StatefulSet", "ReplicationController"]);

/** The built-in kinds that have no namespace. */
export const CLUSTER_SCOPED_KINDS = new Set([
  ...["Namespace", "Node", "PersistentVolume", "StorageClass", "PriorityClass", "IngressClass", "RuntimeClass"],
  ...["ClusterRole", "ClusterRoleBinding", "APIService", "CSIDriver", "PodSecurityPolicy"],
  ...["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"],
]);

/** Defines fields of a pod's spec, for every kind that has one. */
const defineInPods = (paths: readonly string[]): FieldSpec[] => {
  const below = (spec: string): string[] => paths.map((path) => `${spec}/${path}`);
  return [
    ...define(["Pod"], below("spec")),
    ...define([...CONTROLLERS, "Job"], below("spec/template/spec")),
    ...define(["CronJob"], below("spec/jobTemplate/spec/template/spec")),
  ];
};

const inContainers = (...paths: readonly string[]): string[] =>
  paths.flatMap((path) => [`containers/${path}`, `initContainers/${path}`]);

/** The fields in which `$(NAME)` is replaced by one of `vars`. */
export const VARIABLE_FIELDS: readonly FieldSpec[] = defineInPods(inContainers("env/value", "args", "command"));

/** The fields that name another object, by its kind. Those of access control and webhooks do not affect availability. */
export const NAME_REFERENCE_FIELDS: readonly (readonly [kind: string, fields: readonly FieldSpec[]])[] = [
  ...[...REPLICA_KINDS].map(
    (kind) => [kind, define(["HorizontalPodAutoscaler"], ["spec/scaleTargetRef/name"])] as const,
  ),
  [
    "ConfigMap",
    defineInPods([
      ...inContainers("env/valueFrom/configMapKeyRef/name", "envFrom/configMapRef/name"),
      "volumes/configMap/name",
      "volumes/projected/sources/configMap/name",
    ]),
  ],
  [
    "Secret",
    [
      ...defineInPods([
        ...inContainers("env/valueFrom/secretKeyRef/name", "envFrom/secretRef/name"),
        "volumes/secret/secretName",
        "volumes/projected/sources/secret/name",
        "imagePullSecrets/name",
      ]),
      ...define(["Ingress"], ["spec/tls/secretName"]),
    ],
  ],
  [
    "Service",
    [
      ...define(["StatefulSet"], ["spec/serviceName"]),
      ...define(["Ingress"], ["spec/rules/http/paths/backend/service/name", "spec/defaultBackend/service/name"]),
      ...define(["Ingress"], ["spec/rules/http/paths/backend/serviceName", "spec/backend/serviceName"]),
    ],
  ],
  ["ServiceAccount", defineInPods(["serviceAccountName"])],
  ["PriorityClass", defineInPods(["priorityClassName"])],
  ["PersistentVolumeClaim", defineInPods(["volumes/persistentVolumeClaim/claimName"])],
  ["PersistentVolume", define(["PersistentVolumeClaim"], ["spec/volumeName"])],
  [
    "StorageClass",
    [
      ...define(["PersistentVolume", "PersistentVolumeClaim"], ["spec/storageClassName"]),
      ...define(["StatefulSet"], ["spec/volumeClaimTemplates/spec/storageClassName"]),
    ],
  ],
];

/** Stands in for the configuration that Argo Rollouts publishes, which is not fetched. */
export const ROLLOUT_CONFIGURATION = `nameReference:
- {kind: Deployment, fieldSpecs: [{kind: Rollout, path: spec/workloadRef/name}]}
- {kind: Rollout, fieldSpecs: [{kind: HorizontalPodAutoscaler, path: spec/scaleTargetRef/name}]}`;
