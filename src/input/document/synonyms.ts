import type { z } from "zod";
import { alike } from "./keys.js";

/** Synonyms, by canonical word. */
export type OtherNames = Readonly<Record<string, readonly string[]>>;

/** Synonyms of keys. Each applies only where its key is allowed. */
const KEYS: OtherNames = {
  life: ["MTBF", "MTTF", "mean time between failures", "mean time to failure"],
  repair: ["MTTR", "mean time to repair"],
  architecture: ["arch"],
  nodes: ["node count", "number of nodes"],
  downtimeCost: ["cost of downtime", "outage cost"],
  repairContract: ["support contract"],
  availability: ["uptime", "SLA", "SLO"],
  mean: ["average", "avg"],
  p50: ["median"],
  rate: ["lambda"],
  deterministic: ["constant", "fixed"],
};

/**
 * Synonyms of values. Each applies only where its value is allowed. Failure modes have none, because any new name
 * defines a new mode.
 */
const WORDS: OtherNames = {
  hot: ["hot standby"],
  warm: ["warm standby"],
  cold: ["cold standby"],
  "four-hour": ["4h", "4 hours", "4-hour", "four hours", "4hr", "4 hrs"],
  "next-business-day": ["NBD"],
  "around the clock": ["24x7", "24/7"],
  "working hours": ["Mon-Fri"],
  "own-hardware": ["on-premises", "on-prem"],
  sync: ["synchronous"],
  async: ["asynchronous"],
  "semi-sync": ["semi-synchronous"],
  immediate: ["immediately", "instant", "instantly", "at once"],
};

const inOneWriting = (table: OtherNames): ReadonlyMap<string, readonly string[]> =>
  new Map(Object.entries(table).map(([word, others]) => [word, others.map(alike)]));
const ofKeys = inOneWriting(KEYS);
const ofWords = inOneWriting(WORDS);

/**
 * Maps each folded spelling and synonym to its canonical word. A word's own spelling takes precedence over a synonym.
 */
function writings<W>(words: readonly W[], others: ReadonlyMap<string, readonly string[]>): ReadonlyMap<string, W> {
  const known = new Map(words.flatMap((word) => (others.get(String(word)) ?? []).map((other) => [other, word])));
  for (const word of words) known.set(alike(String(word)), word);
  return known;
}

export const writingsOfKeys = (keys: readonly string[]): ReadonlyMap<string, string> => writings(keys, ofKeys);
/**
 * Maps each folded spelling and synonym of the allowed values to the canonical value.
 * @param synonyms additional synonyms for these values.
 */
export const writingsOfWords = <W>(words: readonly W[], others: OtherNames = {}): ReadonlyMap<string, W> =>
  writings(words, new Map([...ofWords, ...inOneWriting(others)]));

const ofSchemas = new WeakMap<object, OtherNames>();

/** Attaches synonyms to a schema of literal words, so that the module that owns the words can declare them. */
export function alsoCalled<Schema extends z.ZodType>(schema: Schema, others: OtherNames): Schema {
  ofSchemas.set(schema._zod.def, others);
  return schema;
}

/** Finds the synonyms attached by `attachSchemaSynonyms`, by the schema's zod definition. */
export const calledIn = (definition: object): OtherNames | undefined => ofSchemas.get(definition);
