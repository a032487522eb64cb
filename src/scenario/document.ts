import { ARCHITECTURES, OTHER_NAMES } from "../architectures/registry.js";
import { type Finding, MOST_PROBLEMS, type PathPart, type Problem, pathText } from "../input/diagnostics/problem.js";
import { asMeant, type KnownNames } from "../input/document/asMeant.js";
import { alike } from "../input/document/keys.js";
import { writingsOfWords } from "../input/document/synonyms.js";
import { type Catalogue, namesUnder } from "../input/presets/presets.js";
import { getOrCompute } from "../kernel/remembered.js";
import { eatenByShell, flagOf, inFlags, type Overrides, overlaid, overrideOf, unfolded } from "./overrides.js";
import { findModeWarnings, listHomonyms, listReservedModes } from "./ownModes.js";
import { withOwnContracts } from "./prices/ownContracts.js";
import { EXCHANGE, LIKE } from "./prices/prices.js";
import { scenarioSchema } from "./schema.js";
import { yamlOfScenario } from "./size.js";
import { withSparesNamed } from "./sparesNamed.js";

/** A scenario's text as plain data, normalized to the schema's spelling, with command-line overrides applied. */
export interface Document {
  /** Undefined if the text cannot be parsed; `problems` then has at least one entry. */
  readonly data: unknown;
  readonly problems: readonly Problem[];
  /** Values and names that are accepted but may not mean what their author meant. */
  readonly warnings: readonly Problem[];
  /** Converts a finding to a problem located in the source text, or attributed to the flag that set the field. */
  problemAt(finding: Finding): Problem;
}

/** Parses a scenario's text and normalizes the spelling of its keys and keywords. Never throws on bad input. */
export function readDocument(
  text: string,
  fileName: string,
  catalogue: Catalogue,
  overrides: Overrides = {},
): Document {
  const yaml = yamlOfScenario(text, fileName);
  const asTyped = (path: readonly PathPart[]) => foldedIn(yaml.data, path);
  const locate = (finding: Finding) => yaml.locate({ ...finding, path: asTyped(finding.path) });
  const presetNames = namesIn(withOwnContracts(catalogue, yaml.data));
  const names = keepModeNames(presetNames, listHomonyms(yaml.data));
  const inFile = (path: readonly PathPart[], value: unknown, isQuantity: boolean) =>
    isQuantity && BY_PROGRAM.test(text) ? "1.0" : (yaml.textAt(asTyped(path)) ?? String(value));
  const file = asMeant(scenarioSchema, unfolded(withoutTemplates(yaml.data)), names, inFile);
  const flags = overlaid(file.data, overrides);
  const isFlagged = Object.keys(overrides).length > 0;
  const inFlag = (path: readonly PathPart[], value: unknown) => asGiven(path, overrides) ?? String(value);
  const whole = isFlagged ? asMeant(scenarioSchema, flags.data, names, inFlag) : undefined;
  const { data, findings } = withSparesNamed(whole ? whole.data : flags.data);
  const problemAt = (found: Finding): Problem => {
    const finding = withExample(found, overrideOf(found.path, overrides) !== undefined);
    const flag = overrideOf(finding.path, overrides);
    const value = valueAt(data, finding.path);
    const inText = whole?.written(finding.path) ?? finding.path;
    if (flag === undefined) return { ...locate({ ...finding, path: file.written(inText) }), value };
    const shell = eatenByShell(flag, overrides[flag]!);
    const message = finding.message + shell;
    const suggestion = finding.suggestion === undefined || shell !== "" ? undefined : inFlags(finding.suggestion);
    return { file: flagOf(flag), path: pathText(finding.path), value, message, suggestion };
  };
  const problems = [
    ...flags.problems,
    ...yaml.problems,
    ...file.findings.map(locate),
    ...[...(whole?.findings ?? []), ...findings].map(problemAt),
  ];
  const isFlag = ({ path }: Finding) => overrideOf(path, overrides) !== undefined;
  const warnings = [
    ...file.warnings.filter((one) => !isFlag(one)),
    ...(whole?.warnings.filter(isFlag) ?? []),
    ...findModeWarnings(data, listReservedModes(catalogue)),
  ];
  return { data, problems, warnings: warnings.slice(0, MOST_PROBLEMS).map(problemAt), problemAt };
}

