import type { ImportedSystem } from "../../importers/importSystem.js";
import { REGION_LOSS_UNMODELED_NOTE } from "../../importers/terraform/importer.js";
import {
  formatServicesAsScenario,
  listImportedServiceFields,
  serviceToScenarioValues,
  summarizeImportedService,
} from "../../importers/toScenario.js";
import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { CommentedYamlField } from "../../input/yaml/commentedYaml.js";
import type { ConfigImportSummary, ImportResult } from "../../results/configImportAndReviewSchemas.js";
import type { HostingEnvironmentName } from "../../scenario/environment/environmentSchema.js";

/** Summarizes what was understood of an imported system, as plain data. */
export const summarizeImportedSystem = ({ files, services, omissions }: ImportedSystem): ConfigImportSummary => ({
  files,
  services: services.map((service) => ({
    name: service.name,
    understood: summarizeImportedService(service),
    ...service.at,
    values: serviceToScenarioValues(service),
    assumed: [
      ...new Set(
        listImportedServiceFields(service).flatMap(([, { isAssumed, origin }]) => (isAssumed ? [origin] : [])),
      ),
    ],
  })),
  leftOut: omissions.map(({ at, text }) => ({ ...at, text })),
});

/** Summarizes an imported system and generates its scenario. */
export function buildImportSummaryAndScenario(
  system: ImportedSystem,
  topFields: readonly CommentedYamlField[] = [],
): ImportResult {
  const { files, services, omissions } = system;
  const heading = flattenAndDropFalsy(
    `Made by hasim import from ${files.map(({ file, format }) => `${file} (${format})`).join(", ")}.`,
    "Failure rates, repair and prices are presets until you say them here: hasim run --details names each.",
    omissions.length > 0 && "Not in this scenario:",
    omissions.map(({ at, text }) => `- ${formatSourceLocation(at)}: ${text}`),
  );
  const title = services.length === 1 ? services[0]!.name : files.map(({ file }) => file).join(", ");
  return {
    ...summarizeImportedSystem(system),
    scenario: formatServicesAsScenario(services, title, heading, topFields),
  };
}

/**
 * Chooses the environment that `import` writes, with the reason: the one given, else cloud if the files show one, else
 * datacenter.
 */
export function inferHostingEnvironment(
  { cloudEvidence }: ImportedSystem,
  given?: HostingEnvironmentName,
): { readonly name: HostingEnvironmentName; readonly why: string } {
  if (given) return { name: given, why: "as requested" };
  if (cloudEvidence) return { name: "cloud", why: cloudEvidence };
  return { name: "datacenter", why: "assumed: the files show no cloud" };
}

/** Builds the result of `import`: a system's scenario in its environment. */
export function convertSystemToScenario(system: ImportedSystem, environment?: HostingEnvironmentName): ImportResult {
  const { name, why } = inferHostingEnvironment(system, environment);
  const effect = name === "none" ? "only the cluster fails" : "adds site, network and release outages";
  const omissions = system.omissions.filter(({ text }) => name !== "cloud" || text !== REGION_LOSS_UNMODELED_NOTE);
  return buildImportSummaryAndScenario({ ...system, omissions }, [
    { path: ["environment"], value: name, comment: `${why}; ${effect}` },
    ...listSloFields(system),
  ]);
}

function listSloFields({ slo: imported }: ImportedSystem): CommentedYamlField[] {
  if (!imported) return [];
  const { slo, at, name } = imported;
  return flattenAndDropFalsy<CommentedYamlField>(
    {
      path: ["slo", "target"],
      value: slo.target,
      comment: `${formatSourceLocation(at)}: ${name}, treated as time-based`,
    },
    slo.window !== undefined && { path: ["slo", "window"], value: slo.window },
  );
}
