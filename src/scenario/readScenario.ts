import { architectureNamed } from "../architectures/registry.js";
import { SECTIONS } from "../cluster/sections.js";
import { findings } from "../input/diagnostics/findings.js";
import {
  byPosition,
  type Finding,
  type PathPart,
  type Problem,
  pathText,
  quote,
} from "../input/diagnostics/problem.js";
import { partOf, withoutParts } from "../input/document/wellFormed.js";
import { type Defaults, defaultsFrom } from "../input/presets/defaults.js";
import type { Catalogue } from "../input/presets/presets.js";
import { architectureName, counted, impossibilities, totalNodes, usualModes } from "./checks.js";
import { readDocument, valueAt } from "./document.js";
import { drillAsked } from "./drill/drill.js";
import { experimentAsked } from "./drill/experiment.js";
import { expandEnvironment } from "./environment/expand.js";
import type { Overrides } from "./overrides.js";
import { placesOf } from "./placesOfKeys.js";
import { platformInForce } from "./platform.js";
import { expectationOf } from "./prices/expectation.js";
import { withOwnContracts } from "./prices/ownContracts.js";
import { contractOf, listOf, priceListName, priceListOf } from "./prices/prices.js";
import { redactProblems } from "./redact.js";
import type { Scenario } from "./scenario.js";
import { scenarioSchema, type Written } from "./schema.js";
import { resolveSlo } from "./slo.js";
import { detectionOf, specOf } from "./spec.js";
import { stackOf } from "./stack/stackAsked.js";

/**
 * The result of parsing: a scenario with a function that locates later findings in its text, or all problems in the
 * text.
 */
export type ScenarioRead =
  | {
      readonly scenario: Scenario;
      readonly problemAt: (finding: Finding) => Problem;
      /** True if the scenario has `needs` and no design, so that only the planner can answer it. */
      readonly isForPlan: boolean;
      /** Rebuilds the scenario with other presets without parsing the text again. */
      withPresets(catalogue: Catalogue): ScenarioRead;
    }
  | { readonly problems: readonly Problem[] };

/**
 * Reads a scenario from YAML or JSON text, with what flags override, and fills every default from the catalogue.
 * Returns all problems at once: those in flags first, then the others in file order. Never throws on invalid input.
 */
export function readScenario(
  text: string,
  fileName: string,
  catalogue: Catalogue,
  overrides: Overrides = {},
): ScenarioRead {
  const { data, problems: unreadable, warnings, problemAt } = readDocument(text, fileName, catalogue, overrides);
  if (data === undefined) return { problems: redactProblems(unreadable, text, fileName, catalogue) };
  const withOwn = (presets: Catalogue) => withOwnContracts(presets, data);
  const { written, found } = validated(data, withOwn(catalogue));
  const problems = oneAPlace([...unreadable, ...withoutMisnamed(found, data).map(problemAt)]);
  if (problems.length > 0 || written === undefined)
    return { problems: redactProblems(problems, text, fileName, catalogue) };
  const { architecture, needs, drill, stack } = written;
  const isForPlan = needs !== undefined && [architecture, drill, stack].every((other) => other === undefined);
  const filledFrom = (presets: Catalogue): ScenarioRead => ({
    scenario: {
      ...scenarioOf(written, fileName, presets),
      ...(warnings.length > 0 && { inputWarnings: warnings }),
    },
    problemAt,
    isForPlan,
    withPresets(presets) {
      const others = withOwn(presets);
      const impossible = impossibilities(written, others);
      return impossible.length > 0 ? { problems: oneAPlace(impossible.map(problemAt)) } : filledFrom(others);
    },
  });
  return filledFrom(withOwn(catalogue));
}

/** Validates a document, returning the raw scenario (if well formed) and all findings. */
function validated(data: unknown, catalogue: Catalogue): { written?: Written; found: Finding[] } {
  const read = scenarioSchema.safeParse(data, { reportInput: true });
  if (read.success) {
    const written = counted(read.data);
    return { written, found: impossibilities(written, catalogue) };
  }
  const malformed = findings(read.error.issues, [], placesOf).map((finding) => tooFewNodes(finding, data));
  // Check the well-formed remainder too, so that the user sees all errors at once. If a block is invalid without its
  // malformed field, remove the whole block.
  const without = (part: (path: readonly PathPart[]) => readonly PathPart[]) => {
    const parts = new Map(malformed.map(({ path }) => [pathText(part(path)), part(path)]));
    return { parts, rest: scenarioSchema.safeParse(withoutParts(data, [...parts.values()]), { reportInput: true }) };
  };
  const least = without(partOf);
  const { parts, rest } = least.rest.success ? least : without((path) => path.slice(0, 1));
  if (!rest.success) return { found: malformed };
  const impossible = impossibilities(counted(rest.data), catalogue);
  const isSound = ({ path, reads = [] }: Finding) =>
    [pathText(partOf(path)), ...readFor(path), ...reads].every((part) => !parts.has(part)) && !isLessFor(path, parts);
  return { found: [...malformed, ...impossible.filter(isSound)] };
}

/**
 * Checks whether a malformed field was removed from the block at this path, which would explain why something is
 * missing there.
 */
function isLessFor(path: readonly PathPart[], parts: ReadonlyMap<string, unknown>): boolean {
  return [...parts.keys()].some((part) => part.startsWith(`${pathText(path)}.`));
}

/**
 * Rewrites an error about a node count below 1 to suggest the named architecture's default, since no count suits every
 * design.
 */
function tooFewNodes(finding: Finding, data: unknown): Finding {
  const { architecture = "", nodes } = data as { architecture?: unknown; nodes?: unknown };
  const usual = architectureNamed(String(architecture))?.defaultNodes;
  if (pathText(finding.path) !== "nodes" || usual === undefined || !(Number(nodes) < 1)) return finding;
  return { ...finding, message: `${quote(nodes)} is too few for ${architecture}`, suggestion: String(usual) };
}

