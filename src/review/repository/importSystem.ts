import { findArchitecture } from "../../architectures/registry.js";
import {
  formatSourceLocation,
  type ImportedTextFile,
  lineAtOffset,
  NoServicesError,
  type SourceLocation,
  UnparsableFileError,
} from "../../input/configFiles/configFileText.js";
import { MAX_REPORTED_INPUT_ERRORS, type Problem } from "../../input/diagnostics/inputProblem.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import type { CommentedYamlField } from "../../input/yaml/commentedYaml.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import { kubernetesImporter } from "../formats/kubernetes/importer.js";
import {
  adviseOnHelmValues,
  recognizeUnsupportedFile,
  resemblesHelmValues,
} from "../formats/recognized/unsupportedFiles.js";
import { IMPORTERS } from "../formats/registry.js";
import { terraformImporter } from "../formats/terraform/importer.js";
import { listBackgroundWorkers } from "../inference/backgroundWorkers.js";
import type { ImportedEntryPoint } from "../inference/entryPoints.js";
import { foldDockerHost } from "../inference/foldHost.js";
import { foldNodePools } from "../inference/foldNodePools.js";
import type { EdgeEvidence } from "../inference/inferEdges.js";
import { mergeImportedServices } from "../inference/mergeServices.js";
import { addRecordedEdges } from "../inference/recordedEdges.js";
import { setAsideSecondaryServices } from "../inference/secondaryServices.js";
import {
  type BackgroundWork,
  ImportDiagnostics,
  type ImportProblem,
  isEmbeddedFile,
  type UnmodeledConfigItem,
} from "../model/configValueReader.js";
import { createUnmodeledService, type ImportedService } from "../model/importedService.js";
import type { ConfigFileImporter, ConfiguredNodes } from "../model/importerInterface.js";
import { applyDaemonSettingLimits } from "../rules/daemonSettingLimits.js";
import { reportIfScaledToZero } from "../rules/redundancy.js";
import { cautionAboutLocalState, heedReplicaComments } from "../rules/replicaAdvice.js";
import { checkWriteCopies } from "../rules/writeCopyFindings.js";
import { isScaledToZero } from "../scenario/fatalFindings.js";
import { toStandaloneService } from "../scenario/pooledServices.js";
import { fillInPresetValues } from "../scenario/presetValues.js";
import { runsInCloud } from "../scenario/stackSites.js";
import {
  formatServicesAsScenario,
  listImportedServiceFields,
  serviceToScenarioValues,
} from "../scenario/toScenario.js";
import type { UnknownServiceName } from "../settings/applySettings.js";
import type { RepositorySettings } from "../settings/parseSettings.js";
import { validateSettingsInStack } from "../settings/validateSettings.js";
import { extractSlosFromFiles } from "../slo/extractSlosFromFiles.js";
import type { ImportedSlo } from "../slo/selectStrictestSlo.js";
import { linkServices } from "./linkServices.js";

/** The system that a set of config files describes. */
export interface ImportedSystem {
  readonly files: readonly { readonly file: string; readonly format: string }[];
  /** The modeled services. Only a repository can have none. */
  readonly services: readonly ImportedService[];
  /** Services that the files only refer to, and that appear in no scenario. */
  readonly unmodeled: readonly ImportedService[];
  readonly omissions: readonly UnmodeledConfigItem[];
  /** The SLO that Sloth, Pyrra or OpenSLO documents among the files define. */
  readonly slo?: ImportedSlo | undefined;
  /** Where and how the files show that the system runs in a cloud, if they do. */
  readonly cloudEvidence: string | undefined;
  /** The services that users reach. The end-to-end figures cover these and what they need. */
  readonly entryPoints: readonly ImportedEntryPoint[];
  /** The workers and event-driven functions that no request needs. */
  readonly backgroundWork: readonly BackgroundWork[];
  /** The top-level scenario keys that the repository's hasim.yaml sets, such as `objectives` and `downtimeCost`. */
  readonly scenarioFields: readonly CommentedYamlField[];
  /** The names in hasim.yaml that no service has. */
  readonly unknownNames: readonly UnknownServiceName[];
}

export const detectImporter = (source: ImportedTextFile): ConfigFileImporter | undefined =>
  recognizeUnsupportedFile(source)
    ? undefined
    : IMPORTERS.find((item) => (source.importer ? item.name === source.importer : item.recognizes(source)));

/**
 * Imports other programs' config files as one system, or returns all their problems. Never throws because of their
 * content.
 */
