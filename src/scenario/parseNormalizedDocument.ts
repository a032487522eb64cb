import { mapArchitectureSpellings } from "../architectures/registry.js";
import {
  type FieldPathSegment,
  formatFieldPath,
  MAX_REPORTED_INPUT_ERRORS,
  type Problem,
  type ValidationFinding,
} from "../input/diagnostics/inputProblem.js";
import { foldCaseAndSeparators } from "../input/document/foldCaseAndSeparators.js";
import { type CanonicalSpellingsByField, normalizeInputSpelling } from "../input/document/normalizeSpelling.js";
import { mapSpellingsToEnumValues } from "../input/document/synonyms.js";
import { say } from "../input/format/messages/message.js";
import { getProblemMessage, toProblemText } from "../input/format/messages/problemText.js";
import { listPresetNames, type PresetCatalog } from "../input/presets/catalog.js";
import { getOrCompute } from "../kernel/memoize.js";
import {
  applyScenarioOverrides,
  expandDottedKeys,
  findOverrideForPath,
  getValueAtPath,
  resolveOverridePath,
  rewriteYamlHintAsCliFlag,
  type ScenarioOverrides,
  toOverrideSpelling,
} from "./commandLineOverrides.js";
import { completeQuorum, declinesWitness } from "./completeQuorum.js";
import { declineFencing } from "./declinedFencing.js";
import { expandFlagNotations } from "./expandFlagNotations.js";
import { expandProducts } from "./expandProducts.js";
import {
  findMisspelledFailureModes,
  listFailureModesSpelledAlike,
  listReservedFailureModes,
} from "./failureModeNameChecks.js";
import { warnOfOrdinaryRepairs } from "./gpuJob/gpuFailures.js";
import { expandNodeShorthand, listReplacedFailureModes } from "./nodeShorthand.js";
import { completePriceList } from "./overrides/completePriceList.js";
import { getFlagOfOverride, getFlagOfRespelled, SET_FLAG } from "./overrides/flaggedFields.js";
import { resolveOverrideKeys } from "./overrides/resolveKeys.js";
import { parseScenarioYaml } from "./parseYamlWithinLimits.js";
import { sharePricesWithAlternatives } from "./prices/alternativeLists.js";
import { withCustomRepairContracts } from "./prices/customRepairContracts.js";
import { BASE_PRICE_LIST_KEY, PRICES_EXCHANGE_RATE_KEY } from "./prices/priceLists.js";
import { scenarioSchema } from "./schema.js";
import { expandSurviveShorthand } from "./siteLoss/surviveShorthand.js";
import { expandSparesShorthand } from "./sparesShorthand.js";
import {
  attributeToSpreadOverride,
  omitSpreadOverrides,
  spreadOverFailureDomains,
} from "./spreadOverFailureDomains.js";
import { resolveStackOverrides } from "./stack/stackOverrides.js";

/** A scenario's text as plain data, normalized to the schema's spelling, with command-line overrides applied. */
export interface NormalizedScenarioData {
  /** Undefined if the text cannot be parsed; `problems` then has at least one entry. */
  readonly data: unknown;
  /** The overrides by their full paths, and for those of `--set`, the names that the user gave. */
  readonly overrides: ScenarioOverrides;
  readonly spellings: ReadonlyMap<string, string>;
  readonly problems: readonly Problem[];
  /** The document as it was written, and normalized without and with the overrides, before anything is added that they imply. */
  readonly stated?: { readonly written: unknown; readonly before: unknown; readonly after: unknown };
  /** True if it said `witness: none`, of which `data` keeps no trace. */
  readonly declinesWitness?: boolean;
  /** What hasim assumes about the input, or leaves out of it. */
  readonly warnings: readonly Problem[];
  /** Converts a finding to a problem located in the source text, or attributed to the flag that set the field. */
  toProblem(finding: ValidationFinding): Problem;
}

