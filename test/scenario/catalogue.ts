import { readdirSync, readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { formatProblem } from "../../src/input/diagnostics/problem.js";
import { type Catalogue, readCatalogue } from "../../src/input/presets/presets.js";
import type { Overrides } from "../../src/scenario/overrides.js";
import { readScenario } from "../../src/scenario/readScenario.js";
import type { Scenario } from "../../src/scenario/scenario.js";

/** Tests and benchmarks run in the package's root folder. */
const models = new URL("models/", pathToFileURL(`${process.cwd()}/`));

/** The shipped presets. */
export const catalogue: Catalogue = readCatalogue(
  readdirSync(models, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".yaml"))
    .sort()
    .map((name) => ({ name: `models/${name}`, text: readFileSync(new URL(name, models), "utf8") })),
);

/** Parses a scenario that must be valid. */
export function scenario(text: string, overrides: Overrides = {}): Scenario {
  const read = readScenario(text, "x.yaml", catalogue, overrides);
  if ("problems" in read) throw new Error(read.problems.map(formatProblem).join("\n"));
  return read.scenario;
}

/** Returns the formatted problems of a scenario, or an empty list if it is valid. */
export function problems(text: string, overrides: Overrides = {}): string[] {
  const read = readScenario(text, "x.yaml", catalogue, overrides);
  return "problems" in read ? read.problems.map(formatProblem) : [];
}
