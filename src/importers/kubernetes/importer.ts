import {
  assertTemplateRendered,
  type ImportedTextFile,
  UnparsableFileError,
} from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import type { ConfigFinding, ImportedService } from "../shared/importedService.js";
import type { ConfigFileImporter } from "../shared/importerInterface.js";
import {
  dedupeFindingsAcrossServices,
  formatDistinctNames,
  SHARED_NODES_UNMODELED_NOTE,
} from "../shared/replicaZonesAndFindings.js";
import { listKubernetesWorkloadFindings } from "./findings.js";
import { type KubernetesManifest, parseKubernetesManifests } from "./manifests.js";
import {
  buildControlPlaneService,
  buildWorkerNodesService,
  checkKubernetesNodesReady,
  parseKubernetesNode,
} from "./nodes.js";
import { createPodPlacer } from "./placement.js";
import { isOwnedByController, isWorkloadKind, type KubernetesWorkload, parseKubernetesWorkloads } from "./workloads.js";
import { kubernetesWorkloadToService } from "./workloadToService.js";

const KUBECTL_GET = "kubectl get nodes,deploy,sts,ds,pdb,pvc,hpa -A -o json";

/** Matches the table that kubectl prints without -o. */
const TABLE = /^(NAMESPACE +)?NAME +(STATUS +ROLES|READY) .*\bAGE\b/m;

export const kubernetesImporter: ConfigFileImporter = {
  name: "Kubernetes",
  files: `manifests, \`helm template\`, \`${KUBECTL_GET}\``,
  extracts:
    "nodes with zones, sizes and taints; replicas, requests, spread, budgets, probes, tolerations, volumes, autoscalers",
  recognizes: ({ text }) =>
    (/(^[ \t-]*|["{] ?)apiVersion"? *:/m.test(text) && /(^[ \t-]*|["{,] ?)kind"? *: *["']?[A-Z]/m.test(text)) ||
    /"[kK]ubeletVersion" *:/.test(text) ||
    TABLE.test(text),
  parse: parseServices,
};

const GROUPED_CODES = ["no-room", "not-spread", "one-host", "one-zone", "stays-on-lost-node", "no-probe", "no-budget"];

function parseServices(sources: readonly ImportedTextFile[], notes: ImportDiagnostics): ImportedService[] {
  for (const source of sources) assertApiObjects(source);
  const manifests = parseKubernetesManifests(sources);
  const nodes = manifests.filter(({ kind }) => kind === "Node").map((manifest) => parseKubernetesNode(manifest, notes));
  const workloads = parseKubernetesWorkloads(manifests, notes);
  const place = createPodPlacer(workloads, nodes);
  const services = filterServingWorkloads(workloads, manifests, notes).map((workload) => {
    const placement = place(workload);
    const service = kubernetesWorkloadToService(workload, placement, notes);
    return { ...service, findings: listKubernetesWorkloadFindings({ ...workload, ...placement, service }) };
  });
  if (services.length + nodes.length === 0) throw createNoWorkloadsError(sources, manifests, notes);
  const [first = buildWorkerNodesService(nodes), ...others] = dedupeFindingsAcrossServices(services, GROUPED_CODES);
  if (others.length > 0) notes.omit(first.at, SHARED_NODES_UNMODELED_NOTE);
  return flattenAndDropFalsy<ImportedService>(
    { ...first, findings: flattenAndDropFalsy<ConfigFinding>(checkKubernetesNodesReady(nodes), first.findings) },
    others,
    buildControlPlaneService(nodes),
  );
}

function assertApiObjects(source: ImportedTextFile): void {
  if (TABLE.test(source.text))
    throw new UnparsableFileError(
      source,
      "is kubectl's table output, which lacks zones, sizes and settings",
      KUBECTL_GET,
    );
  // A rendered chart may contain templates as string values, but those are indented deeper.
  if (/^ {0,2}(\w+: *["']?)?\$‹(if_|include_|template_|Values_|Release_)/m.test(source.text))
    throw new UnparsableFileError(source, "is an unrendered Helm template", "helm template CHART | hasim check -");
}

function createNoWorkloadsError(
  sources: readonly ImportedTextFile[],
  manifests: readonly KubernetesManifest[],
  notes: ImportDiagnostics,
): UnparsableFileError {
  for (const source of sources) assertTemplateRendered(source);
  const kinds = manifests.map(({ kind }) => kind);
  const omitted = notes.omissions
    .filter(({ at }) => sources.some(({ file }) => file === at.file))
    .map(({ text }) => text);
  const contents =
    omitted.length > 0 ? `skipped: ${omitted.join(" ")}` : `it contains ${formatDistinctNames(kinds) || "no objects"}`;
  const instead = kinds.includes("Kustomization") ? "kubectl kustomize" : KUBECTL_GET;
  return new UnparsableFileError(
    sources[0]!,
    `has no nodes and no Deployment or StatefulSet that runs pods (${contents})`,
    `${instead} | hasim check -`,
  );
}

/** Returns the workloads that serve users. The others still consume node resources. */
function filterServingWorkloads(
  workloads: readonly KubernetesWorkload[],
  manifests: readonly KubernetesManifest[],
  notes: ImportDiagnostics,
): KubernetesWorkload[] {
  const omitted = new Set<KubernetesManifest>();
  const omit = (items: readonly KubernetesManifest[], reason: string) => {
    const added = items.filter((manifest) => !omitted.has(manifest));
    if (added[0])
      notes.omit(added[0].metadata.at, `${formatDistinctNames(added.map(({ name }) => name))} (${reason}).`);
    for (const manifest of items) omitted.add(manifest);
  };
  const where = (matches: (workload: KubernetesWorkload) => unknown) =>
    workloads.filter(matches).map(({ manifest }) => manifest);
  const system = where(({ manifest }) => manifest.namespace === "kube-system");
  const unread = manifests.filter(
    (one) => !isOwnedByController(one) && !workloads.some(({ manifest }) => manifest === one),
  );
  if (system.length < workloads.length) omit(system, "in kube-system, so only the resource requests are counted");
  omit(
    where(({ manifest }) => manifest.kind === "DaemonSet"),
    "DaemonSet, so only the resource requests are counted",
  );
  omit(
    where(({ replicas }) => replicas.value === 0),
    "scaled to 0",
  );
  const finite = where(({ pod }) => /Never|OnFailure/.test(pod.get("restartPolicy").text ?? ""));
  omit([...finite, ...unread.filter(({ kind }) => kind.endsWith("Job"))], "batch job");
  omit(unread.filter(isWorkloadKind), "no containers, probably a patch");
  omit(unread.filter(isOperatorResource), "custom resource, whose pods an operator creates");
  const kept = workloads.filter(({ manifest }) => !omitted.has(manifest));
  const replicating = kept.filter(
    ({ software, replicas }) => software.hasData && !software.isPatroni && replicas.value > 1,
  );
  if (replicating[0]) {
    const names = formatDistinctNames(replicating.map(({ manifest }) => manifest.name));
    notes.omit(
      replicating[0].manifest.metadata.at,
      `Data replication and leader election between the pods of ${names}.`,
    );
  }
  return kept;
}

const isOperatorResource = ({ spec }: KubernetesManifest): boolean =>
  [spec, ...spec.entries].some(({ entries }) =>
    entries.some(({ key }) =>
      /^(replicas|instances|numberOfInstances|members|size|nodeSets|minReplicaCount|chart)$/.test(key),
    ),
  );
