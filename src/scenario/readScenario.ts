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

/** A scenario, and a way to say where in the text something about it is wrong after all; or every problem of the text. */
export type ScenarioRead =
  | {
      readonly scenario: Scenario;
      readonly problemAt: (finding: Finding) => Problem;
      /** It names needs and no design: only a plan can answer it. */
      readonly isForPlan: boolean;
      /** The same with other presets, without reading the text once more. */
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

/** What stands in the document and all that is wrong with it. */
function validated(data: unknown, catalogue: Catalogue): { written?: Written; found: Finding[] } {
  const read = scenarioSchema.safeParse(data, { reportInput: true });
  if (read.success) {
    const written = counted(read.data);
    return { written, found: impossibilities(written, catalogue) };
  }
  const malformed = findings(read.error.issues, [], placesOf).map((finding) => tooFewNodes(finding, data));
  // What is well formed is checked all the same, so that a person need not come back for it. A block may be nothing without a part.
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

/** Was a malformed part taken out of the block at this path? That something is not in it is then no wonder. */
function isLessFor(path: readonly PathPart[], parts: ReadonlyMap<string, unknown>): boolean {
  return [...parts.keys()].some((part) => part.startsWith(`${pathText(path)}.`));
}

/** No number of nodes is right for every design: where one is named, what it has when nobody says is a way out. */
function tooFewNodes(finding: Finding, data: unknown): Finding {
  const { architecture = "", nodes } = data as { architecture?: unknown; nodes?: unknown };
  const usual = architectureNamed(String(architecture))?.defaultNodes;
  if (pathText(finding.path) !== "nodes" || usual === undefined || !(Number(nodes) < 1)) return finding;
  return { ...finding, message: `${quote(nodes)} is too few for ${architecture}`, suggestion: String(usual) };
}

/** Checks that read other fields too: while one of those is malformed, what they find would only be its echo. */
const READS: Readonly<Record<string, readonly string[]>> = {
  nodes: ["nodes", "nodeClasses", "architecture", "needs", "drill", "stack"],
  architecture: ["architecture", "needs", "drill", "stack"],
  experiment: ["experiment", "nodes", "nodeClasses", "architecture", "service", "drill"],
  ...Object.fromEntries(Object.entries(SECTIONS).map(([name, { reads = [] }]) => [name, [name, ...reads]])),
  service: ["service", "nodes", "nodeClasses", "architecture"],
};

/** The parts that a check of this one reads; in a service of a stack, those of the service and what is common to all. */
function readFor([block = "", , service, field = ""]: readonly PathPart[]): readonly string[] {
  if (block !== "stack") return READS[block] ?? [];
  const read = READS[field] ?? [];
  return [...read, ...read.map((part) => `stack.services.${service}.${part}`)];
}

/** Of a key that is there under a misspelt name, or in a wrong place, it is not also said that it is missing. */
function withoutMisnamed(found: readonly Finding[], data: unknown): readonly Finding[] {
  const meant = found.flatMap(({ path, suggestion, at }) => {
    if (at !== "key" || suggestion === undefined) return [];
    return suggestion.includes(".") ? [suggestion] : [pathText([...path.slice(0, -1), suggestion])];
  });
  return found.filter(({ path }) => !meant.includes(pathText(path)) || valueAt(data, path) !== undefined);
}

/** The first problem of each place, in the order of the text. */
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
  // Who repairs goes with what is repaired: nobody comes to mend a rented machine.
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
  /** Were it left out, would a default be wanted in its place? */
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
