import {
  assertTemplateRendered,
  type ImportedTextFile,
  isTemplatePlaceholder,
  NoServicesError,
  UnparsableFileError,
} from "../../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { findIngressControllerKind } from "../../catalog/auxiliaryRoles.js";
import { type ImportDiagnostics, isEmbeddedFile, SCALED_TO_ZERO } from "../../model/configValueReader.js";
import { type ConfigFinding, createUnmodeledService, type ImportedService } from "../../model/importedService.js";
import type { ConfigFileImporter, ConfiguredNodes } from "../../model/importerInterface.js";
import { formatDistinctNames, joinDistinctNames } from "../../model/listHelpers.js";
import { assignZonesRoundRobin } from "../../model/zones.js";
import { addCaveat } from "../../rules/findings.js";
import { gitOpsReleasesToServices, isGitOpsRelease, RELEASE_ANNOTATION } from "../recognized/gitOpsReleases.js";
import { cloudRunToService, runsOnCloudRun } from "./cloudRun.js";
import { findClusterNodes, withConfiguredNodes } from "./clusterNodes.js";
import { connectKubernetesServices } from "./connections/connectServices.js";
import { listKubernetesWorkloadFindings } from "./findings.js";
import { type KubernetesManifest, parseKubernetesManifests } from "./manifests.js";
import { placeOnNodePool } from "./nodePool.js";
import {
  buildControlPlaneService,
  buildWorkerNodesService,
  checkKubernetesNodesReady,
  type KubernetesNode,
  parseKubernetesNode,
  ZONE_LABEL_KEYS,
} from "./nodes.js";
import { addMissingControllers, addObservedPods } from "./observedPods.js";
import { expandAppTemplates } from "./operators/appTemplate.js";
import { expandKnownCharts } from "./operators/knownCharts.js";
import { looksLikeService } from "./operators/unknownResources.js";
import { createPodPlacer, type PodPlacement } from "./placement.js";
import { addStartupProbeFinding } from "./probes.js";
import { resolveReleaseValues } from "./releaseValues.js";
import { addDeployDowntime } from "./rollouts.js";
import { listRequiredNodeLabelValues } from "./schedulingRules.js";
import { addDataStoreFindings, applyDataStore } from "./stateful/applyDataStore.js";
import type { ResolvedWorkload } from "./stateful/dataStore.js";
import { addRedisShards } from "./stateful/redisShards.js";
import { resolveDataStores } from "./stateful/resolveDataStores.js";
import { listUnreadSettings } from "./unreadSettings.js";
import {
  addWebhookDeadlock,
  findSelfBlockingWebhook,
  listPodWebhooks,
  mayExemptItself,
  reportSelfBlockingWebhook,
} from "./webhooks.js";
import {
  isOwnedByController,
  isScaler,
  isWorkloadKind,
  type KubernetesWorkload,
  parseKubernetesWorkloads,
} from "./workloads.js";
import { kubernetesWorkloadToService } from "./workloadToService.js";

const KUBECTL_GET = "kubectl get nodes,pods,deploy,sts,ds,pdb,pvc,hpa -A -o json";

/** Matches the table that kubectl prints without -o. */
const TABLE = /^(NAMESPACE +)?NAME +(STATUS +ROLES|READY) .*\bAGE\b/m;

