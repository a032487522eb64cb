import type {
  ConfigFinding,
  ImportedService,
  ImportedValueWithOrigin,
  UnreadSetting,
} from "../../../model/importedService.js";
import type { RuleCode } from "../../../model/rules.js";
import type { KubernetesWorkload } from "../workloads.js";

/** Pods that replicate data and fail over by themselves, long before Kubernetes replaces one. Each pod is a node. */
export type DataStoreCluster = Pick<ImportedService, "design" | "fields" | "timeoutPath">;

/** A database, cache or message broker that runs on Kubernetes. */
export interface DataStore {
  /** The software and how it is set up: "Redis with 3 sentinels, quorum 2". */
  readonly summary: string;
  readonly engine: string | undefined;
  /** Absent if no pod takes over from another. The pods are then modeled like any others with volumes. */
  readonly cluster?: DataStoreCluster | undefined;
  /** Without a cluster, the number of pods that must be up. */
  readonly need?: ImportedValueWithOrigin<number> | undefined;
  readonly findings: readonly ConfigFinding[];
  /** The settings of its software or operator that could reduce its redundancy, and that the model does not have. */
  readonly unreadSettings?: readonly UnreadSetting[] | undefined;
  /** The codes of the findings about workloads that do not apply, as when an operator creates the probes. */
  readonly waivedCodes?: readonly RuleCode[] | undefined;
  /** The fixes for findings about workloads, by code, where an operator's object has other keys than a pod. */
  readonly fixes?: Readonly<Record<string, string>> | undefined;
  /** The workloads that it consists of, such as a primary, its replicas and sentinels. Empty for an operator's object. */
  readonly members: readonly KubernetesWorkload[];
  /** For an operator's object, the sets of pods that it consists of. */
  readonly operatedPods?: readonly KubernetesWorkload[] | undefined;
  /** The Services that an operator creates for it, without the namespace. */
  readonly serviceNames?: readonly string[] | undefined;
  /** The Secrets with its address or credentials that an operator creates. */
  readonly secretNames?: readonly string[] | undefined;
}

/**
 * A workload with what is known about the data that it holds. An operator's object is one too: a StatefulSet with
 * its metadata, and with the pods that the operator would create.
 */
export interface ResolvedWorkload extends KubernetesWorkload {
  readonly store?: DataStore | undefined;
  /** Dependencies that no address shows, such as a broker's on its controllers or a volume's on Ceph. */
  readonly dependsOn?: ImportedService["dependsOn"];
}