/**
 * The fields that each block's checks read. While one of them is malformed, those checks would only report follow-on
 * errors.
 */
const READS: Readonly<Record<string, readonly string[]>> = {
  nodes: ["nodes", "nodeClasses", "architecture", "needs", "drill", "stack"],
  architecture: ["architecture", "needs", "drill", "stack"],
  experiment: ["experiment", "nodes", "nodeClasses", "architecture", "service", "drill"],
  ...Object.fromEntries(Object.entries(SECTIONS).map(([name, { reads = [] }]) => [name, [name, ...reads]])),
  service: ["service", "nodes", "nodeClasses", "architecture"],
};

/**
 * Lists the fields that the checks of this path read. For a service of a stack, these are the service's own fields and
 * the shared ones.
 */
function readFor([block = "", , service, field = ""]: readonly PathPart[]): readonly string[] {
  if (block !== "stack") return READS[block] ?? [];
  const read = READS[field] ?? [];
  return [...read, ...read.map((part) => `stack.services.${service}.${part}`)];
}

/** Drops "is missing" findings for keys that are present but misspelled or misplaced. */
function withoutMisnamed(found: readonly Finding[], data: unknown): readonly Finding[] {
  const meant = found.flatMap(({ path, suggestion, at }) => {
    if (at !== "key" || suggestion === undefined) return [];
    return suggestion.includes(".") ? [suggestion] : [pathText([...path.slice(0, -1), suggestion])];
  });
  return found.filter(({ path }) => !meant.includes(pathText(path)) || valueAt(data, path) !== undefined);
}

/** Keeps the first problem at each source location, sorted in text order. */
function oneAPlace(problems: readonly Problem[]): Problem[] {
  const places = new Set<string>();
  const first = problems.filter((problem) => {
    const place = `${problem.file}:${problem.line}:${problem.column} ${problem.path}`;
    return !places.has(place) && places.add(place);
  });
  return first.sort(byPosition);
}

function scenarioOf(written: Written, fileName: string, catalogue: Catalogue): Scenario {
  const defaults = defaultsFrom(catalogue);
  let contract = written.repairContract;
  // The repair contract and the price list imply each other: no technician comes to repair a rented machine.
  const implied = contract === undefined ? undefined : listOf(catalogue, contract);
  const rented = written.environment === "cloud" ? "cloud" : undefined;
  const prices = written.prices ?? implied ?? rented ?? defaults.word("prices", "operations.prices");
  const list = priceListName(prices);
  const named = () => (contract ??= defaults.word("repairContract", `operations.repairContract.${list}`));
  const nodes = totalNodes(written) ?? 1;
  const isStateful = (written.state ?? defaults.nature("operations.state")) !== "stateless";
  const expansion = expandEnvironment(written, { nodes, isStateful, isRented: list === "cloud" }, catalogue);
  const { isModeled, modeledOutages, simulatedCauses } = expansion.environment;
  const specify = (withAdditions: boolean, from: Defaults) =>
    specOf(withAdditions ? { ...written, ...expansion.sections } : written, nodes, {
      defaults: from,
      usualModes: usualModes(catalogue),
      contract: named,
    });
  const spec = specify(isModeled, defaults);
  const otherSpec = simulatedCauses.length > 0 ? specify(!isModeled, defaultsFrom(catalogue)) : undefined;
  /** A field is used if omitting it would make the model need its default. */
  const isHeard = (field: "detection" | "repair") => {
    const others = defaultsFrom(catalogue);
    const contract = () => others.word("repairContract", `operations.repairContract.${list}`);
    specOf({ ...written, [field]: undefined }, nodes, {
      defaults: others,
      usualModes: usualModes(catalogue),
      contract,
    });
    return others.assumptions.some(({ what }) => what === field);
  };
  return {
    title: written.title ?? fileName,
    description: written.description,
    architecture: architectureName(written),
    spec: modeledOutages.length > 0 ? { ...spec, disruptions: [...(spec.disruptions ?? []), ...modeledOutages] } : spec,
    environment: { ...expansion.environment, otherSpec },
    seed: String(written.seed ?? "1"),
    horizon: written.horizon ?? defaults.seconds("horizon", "operations.horizon"),
    warmup: written.warmup,
    objectives: {
      ...written.objectives,
      rtoFrom: written.objectives?.rtoFrom ?? "disruption",
      rtoAt: written.objectives?.rtoAt ?? "clients",
      compliance: written.objectives?.compliance ?? defaults.share("objectives.compliance", "operations.compliance"),
    },
    slo: resolveSlo(written.slo, written.objectives?.availability),
    downtimeCost: written.downtimeCost,
    slaCredit: written.slaCredit,
    state: written.state ?? (defaults.word("state", "operations.state") === "stateless" ? "stateless" : "stateful"),
    contract: contract === undefined ? undefined : contractOf(catalogue, contract, prices),
    prices: priceListOf(catalogue, prices),
    staffHours: written.staffHours,
    needs: written.needs,
    drill: drillAsked(written, catalogue),
    platform: platformInForce(written, catalogue),
    experiment: experimentAsked(written, () => detectionOf(written, defaults)),
    stack:
      written.stack &&
      stackOf(written, written.stack, catalogue, (service) => scenarioOf(service, fileName, catalogue)),
    expect: (written.expect ?? []).map(expectationOf),
    assumptions: [...defaults.assumptions, ...expansion.assumptions],
    general: {
      ...(written.detection !== undefined && { detection: isHeard("detection") }),
      ...(written.repair !== undefined && { repair: isHeard("repair") }),
    },
  };
}
