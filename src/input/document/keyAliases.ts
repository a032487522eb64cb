import type { z } from "zod";
import { isObject } from "../../kernel/collections.js";
import { getAcceptedInputShapes } from "./acceptedInputShapes.js";
import { foldCaseAndSeparators } from "./foldCaseAndSeparators.js";
import { getPreferredKey, isKeySynonym } from "./synonyms.js";

/**
 * Replaces the synonyms in a path with the schema's own keys: `node.failures.os.mtbf` → `node.failures.os.life`. Names
 * that users choose stay, and so does a key that the schema has at that place, such as a platform's `failover`.
 */
export function resolveSynonymsInPath(schema: z.core.$ZodType, path: readonly string[]): readonly string[] {
  if (!path.some(isKeySynonym)) return path;
  let schemas: readonly z.core.$ZodType[] = [schema];
  return path.map((segment) => {
    const step = stepIntoSchemas(schemas, segment);
    schemas = step.schemas;
    return isKeySynonym(segment) ? step.key : segment;
  });
}

/**
 * Follows one segment of a path: a key in any spelling, a name that users choose, or the index of a list. Returns the schema's
 * own spelling, and the schemas of the value there, which are none if no such segment is accepted.
 */
export function stepIntoSchemas(
  outer: readonly z.core.$ZodType[],
  segment: string,
): { readonly key: string; readonly schemas: readonly z.core.$ZodType[] } {
  const forms = outer.map(getAcceptedInputShapes);
  const blocks = forms.flatMap((form) => form.blocks);
  const key = blocks.map(({ keys }) => keys.get(foldCaseAndSeparators(segment))).find((one) => one !== undefined);
  const inner =
    key === undefined
      ? forms.map(({ record, list }) => record ?? (/^\d+$/.test(segment) ? list : undefined))
      : blocks.map(({ shape }) => shape[key]);
  return { key: key ?? segment, schemas: inner.filter((one) => one !== undefined) };
}

/** Returns the schemas of the value at a path, which are none if the schema has no such path. */
export const findSchemasAtPath = (schema: z.core.$ZodType, path: readonly string[]): readonly z.core.$ZodType[] =>
  path.reduce((schemas: readonly z.core.$ZodType[], segment) => stepIntoSchemas(schemas, segment).schemas, [schema]);

/** The `$comment` of a property that has a preferred name begins with this text, and ends with that name. */
const OLDER_NAME_COMMENT = "older name of ";

/**
 * Returns a JSON Schema that accepts each key's preferred name too. The preferred name comes first and has the
 * description; the older name follows with a `$comment`, by which generated docs can skip it.
 */
export function addPreferredKeysToJsonSchema<Schema>(schema: Schema): Schema {
  if (Array.isArray(schema)) return schema.map(addPreferredKeysToJsonSchema) as Schema;
  if (!isObject(schema)) return schema;
  const node = Object.fromEntries(
    Object.entries(schema).map(([key, value]) => [key, addPreferredKeysToJsonSchema(value)]),
  );
  if (node.type !== "object" || !isObject(node.properties)) return node as Schema;
  const hasPreferredName = (key: string) => getPreferredKey(key) !== key;
  const properties = Object.entries(node.properties).flatMap(([key, field]) => {
    if (!hasPreferredName(key)) return [[key, field]];
    const preferred = getPreferredKey(key);
    const older = { ...field, description: `Older name of ${preferred}.`, $comment: OLDER_NAME_COMMENT + preferred };
    return [
      [preferred, field],
      [key, older],
    ];
  });
  const { required = [], ...rest } = node as { required?: string[] };
  const requireKey = (key: string) => ({ properties: { [key]: true }, required: [key] });
  const eitherName = required
    .filter(hasPreferredName)
    .map((key) => ({ if: requireKey(key), else: requireKey(getPreferredKey(key)) }));
  const oneName = required.filter((key) => !hasPreferredName(key));
  return {
    ...rest,
    properties: Object.fromEntries(properties),
    ...(oneName.length > 0 && { required: oneName }),
    ...(eitherName.length > 0 && { allOf: eitherName }),
  } as Schema;
}
