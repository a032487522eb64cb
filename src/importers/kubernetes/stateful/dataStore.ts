import type { ConfigFinding, ImportedService } from "../../shared/importedService.js";
import type { KubernetesWorkload } from "../workloads.js";

/** Pods that replicate data and fail over by themselves, long before Kubernetes replaces one. Each pod is a node. */
export type DataStoreCluster = Pick<ImportedService, "design" | "fields" | "timeoutPath">;

/** A database, cache or message broker that runs on Kubernetes. */
export interface DataStore {
  /** The software and how it is set up: "Redis with 3 sentinels, quorum 2". */
  readonly summary: string;
  /** Absent if one pod holds the data. It is then modeled like any other pod with a volume. */
  readonly cluster?: DataStoreCluster | undefined;
  readonly findings: readonly ConfigFinding[];
  /** The codes of the findings about workloads that do not apply, as when an operator creates the probes. */
  readonly waivedCodes?: readonly string[] | undefined;
  /** The workloads that it consists of, such as a primary, its replicas and sentinels. Empty for an operator's object. */
  readonly members: readonly KubernetesWorkload[];
  /** The Services that an operator creates for it, without the namespace. */
  readonly serviceNames?: readonly string[] | undefined;
  /** The Secrets with its address or credentials that an operator creates. */
  readonly secretNames?: readonly string[] | undefined;
}

/**
 * A workload with what is known about the data that it holds. An operator's object is one too: its `manifest` is the
 * custom resource, and its `pod` is what the operator would create.
 */
export interface ResolvedWorkload extends KubernetesWorkload {
  readonly store?: DataStore | undefined;
  /** Dependencies that no address shows, such as a broker's on its controllers or a volume's on Ceph. */
  readonly dependsOn?: ImportedService["dependsOn"];
}
