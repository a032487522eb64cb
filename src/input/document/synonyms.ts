import type { z } from "zod";
import { alike } from "./keys.js";

/** Other names that people have for a word, by the word. */
export type OtherNames = Readonly<Record<string, readonly string[]>>;

/** Other names that people have for a key; each holds only where the key may stand. */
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
 * Other names that people have for a word; each holds only where the word may stand. Failure modes have none: a name of one's own is a mode
 * of its own.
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

/** All the writings that lead to one of some words, each to the word itself; what is written alike goes before other names. */
function writings<W>(words: readonly W[], others: ReadonlyMap<string, readonly string[]>): ReadonlyMap<string, W> {
  const known = new Map(words.flatMap((word) => (others.get(String(word)) ?? []).map((other) => [other, word])));
  for (const word of words) known.set(alike(String(word)), word);
  return known;
}

export const writingsOfKeys = (keys: readonly string[]): ReadonlyMap<string, string> => writings(keys, ofKeys);
/** `others`: names that these words have besides. */
export const writingsOfWords = <W>(words: readonly W[], others: OtherNames = {}): ReadonlyMap<string, W> =>
  writings(words, new Map([...ofWords, ...inOneWriting(others)]));

const ofSchemas = new WeakMap<object, OtherNames>();

/** A schema of words that people have other names for, known to those whose words they are. */
export function alsoCalled<Schema extends z.ZodType>(schema: Schema, others: OtherNames): Schema {
  ofSchemas.set(schema._zod.def, others);
  return schema;
}

/** The other names that came with a schema, by its definition. */
export const calledIn = (definition: object): OtherNames | undefined => ofSchemas.get(definition);
