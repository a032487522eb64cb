import { groupBy } from "../../../../kernel/collections.js";
import type { KubernetesManifest } from "../manifests.js";

/** Looks up objects in constant time. An object without a namespace is in every namespace. */
export interface ManifestIndex {
  find(kind: string, name: string | undefined, namespace?: string): KubernetesManifest | undefined;
  list(kind: string, namespace?: string): readonly KubernetesManifest[];
}

export function createManifestIndex(manifests: readonly KubernetesManifest[]): ManifestIndex {
  const byKind = groupBy(manifests, ({ kind }) => kind);
  const byName = groupBy(manifests, ({ kind, name }) => `${kind} ${name}`);
  const filter = (items: readonly KubernetesManifest[] = [], namespace?: string) =>
    items.filter((item) => !namespace || !item.namespace || item.namespace === namespace);
  return {
    find: (kind, name, namespace) => filter(byName.get(`${kind} ${name}`), namespace)[0],
    list: (kind, namespace) => filter(byKind.get(kind), namespace),
  };
}
