import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { unique } from "../../../kernel/collections.js";
import { classifyAuxiliaryRole } from "../../catalog/auxiliaryRoles.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { createUnmodeledService, type ImportedService } from "../../model/importedService.js";
import type { KubernetesManifest } from "../kubernetes/manifests.js";

/** The annotation with which Helm marks the objects that it installs. Its value is the name of the release. */
export const RELEASE_ANNOTATION = "meta.helm.sh/release-name";

/** The suffixes that widespread charts give their Services. */
const SERVICE_SUFFIXES = [
  "",
  "-master",
  "-primary",
  "-headless",
  "-read",
  "-replicas",
  "-pgpool",
  "-server",
  "-client",
];

const readName = ({ text = "" }: YamlConfigNode): string | undefined =>
  /(?:^|\/)([a-z\d][a-z\d.-]{0,62})\/?$/.exec(text.slice(-200))?.[1];

/** Whether an object is a Flux HelmRelease or an Argo CD Application. */
export const isGitOpsRelease = ({ kind, spec }: KubernetesManifest): boolean =>
  kind === "HelmRelease" || (kind === "Application" && spec.get("destination").exists);

/**
 * Builds an unmodeled service for each Helm chart that Flux or Argo CD installs, with the names of the Services that it
 * probably creates. An Application that deploys a folder gets none, because that folder's manifests describe it.
 */
export function gitOpsReleasesToServices(
  manifests: readonly KubernetesManifest[],
  notes: ImportDiagnostics,
): ImportedService[] {
  const releases = manifests.filter(isGitOpsRelease);
  const services = releases.flatMap((manifest) => releaseToService(manifest) ?? []);
  if (services[0])
    notes.omit(
      services[0].at,
      "The contents of Helm charts from other repositories. To cover one, pass the output of `helm template RELEASE CHART -f VALUES` as a file.",
    );
  return services;
}

/** Returns the source of an Argo CD Application that installs a chart from a Helm repository. */
export const findChartSource = (spec: YamlConfigNode): YamlConfigNode | undefined =>
  [spec.get("source"), ...spec.get("sources").items].find((item) => item.get("chart").exists);

/** A chart that a HelmRelease or an Application installs. */
export interface ChartInstallation {
  readonly chart: string | undefined;
  /** The address or name of the repository that it comes from. */
  readonly repository: string;
  /** What the names of its objects begin with. */
  readonly fullName: string;
  /** The names of the Services that it probably creates. */
  readonly serviceNames: readonly string[];
  readonly namespace: string | undefined;
}

/** Returns undefined for an object that installs no chart. */
export function readChartInstallation(manifest: KubernetesManifest): ChartInstallation | undefined {
  const { kind, name, namespace, spec } = manifest;
  const isFlux = kind === "HelmRelease";
  const source = findChartSource(spec);
  if (!isGitOpsRelease(manifest) || (!isFlux && !source)) return undefined;
  const helm = source?.get("helm") ?? spec;
  const chart = readName(
    source?.get("chart") ??
      firstExistingConfigNode(
        spec.get("chart", "spec", "chart"),
        spec.get("chartRef", "name"),
        spec.get("chart", "name"),
      ),
  );
  const target = readName(isFlux ? spec.get("targetNamespace") : spec.get("destination", "namespace"));
  // Flux prefixes the release's default name with the target namespace.
  const release = readName(helm.get("releaseName")) ?? (isFlux && target ? `${target}-${name}` : name);
  const override = readName(spec.get("values", "fullnameOverride"));
  const suffix = readName(spec.get("values", "nameOverride")) ?? readName(spec.get("alias")) ?? chart;
  // The "fullname" helper that `helm create` writes.
  const fullName = override ?? (suffix && !release.includes(suffix) ? `${release}-${suffix}` : release);
  const serviceNames = unique([...SERVICE_SUFFIXES.map((ending) => fullName + ending), release]);
  const repository = (source?.get("repoURL") ?? spec.get("chart", "spec", "sourceRef", "name")).text ?? "";
  return { chart, repository, fullName, serviceNames, namespace: target ?? namespace };
}

function releaseToService(manifest: KubernetesManifest): ImportedService | undefined {
  const { kind, name, metadata, spec } = manifest;
  const installation = readChartInstallation(manifest);
  if (!installation) return undefined;
  const { chart, serviceNames, namespace } = installation;
  // The importers of Kustomize and Helm describe the charts that they cannot render as releases too.
  const installer =
    /^(Kustomize|Helm|Helmfile|k3s)$/.exec(spec.get("installer").text ?? "")?.[0] ??
    (kind === "HelmRelease" ? "Flux" : "Argo CD");
  const summary = `${name}, ${chart ? `the Helm chart ${chart}` : "a Helm chart"} that ${installer} installs`;
  return {
    ...createUnmodeledService(name, metadata.at, summary),
    hosts: serviceNames.flatMap((host) => (namespace ? [host, `${host}.${namespace}`] : [host])),
    // An operator's release is often named like the stores that it runs.
    auxiliaryRole: classifyAuxiliaryRole({ name: chart ?? "" }),
  };
}
