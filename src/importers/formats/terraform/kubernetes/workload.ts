import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import type { ImportEvidence } from "../../../model/evidence.js";
import type { ConfigFinding } from "../../../model/importedService.js";
import { getAttribute, listKnownNames, readNodeCount } from "../attributes.js";
import type { TerraformMachineGroup } from "../machineGroup.js";
import type { TerraformResource } from "../parseResources.js";

export interface WorkloadRoute extends Pick<ImportEvidence, "at" | "origin"> {
  /** Set if a controller creates an Application Load Balancer for it. */
  readonly isAlb?: boolean;
}

/** Pods that Terraform creates, with a Helm release or with the Kubernetes provider. */
export interface DeclaredWorkload {
  readonly source: TerraformResource;
  /** Its key in the chart's values, if the release has several workloads. */
  readonly section?: string | undefined;
  /** What it is: "a Helm release". */
  readonly label: string;
  /** The chart's values or the pod's settings. */
  readonly settings: YamlConfigNode;
  /** Absent if only the chart knows it. */
  readonly replicas?: YamlConfigNode | undefined;
  /** What to write to get a second pod. */
  readonly fix?: string;
  /** The product, if it stores data. */
  readonly store?: string | undefined;
  /** The names of its Kubernetes Services. */
  readonly hosts?: readonly string[];
  /** The Ingress or Service through which users reach it. */
  readonly route?: WorkloadRoute | undefined;
}

/** The resource types that stand for workloads. Only those on a cluster that is in the files have a figure. */
export const MODELED_WORKLOAD = "cluster_workload";
export const UNMODELED_WORKLOAD = "kubernetes_workload";

export const isWorkload = ({ type }: TerraformResource): boolean =>
  type === MODELED_WORKLOAD || type === UNMODELED_WORKLOAD;

/** Reads the pods of a Helm release or of the Kubernetes provider, which fail and are replaced as ECS tasks are. */
export const readPods = ({ values }: TerraformResource): TerraformMachineGroup => ({
  label: values.get("labels", "platform").text!,
  role: "containers",
  nodes: readNodeCount(values.get("replicas")),
  zones: listKnownNames(values.get("labels", "zones")),
  managed: { zonal: values.get("labels", "managed").text!, unit: "pod" },
  isReplaced: true,
  assumed: ["pods that Terraform creates are spread over the zones, and fail as often as other managed containers"],
  fix: values.get("labels", "fix").text!,
  spreadFix: "Give the cluster subnets in two or three zones.",
});

/** Reports a workload without a figure that has only one pod. */
export function checkSinglePod({ values }: TerraformResource, name: string): ConfigFinding[] {
  const [{ text, at }, fix] = [values.get("replicas"), values.get("labels", "fix").text];
  if (text !== "1" || !fix) return [];
  const holdsData = values.get("labels", "store").exists;
  return [
    {
      code: holdsData ? "no-standby" : "single-replica",
      severity: "warning",
      at,
      text: `${name} runs a single pod. Whenever that fails, the service is down until a replacement has started.`,
      change: holdsData ? "Add a standby with replication and automatic failover, or use a managed service." : fix,
    },
  ];
}

/** Returns the namespace of a Helm release or of an object of the Kubernetes provider. */
export const getNamespace = ({ type, values }: TerraformResource): string =>
  (type === "helm_release" ? values.get("namespace") : getAttribute(values, "metadata", "namespace")).text ?? "default";
