import { findArchitecture } from "../architectures/registry.js";
import { MECHANISM_SCENARIO_SECTIONS } from "../cluster/scenarioSectionRegistry.js";
import {
  compareBySourcePosition,
  type FieldPathSegment,
  formatFieldPath,
  type Problem,
  quoteValueForMessage,
  type ValidationFinding,
} from "../input/diagnostics/inputProblem.js";
import { zodIssuesToFindings } from "../input/diagnostics/zodIssues.js";
import { findPathToSkipAfterError, removeMalformedInputParts } from "../input/document/skipMalformedParts.js";
import type { PresetCatalog } from "../input/presets/catalog.js";
import { reportStep } from "../kernel/tasks/workSteps.js";
import { buildScenario, type StackContext } from "./buildScenario.js";
import type { ScenarioOverrides } from "./commandLineOverrides.js";
import { filterOverrides, getValueAtPath } from "./commandLineOverrides.js";
import { checkStatedDefaults, withOwnPresets } from "./defaultsSection.js";
import { inferDesign, leavesDesignOpen } from "./impliedDesign.js";
import { findCloudHosting, withCloudDefaults } from "./managed/cloudHosting.js";
import { withDefaultZones } from "./managed/defaultZones.js";
import { type NormalizedScenarioData, parseAndNormalizeScenario } from "./parseNormalizedDocument.js";
import { warnOfUnusedHostKeys } from "./prices/machinePrices.js";
import { isSimulatedNeed } from "./prices/planRequirementsSchema.js";
import { redactSecretsInProblems } from "./redactSecretsInErrors.js";
import type { Scenario } from "./resolvedScenarioTypes.js";
import { writeOutSafeguards } from "./safeguards/writeOutSafeguards.js";
import { type RawScenario, scenarioSchema } from "./schema.js";
import type { SectionValidator } from "./sectionValidator.js";
import { checkScenarioSemantics, withDefaultServiceNodeCounts } from "./semanticChecks.js";
import { omitSpreadOverrides } from "./spreadOverFailureDomains.js";
import { createStackResolver } from "./stack/resolveStack.js";
import type { RawServiceStack } from "./stack/stackSchema.js";
import { listStatedInputs, type StatedInputs } from "./statedInputs.js";
import { listStatedValues, type StatedValue } from "./statedValues.js";
import { withUsualZones } from "./usualZones.js";
import { createScenarioVocabulary } from "./vocabulary.js";

/** What a scenario was built from. */
export interface ScenarioSource {
  /** The normalized document, with the overrides applied. */
  readonly document: unknown;
  listValues(): StatedValue[];
  /** Rebuilds the scenario from another normalized document. */
  withDocument(document: unknown): ScenarioParseResult;
}

/** A `Scenario` must be plain data, so its source is kept here, under a part that all its copies share. */
const sources = new WeakMap<StatedInputs, ScenarioSource>();

/** Returns what a scenario was built from, if it was parsed on this thread. A cluster within a stack has no source. */
export const findScenarioSource = ({ statedInputs }: Scenario): ScenarioSource | undefined =>
  statedInputs && sources.get(statedInputs);

/**
 * The result of parsing: a scenario with a function that locates later findings in its text, or all problems in the
 * text.
 */
export type ScenarioParseResult =
  | (ScenarioSource & {
      readonly scenario: Scenario;
      readonly toProblem: (finding: ValidationFinding) => Problem;
      /** True if the scenario has `needs` and no design, so that only the planner can answer it. */
      readonly isForPlan: boolean;
      /** `document` with the sections that its key `safeguards` stands for. */
      readonly sections: unknown;
      /** Rebuilds the scenario with other presets without parsing the text again. */
      withPresets(catalog: PresetCatalog): ScenarioParseResult;
      /** Rebuilds the scenario with another stack, which must be valid. Only services that are new are built. */
      withStack(stack: RawServiceStack): Scenario;
      /** Finds the errors that the scenario would have with another stack, and without `needs`. */
      checkStack(stack: RawServiceStack): ValidationFinding[];
    })
  | { readonly problems: readonly Problem[] };