/** Parses a scenario's text and normalizes the spelling of its keys and keywords. Never throws on bad input. */
export function parseAndNormalizeScenario(
  text: string,
  fileName: string,
  catalog: PresetCatalog,
  given: ScenarioOverrides = {},
): NormalizedScenarioData {
  const yaml = parseScenarioYaml(text, fileName);
  const sourcePath = (path: readonly FieldPathSegment[]) => toSourcePath(yaml.data, path);
  const locate = (finding: ValidationFinding) => yaml.locate({ ...finding, path: sourcePath(finding.path) });
  const presetNames = getKnownNames(withCustomRepairContracts(catalog, yaml.data));
  const names = keepModeNames(presetNames, listFailureModesSpelledAlike(yaml.data));
  const textInFile = (path: readonly FieldPathSegment[], value: unknown, isQuantity: boolean) =>
    isQuantity && JSON_START.test(text) ? "1.0" : (yaml.textAt(sourcePath(path)) ?? String(value));
  const written = expandFlagNotations(expandDottedKeys(withoutTemplates(yaml.data)));
  const ofFile = expandProducts(written, Object.keys(given));
  const file = normalizeInputSpelling(scenarioSchema, ofFile.data, names, textInFile);
  const expanded = expandNodeShorthand(file.data);
  const keys = resolveOverrideKeys(expanded.data, given, catalog);
  const { overrides, ...inStack } = resolveStackOverrides(expanded.data, keys.overrides, catalog);
  const spellings = new Map([...keys.spellings, ...inStack.spellings]);
  const flags = applyScenarioOverrides(inStack.data, omitSpreadOverrides(overrides));
  const hasFlags = Object.keys(overrides).length > 0;
  const textInFlag = (path: readonly FieldPathSegment[], value: unknown) =>
    findFlagText(path, overrides) ?? String(value);
  const ofFlags = hasFlags ? expandProducts(expandFlagNotations(flags.data)) : undefined;
  const merged = ofFlags && normalizeInputSpelling(scenarioSchema, ofFlags.data, names, textInFlag);
  // An override can be a whole block that has shorthand keys of its own.
  const expandedAgain = merged && expandNodeShorthand(merged.data);
  const withSpares = expandSparesShorthand(expandedAgain ? expandedAgain.data : flags.data);
  const withSurvive = expandSurviveShorthand(withSpares.data);
  const { data, findings } = spreadOverFailureDomains(
    sharePricesWithAlternatives(
      completePriceList(
        completeQuorum(declineFencing(withSurvive.data, [written, flags.data]), expanded.data),
        catalog,
      ),
      overrides,
      catalog,
    ),
    overrides,
    catalog,
  );
  const toProblem = (reported: ValidationFinding): Problem => {
    const found = attributeToSpreadOverride(reported, overrides);
    const finding = withExample(found, findOverrideForPath(found.path, overrides) !== undefined);
    const flag = findOverrideForPath(finding.path, overrides);
    const value = getValueAtPath(data, finding.path);
    const rawPath = merged?.sourcePath(finding.path) ?? finding.path;
    if (flag === undefined)
      return { ...locate({ ...finding, path: file.sourcePath(expanded.sourcePath(rawPath)) }), value };

    const suggestion = finding.suggestion === undefined ? undefined : rewriteYamlHintAsCliFlag(finding.suggestion);
    const name = spellings.has(flag) ? getFlagOfRespelled(flag, spellings.get(flag)!) : getFlagOfOverride(flag);
    // Whoever typed a flag has not named the block around its field.
    const isAboutBlock = name !== SET_FLAG && finding.path.length < resolveOverridePath(flag).field.length;
    return {
      file: name,
      path: isAboutBlock ? flag : formatFieldPath(toOverrideSpelling(finding.path, flag, spellings.get(flag))),
      value,
      ...toProblemText(getProblemMessage(finding), suggestion),
    };
  };
  const problems = [
    ...keys.problems,
    ...inStack.problems,
    ...flags.problems,
    ...yaml.problems,
    ...file.findings.map(locate),
    ...expanded.findings.map((finding) => locate({ ...finding, path: file.sourcePath(finding.path) })),
    ...[merged, expandedAgain, withSpares, withSurvive].flatMap((step) => step?.findings ?? []).map(toProblem),
    ...[...findings, ...findMisspelledFailureModes(data, listReservedFailureModes(catalog))].map(toProblem),
  ];
  const warnings = [
    ...ofFile.warnings,
    ...(ofFlags?.warnings ?? []),
    ...flags.replaced,
    ...warnOfReplacedFailureModes(expanded.data, overrides),
    ...warnOfOrdinaryRepairs(data),
  ];
  const reported = warnings.slice(0, MAX_REPORTED_INPUT_ERRORS).map(toProblem);
  return {
    data,
    overrides,
    spellings,
    stated: { written, before: expanded.data, after: flags.data },
    problems,
    warnings: [...inStack.warnings, ...reported],
    toProblem,
    declinesWitness: declinesWitness(withSurvive.data),
  };
}