export function importSystemFromFiles(
  files: readonly ImportedTextFile[],
  catalog: PresetCatalog,
  notes = new ImportDiagnostics(),
): ImportedSystem | { readonly problems: readonly Problem[] } {
  const { system, problems } = importFiles(files, catalog, notes, runImporter);
  if (problems.length > 0) return { problems: problems.slice(0, MAX_REPORTED_INPUT_ERRORS) };
  const isPlan =
    files.every((file) => !file.importer) && system.files.some(({ format }) => format === terraformImporter.name);
  return keepOnlyServiceAsCluster(setAsideSecondaryServices(system), isPlan);
}

/**
 * Makes a system of one service a cluster, which has zones but no region.
 * @param isPlan whether it comes from a Terraform plan or state. Even a managed service is then a cluster, because
 * programs read the results of such a file by the keys of a cluster.
 */
function keepOnlyServiceAsCluster(system: ImportedSystem, isPlan: boolean): ImportedSystem {
  const [only, other] = system.services;
  if (!only || other || !runsInCloud(only)) return system;
  const cluster = isPlan && only.standalone && !only.design ? toStandaloneService(only) : only;
  const note: UnmodeledConfigItem = { at: only.at, text: "The loss of a whole region.", kind: "regionLoss" };
  return cluster.design ? { ...system, services: [cluster], omissions: [...system.omissions, note] } : system;
}

/** A system, and the problems of the files and services that are left out of it. */
export interface PartialImport {
  readonly system: ImportedSystem;
  readonly problems: readonly ImportProblem[];
  /** The services that were read although they are scaled to 0, before hasim.yaml corrects them. */
  readonly idle: readonly ImportedService[];
}

/** Imports as much of a system as can be read, which may be nothing. */
export const importReadableFiles = (
  files: readonly ImportedTextFile[],
  catalog: PresetCatalog,
  notes: ImportDiagnostics,
  settings?: RepositorySettings,
  addEvidence?: EdgeEvidence,
): PartialImport => importFiles(files, catalog, notes, runImporterOnReadableFiles, settings, addEvidence);

function importFiles(
  files: readonly ImportedTextFile[],
  catalog: PresetCatalog,
  notes: ImportDiagnostics,
  run: typeof runImporterOnReadableFiles,
  settings?: RepositorySettings,
  addEvidence?: EdgeEvidence,
): PartialImport {
  const slos = extractSlosFromFiles(files);
  notes.problems.push(...slos.problems);
  if (slos.slo?.omission) notes.omissions.push(slos.slo.omission);
  const broken = new Set(slos.problems.map(({ file }) => file));
  const sources = files.filter((source) => !slos.dedicated.has(source) && !broken.has(source.file));
  const byFormat = groupBy(sources, detectImporter);
  for (const source of byFormat.get(undefined) ?? []) {
    const problem = reportUnknownFile(source);
    // As in `hasim check k8s/*.yaml`, objects for other tools may come along with the manifests.
    if (byFormat.size > 1 && kubernetesImporter.recognizes(source))
      notes.omit({ file: source.file, line: 1 }, `This file ${problem.message}`);
    else notes.problems.push(problem);
  }
  const parsed = new Map<ConfigFileImporter | undefined, ServiceWithConfigFormat[]>();
  const runFormat = (format: ConfigFileImporter | undefined): void => {
    const embedded = notes.embeddedFiles.filter(({ importer }) => importer === format?.name);
    const matching = [...(byFormat.get(format) ?? []), ...embedded];
    if (!format || matching.length === 0) return;
    const read = run(format, matching, notes, [...parsed.values()].flat(), settings?.nodes);
    const completed = embedded.reduce<ImportedService[]>((services, file) => file.complete(services), read);
    parsed.set(
      format,
      completed.map((service) => ({ ...service, format: format.name })),
    );
  };
  for (const format of byFormat.keys()) if (!format?.runsLast) runFormat(format);
  for (const format of IMPORTERS) if (format.runsLast) runFormat(format);
  const imported = unique([...byFormat.keys(), ...parsed.keys()]).flatMap((format) => parsed.get(format) ?? []);
  if (notes.recordedCalls[0] && imported.length + notes.problems.length === 0)
    notes.problems.push({ file: notes.recordedCalls[0].at.file, path: "", message: ONLY_CALLS });
  const isComplete = notes.problems.length === 0;
  const folded = foldDockerHost(foldNodePools(mergeImportedServices(imported))).map(reportIfScaledToZero);
  const described = Object.keys(settings?.values.services ?? {});
  const {
    services: linked,
    entryPoints,
    unknownNames,
  } = linkServices(folded, notes, settings, (stated) =>
    addRecordedEdges(addEvidence?.(stated) ?? stated, notes, described),
  );
  const texts = new Map(sources.map(({ file, text }) => [file, text]));
  const checked = heedReplicaComments(linked.map(cautionAboutLocalState), (file) => texts.get(file)).map((service) =>
    checkWriteCopies(applyDaemonSettingLimits(fillInPresetValues(service, catalog), catalog), catalog),
  );
  const misdescribed = settings ? validateSettingsInStack(checked, settings, catalog) : [];
  notes.problems.push(...misdescribed);
  // A service of a named file with errors is incomplete, so more errors about it would only mislead.
  const merged = isComplete || run !== runImporter ? replaceInvalidServices(checked, misdescribed, catalog, notes) : [];
  const unmodeled = merged.filter(({ stub }) => stub?.isUnmodeled);
  for (const { at, summary } of unmodeled)
    notes.omit(at, `Outages of ${summary}, which hasim cannot estimate from these files.`);
  for (const { name, at, stub, format } of imported)
    if (stub?.omission && !unmodeled.some((item) => item.format === format))
      notes.omissions.push({ at, text: stub.omission, kind: "stub", service: name });
  const formatNames = new Map([...byFormat].flatMap(([format, all]) => all.map((source) => [source, format?.name])));
  const system: ImportedSystem = {
    files: [
      ...sources.map((source) => ({
        file: source.file,
        format: formatNames.get(source) ?? (kubernetesImporter.recognizes(source) ? kubernetesImporter.name : ""),
      })),
      ...[...slos.dedicated].map(([{ file }, format]) => ({ file, format })),
    ],
    slo: slos.slo,
    services: merged.filter(({ stub }) => !stub?.isUnmodeled),
    unmodeled,
    omissions: dedupe(notes.omissions),
    cloudEvidence: detectCloudHosting(sources, merged),
    entryPoints,
    backgroundWork: [...listBackgroundWorkers(merged, entryPoints), ...dedupe(notes.backgroundWork)],
    scenarioFields: settings?.scenarioFields ?? [],
    unknownNames,
  };
  return { system, problems: dedupe(notes.problems), idle: folded.filter(isScaledToZero) };
}