/**
 * Parses a scenario from YAML or JSON, applies the overrides from flags, and fills in defaults from the preset catalog.
 * Returns all problems at once: those in flags first, then the others in file order. Never throws on invalid input.
 * @param validateSections saves time if many similar JSON documents are parsed.
 */
export function parseScenario(
  text: string,
  fileName: string,
  catalog: PresetCatalog,
  overrides: ScenarioOverrides = {},
  validateSections?: SectionValidator,
): ScenarioParseResult {
  const document = parseAndCompleteScenario(text, fileName, catalog, overrides);
  return buildFromDocument(document, { text, fileName, catalog }, validateSections);
}

/** Normalizes a scenario, and adds the design that its platform or its number of GPUs implies. */
export function parseAndCompleteScenario(
  text: string,
  fileName: string,
  catalog: PresetCatalog,
  overrides: ScenarioOverrides,
): NormalizedScenarioData {
  const normalize = (all: ScenarioOverrides) => parseAndNormalizeScenario(text, fileName, catalog, all);
  const stated = normalize(overrides);
  // A flag such as --survive sets a key of `needs:`, but does not ask for a plan.
  const ofDesign = filterOverrides(stated.overrides, (path) => !isSimulatedNeed(path));
  const hasNeedFlags = Object.keys(ofDesign).length < Object.keys(stated.overrides).length;
  if (!leavesDesignOpen((hasNeedFlags ? normalize(ofDesign) : stated).data)) return stated;
  const implied = inferDesign(normalize(omitSpreadOverrides(overrides)).data, (trial) => {
    const parsed = buildFromDocument(normalize({ ...trial, ...overrides }), { text, fileName, catalog });
    return "problems" in parsed ? undefined : parsed.scenario.spec;
  });
  return normalize({ ...implied, ...overrides });
}

/** Lists the overrides whose keys are unknown or whose values are malformed, whatever scenario they apply to. */
export function findMalformedOverrides(overrides: ScenarioOverrides, catalog: PresetCatalog): Problem[] {
  const platform = filterOverrides(overrides, (path) => path === "platform.name");
  return Object.entries(overrides).flatMap(([path, text]) => {
    const one = { ...(path.startsWith("platform.settings.") && platform), [path]: text };
    const { data, problems, toProblem } = parseAndNormalizeScenario("{}", "", catalog, one);
    const { issues = [] } = scenarioSchema.safeParse(data, { reportInput: true }).error ?? {};
    return [...problems, ...zodIssuesToFindings(issues, [], createScenarioVocabulary(data)).map(toProblem)]
      .filter(({ file }) => file !== "")
      .slice(0, 1);
  });
}

/** What the user gave. */
interface ScenarioText {
  readonly text: string;
  readonly fileName: string;
  readonly catalog: PresetCatalog;
}

/** Does the rest of `parseScenario` for a normalized document. */
export function buildFromDocument(
  normalized: NormalizedScenarioData,
  source: ScenarioText,
  validateSections?: SectionValidator,
): ScenarioParseResult {
  reportStep();
  const bare = buildSections(normalized, normalized.data, source, validateSections);
  if ("problems" in bare || !bare.scenario.hasUsualSafeguards || bare.isForPlan || bare.scenario.drill) return bare;
  const catalog = withOwnPresets(source.catalog, normalized.data);
  return buildSections(normalized, writeOutSafeguards(normalized, bare.scenario, catalog), source);
}

