import type { z } from "zod";
import { foldCaseAndSeparators } from "./foldCaseAndSeparators.js";

/** Synonyms, by canonical word. */
export type SynonymTable = Readonly<Record<string, readonly string[]>>;

/** Synonyms of keys, which include their older names. Each applies only where its key is allowed. */
export const KEY_SYNONYMS: SynonymTable = {
  mtbf: ["life", "MTTF", "mean time between failures", "mean time to failure"],
  mttr: ["repair", "mean time to repair"],
  failover: ["takeover"],
  distribution: ["law"],
  architecture: ["arch"],
  nodes: ["node count", "number of nodes"],
  downtimeCost: ["cost of downtime", "outage cost"],
  repairContract: ["support contract"],
  availability: ["uptime", "SLA", "SLO"],
  region: ["site"],
  corruption: ["ransomware"],
  mean: ["average", "avg"],
  p50: ["median"],
  rate: ["lambda"],
  deterministic: ["constant", "fixed"],
};

/**
 * Synonyms of values. Each applies only where its value is allowed. Failure modes have none, because any new name
 * defines a new mode.
 */
export const WORD_SYNONYMS: SynonymTable = {
  hot: ["hot standby"],
  warm: ["warm standby"],
  cold: ["cold standby"],
  "four-hour": ["4h", "4 hours", "4-hour", "four hours", "4hr", "4 hrs"],
  "next-business-day": ["NBD"],
  "around the clock": ["24x7", "24/7"],
  "working hours": ["Mon-Fri"],
  "own-hardware": ["on-premises", "on-prem"],
  cloud: ["AWS"],
  kill: ["crash", "SIGKILL"],
  hostLoss: ["host failure", "host down", "node failure", "node down", "power loss", "power off"],
  freeze: ["hang", "pause"],
  partition: ["network partition", "netsplit"],
  sync: ["synchronous"],
  async: ["asynchronous"],
  "semi-sync": ["semi-synchronous"],
  immediate: ["immediately", "instant", "instantly", "at once"],
};

const foldTable = (table: SynonymTable): ReadonlyMap<string, readonly string[]> =>
  new Map(Object.entries(table).map(([word, synonyms]) => [word, synonyms.map(foldCaseAndSeparators)]));
const keySynonyms = foldTable(KEY_SYNONYMS);
const allKeySynonyms: ReadonlySet<string> = new Set([...keySynonyms.values()].flat());
const wordSynonyms = foldTable(WORD_SYNONYMS);

/** Checks whether a word is a synonym of some key. */
export const isKeySynonym = (word: string): boolean => allKeySynonyms.has(foldCaseAndSeparators(word));

/**
 * Maps each folded spelling and synonym to its canonical word. A word's own spelling takes precedence over a synonym.
 */
function indexSpellings<W>(
  words: readonly W[],
  synonyms: ReadonlyMap<string, readonly string[]>,
): ReadonlyMap<string, W> {
  const known = new Map(words.flatMap((word) => (synonyms.get(String(word)) ?? []).map((other) => [other, word])));
  for (const word of words) known.set(foldCaseAndSeparators(String(word)), word);
  return known;
}

export const mapSpellingsToCanonicalKeys = (keys: readonly string[]): ReadonlyMap<string, string> =>
  indexSpellings(keys, keySynonyms);
/**
 * Maps each folded spelling and synonym of the allowed values to the canonical value.
 * @param synonyms additional synonyms for these values.
 */
export const mapSpellingsToEnumValues = <W>(words: readonly W[], synonyms: SynonymTable = {}): ReadonlyMap<string, W> =>
  indexSpellings(words, new Map([...wordSynonyms, ...foldTable(synonyms)]));

const schemaSynonyms = new WeakMap<object, SynonymTable>();

/** Attaches synonyms to a schema of literal words, so that the module that owns the words can declare them. */
export function attachEnumValueSynonyms<Schema extends z.ZodType>(schema: Schema, synonyms: SynonymTable): Schema {
  schemaSynonyms.set(schema._zod.def, synonyms);
  return schema;
}

/** Finds the synonyms attached by `attachEnumValueSynonyms`, by the schema's zod definition. */
export const findEnumValueSynonyms = (definition: object): SynonymTable | undefined => schemaSynonyms.get(definition);