/** Keys that hold names of failure modes. */
const MODE_KEYS = ["failures", "faults", "failsWith", "replaces"];

/** Adds failure mode names whose spelling must not be normalized. */
function keepModeNames(names: KnownNames, modes: readonly string[]): KnownNames {
  if (modes.length === 0) return names;
  const known = new Map([...modes.map((name) => [name, name] as const), ...names.failures!]);
  return { ...names, ...Object.fromEntries(MODE_KEYS.map((key) => [key, known])) };
}

/** Returns the text of the flag that sets exactly this field, if any. */
function asGiven(path: readonly PathPart[], overrides: Overrides): string | undefined {
  const flag = overrideOf(path, overrides);
  return flag !== undefined && alike(flag) === alike(path.join(".")) ? overrides[flag]!.trim() : undefined;
}

/** Appends a finding's example to its message. An example is not a suggestion of what the author meant. */
function withExample({ example, ...finding }: Finding, isFlag: boolean): Finding {
  if (example === undefined) return finding;
  return { ...finding, message: `${finding.message} (such as ${isFlag ? inFlags(example) : example})` };
}

/** Converts a path to its form in the source, which may use a dotted top-level key such as `objectives.rto`. */
function foldedIn(data: unknown, path: readonly PathPart[]): readonly PathPart[] {
  const last = path.findLastIndex((_, i) => i > 0 && Object.hasOwn(Object(data), path.slice(0, i + 1).join(".")));
  return last < 0 ? path : [path.slice(0, last + 1).join("."), ...path.slice(last + 1)];
}

/**
 * Matches JSON input. Programs write it, including the library's callers, so there 1 means 100%, just as 0.95 means
 * 95%.
 */
const BY_PROGRAM = /^\s*\{\s*"/;

/**
 * Removes top-level keys that only hold YAML anchors (`x-base: &base`), a convention of container and pipeline files.
 */
function withoutTemplates(data: unknown): unknown {
  if (typeof data !== "object" || data === null || !Object.keys(data).some((key) => TEMPLATE.test(key))) return data;
  return Object.fromEntries(Object.entries(data).filter(([key]) => !TEMPLATE.test(key)));
}

const TEMPLATE = /^(x-|\.)/;

/** Returns the value at a path of a document, or undefined if there is none. */
export function valueAt(data: unknown, path: readonly PathPart[]): unknown {
  return path.reduce((block: unknown, part) => {
    const holds = typeof block === "object" && block !== null && Object.hasOwn(block, part);
    return holds ? (block as Record<PathPart, unknown>)[part] : undefined;
  }, data);
}

const known = new WeakMap<Catalogue, KnownNames>();

/** Returns the preset names for the keys that also accept custom names. Cached per catalog. */
function namesIn(catalogue: Catalogue): KnownNames {
  const names = getOrCompute(known, catalogue, () => {
    const failures = listReservedModes(catalogue);
    const [contracts, like] = [namesUnder(catalogue, "repair"), namesUnder(catalogue, "prices")];
    const prices = [...like, ...like.flatMap((list) => namesUnder(catalogue, `prices.${list}`)), LIKE, EXCHANGE];
    const lists = {
      ...Object.fromEntries(MODE_KEYS.map((key) => [key, failures])),
      ...{ repairContract: contracts, repairContracts: contracts, like, prices: [...prices, ...contracts] },
    };
    return Object.fromEntries(Object.entries(lists).map(([key, list]) => [key, writingsOfWords(list)]));
  });
  const architectures = ARCHITECTURES.map(({ name }) => name);
  const designs = writingsOfWords(architectures, OTHER_NAMES);
  return { ...names, architecture: designs, architectures: designs };
}
