import { findArchitecture } from "../architectures/registry.js";
import {
  formatSourceLocation,
  type ImportedTextFile,
  lineAtOffset,
  type SourceLocation,
  UnparsableFileError,
} from "../input/configFiles/configFileText.js";
import { MAX_REPORTED_INPUT_ERRORS, type Problem } from "../input/diagnostics/inputProblem.js";
import type { PresetCatalog } from "../input/presets/catalog.js";
import { parseScenario } from "../scenario/parseScenario.js";
import { applyDaemonSettingLimits } from "./daemonSettingLimits.js";
import { mergeImportedServices, type ServiceWithConfigFormat } from "./mergeServices.js";
import { IMPORTERS } from "./registry.js";
import { ImportDiagnostics, type UnmodeledConfigItem } from "./shared/configValueReader.js";
import type { ImportedService } from "./shared/importedService.js";
import type { ConfigFileImporter } from "./shared/importerInterface.js";
import { extractSlosFromFiles } from "./slo/extractSlosFromFiles.js";
import type { ImportedSlo } from "./slo/selectStrictestSlo.js";
import { formatServicesAsScenario, listImportedServiceFields, serviceToScenarioValues } from "./toScenario.js";

/** The system that a set of config files describes. */
export interface ImportedSystem {
  readonly files: readonly { readonly file: string; readonly format: string }[];
  /** The modeled services; at least one. */
  readonly services: readonly ImportedService[];
  /** Services that the files only refer to, and that appear in no scenario. */
  readonly unmodeled: readonly ImportedService[];
  readonly omissions: readonly UnmodeledConfigItem[];
  /** The SLO that Sloth, Pyrra or OpenSLO documents among the files define. */
  readonly slo?: ImportedSlo | undefined;
  /** Where and how the files show that the system runs in a cloud, if they do. */
  readonly cloudEvidence: string | undefined;
}

export const detectImporter = (source: ImportedTextFile): ConfigFileImporter | undefined =>
  IMPORTERS.find((item) => item.recognizes(source));

/**
 * Imports other programs' config files as one system, or returns all their problems. Never throws because of their
 * content.
 */
export function importSystemFromFiles(
  files: readonly ImportedTextFile[],
  catalog: PresetCatalog,
): ImportedSystem | { readonly problems: readonly Problem[] } {
  const slos = extractSlosFromFiles(files);
  if (slos.problems.length > 0) return { problems: slos.problems };
  const sources = files.filter((source) => !slos.dedicated.has(source));
  const notes = new ImportDiagnostics();
  const formats = sources.map(detectImporter);
  const imported = [...new Set(formats)].flatMap((format) => {
    const matching = sources.filter((_, i) => formats[i] === format);
    if (format) return runImporter(format, matching, notes);
    notes.problems.push(...matching.map(reportUnknownFile));
    return [];
  });
  if (notes.problems.length > 0) return { problems: dedupe(notes.problems).slice(0, MAX_REPORTED_INPUT_ERRORS) };
  const merged = mergeImportedServices(imported).map((service) => applyDaemonSettingLimits(service, catalog));
  const problems = validateServices(merged, catalog);
  if (problems.length > 0) return { problems: dedupe(problems).slice(0, MAX_REPORTED_INPUT_ERRORS) };
  const unmodeled = merged.filter(({ stub }) => stub?.isUnmodeled);
  for (const { at, summary } of unmodeled)
    notes.omit(at, `Outages of ${summary}, because the files do not describe it in enough detail.`);
  for (const { at, stub, format } of imported)
    if (stub?.omission && !unmodeled.some((item) => item.format === format)) notes.omit(at, stub.omission);
  return {
    files: [
      ...sources.map(({ file }, i) => ({ file, format: formats[i]!.name })),
      ...[...slos.dedicated].map(([{ file }, format]) => ({ file, format })),
    ],
    slo: slos.slo,
    services: merged.filter((service) => !unmodeled.includes(service)),
    unmodeled,
    omissions: dedupe(notes.omissions),
    cloudEvidence: detectCloudHosting(sources, merged),
  };
}

const dedupe = <T>(items: readonly T[]): T[] => [
  ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
];

function reportUnknownFile({ file }: ImportedTextFile): Problem {
  const known = IMPORTERS.map(({ name }) => name).join(", ");
  return { file, path: "", message: `is neither a scenario nor a supported config file (${known})` };
}

function runImporter(
  format: ConfigFileImporter,
  sources: readonly ImportedTextFile[],
  notes: ImportDiagnostics,
): ServiceWithConfigFormat[] {
  try {
    const services = format.parse(sources, notes);
    if (services.length === 0 && notes.problems.length === 0)
      throw new UnparsableFileError(sources[0]!, `is a config file for ${format.name}, but defines no service`);
    return services.map((service) => ({ ...service, format: format.name }));
  } catch (error) {
    if (!(error instanceof UnparsableFileError)) throw error;
    notes.problems.push(error.problem);
    return [];
  }
}

/** Validates the services. Of those with the same values, only the first is checked if it is valid. */
function validateServices(services: readonly ImportedService[], catalog: PresetCatalog): Problem[] {
  const valid = new Set<string>();
  return services.flatMap((service) => {
    const values = JSON.stringify(serviceToScenarioValues(service));
    const problems = valid.has(values) ? [] : validateService(service, catalog);
    if (problems.length === 0) valid.add(values);
    return problems;
  });
}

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
