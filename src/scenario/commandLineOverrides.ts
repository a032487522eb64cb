import {
  type FieldPathSegment,
  formatFieldPath,
  type Problem,
  quoteValueForMessage,
  type ValidationFinding,
} from "../input/diagnostics/inputProblem.js";
import { foldCaseAndSeparators } from "../input/document/foldCaseAndSeparators.js";
import { findSchemasAtPath, renameOlderKeys, resolveSynonymsInPath } from "../input/document/keyAliases.js";
import { parseYaml } from "../input/yaml/parseYaml.js";
import { isObject, listEntries } from "../kernel/collections.js";
import { getCliFlagForField } from "./cliFlagForField.js";
import { NODE_MTBF_PATH, replaceFailureModes } from "./nodeShorthand.js";
import { getFlagOfOverride, REMOVED, SET_FLAG } from "./overrides/flaggedFields.js";
import { scenarioSchema } from "./schema.js";

/**
 * Fields set on the command line, in the file's notation: `{ "objectives.rto": "60s", nodes: "6" }`. List items are
 * indexed from 0: `needs.services.0.growth`. In a stack, a path may begin with the name of a service, pool or site:
 * `database.nodes`. The id of a default is accepted too: `failures.os.mtbf`.
 */
export type ScenarioOverrides = Readonly<Record<string, string>>;

/** Joins keys to the path of an override. A dot within a key is escaped with a backslash. */
export const joinOverridePath = (keys: readonly string[]): string =>
  keys.map((key) => key.replaceAll(".", "\\.")).join(".");

export const splitOverridePath = (path: string): string[] =>
  path.split(/(?<!\\)\./).map((key) => key.replaceAll("\\.", "."));

/** The paths of the fields that can appear in a suggestion and also have a flag. */
const SUGGESTED_FIELD_PATHS: Readonly<Record<string, string>> = {
  architecture: "architecture",
  nodes: "nodes",
  max: "needs.sites.max",
  demand: "service.demand",
  capacityPerNode: "service.capacityPerNode",
};

/** Rewrites a suggestion for a file as flags: `nodes: 3` becomes `--nodes 3`, and so does each of several keys. */
export function rewriteYamlHintAsCliFlag(suggestion: string): string {
  const lines = (/^\w+: \{(.+)\}$/.exec(suggestion)?.[1] ?? suggestion).split(", ");
  const flags = lines.map((line) => {
    const [, field = "", value] = /^(\w+): (.+)$/.exec(line) ?? [];
    return (
      Object.hasOwn(SUGGESTED_FIELD_PATHS, field) && `${getCliFlagForField(SUGGESTED_FIELD_PATHS[field]!)} ${value}`
    );
  });
  return flags.every(Boolean) ? flags.join(" ") : suggestion;
}

/** A document with overrides. */
interface OverriddenDocument {
  readonly data: unknown;
  /** The problems in the flags' own text, each attributed to its flag. */
  readonly problems: readonly Problem[];
  /** A warning for each value that had to give way to a block. */
  readonly replaced: readonly ValidationFinding[];
}

/** Applies the overrides to a document, those of a block before those of the keys inside it. */
export function applyScenarioOverrides(document: unknown, overrides: ScenarioOverrides): OverriddenDocument {
  let data = document;
  const problems = findDuplicateOverrides(overrides);
  const replaced: ValidationFinding[] = [];
  const countOuter = (path: string): number =>
    Object.keys(overrides).filter((other) => path.startsWith(`${other}.`)).length;
  for (const [path, text] of Object.entries(overrides).sort(([a], [b]) => countOuter(a) - countOuter(b))) {
    if (text === REMOVED) {
      data = Object.fromEntries(listEntries(data).filter(([key]) => key !== path));
      continue;
    }
    const { field } = resolveOverridePath(path);
    data = expandShorthand(data, field);
    const outer = getValueAtPath(data, field.slice(0, -1));
    if (field.length > 1 && typeof outer === "string" && /\d/.test(outer))
      replaced.push({ path: field, message: `replaces ${formatFieldPath(field.slice(0, -1))}: ${outer}` });
    const parsed = parseYaml(text, getFlagOfOverride(path));
    problems.push(
      ...parsed.problems.map(({ file, message, suggestion }) => ({
        file,
        path: file === SET_FLAG ? path : "",
        message,
        suggestion,
      })),
    );
    if (parsed.problems.length === 0) data = withOverride(data, path, text.trim() === "" ? "" : parsed.data);
  }
  return { data, problems, replaced };
}

/** Reports overrides that set the same field under two names, such as `mttr` and `repair`. */
function findDuplicateOverrides(overrides: ScenarioOverrides): Problem[] {
  const paths = Object.keys(overrides);
  const fields = paths.map((path) => resolveOverridePath(path).field.join("."));
  return paths.flatMap((path, i) => {
    const first = paths[fields.indexOf(fields[i]!)]!;
    const message = `is another name for ${quoteValueForMessage(first)}, which is also set; keep one of them`;
    return first === path ? [] : [{ file: getFlagOfOverride(path), path, message }];
  });
}

function withOverride(document: unknown, path: string, given: unknown): unknown {
  const { field, mtbfCluster } = resolveOverridePath(path);
  const value = isObject(given) ? renameOlderKeys(findSchemasAtPath(scenarioSchema, field), given) : given;
  // Whoever says that there is no data has answered where it is.
  const unknownData = [...field.slice(0, -1), "unknownData"];
  if (field.at(-1) === "state" && value === "stateless" && getValueAtPath(document, unknownData))
    return withField(withField(document, unknownData, false), field, value);
  if (mtbfCluster === undefined) return withField(document, field, value);
  return withField(document, mtbfCluster, replaceFailureModes(mtbfCluster.reduce(getField, document), value));
}

