import type { z } from "zod";
import { getOrCompute } from "../../kernel/memoize.js";
import type { QuantityParser } from "../units/quantityParser.js";
import { OLDER_KEYS } from "./olderKeys.js";
import { findQuantityParser } from "./quantityFieldSchemas.js";
import {
  findEnumValueSynonyms,
  mapSpellingsToCanonicalKeys,
  mapSpellingsToEnumValues,
  type SynonymTable,
} from "./synonyms.js";

/** The forms of input that a field accepts, with the branches of unions merged. */
export interface AcceptedInputShapes {
  /** Literal words and numbers, by folded spelling and synonym. */
  readonly literals: ReadonlyMap<string, unknown>;
  /** The synonyms that the schema declares for its literals. */
  readonly synonyms: SynonymTable;
  readonly blocks: readonly AcceptedObjectShape[];
  /** The value schema, if the field accepts a block with arbitrary keys. */
  readonly record: z.core.$ZodType | undefined;
  /** The element schema, if the field accepts a list. */
  readonly list: z.core.$ZodType | undefined;
  /** The parser, if the field accepts text with its own syntax, such as a quantity. */
  readonly quantity: QuantityParser | undefined;
  readonly text: boolean;
  readonly number: "whole" | "any" | undefined;
  readonly flag: boolean;
  /** Whether the field accepts any scalar at all, and not only blocks and lists. */
  readonly any: boolean;
}

export interface AcceptedObjectShape {
  readonly shape: Readonly<Record<string, z.core.$ZodType>>;
  /** The canonical keys, by folded spelling and synonym. */
  readonly keys: ReadonlyMap<string, string>;
  /** The discriminator key, if the block is a variant of a discriminated union. */
  readonly discriminator: string | undefined;
}

const cache = new WeakMap<z.core.$ZodType, AcceptedInputShapes>();

/** Returns the forms that a schema accepts. Cached per schema, because a plan parses hundreds of documents. */
export function getAcceptedInputShapes(schema: z.core.$ZodType): AcceptedInputShapes {
  return getOrCompute(cache, schema, () => collectForms([...flattenSchema(schema)]));
}

interface Branch {
  readonly def: z.core.$ZodTypes["_zod"]["def"];
  readonly discriminator: string | undefined;
}

/** Yields the leaf schemas inside unions and inside wrappers that do not affect which input is accepted. */
function* flattenSchema(schema: z.core.$ZodType, tag?: string): Generator<Branch> {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  if (def.type === "optional") yield* flattenSchema(def.innerType, tag);
  else if (def.type === "lazy") yield* flattenSchema(def.getter(), tag);
  else if (def.type === "pipe") yield* flattenSchema(def.in, tag);
  else if (def.type === "union") {
    const { discriminator } = def as { readonly discriminator?: string };
    for (const option of def.options) yield* flattenSchema(option, discriminator ?? tag);
  } else yield { def, discriminator: tag };
}

/** A platform's `failover: manual` is a choice of words and no time, so it never had the name `takeover`. */
function mapSpellingsToKeys(shape: AcceptedObjectShape["shape"]): AcceptedObjectShape["keys"] {
  const isChoice = (key: string): boolean => [...flattenSchema(shape[key]!)].every(({ def }) => def.type === "enum");
  const spellings = [...mapSpellingsToCanonicalKeys(Object.keys(shape))];
  return new Map(spellings.filter(([spelling, key]) => !(OLDER_KEYS.get(key) === spelling && isChoice(key))));
}

function collectForms(branches: readonly Branch[]): AcceptedInputShapes {
  const literals: unknown[] = [];
  const synonyms: SynonymTable = Object.assign({}, ...branches.map(({ def }) => findEnumValueSynonyms(def)));
  const blocks: AcceptedObjectShape[] = [];
  const forms: { -readonly [K in keyof AcceptedInputShapes]: AcceptedInputShapes[K] } = {
    literals: new Map(),
    synonyms,
    blocks,
    record: undefined,
    list: undefined,
    quantity: undefined,
    text: false,
    number: undefined,
    flag: false,
    any: false,
  };
  for (const { def, discriminator: tag } of branches) {
    if (def.type === "enum") literals.push(...Object.values(def.entries));
    else if (def.type === "literal") literals.push(...def.values);
    else if (def.type === "object")
      blocks.push({ shape: def.shape, keys: mapSpellingsToKeys(def.shape), discriminator: tag });
    else if (def.type === "record") forms.record = def.valueType;
    else if (def.type === "array") forms.list = def.element;
    else if (def.type === "unknown") forms.quantity ??= findQuantityParser(def);
    else if (def.type === "string") forms.text = true;
    else if (def.type === "number") forms.number = "format" in def ? "whole" : "any";
    else if (def.type === "boolean") forms.flag = true;
  }
  const any =
    literals.length > 0 || forms.quantity !== undefined || forms.text || forms.number !== undefined || forms.flag;
  return { ...forms, any, literals: mapSpellingsToEnumValues(literals, synonyms) };
}
