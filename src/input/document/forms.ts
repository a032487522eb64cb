import type { z } from "zod";
import { getOrCompute } from "../../kernel/remembered.js";
import { findParser, type QuantityParser } from "./fields.js";
import { calledIn, type OtherNames, writingsOfKeys, writingsOfWords } from "./synonyms.js";

/** The forms of input that a field accepts, with the branches of unions merged. */
export interface Forms {
  /** Literal words and numbers, by folded spelling and synonym. */
  readonly words: ReadonlyMap<string, unknown>;
  readonly blocks: readonly Block[];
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

export interface Block {
  readonly shape: Readonly<Record<string, z.core.$ZodType>>;
  /** The canonical keys, by folded spelling and synonym. */
  readonly keys: ReadonlyMap<string, string>;
  /** The discriminator key, if the block is a variant of a discriminated union. */
  readonly told: string | undefined;
}

const known = new WeakMap<z.core.$ZodType, Forms>();

/** Returns the forms that a schema accepts. Cached per schema, because a plan parses hundreds of documents. */
export function formsOf(schema: z.core.$ZodType): Forms {
  return getOrCompute(known, schema, () => formsIn([...branchesOf(schema)]));
}

interface Branch {
  readonly def: z.core.$ZodTypes["_zod"]["def"];
  readonly told: string | undefined;
}

/** Yields the leaf schemas inside unions and inside wrappers that do not affect which input is accepted. */
function* branchesOf(schema: z.core.$ZodType, told?: string): Generator<Branch> {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  if (def.type === "optional") yield* branchesOf(def.innerType, told);
  else if (def.type === "lazy") yield* branchesOf(def.getter(), told);
  else if (def.type === "pipe") yield* branchesOf(def.in, told);
  else if (def.type === "union") {
    const { discriminator } = def as { readonly discriminator?: string };
    for (const option of def.options) yield* branchesOf(option, discriminator ?? told);
  } else yield { def, told };
}

function formsIn(branches: readonly Branch[]): Forms {
  const words: unknown[] = [];
  const others: OtherNames = Object.assign({}, ...branches.map(({ def }) => calledIn(def)));
  const blocks: Block[] = [];
  const forms: { -readonly [K in keyof Forms]: Forms[K] } = {
    words: new Map(),
    blocks,
    record: undefined,
    list: undefined,
    quantity: undefined,
    text: false,
    number: undefined,
    flag: false,
    any: false,
  };
  for (const { def, told } of branches) {
    if (def.type === "enum") words.push(...Object.values(def.entries));
    else if (def.type === "literal") words.push(...def.values);
    else if (def.type === "object")
      blocks.push({ shape: def.shape, keys: writingsOfKeys(Object.keys(def.shape)), told });
    else if (def.type === "record") forms.record = def.valueType;
    else if (def.type === "array") forms.list = def.element;
    else if (def.type === "unknown") forms.quantity ??= findParser(def);
    else if (def.type === "string") forms.text = true;
    else if (def.type === "number") forms.number = "format" in def ? "whole" : "any";
    else if (def.type === "boolean") forms.flag = true;
  }
  const any =
    words.length > 0 || forms.quantity !== undefined || forms.text || forms.number !== undefined || forms.flag;
  return { ...forms, any, words: writingsOfWords(words, others) };
}
