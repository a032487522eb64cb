import { scenarioOf, summaryOf, valuesIn, valuesOf } from "../../importers/scenarioOf.js";
import type { System } from "../../importers/system.js";
import { REGION_LOSS } from "../../importers/terraform/config.js";
import { said } from "../../input/format/said.js";
import { placeText } from "../../input/source/source.js";
import type { Field } from "../../input/yaml/commentedYaml.js";
import type { Imported, Read } from "../../results/review.js";
import type { EnvironmentName } from "../../scenario/environment/environmentSchema.js";

/** Summarizes what was understood of an imported system, as plain data. */
export const readOf = ({ files, services, leftOut }: System): Read => ({
  files,
  services: services.map((service) => ({
    name: service.name,
    understood: summaryOf(service),
    ...service.at,
    values: valuesIn(service),
    assumed: [...new Set(valuesOf(service).flatMap(([, { isAssumed, why }]) => (isAssumed ? [why] : [])))],
  })),
  leftOut: leftOut.map(({ at, text }) => ({ ...at, text })),
});

/** Summarizes an imported system and generates its scenario. */
export function importedOf(system: System, topFields: readonly Field[] = []): Imported {
  const { files, services, leftOut } = system;
  const heading = said(
    `Made by hasim import from ${files.map(({ file, format }) => `${file} (${format})`).join(", ")}.`,
    "Failure rates, repair and prices are presets until you say them here: hasim run --details names each.",
    leftOut.length > 0 && "Not in this scenario:",
    leftOut.map(({ at, text }) => `- ${placeText(at)}: ${text}`),
  );
  const title = services.length === 1 ? services[0]!.name : files.map(({ file }) => file).join(", ");
  return { ...readOf(system), scenario: scenarioOf(services, title, heading, topFields) };
}

/**
 * Chooses the environment that `import` writes, with the reason: the one given, else cloud if the files show one, else
 * datacenter.
 */
export function chooseEnvironment(
  { cloudEvidence }: System,
  given?: EnvironmentName,
): { readonly name: EnvironmentName; readonly why: string } {
  if (given) return { name: given, why: "as requested" };
  if (cloudEvidence) return { name: "cloud", why: cloudEvidence };
  return { name: "datacenter", why: "assumed: the files show no cloud" };
}

/** Builds the result of `import`: a system's scenario in its environment. */
export function importSystem(system: System, environment?: EnvironmentName): Imported {
  const { name, why } = chooseEnvironment(system, environment);
  const effect = name === "none" ? "only the cluster fails" : "adds site, network and release outages";
  const leftOut = system.leftOut.filter(({ text }) => name !== "cloud" || text !== REGION_LOSS);
  return importedOf({ ...system, leftOut }, [
    { path: ["environment"], value: name, comment: `${why}; ${effect}` },
    ...listSloFields(system),
  ]);
}

function listSloFields({ slo: imported }: System): Field[] {
  if (!imported) return [];
  const { slo, at, name } = imported;
  return said<Field>(
    { path: ["slo", "target"], value: slo.target, comment: `${placeText(at)}: ${name}, treated as time-based` },
    slo.window !== undefined && { path: ["slo", "window"], value: slo.window },
  );
}
