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

/** The text of a scenario as plain data in the spelling of the schema, with what flags say laid over it. */
export interface Document {
  /** undefined when nothing can be made of the text; then there is at least one problem. */
  readonly data: unknown;
  readonly problems: readonly Problem[];
  /** Values and names that are accepted but may not mean what their author meant. */
  readonly warnings: readonly Problem[];
  /** Gives a finding its place in the text as it was written, or the flag that it is about. */
  problemAt(finding: Finding): Problem;
}

/** Reads a scenario's text, in whatever letters its keys and words are written. Never throws for what a person wrote. */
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

/** Adds names of failure modes that stay as they are written. */
function keepModeNames(names: KnownNames, modes: readonly string[]): KnownNames {
  if (modes.length === 0) return names;
  const known = new Map([...modes.map((name) => [name, name] as const), ...names.failures!]);
  return { ...names, ...Object.fromEntries(MODE_KEYS.map((key) => [key, known])) };
}

/** The text of the flag that gives just this field. */
function asGiven(path: readonly PathPart[], overrides: Overrides): string | undefined {
  const flag = overrideOf(path, overrides);
  return flag !== undefined && alike(flag) === alike(path.join(".")) ? overrides[flag]!.trim() : undefined;
}

/** What could stand there is part of the message: nothing that was meant. */
function withExample({ example, ...finding }: Finding, isFlag: boolean): Finding {
  if (example === undefined) return finding;
  return { ...finding, message: `${finding.message} (such as ${isFlag ? inFlags(example) : example})` };
}

/** A path as it stands in a text that may have it as a key at the top: `objectives.rto`. */
function foldedIn(data: unknown, path: readonly PathPart[]): readonly PathPart[] {
  const last = path.findLastIndex((_, i) => i > 0 && Object.hasOwn(Object(data), path.slice(0, i + 1).join(".")));
  return last < 0 ? path : [path.slice(0, last + 1).join("."), ...path.slice(last + 1)];
}

/** JSON is what programs write, the library's own callers among them: 1 is the whole there, beside 0.95. */
const BY_PROGRAM = /^\s*\{\s*"/;

/** Without the top keys that only hold what others take in (`x-base: &base`), as in files for containers and pipelines. */
function withoutTemplates(data: unknown): unknown {
  if (typeof data !== "object" || data === null || !Object.keys(data).some((key) => TEMPLATE.test(key))) return data;
  return Object.fromEntries(Object.entries(data).filter(([key]) => !TEMPLATE.test(key)));
}

const TEMPLATE = /^(x-|\.)/;

/** What stands at a path of a document; undefined where nothing does. */
export function valueAt(data: unknown, path: readonly PathPart[]): unknown {
  return path.reduce((block: unknown, part) => {
    const holds = typeof block === "object" && block !== null && Object.hasOwn(block, part);
    return holds ? (block as Record<PathPart, unknown>)[part] : undefined;
  }, data);
}

const known = new WeakMap<Catalogue, KnownNames>();

/** Names with presets, where a scenario may also have names of its own; looked up once for a catalogue. */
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