/** Warns that an `mtbf` override discards the failure modes that the file defines. */
const warnOfReplacedFailureModes = (document: unknown, overrides: ScenarioOverrides): ValidationFinding[] =>
  Object.keys(overrides).flatMap((override) => {
    const { field, mtbfCluster } = resolveOverridePath(override);
    const modes = mtbfCluster ? listReplacedFailureModes(getValueAtPath(document, mtbfCluster)) : [];
    const message = `replaces the scenario's failure modes (${modes.join(", ")}) with a single one`;
    return modes.length > 0 ? [{ path: field, message }] : [];
  });

/** Keys that hold names of failure modes. */
const MODE_KEYS = ["failures", "faults", "failsWith", "replaces"];

/** Adds failure mode names whose spelling must not be normalized. */
function keepModeNames(names: CanonicalSpellingsByField, modes: readonly string[]): CanonicalSpellingsByField {
  if (modes.length === 0) return names;
  const spellings = new Map([...modes.map((name) => [name, name] as const), ...names.failures!]);
  return { ...names, ...Object.fromEntries(MODE_KEYS.map((key) => [key, spellings])) };
}

/** Returns the text of the flag that sets exactly this field, if any. */
function findFlagText(path: readonly FieldPathSegment[], overrides: ScenarioOverrides): string | undefined {
  const flag = findOverrideForPath(path, overrides);
  return flag !== undefined &&
    foldCaseAndSeparators(resolveOverridePath(flag).field.join(".")) === foldCaseAndSeparators(path.join("."))
    ? overrides[flag]!.trim()
    : undefined;
}

/** Appends a finding's example to its message. An example is not a suggestion of what the author meant. */
function withExample({ example, ...finding }: ValidationFinding, isFlag: boolean): ValidationFinding {
  if (example === undefined) return finding;
  return {
    ...finding,
    ...toProblemText(
      say`${getProblemMessage(finding)} (such as ${isFlag ? rewriteYamlHintAsCliFlag(example) : example})`,
      finding.suggestion,
    ),
  };
}

/** Converts a path to its form in the source, which may use a dotted top-level key such as `objectives.rto`. */
function toSourcePath(data: unknown, path: readonly FieldPathSegment[]): readonly FieldPathSegment[] {
  const last = path.findLastIndex((_, i) => i > 0 && Object.hasOwn(Object(data), path.slice(0, i + 1).join(".")));
  return last < 0 ? path : [path.slice(0, last + 1).join("."), ...path.slice(last + 1)];
}

/**
 * Matches JSON input. Programs write it, including the library's callers, so there 1 means 100%, just as 0.95 means
 * 95%.
 */
const JSON_START = /^\s*\{\s*"/;

/**
 * Removes top-level keys that only hold YAML anchors (`x-base: &base`), a convention of container and pipeline files.
 */
function withoutTemplates(data: unknown): unknown {
  if (typeof data !== "object" || data === null || !Object.keys(data).some((key) => TEMPLATE_KEY.test(key)))
    return data;
  return Object.fromEntries(Object.entries(data).filter(([key]) => !TEMPLATE_KEY.test(key)));
}

export const TEMPLATE_KEY = /^(x-|\.)/;

const namesCache = new WeakMap<PresetCatalog, CanonicalSpellingsByField>();

/** Returns the preset names for the keys that also accept custom names. Cached per catalog. */
function getKnownNames(catalog: PresetCatalog): CanonicalSpellingsByField {
  const names = getOrCompute(namesCache, catalog, () => {
    const failures = listReservedFailureModes(catalog);
    const contracts = listPresetNames(catalog, "repair");
    const like = listPresetNames(catalog, "prices");
    const prices = [
      ...like,
      ...like.flatMap((list) => listPresetNames(catalog, `prices.${list}`)),
      BASE_PRICE_LIST_KEY,
      PRICES_EXCHANGE_RATE_KEY,
    ];
    const lists = {
      ...Object.fromEntries(MODE_KEYS.map((key) => [key, failures])),
      ...{ repairContract: contracts, repairContracts: contracts, like, prices: [...prices, ...contracts] },
    };
    return Object.fromEntries(Object.entries(lists).map(([key, list]) => [key, mapSpellingsToEnumValues(list)]));
  });
  const designs = mapArchitectureSpellings();
  return { ...names, architecture: designs, architectures: designs };
}
