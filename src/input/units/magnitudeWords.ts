import { editDistance } from "../diagnostics/didYouMean.js";

/** Multiplier words. A lowercase m also means a million, because nobody counts in thousandths. */
const MULTIPLIERS: ReadonlyMap<string, number> = new Map([
  ["", 1],
  ["dozen", 12],
  ["hundred", 100],
  ["k", 1e3],
  ["thousand", 1e3],
  ["grand", 1e3],
  ["tausend", 1e3],
  ["tsd", 1e3],
  ["lakh", 1e5],
  ["m", 1e6],
  ["mm", 1e6],
  ["mn", 1e6],
  ["mln", 1e6],
  ["mio", 1e6],
  ["million", 1e6],
  ["millionen", 1e6],
  ["crore", 1e7],
  ["g", 1e9],
  ["bn", 1e9],
  ["billion", 1e9],
  ["mrd", 1e9],
  ["milliarden", 1e9],
  ["tn", 1e12],
  ["trillion", 1e12],
]);

/** Returns the factor of a multiplier word such as "k" or "million", 1 for "", and undefined for any other word. */
export const magnitudeWordToFactor = (word: string): number | undefined =>
  MULTIPLIERS.get(word.toLowerCase().replace(/(?<=[a-z]{4})s$/, ""));

/** Multiplier words that are unsupported, or whose size differs between languages (`mil`, `Bio`, `Billionen`). */
const UNSUPPORTED_MULTIPLIERS =
  /^(?:[a-z]*illi?(?:on|ard)[a-z]*|(?:b|m|tr)ils?|(?:m|tr)ill|mil(?:a|le|liers?|joen|jard)|[bt]r?(?:io|ln?)|trn|mia|mld|mds?|thou|lacs?|cr|myriads?|kilo|mega|giga|tera|peta|exa)$/i;

/** Whether a word unknown to `magnitudeWordToFactor` is probably an unsupported or misspelled multiplier. */
export function resemblesMagnitudeWord(word: string): boolean {
  if (UNSUPPORTED_MULTIPLIERS.test(word) || /^[PEZ]$/.test(word)) return true;
  return [...MULTIPLIERS.keys()].some((known) => known.length > 6 && editDistance(word.toLowerCase(), known) === 1);
}
