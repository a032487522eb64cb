import { createInputError, unwrapOrThrowInputError } from "../api/inputError.js";
import { loadPresetCatalog } from "../api/presetCatalog.js";
import { type ImportedSystem, importSystemFromFiles } from "../importers/importSystem.js";
import { countWorkloadsInYamlText } from "../importers/kubernetes/manifests.js";
import type { ConfigFinding, ImportedService } from "../importers/shared/importedService.js";
import {
  getServiceNodeCount,
  inferServiceArchitecture,
  patchImportedService,
  summarizeImportedService,
} from "../importers/toScenario.js";
import { findClosestMatch } from "../input/diagnostics/didYouMean.js";
import { escapeControlChars } from "../input/diagnostics/escapeControlChars.js";
import { quoteValueForMessage } from "../input/diagnostics/inputProblem.js";
import { stripNounFromCount } from "../input/document/coerceScalar.js";
import { foldCaseAndSeparators } from "../input/document/foldCaseAndSeparators.js";
import { sumBy } from "../kernel/collections.js";
import { formatConfigImportHeader } from "../report/configReview/importText.js";
import { STACK_SCENARIO_TOP_LEVEL_KEYS } from "../scenario/stack/stackChecks.js";
import { MAX_STACK_SERVICES } from "../scenario/stack/stackSchema.js";
import { buildImportSummaryAndScenario } from "../study/configReview/systemToScenario.js";
import { type Flags, listRepeatedFlagValues } from "./flags/flagHelpers.js";
import { readScenarioOverrides } from "./flags/scenarioFlags.js";
import { readThirdPartyFile, substituteScenarioForFile } from "./inputFiles.js";
import { detectTerminalStyle } from "./terminal/terminalStyle.js";

/**
 * What a command makes of imported files: a stack of dependent services, one cluster, one cluster on a platform, or the
 * requirements for a plan.
 */
export type ImportedScenarioKind = "stack" | "cluster" | "platform" | "needs";

/**
 * Reads the system that `files` describe together, restricted to one service if `service` is given.
 * @throws InputError
 */
export function readSystemFromConfigFiles(files: readonly string[], service?: unknown): ImportedSystem {
  const system = unwrapOrThrowInputError(importSystemFromFiles(files.map(readThirdPartyFile), loadPresetCatalog()));
  return service === undefined
    ? system
    : { ...system, services: [selectService(system, String(service))], unmodeled: [] };
}

/**
 * Reads a system like `readSystemFromConfigFiles`, for a scenario that holds all its services.
 * @throws InputError, also if there are more services than a stack may have.
 */
export function readSystemForStack(files: readonly string[], service?: unknown): ImportedSystem {
  const checkCount = (count: number): void => {
    if (count > MAX_STACK_SERVICES)
      throw createInputError(
        files.join(", "),
        `describes ${count} services, but the limit is ${MAX_STACK_SERVICES}; pass one application or namespace at a time, or choose one service with --service`,
      );
  };
  if (service === undefined)
    checkCount(sumBy(files, (file) => countWorkloadsInYamlText(readThirdPartyFile(file).text)));
  const system = readSystemFromConfigFiles(files, service);
  checkCount(system.services.length);
  return system;
}

function selectService({ services }: ImportedSystem, name: string): ImportedService {
  const found =
    services.find((service) => service.name === name) ??
    services.find((service) => foldCaseAndSeparators(service.name) === foldCaseAndSeparators(name));
  if (found) return { ...found, findings: [...(found.findings ?? []), ...(found.reportedElsewhere ?? [])] };
  const names = services.map((service) => service.name);
  throw createInputError(
    "--service",
    `no service is named ${quoteValueForMessage(name)}; the files define ${names.join(", ")}`,
    findClosestMatch(name, names),
  );
}

/**
 * Imports config files and makes the first of them read as the resulting scenario. Reports and evidence then embed that
 * scenario, and no passwords.
 * @returns a description of the import.
 * @throws InputError
 */
