// The types of a scenario document that is spelled as the schema spells it, and whose quantities are still text.

import type { z } from "zod";
import { isObject } from "../kernel/collections.js";
import type { scenarioSchema } from "./schema.js";

type BlockOf<Value> = Exclude<Extract<Value, object>, readonly unknown[]>;
type KeyOfAny<Block> = Block extends unknown ? keyof Block : never;
type ValueAt<Block, Key> = Block extends unknown ? (Key extends keyof Block ? Block[Key] : never) : never;

/** One block with the keys of all variants, such as those of each quorum policy. A change may set any of them. */
type MergedBlock<Block> = [Block] extends [never]
  ? never
  : string extends keyof Block
    ? { readonly [name: string]: Fields<ValueAt<Block, string>> }
    : { readonly [Key in KeyOfAny<Block>]?: Fields<ValueAt<Block, Key>> | undefined };

/** A change replaces a list as a whole, so its items keep their required keys. */
type ListOf<Value> = Value extends readonly (infer Item)[] ? readonly Item[] : never;

/** The input of a schema, with optional keys in each block. A quantity or a distribution is `unknown` until it is parsed. */
type Fields<Value> = unknown extends Value
  ? unknown
  : Exclude<Value, object> | ListOf<Value> | MergedBlock<BlockOf<Value>>;

/** A scenario document, or the changes to one. A key whose value is undefined removes that key. */
export type ScenarioFields = Fields<z.input<typeof scenarioSchema>>;

/** One section of a scenario document, written as a block: `SectionFields<"backup">`. */
export type SectionFields<Key extends keyof ScenarioFields> = BlockOf<ScenarioFields[Key]>;

/** The path to a key in one of these sections, such as `["fencing", "watchdog"]`. */
export type FieldPath<Section extends keyof ScenarioFields> = Section extends unknown
  ? readonly [section: Section, key: keyof SectionFields<Section>]
  : never;

/** One entry of `stack.services`, or the changes to one. */
export type ServiceFields = NonNullable<SectionFields<"stack">["services"]>[string];

/** One entry of `stack.pools`, or the changes to one. */
export type PoolFields = NonNullable<SectionFields<"stack">["pools"]>[string];

/** Checks whether a value is a mapping, and no list. Its keys are unknown, so this is for code that names none of them. */
export const isMapping = (value: unknown): value is Readonly<Record<string, unknown>> =>
  isObject(value) && !Array.isArray(value);

/** Returns a section if it is written as a block. Returns an empty block if it is absent, or is a word such as `yes`. */
export const readBlock = <Section>(section: Section): Partial<BlockOf<Section>> =>
  isMapping(section) ? (section as BlockOf<Section>) : {};

/**
 * Gives the type of a scenario document to parsed input, or returns an empty document if that is no mapping. Only the keys
 * of a document that is not validated yet can be trusted, and any of its values may be malformed.
 */
export const toScenarioFields = (input: unknown): ScenarioFields => (isMapping(input) ? input : {});