const ONLY_CALLS =
  "lists calls between services, but not how these are deployed; pass it after their folder or their manifests";

const dedupe = <T>(items: readonly T[]): T[] => [
  ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
];

function reportUnknownFile(source: ImportedTextFile): Problem {
  const { file } = source;
  const unsupported = recognizeUnsupportedFile(source);
  if (unsupported)
    return { file, path: "", message: `is ${unsupported.kind}, which hasim does not read. ${unsupported.advice}` };
  if (resemblesHelmValues(source)) {
    const message = `looks like a values file for a Helm chart, which hasim does not read. ${adviseOnHelmValues(source)}`;
    return { file, path: "", message };
  }
  const known = IMPORTERS.map(({ name }) => name).join(", ");
  return { file, path: "", message: `is neither a scenario nor a supported config file (${known})` };
}

function runImporter(
  format: ConfigFileImporter,
  sources: readonly ImportedTextFile[],
  notes: ImportDiagnostics,
  others: readonly ImportedService[],
): ImportedService[] {
  try {
    const services = format.parse(sources, notes, others);
    if (!format.addsOnlyEdges && services.length + notes.problems.length + notes.embeddedFiles.length === 0)
      throw new UnparsableFileError(sources[0]!, `is a config file for ${format.name}, but defines no service`);
    return services;
  } catch (error) {
    if (!(error instanceof UnparsableFileError)) throw error;
    // The plan of a cluster often creates a few objects in it, but no workload.
    const isIncidental = error instanceof NoServicesError && others[0] && sources.every(isEmbeddedFile);
    if (!isIncidental) notes.problems.push(error.problem);
    return [];
  }
}

/** Runs an importer, and again without each file that it cannot parse. Files without any service are no problem. */
function runImporterOnReadableFiles(
  format: ConfigFileImporter,
  sources: readonly ImportedTextFile[],
  notes: ImportDiagnostics,
  earlier: readonly ImportedService[],
  nodes?: ConfiguredNodes,
): ImportedService[] {
  for (let left = sources; left.length > 0; ) {
    const attempt = new ImportDiagnostics(notes.isStarted);
    try {
      const services = format.parse(left, attempt, earlier, nodes);
      notes.addAll(attempt);
      return services;
    } catch (error) {
      if (!(error instanceof UnparsableFileError)) throw error;
      if (error instanceof NoServicesError) {
        notes.addAll(attempt);
        break;
      }
      notes.problems.push(error.problem);
      const others = left.filter(({ file }) => file !== error.problem.file);
      left = others.length < left.length ? others : [];
    }
  }
  return [];
}

/**
 * Validates the services, and marks those with problems as unmodeled. Of those with the same values, only the first is
 * checked if it is valid.
 * @param reported the problems in hasim.yaml. Their services are not validated a second time.
 */