/** @param sections the document, with any sections that hasim has added. Those do not count as stated. */
function buildSections(
  { data, overrides, spellings, stated, problems: unreadable, warnings: assumed, toProblem }: NormalizedScenarioData,
  sections: unknown,
  { text, fileName, catalog }: ScenarioText,
  validateSections?: SectionValidator,
): ScenarioParseResult {
  if (data === undefined) return { problems: redactSecretsInProblems(unreadable, text, fileName, catalog) };
  const withOwn = (presets: PresetCatalog) => withOwnPresets(presets, data);
  const { raw, found } = validateDocument(sections, withOwn(catalog), validateSections);
  const problems = dedupeByLocation([
    ...unreadable,
    ...[...dropMisnamedAsMissing(found, data), ...checkStatedDefaults(data, catalog)].map(toProblem),
  ]);
  if (problems.length > 0 || raw === undefined)
    return { problems: redactSecretsInProblems(problems, text, fileName, catalog) };
  const { architecture, needs, drill, stack } = raw;
  const isForPlan = needs !== undefined && [architecture, drill, stack].every((other) => other === undefined);
  const statedInputs = listStatedInputs(data, overrides, spellings);
  const warnings = [...assumed, ...warnOfUnusedHostKeys(raw).map(toProblem)];
  const source: ScenarioSource = {
    document: data,
    listValues: () => listStatedValues({ data, overrides, spellings }),
    withDocument: (other) =>
      buildFromDocument(
        { data: other, overrides, spellings, ...(stated && { stated }), problems: [], warnings: [], toProblem },
        { text: "", fileName, catalog },
      ),
  };
  sources.set(statedInputs, source);
  const buildWith = (presets: PresetCatalog): ScenarioParseResult => {
    const hosting = findCloudHosting(raw);
    const resolve = createStackResolver(raw, presets, (part) => buildScenario(part, fileName, presets));
    const context: StackContext = {
      usesManagedServices: hosting !== undefined,
      resolve: (stack) => resolve(hosting ? withDefaultZones(stack) : stack),
    };
    const scenario = buildScenario(raw, fileName, presets, context);
    return {
      scenario: { ...scenario, statedInputs, ...(warnings.length > 0 && { inputWarnings: warnings }) },
      toProblem,
      isForPlan,
      sections,
      ...source,
      withPresets(presets) {
        const others = withOwn(presets);
        const errors = checkScenarioSemantics(raw, others);
        return errors.length > 0 ? { problems: dedupeByLocation(errors.map(toProblem)) } : buildWith(others);
      },
      withStack(stack) {
        const changed = withDefaultPlaces({ ...raw, stack }, presets, hosting);
        // Apart from the stack itself, only a modeled environment depends on it.
        return scenario.environment.modeledOutages.length > 0
          ? buildScenario(changed, fileName, presets, context)
          : { ...scenario, stack: context.resolve(changed.stack!) };
      },
      checkStack: (stack) =>
        checkScenarioSemantics(withDefaultPlaces({ ...raw, needs: undefined, stack }, presets, hosting), presets),
    };
  };
  return buildWith(withOwn(catalog));
}

/** Fills in where a cluster or the services of a stack run, and with how many nodes, before they are validated. */
const withDefaultPlaces = (raw: RawScenario, catalog: PresetCatalog, hosting = findCloudHosting(raw)): RawScenario =>
  withUsualZones(withDefaultServiceNodeCounts(withCloudDefaults(raw, hosting)), catalog);

/** Validates a document, returning the raw scenario (if well formed) and all findings. */
function validateDocument(
  data: unknown,
  catalog: PresetCatalog,
  validateSections?: SectionValidator,
): { raw?: RawScenario; found: ValidationFinding[] } {
  const valid = validateSections?.(data);
  const parsed = valid
    ? { success: true as const, data: valid }
    : scenarioSchema.safeParse(data, { reportInput: true });
  if (parsed.success) {
    const raw = withDefaultPlaces(parsed.data, catalog);
    return { raw, found: checkScenarioSemantics(raw, catalog) };
  }
  const malformed = zodIssuesToFindings(parsed.error.issues, [], createScenarioVocabulary(data)).map((finding) =>
    explainTooFewNodes(finding, data),
  );
  // Check the well-formed remainder too, so that the user sees all errors at once. If a block is invalid without its
  // malformed field, remove the whole block.
  const without = (part: (path: readonly FieldPathSegment[]) => readonly FieldPathSegment[]) => {
    const parts = new Map(malformed.map(({ path }) => [formatFieldPath(part(path)), part(path)]));
    return {
      parts,
      rest: scenarioSchema.safeParse(removeMalformedInputParts(data, [...parts.values()]), { reportInput: true }),
    };
  };
  const minimal = without(findPathToSkipAfterError);
  const { parts, rest } = minimal.rest.success ? minimal : without((path) => path.slice(0, 1));
  if (!rest.success) return { found: malformed };
  const errors = checkScenarioSemantics(withDefaultPlaces(rest.data, catalog), catalog);
  const isIndependent = ({ path, dependsOn = [] }: ValidationFinding) =>
    [formatFieldPath(findPathToSkipAfterError(path)), ...listCheckDependencies(path), ...dependsOn].every(
      (part) => !parts.has(part),
    ) && !hasRemovedChild(path, parts);
  return { found: [...malformed, ...errors.filter(isIndependent)] };
}

