import { editDistance } from "../diagnostics/nearest.js";

/** Words for thousands and more; a small m is a million too, as nobody counts in thousandths. */
const WORTH: ReadonlyMap<string, number> = new Map([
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

/** What a word multiplies by, "" by 1; undefined for one that does not. */
export const scaleOf = (word: string): number | undefined =>
  WORTH.get(word.toLowerCase().replace(/(?<=[a-z]{4})s$/, ""));

/** Words of size that are not supported, or that mean different sizes in different languages (`mil`, `Bio`, `Billionen`). */
const OTHER_SIZES =
  /^(?:[a-z]*illi?(?:on|ard)[a-z]*|(?:b|m|tr)ils?|(?:m|tr)ill|mil(?:a|le|liers?|joen|jard)|[bt]r?(?:io|ln?)|trn|mia|mld|mds?|thou|lacs?|cr|myriads?|kilo|mega|giga|tera|peta|exa)$/i;

/** Whether a word that `scaleOf` does not know is probably a size all the same, or a misspelled one. */
export function resemblesScale(word: string): boolean {
  if (OTHER_SIZES.test(word) || /^[PEZ]$/.test(word)) return true;
  return [...WORTH.keys()].some((known) => known.length > 6 && editDistance(word.toLowerCase(), known) === 1);
}