/** Resolves the synonyms and shorthand keys in an override's path. */
export function resolveOverridePath(path: string): {
  /** The field of the normalized document that the override sets. */
  readonly field: readonly string[];
  /** If the override is a node's `mtbf`, the path of the cluster whose failure modes it replaces. */
  readonly mtbfCluster?: readonly string[];
} {
  const field = resolveSynonymsInPath(scenarioSchema, splitOverridePath(path));
  const cluster = field.slice(0, field[0] === "stack" && field[1] !== "sites" ? 3 : 0);
  const key = field.slice(cluster.length).join(".");
  if (key === "mtbf" || key === "node.mtbf") return { field: [...cluster, ...NODE_MTBF_PATH], mtbfCluster: cluster };
  return { field: key === "node.mttr" ? [...cluster, "mttr"] : field };
}

/** Rewrites `slo: 99.9%` and `prices: cloud` as blocks, so that a flag for another of their keys leaves that value in place. */
function expandShorthand(document: unknown, [block = "", inner]: readonly string[]): unknown {
  const value = getField(document, block);
  // A witness replaces the other policies, which either have none or are the default.
  const key =
    block === "slo" ? "target" : block === "prices" ? "like" : block === "quorum" && value === "dynamic" && "policy";
  const isShort = typeof value === "string" || typeof value === "number";
  return key && inner !== undefined && isShort ? withField(document, [block, key], value) : document;
}

function getField(block: unknown, name: string): unknown {
  return isObject(block) ? (block as Record<string, unknown>)[name] : undefined;
}

/** Finds the override at, above or below a path. Problems at that path are attributed to its flag. */
export function findOverrideForPath(
  path: readonly FieldPathSegment[],
  overrides: ScenarioOverrides,
): string | undefined {
  const text = foldCaseAndSeparators(path.join("."));
  const keys = Object.keys(overrides);
  const ancestor = keys
    .toSorted((a, b) => foldField(b).length - foldField(a).length)
    .find((key) => text === foldField(key) || text.startsWith(`${foldField(key)}.`));
  return ancestor ?? keys.find((key) => foldField(key).startsWith(`${text}.`));
}

const foldField = (override: string): string => foldCaseAndSeparators(resolveOverridePath(override).field.join("."));

/** Rewrites a path at or below an override's field to begin with the override's own spelling: `mtbf.weibull.shape`. */
export function toOverrideSpelling(
  path: readonly FieldPathSegment[],
  override: string,
  spelling = override,
): readonly FieldPathSegment[] {
  const { field } = resolveOverridePath(override);
  const isRenamed = field.join(".") !== spelling && path.length >= field.length;
  return isRenamed ? [spelling, ...path.slice(field.length)] : path;
}

/** Checks whether a path has a value, ignoring how its keys are spelled. */
const hasPath = (data: unknown, path: readonly string[]): boolean =>
  path.reduce((block: unknown, segment) => {
    const entries = listEntries(block);
    return entries.find(([key]) => foldCaseAndSeparators(key) === foldCaseAndSeparators(segment))?.[1];
  }, data) !== undefined;

/**
 * Expands dotted top-level keys such as `objectives.rto: 30s`, the form that messages and overrides use, into nested
 * blocks.
 */
export function expandDottedKeys(data: unknown): unknown {
  const entries = listEntries(data);
  const paths = entries.filter(([key]) => /^\w+(\.\w+)+$/.test(key));
  if (paths.length === 0) return data;
  const others = Object.fromEntries(entries.filter((entry) => !paths.includes(entry)));
  return paths.reduce((result: unknown, [key, value]) => {
    const path = key.split(".");
    return withField(result, hasPath(result, path) ? [key] : path, value);
  }, others);
}

/** Returns a copy of a document with the value at a path, creating the blocks and lists on the way. */
export function withField(data: unknown, [segment, ...rest]: readonly string[], value: unknown): unknown {
  if (segment === undefined) return value;
  // A service may have a number as its name.
  if (/^\d+$/.test(segment) && (Array.isArray(data) || getField(data, segment) === undefined)) {
    const list: unknown[] = Array.isArray(data) ? data : [];
    return list.toSpliced(Number(segment), 1, withField(list[Number(segment)], rest, value));
  }
  const block: Record<string, unknown> = isObject(data) && !Array.isArray(data) ? { ...data } : {};
  // Keep the spelling of an existing key.
  const name = Object.hasOwn(block, segment)
    ? segment
    : (Object.keys(block).find((key) => foldCaseAndSeparators(key) === foldCaseAndSeparators(segment)) ?? segment);
  return { ...block, [name]: withField(block[name], rest, value) };
}

export const filterOverrides = (overrides: ScenarioOverrides, keeps: (path: string) => boolean): ScenarioOverrides =>
  Object.fromEntries(Object.entries(overrides).filter(([path]) => keeps(path)));

/** Returns the value at a path of a document, or undefined if there is none. */
export function getValueAtPath(data: unknown, path: readonly FieldPathSegment[]): unknown {
  return path.reduce((block: unknown, key) => {
    const hasKey = typeof block === "object" && block !== null && Object.hasOwn(block, key);
    return hasKey ? (block as Record<FieldPathSegment, unknown>)[key] : undefined;
  }, data);
}