/**
 * Checks whether a malformed field was removed from the block at this path, which would explain why something is
 * missing there.
 */
function hasRemovedChild(path: readonly FieldPathSegment[], parts: ReadonlyMap<string, unknown>): boolean {
  return [...parts.keys()].some((part) => part.startsWith(`${formatFieldPath(path)}.`));
}

/**
 * Rewrites an error about a node count below 1 to suggest the named architecture's default, since no count suits every
 * design.
 */
function explainTooFewNodes(finding: ValidationFinding, data: unknown): ValidationFinding {
  const { architecture = "", nodes } = data as { architecture?: unknown; nodes?: unknown };
  const defaultCount = findArchitecture(String(architecture))?.defaultNodes;
  if (formatFieldPath(finding.path) !== "nodes" || defaultCount === undefined || !(Number(nodes) < 1)) return finding;
  return {
    ...finding,
    message: `${quoteValueForMessage(nodes)} is too few for ${architecture}`,
    suggestion: String(defaultCount),
  };
}

/**
 * The fields that each block's checks read. While one of them is malformed, those checks would only report follow-on
 * errors.
 */
const CHECK_DEPENDENCIES: Readonly<Record<string, readonly string[]>> = {
  nodes: ["nodes", "nodeClasses", "architecture", "needs", "drill", "stack"],
  architecture: ["architecture", "needs", "drill", "stack"],
  experiment: ["experiment", "nodes", "nodeClasses", "architecture", "service", "drill"],
  ...Object.fromEntries(
    Object.entries(MECHANISM_SCENARIO_SECTIONS).map(([name, { reads = [] }]) => [name, [name, ...reads]]),
  ),
  service: ["service", "nodes", "nodeClasses", "architecture"],
};

/**
 * Lists the fields that the checks of this path read. For a service of a stack, these are the service's own fields and
 * the shared ones.
 */
function listCheckDependencies([block = "", , service, field = ""]: readonly FieldPathSegment[]): readonly string[] {
  if (block !== "stack") return CHECK_DEPENDENCIES[block] ?? [];
  const fields = CHECK_DEPENDENCIES[field] ?? [];
  return [...fields, ...fields.map((part) => `stack.services.${service}.${part}`)];
}

/** Drops "is missing" findings for keys that are present but misspelled or misplaced. */
function dropMisnamedAsMissing(found: readonly ValidationFinding[], data: unknown): readonly ValidationFinding[] {
  const intended = found.flatMap(({ path, suggestion, at }) => {
    if (at !== "key" || suggestion === undefined) return [];
    return suggestion.includes(".") ? [suggestion] : [formatFieldPath([...path.slice(0, -1), suggestion])];
  });
  return found.filter(
    ({ path }) => !intended.includes(formatFieldPath(path)) || getValueAtPath(data, path) !== undefined,
  );
}

/** Keeps the first problem at each source location, sorted in text order. */
function dedupeByLocation(problems: readonly Problem[]): Problem[] {
  const seen = new Set<string>();
  const first = problems.filter((problem) => {
    const location = `${problem.file}:${problem.line}:${problem.column} ${problem.path}`;
    return !seen.has(location) && seen.add(location);
  });
  return first.sort(compareBySourcePosition);
}