export function importAsScenario(files: readonly string[], flags: Flags, scope: ImportedScenarioKind): string {
  const appliesToStack = Object.keys(readScenarioOverrides(flags)).every((path) =>
    STACK_SCENARIO_TOP_LEVEL_KEYS.includes(path.split(".")[0]!),
  );
  const isStack = scope === "stack" && appliesToStack;
  const system = (isStack ? readSystemForStack : readSystemFromConfigFiles)(files, flags.service);
  const services = isStack ? system.services : [pickCluster(system, scope)];
  const [first] = services as [ImportedService];
  if (scope === "platform" && !first.fields["platform.name"] && flags.platform === undefined)
    throw createInputError(
      files[0]!,
      `has no automatic failover that a drill can simulate (${summarizeImportedService(first)}); run hasim check on it for details`,
    );
  const others = system.services.filter((service) => !services.includes(service)).map(({ name }) => name);
  const adapted = services.map((service) => (scope === "needs" ? asCurrentDesign(service) : service));
  const imported = buildImportSummaryAndScenario({
    ...system,
    services: adapted.map((service) => withNodes(withPlatform(service, flags.platform), flags.nodes)),
  });
  substituteScenarioForFile(files[0]!, imported.scenario);
  // The header has no color, because it may go to standard error or into a shard file.
  const style = { ...detectTerminalStyle(), color: false, markdown: flags.format === "markdown" };
  const overrides = listRepeatedFlagValues(flags.set);
  return escapeControlChars(
    formatConfigImportHeader(
      imported,
      listImportedConfigFindings(system),
      { others, overrides, isPlan: scope === "needs" },
      style,
    ),
  );
}

export const listImportedConfigFindings = ({ services, unmodeled }: ImportedSystem): ConfigFinding[] =>
  [...services, ...unmodeled].flatMap(({ findings = [] }) => findings);

function pickCluster({ services }: ImportedSystem, scope: ImportedScenarioKind): ImportedService {
  const clusters = services.filter(({ design, isGuest }) => design && !isGuest);
  const drilled = scope === "platform" ? clusters.find(({ fields }) => fields["platform.name"]) : undefined;
  return drilled ?? clusters.find((service) => getServiceNodeCount(service) > 1) ?? clusters[0] ?? services[0]!;
}

/** Applies the node count of a flag to a service, spreading the nodes over its failure domains. */
function withNodes(service: ImportedService, flag: unknown): ImportedService {
  const nodes = Number(stripNounFromCount(String(flag), ["nodes"]));
  if (!Number.isInteger(nodes) || nodes < 1) return service;
  const used = service.domains?.filter((domain) => domain.nodes > 0) ?? [];
  const domains = service.domains?.map((domain) =>
    used.includes(domain)
      ? { ...domain, nodes: Math.max(0, Math.ceil((nodes - used.indexOf(domain)) / used.length)) }
      : domain,
  );
  return patchImportedService(service, { domains, fields: { nodes } });
}

/** Drops a service's platform settings if a flag selects another platform, to which they would mean nothing. */
const withPlatform = (service: ImportedService, flag: unknown): ImportedService =>
  flag === undefined ||
  foldCaseAndSeparators(String(flag)) === foldCaseAndSeparators(String(service.fields["platform.name"]?.value))
    ? service
    : patchImportedService(
        { ...service, summary: `${service.summary}, simulated as ${flag}` },
        { fields: { platform: undefined } },
      );

/**
 * Marks a service as the current design of a plan. A plan uses only the failure domains it is given, and a region has
 * three zones, so missing ones are added.
 */
function asCurrentDesign(service: ImportedService): ImportedService {
  const { domains = [] } = service;
  const missing =
    domains.length > 0 && domains.every(({ kind }) => kind === "zone")
      ? ["a second zone", "a third zone"].slice(domains.length - 1)
      : [];
  return patchImportedService(service, {
    domains: [...domains, ...missing.map((name) => ({ name, kind: "zone" as const, nodes: 0 }))],
    fields: { "needs.today": { architecture: inferServiceArchitecture(service), nodes: getServiceNodeCount(service) } },
  });
}
