import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import type { ConfigFinding, ImportEvidence } from "../../shared/importedService.js";
import { getAttribute } from "../attributes.js";
import type { TerraformResource } from "../parseResources.js";

export interface WorkloadRoute extends ImportEvidence {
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

/** The resource types that stand for workloads. Only those on EKS have a figure. */
export const EKS_WORKLOAD = "aws_eks_workload";
export const UNMODELED_WORKLOAD = "kubernetes_workload";

export const isWorkload = ({ type }: TerraformResource): boolean =>
  type === EKS_WORKLOAD || type === UNMODELED_WORKLOAD;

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
