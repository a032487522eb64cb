import type { z } from "zod";
import type { FieldPathSegment, Problem, ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { createUnknownKeyFinding } from "../../input/diagnostics/unknownKeyFinding.js";
import { zodIssuesToFindings } from "../../input/diagnostics/zodIssues.js";
import { getAcceptedInputShapes } from "../../input/document/acceptedInputShapes.js";
import { foldCaseAndSeparators as fold } from "../../input/document/foldCaseAndSeparators.js";
import { findSchemasAtPath, stepIntoSchemas } from "../../input/document/keyAliases.js";
import { normalizeInputSpelling } from "../../input/document/normalizeSpelling.js";
import type { ParsedYaml } from "../../input/yaml/parseYaml.js";
import { isObject, listEntries } from "../../kernel/collections.js";
import { joinOverridePath, splitOverridePath, withField } from "../commandLineOverrides.js";
import { convertFlagNotation } from "../expandFlagNotations.js";
import { TEMPLATE_KEY } from "../parseNormalizedDocument.js";
import { scenarioSchema } from "../schema.js";
import { ARCHITECTURE_VOCABULARY } from "../vocabulary.js";
import { findFlagOfKey, hasFlaggedKeys } from "./flagsOfKeys.js";
import { migrateMethodName } from "./olderMethodNames.js";
import { QUESTION_FIELDS, questionSchema } from "./questionSchema.js";

/** A value in a scenario that one flag could state, or else a whole block without flags. */
export interface StatedKey {
  /** Its path in the schema's spelling, as an override has it. */
  readonly path: string;
  /** Its path as it is written. Several keys share one if they are written as one value. */
  readonly source: readonly FieldPathSegment[];
  /** The flag that takes `values`, without its dashes. Undefined if only `--set` does. */
  readonly flag: string | undefined;
  /** Its value as text, or the items of its list. */
  readonly values: readonly string[];
  /** Its value as an override. */
  readonly yaml: string;
  /** True if it is a key of `questionSchema`. */
  readonly isOfQuestion: boolean;
}

interface Entry {
  readonly keys: readonly string[];
  readonly source: readonly FieldPathSegment[];
  readonly value: unknown;
  readonly schemas: readonly z.core.$ZodType[];
}

/** The flags that take a block in YAML. */
const TAKES_BLOCK = /(^|\.)objectives\.\w+$|^needs\.(immutableCopy|upgrades)$/;

const isScalar = (value: unknown): boolean => !isObject(value) && value !== null;

/** Lists the keys of a scenario that need not be valid, in the order of its text. */
export function listStatedKeys(yaml: ParsedYaml): StatedKey[] {
  const root: Entry = { keys: [], source: [], value: yaml.data, schemas: [scenarioSchema, questionSchema] };
  const leaves = Array.isArray(yaml.data) ? [] : openEntry(root).flatMap(listLeaves);
  const hasDrillPlatform = leaves.some(({ keys }) => keys.join(".") === "drill.platform");
  return leaves.map(({ keys, source, value }): StatedKey => {
    const path = joinOverridePath(keys);
    const items: unknown[] = [value].flat();
    const getText = (item: unknown, i: number): string => {
      if (path === "simulation.method") return migrateMethodName(String(item));
      // As it was typed, 1.0 is 100% and 1 is ambiguous.
      const typed = typeof item === "number" && yaml.textAt(Array.isArray(value) ? [...source, i] : source);
      return typed && Number(typed) === item ? typed : String(item);
    };
    const isPlain = items.length > 0 && items.every(isScalar);
    const values = isPlain ? items.map(getText) : [JSON.stringify(value)];
    const [section = ""] = keys;
    return {
      path,
      source,
      flag: isPlain || TAKES_BLOCK.test(path) ? findFlagOfKey(path) : undefined,
      values,
      yaml: isScalar(value) ? values[0]! : JSON.stringify(value),
      isOfQuestion:
        Object.hasOwn(QUESTION_FIELDS, section) ||
        (section === "sites" && typeof value === "number") ||
        (section === "drill" && keys.length > 1 && !hasDrillPlatform),
    };
  });
}

function listLeaves(entry: Entry): Entry[] {
  const path = joinOverridePath(entry.keys);
  const value = path === "needs.today" ? convertFlagNotation(path, entry.value) : entry.value;
  if (path === "needs.services" && isObject(value) && [value].flat().length === 1) {
    const source = Array.isArray(value) ? [...entry.source, 0] : entry.source;
    const { schemas } = stepIntoSchemas(entry.schemas, "0");
    return listLeaves({ keys: [...entry.keys, "0"], source, value: [value].flat()[0], schemas });
  }
  if (!hasFlaggedKeys(path) || Array.isArray(value) || listEntries(value).length === 0) return [entry];
  const inner = openEntry({ ...entry, value });
  return value === entry.value ? inner.flatMap(listLeaves) : inner.map((one) => ({ ...one, source: entry.source }));
}

/** Lists the entries of a block. At the top level, a key may be a dotted path. */
function openEntry(block: Entry): Entry[] {
  return listEntries(block.value).map(([name, value]) => {
    const parts = block.keys.length === 0 && /^\w+(\.\w+)+$/.test(name) ? name.split(".") : [name];
    let { schemas } = block;
    const keys = parts.map((part) => {
      const step = stepIntoSchemas(schemas, part);
      schemas = step.schemas;
      return step.key;
    });
    return { keys: [...block.keys, ...keys], source: [...block.source, name], value, schemas };
  });
}

/** Finds the unknown keys and the values of a wrong shape in the sections of a question. Their flags check the values. */
export function checkQuestionKeys(stated: readonly StatedKey[], yaml: ParsedYaml): Problem[] {
  const own = stated.filter(({ isOfQuestion }) => isOfQuestion);
  const read = ({ source }: StatedKey): unknown => source.reduce((block, key) => Object(block)[key], yaml.data);
  const document = own.reduce((data: unknown, key) => withField(data, key.path.split("."), read(key)), {});
  const { data } = normalizeInputSpelling(questionSchema, document, {});
  const { issues = [] } = questionSchema.safeParse(data, { reportInput: true }).error ?? {};
  return zodIssuesToFindings(issues).map((finding: ValidationFinding) => {
    const key = own.find(({ path }) => fold(finding.path.join(".")).startsWith(fold(path)));
    return yaml.locate({ ...finding, path: key?.source ?? finding.path });
  });
}

/** Finds the keys that no job has. Without this check, a misspelled key would pass for one of another job. */
export function findUnknownKeys(keys: readonly StatedKey[], yaml: ParsedYaml): Problem[] {
  return keys.flatMap(({ path, source, isOfQuestion }) => {
    const names = splitOverridePath(path);
    const depth = names.findIndex((_, i) => findSchemasAtPath(scenarioSchema, names.slice(0, i + 1)).length === 0);
    if (isOfQuestion || depth < 0 || names[0] === "defaults" || TEMPLATE_KEY.test(names[0]!)) return [];
    const block = names.slice(0, depth);
    const allowed = findSchemasAtPath(scenarioSchema, block)
      .flatMap((schema) => getAcceptedInputShapes(schema).blocks)
      .flatMap(({ shape }) => Object.keys(shape));
    const finding = createUnknownKeyFinding(names[depth]!, block, allowed, ARCHITECTURE_VOCABULARY);
    return yaml.locate({ ...finding, path: source });
  });
}