export const kubernetesImporter: ConfigFileImporter = {
  name: "Kubernetes",
  files: `manifests, \`helm template\`, \`${KUBECTL_GET}\``,
  extracts:
    "nodes with zones, sizes and taints; replicas, requests, spread, budgets, probes, rollouts, webhooks, tolerations, volumes, autoscalers",
  recognizes: ({ text }) =>
    (/(^[ \t-]*|["{] ?)apiVersion"? *:/m.test(text) &&
      /(^[ \t-]*|["{,] ?)kind"? *: *["']?([A-Z]|postgresql\b)/m.test(text)) ||
    /"[kK]ubeletVersion" *:/.test(text) ||
    TABLE.test(text),
  runsLast: true,
  parse: parseServices,
};

function parseServices(
  sources: readonly ImportedTextFile[],
  notes: ImportDiagnostics,
  earlier: readonly ImportedService[] = [],
  configured: ConfiguredNodes = {},
): ImportedService[] {
  for (const source of sources) assertApiObjects(source);
  const manifests = expandKnownCharts(
    expandAppTemplates(resolveReleaseValues(addMissingControllers(parseKubernetesManifests(sources, notes)))),
    notes,
  );
  const nodes = manifests.filter(({ kind }) => kind === "Node").map((manifest) => parseKubernetesNode(manifest, notes));
  const { unmodeled, unread, ...resolved } = resolveDataStores(
    parseKubernetesWorkloads(manifests, notes),
    manifests,
    notes,
  );
  const workloads = resolved.workloads.map((workload) => addObservedPods(workload, manifests));
  const onCluster = workloads.filter((workload) => !runsOnCloudRun(workload));
  const serving = filterServingWorkloads(onCluster, unread, notes);
  const services = [
    ...buildServices(onCluster, serving, nodes, manifests, earlier, configured, notes),
    ...workloads.filter(runsOnCloudRun).map((workload) => cloudRunToService(workload, earlier)),
  ];
  // An application's release is often named like the database that an operator runs for it.
  const releases = gitOpsReleasesToServices(withoutRenderedReleases(manifests, workloads), notes).map((release) =>
    workloads.some(({ name, software }) => name === release.name && software.hasData)
      ? { ...release, name: `${release.name}-release` }
      : release,
  );
  if (services.length + nodes.length === 0) {
    // Terraform's releases are the callers of its databases, even if their pods are unknown.
    if (releases[0] && sources.some(isEmbeddedFile)) return connectKubernetesServices(releases, workloads, manifests);
    throw createNoWorkloadsError(sources, manifests, notes);
  }
  const [first = buildWorkerNodesService(nodes), ...others] = services;
  const all = flattenAndDropFalsy<ImportedService>(
    { ...first, findings: flattenAndDropFalsy<ConfigFinding>(checkKubernetesNodesReady(nodes), first.findings) },
    others,
    buildControlPlaneService(nodes),
    unmodeled,
    releases,
  );
  return connectKubernetesServices(all, workloads, manifests).flatMap(addRedisShards);
}

/** Builds the services of the workloads that serve users, on one pool of nodes, with their findings. */
function buildServices(
  workloads: readonly ResolvedWorkload[],
  serving: readonly ResolvedWorkload[],
  nodes: readonly KubernetesNode[],
  manifests: readonly KubernetesManifest[],
  earlier: readonly ImportedService[],
  configured: ConfiguredNodes,
  notes: ImportDiagnostics,
): ImportedService[] {
  const placements = serving.map(createPodPlacer(workloads, nodes));
  const usable = new Set(placements.flatMap(({ eligible }) => eligible));
  const found = findClusterNodes(
    nodes.filter((node) => usable.has(node)),
    serving,
    manifests,
    earlier,
  );
  const cluster = withConfiguredNodes(found, configured);
  const candidates = serving.map((workload, i) => {
    const own = placements[i]!;
    // Pods that name no zones use those of the cluster.
    const isFree = own.eligible.length === 0 && listRequiredNodeLabelValues(workload.pod, ZONE_LABEL_KEYS).length === 0;
    const hasZones = isFree && cluster.zones.length > 0;
    const placement = hasZones ? { ...own, zones: assignZonesRoundRobin(own.nodes.value, cluster.zones) } : own;
    const pods = kubernetesWorkloadToService(workload, placement, cluster.isCloud, notes);
    return { workload, placement, service: applyDataStore(pods, workload, placement) };
  });
  const isServing = new Set(serving);
  const background = workloads.filter((workload) => !isServing.has(workload) && !isBatchJob(workload));
  const webhooks = listPodWebhooks(manifests);
  const services = placeOnNodePool(candidates, background, cluster).map((service, i) => {
    const { workload, placement } = candidates[i]!;
    // Without an autoscaler, nothing says how many pods a template's workload has.
    if (isTemplatePlaceholder(workload.manifest.spec.get("replicas").text ?? "") && !workload.isAutoscaled)
      return createUnmodeledService(service.name, service.at, `${service.name}, whose replica count is a placeholder`);
    // Notes are about probes, budgets and spread rules, which an unread template may well have.
    const findings = listKubernetesWorkloadFindings({ ...workload, ...placement, service }).filter(
      ({ severity }) => severity !== "note" || !workload.manifest.isInferred,
    );
    const unreadSettings = listUnreadSettings(workload, nodes.length > 0);
    for (const { key, at, risk = "could reduce its redundancy" } of unreadSettings)
      notes.omit(at, `${key} of ${service.name}, which ${risk}.`);
    const checked: ImportedService = {
      ...service,
      unreadSettings,
      whyDown: explainDown(workload, placement),
      findings: addDataStoreFindings(findings, workload).map((finding) => nameValuesSection(finding, workload)),
    };
    const webhook = findSelfBlockingWebhook(workload, webhooks, manifests);
    const deployed = addDeployDowntime(checked, workload, webhook !== undefined && !mayExemptItself(webhook), notes);
    const probed = addStartupProbeFinding(deployed, workload, notes);
    return webhook ? addWebhookDeadlock(probed, workload, webhook) : probed;
  });
  // A webhook in kube-system is no service, but blocks the pods of those that are.
  const blockers = background.flatMap((workload) => {
    const webhook = workload.replicas.value > 0 && findSelfBlockingWebhook(workload, webhooks, manifests);
    return webhook ? reportSelfBlockingWebhook(workload, webhook) : [];
  });
  return services.map((service, i) =>
    i === 0 ? { ...service, findings: [...blockers, ...(service.findings ?? [])] } : service,
  );
}

/** Says where the keys that a fix names belong, if they are the values of a chart's dependency. */
const nameValuesSection = (finding: ConfigFinding, { manifest, store }: ResolvedWorkload): ConfigFinding =>
  manifest.valuesSection && (finding.settings || store?.fixes?.[finding.code])
    ? addCaveat(finding, { kind: "valuesSection", subject: manifest.valuesSection })
    : finding;

/** Says why a workload cannot serve, if too few of its pods can be scheduled. */
function explainDown(
  { name, replicas, software, store }: ResolvedWorkload,
  { podCapacity }: PodPlacement,
): string | undefined {
  // With no pod at all, the finding `unschedulable` makes it down all year.
  if (podCapacity === 0) return undefined;
  // The model of a data store has all its members.
  return (store || software.needsQuorum) && podCapacity < replicas.value
    ? `${name} is incomplete, because only ${podCapacity} of its ${replicas.value} pods can be scheduled`
    : undefined;
}

/** Leaves out the HelmReleases whose workloads are among the files. Helm labels those with the name of the release. */
function withoutRenderedReleases(
  manifests: readonly KubernetesManifest[],
  workloads: readonly KubernetesWorkload[],
): KubernetesManifest[] {
  const rendered = new Set(
    workloads.flatMap(({ manifest: { metadata } }) => [
      metadata.get("annotations", RELEASE_ANNOTATION).text,
      metadata.get("labels", "app.kubernetes.io/managed-by").text === "Helm" &&
        metadata.get("labels", "app.kubernetes.io/instance").text,
    ]),
  );
  // What stands for a chart's missing dependency has the release's name too.
  return manifests.filter(
    ({ kind, name, spec }) =>
      kind !== "HelmRelease" || spec.get("installer").exists || !rendered.has(spec.get("releaseName").text ?? name),
  );
}

const isBatchJob = ({ pod }: KubernetesWorkload): boolean =>
  /Never|OnFailure/.test(pod.get("restartPolicy").text ?? "");

function assertApiObjects(source: ImportedTextFile): void {
  if (TABLE.test(source.text))
    throw new UnparsableFileError(
      source,
      "is kubectl's table output, which lacks zones, sizes and settings",
      KUBECTL_GET,
    );
  // A rendered chart may contain templates as string values, but those are indented deeper.
  if (/^ {0,2}(\w+: *["']?)?\$‹(if_|include_|template_|Values_|Release_)/m.test(source.text))
    throw /\$‹\w*(?:Values|Release|Chart|include|template)_/.test(source.text)
      ? new UnparsableFileError(source, "is an unrendered Helm template", "helm template CHART | hasim check -")
      : new UnparsableFileError(
          source,
          "is a template with conditions; render it as your pipeline does, and check the result",
        );
}

function createNoWorkloadsError(
  sources: readonly ImportedTextFile[],
  manifests: readonly KubernetesManifest[],
  notes: ImportDiagnostics,
): UnparsableFileError {
  // What a tool has built can hold templates only as text, such as the message of an alert.
  for (const source of sources) if (!("documents" in source)) assertTemplateRendered(source);
  const custom = manifests.filter(looksLikeService);
  if (custom.length > 0) {
    const names = joinDistinctNames(custom.map(({ kind, name }) => `the ${kind} ${name}`.trim()));
    const message = `defines ${names}, whose operator hasim does not know. Check the folder with the workloads that need it, and give its availability in hasim.yaml`;
    return new NoServicesError(sources[0]!, message);
  }
  const kinds = manifests.map(({ kind }) => kind);
  const omitted = notes.omissions
    .filter(({ at }) => sources.some(({ file }) => file === at.file))
    .map(({ text }) => text);
  const contents =
    omitted.length > 0 ? `skipped: ${omitted.join(" ")}` : `it contains ${formatDistinctNames(kinds) || "no objects"}`;
  const instead = manifests.some(isGitOpsRelease)
    ? "helm template RELEASE CHART -f VALUES"
    : kinds.includes("Kustomization")
      ? "kubectl kustomize"
      : manifests.length === 0 && KUBECTL_GET;
  const message = `has no nodes and no Deployment or StatefulSet that runs pods (${contents})`;
  return instead
    ? new NoServicesError(sources[0]!, message, `${instead} | hasim check -`)
    : new NoServicesError(sources[0]!, `${message}; pass the manifests of the workloads too, or their folder`);
}

/** Returns the workloads that serve users. The others still consume node resources. */
function filterServingWorkloads(
  workloads: readonly ResolvedWorkload[],
  others: readonly KubernetesManifest[],
  notes: ImportDiagnostics,
): ResolvedWorkload[] {
  const omitted = new Set<KubernetesManifest>();
  const omit = (items: readonly KubernetesManifest[], reason: string, kind?: "scaledToZero") => {
    const added = items.filter((manifest) => !omitted.has(manifest));
    if (added[0])
      notes.omit(added[0].metadata.at, (listNames) => `${listNames(added.map(({ name }) => name))} (${reason}).`, kind);
    for (const manifest of items) omitted.add(manifest);
  };
  const where = (matches: (workload: KubernetesWorkload) => unknown) =>
    workloads.filter(matches).map(({ manifest }) => manifest);
  const system = where(
    ({ manifest, container }) =>
      manifest.namespace === "kube-system" &&
      !findIngressControllerKind({ name: manifest.name, image: container.get("image").text }),
  );
  const unread = others.filter((one) => !isOwnedByController(one) && !isScaler(one) && !isGitOpsRelease(one));
  if (system.length < workloads.length) omit(system, "in kube-system, so only the resource requests are counted");
  omit(
    where(({ manifest }) => manifest.kind === "DaemonSet"),
    "DaemonSet, so only the resource requests are counted",
  );
  for (const idle of where(({ replicas }) => replicas.value === 0)) omit([idle], SCALED_TO_ZERO, "scaledToZero");
  const finite = where(isBatchJob);
  omit([...finite, ...unread.filter(({ kind }) => kind.endsWith("Job"))], "batch job");
  omit(unread.filter(isWorkloadKind), "no containers, probably a patch");
  omit(unread.filter(isOperatorResource), "custom resource, whose pods an operator creates");
  return workloads.filter(({ manifest }) => !omitted.has(manifest));
}

const isOperatorResource = ({ kind, spec }: KubernetesManifest): boolean =>
  kind !== "Certificate" &&
  [spec, ...spec.entries].some(({ entries }) =>
    entries.some(({ key }) =>
      /^(replicas|instances|numberOfInstances|members|size|nodeSets|minReplicaCount|chart)$/.test(key),
    ),
  );