function replaceInvalidServices(
  services: readonly ServiceWithConfigFormat[],
  reported: readonly Problem[],
  catalog: PresetCatalog,
  notes: ImportDiagnostics,
): ServiceWithConfigFormat[] {
  const valid = new Set<string>();
  return services.map((service) => {
    if (service.stub?.isUnmodeled && !service.design) return service;
    if (listImportedServiceFields(service).some(([, { isInvalid }]) => isInvalid))
      return toUnmodeled({ ...service, summary: `${service.name}, whose replica count is invalid` });
    if (reported.some(({ path }) => `${path}.`.startsWith(`services.${service.name}.`))) return toUnmodeled(service);
    const values = JSON.stringify(serviceToScenarioValues(service));
    const problems = valid.has(values) ? [] : validateService(service, catalog);
    notes.problems.push(...problems);
    if (problems.length === 0) valid.add(values);
    return problems.length === 0 ? service : toUnmodeled(service);
  });
}

/** Drops the model of a service, but keeps its place in the dependency graph. */
const toUnmodeled = (service: ServiceWithConfigFormat): ServiceWithConfigFormat => ({
  ...service,
  ...createUnmodeledService(service.name, service.at, service.summary),
  design: undefined,
  pool: undefined,
  findings: [],
});

/** Validates a service as a scenario, and reports each error at the source line of the value. */
function validateService(service: ImportedService, catalog: PresetCatalog): Problem[] {
  const parsed = parseScenario(formatServicesAsScenario([service], service.name), service.at.file, catalog);
  const errors =
    "problems" in parsed
      ? parsed.problems
      : service.design
        ? findArchitecture(parsed.scenario.architecture)!.complaints(parsed.scenario.spec)
        : [];
  return errors.map(({ path, message }) => {
    const [, value] = listImportedServiceFields(service).find(([field]) => `${path}.`.startsWith(`${field}.`)) ?? [];
    return { ...(value?.at ?? service.at), path: value?.origin || path, message };
  });
}

/**
 * Signs that a system runs at a cloud provider. Image registries and object stores are not among them, because servers
 * anywhere use those.
 */
const CLOUD_HOSTING_PATTERNS: readonly (readonly [what: string, pattern: RegExp])[] = [
  [
    "a cloud provider's zone",
    /\b(?:(?:us|eu|ap|sa|ca|me|af|il|mx|cn)-(?:gov-)?(?:central|(?:north|south)(?:east|west)?|east|west)-\d[a-f]|(?:us|europe|asia|australia|me|africa|(?:north|south)america)-[a-z]{4,9}\d{1,2}-[a-f])\b/,
  ],
  [
    "a managed Kubernetes service",
    /\b(?:eks\.amazonaws\.com|cloud\.google\.com\/(?:gke-|neg\b|backend-config)|(?:iam|networking)\.gke\.io|kubernetes\.azure\.com)/,
  ],
  [
    "a cloud provider's disk or load balancer",
    /\b(?:kubernetes\.io\/(?:aws-ebs|gce-pd|azure-disk|(?:aws|azure)-load-balancer)|e[bf]s\.csi\.aws\.com|pd\.csi\.storage\.gke\.io|disk\.csi\.azure\.com)/,
  ],
  [
    "a cloud provider's host name",
    /\.(?:(?:ec2|compute)\.internal|(?:rds|elb|cache|compute(?:-1)?)\.amazonaws\.com|cloudapp\.(?:net|azure\.com)|database\.azure\.com)\b/,
  ],
  [
    "a cloud provider's cluster agent",
    /\b(?:fence_(?:aws|azure_arm|gce)|aws-vpc-move-ip|aws[ev]ip|azure-lb|gcp-vpc-move-(?:vip|route))\b/,
  ],
];

/**
 * Describes where and how config files show that a system runs in a cloud, without quoting them. Returns undefined if
 * they do not.
 */
function detectCloudHosting(
  sources: readonly ImportedTextFile[],
  services: readonly ImportedService[],
): string | undefined {
  const describe = (at: SourceLocation, what: string): string => `${formatSourceLocation(at)}: ${what}`;
  const rented = services.find(({ fields }) => fields.prices?.value === "cloud");
  if (rented) return describe(rented.at, "cloud instances");
  for (const { file, text } of sources) {
    const code = text.replace(/(?<!\S)#.*/g, "");
    for (const [what, pattern] of CLOUD_HOSTING_PATTERNS) {
      const offset = code.search(pattern);
      if (offset >= 0) return describe({ file, line: lineAtOffset(code, offset) }, what);
    }
  }
  return undefined;
}
