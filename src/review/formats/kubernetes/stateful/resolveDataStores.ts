import { groupBy } from "../../../../kernel/collections.js";
import type { ImportDiagnostics } from "../../../model/configValueReader.js";
import type { ImportedService } from "../../../model/importedService.js";
import type { KubernetesManifest } from "../manifests.js";
import { indexManifests } from "../manifests.js";
import { readOperatorObjects } from "../operators/readOperatorObjects.js";
import { addCephDependencies } from "../operators/rook.js";
import type { KubernetesWorkload } from "../workloads.js";
import { buildStoreWorkloads } from "./buildStores.js";
import type { ResolvedWorkload } from "./dataStore.js";
import { detectStoreMember } from "./detectStore.js";
import { groupStoreMembers, type StoreGroup, stripRoleSuffixes } from "./groupMembers.js";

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
  notes: ImportDiagnostics,
): ResolvedDataStores {
  const index = indexManifests(manifests);
  const members = workloads.filter(isReplicable).flatMap((workload) => detectStoreMember(workload, index) ?? []);
  const orchestrators = workloads.filter(({ container }) =>
    /(openark|percona|github)\S{0,60}orchestrator|mysql\S{0,30}orchestrator/.test(container.get("image").text ?? ""),
  );
  const groups = groupStoreMembers(members, new Set(orchestrators.map(({ manifest }) => manifest.namespace)));
  const stores = groups.filter(holdsData);
  const byStem = groupBy(workloads, ({ name }) => stripRoleSuffixes(name));
  const replacements = new Map<KubernetesWorkload, ResolvedWorkload[]>();
  for (const group of stores) {
    const [{ workload }, ...others] = group.members;
    const stem = stripRoleSuffixes(workload.name);
    const isNumbered = others.length > 0 && /\d$/.test(workload.name) && byStem.get(stem)?.length === others.length + 1;
    replacements.set(workload, buildStoreWorkloads({ ...group, name: (isNumbered && stem) || workload.name }, notes));
    for (const other of others) replacements.set(other.workload, []);
  }
  const resolved = workloads.flatMap((workload) => replacements.get(workload) ?? workload);
  const operated = readOperatorObjects(
    manifests,
    new Set([...workloads, ...resolved].map(({ name }) => name)),
    index,
    notes,
  );
  const read = new Set([...workloads.map(({ manifest }) => manifest), ...operated.read]);
  return {
    workloads: addCephDependencies([...resolved, ...operated.workloads], index),
    unmodeled: operated.unmodeled,
    unread: manifests.filter((manifest) => !read.has(manifest)),
  };
}

/** Pods that share one volume have one copy of the data, whatever they run. */
const isReplicable = ({ manifest, replicas, volume }: KubernetesWorkload): boolean =>
  !/^(Pod|DaemonSet)$/.test(manifest.kind) && replicas.value > 0 && !(volume?.isShared && replicas.value > 1);

/** False for sentinels of a server elsewhere, and for NATS, Vault or Consul without storage of their own. */
const holdsData = ({ type, members: [{ product, holdsData, software }] }: StoreGroup): boolean =>
  product === "redis" ? holdsData : type !== undefined || (software.hasData && product !== "consul");
