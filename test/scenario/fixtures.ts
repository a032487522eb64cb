import { readdirSync, readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { formatInputError } from "../../src/input/diagnostics/inputProblem.js";
import { type PresetCatalog, parsePresetCatalog } from "../../src/input/presets/catalog.js";
import type { ScenarioOverrides } from "../../src/scenario/commandLineOverrides.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import type { Scenario } from "../../src/scenario/resolvedScenarioTypes.js";

/** Tests and benchmarks run in the package's root folder. */
const models = new URL("models/", pathToFileURL(`${process.cwd()}/`));

/** The shipped presets. */
export const shippedCatalog: PresetCatalog = parsePresetCatalog(
  readdirSync(models, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".yaml"))
    .sort()
    .map((name) => ({ name: `models/${name}`, text: readFileSync(new URL(name, models), "utf8") })),
);

/** Parses a scenario that must be valid. */
export function parseValidScenario(text: string, overrides: ScenarioOverrides = {}): Scenario {
  const parsed = parseScenario(text, "x.yaml", shippedCatalog, overrides);
  if ("problems" in parsed) throw new Error(parsed.problems.map(formatInputError).join("\n"));
  return parsed.scenario;
}

/** Returns the formatted problems of a scenario, or an empty list if it is valid. */
export function listScenarioProblems(text: string, overrides: ScenarioOverrides = {}): string[] {
  const parsed = parseScenario(text, "x.yaml", shippedCatalog, overrides);
  return "problems" in parsed ? parsed.problems.map(formatInputError) : [];
}
