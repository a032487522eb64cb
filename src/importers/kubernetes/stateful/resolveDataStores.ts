import type { ImportDiagnostics } from "../../shared/configValueReader.js";
import type { ImportedService } from "../../shared/importedService.js";
import type { KubernetesManifest } from "../manifests.js";
import type { KubernetesWorkload } from "../workloads.js";
import type { ResolvedWorkload } from "./dataStore.js";

interface ResolvedDataStores {
  /** All workloads, those of one data store merged into one, and the objects of known operators. */
  readonly workloads: ResolvedWorkload[];
  /** Other custom resources that look like a data store or a workload. */
  readonly unmodeled: ImportedService[];
  /** The objects that are part of none of these. */
  readonly unread: KubernetesManifest[];
}

/** Finds the data stores among workloads and custom resources. */
export function resolveDataStores(
  workloads: readonly KubernetesWorkload[],
  manifests: readonly KubernetesManifest[],
  _notes: ImportDiagnostics,
): ResolvedDataStores {
  const read = new Set(workloads.map(({ manifest }) => manifest));
  return { workloads: [...workloads], unmodeled: [], unread: manifests.filter((manifest) => !read.has(manifest)) };
}
