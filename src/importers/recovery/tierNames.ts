// Tells which spellings mean the same tier.

import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";
import { memoize } from "../../kernel/memoize.js";
import { splitWords } from "../tables/columns.js";

/** Returns what is equal for two spellings of a tier's name, such as "Tier 1" and "1". */
export const foldTierName = (name: string): string => foldCaseAndSeparators(name).replace(/^tier(?=.)/, "");

const NUMBER_FIRST =
  /^(?:(?:dr|recovery)[ _-]?)?(?:tier|level|priority|class|[tp])?[ _#-]*(\d+(?:[.,]\d+)?[a-z]?|[a-e])(?![\p{L}\d])(.*)$/iu;
const NUMBER_LAST = /^(.*?)(?:\btier|\(t?)[ _-]*(\d+[a-z]?)\)?$/i;

/** Splits a name such as "Tier 1 - Vital" or "Vital (Tier 1)". Either part may be "". */
function splitLabel(name: string): { readonly number: string; readonly label: string } {
  const first = NUMBER_FIRST.exec(name.trim());
  const last = NUMBER_LAST.exec(name.trim());
  const [number, label] = first ? [first[1]!, first[2]!] : last ? [last[2]!, last[1]!] : ["", name];
  return { number: number.toLowerCase().replace(/^0+(?=\d)|[.,]0+$/g, ""), label: splitWords(label).join("") };
}

/** Creates the function that finds the tier which a text names: in full, or else by a number or a label that only one tier has. */
export function createTierFinder(names: readonly string[]): (text: string) => string | undefined {
  const byFolded = new Map(names.map((name) => [foldTierName(name), name]));
  const tiers = names.map((name) => ({ ...splitLabel(name), name }));
  return memoize((text: string) => {
    const asked = splitLabel(text);
    // "1/2" names no single tier.
    if (/^(?:or|and|to)?(?:tier)?\d+$/.test(asked.label)) return byFolded.get(foldTierName(text));
    const [found, other] = tiers.filter((tier) => {
      const shared = (["number", "label"] as const).filter((part) => asked[part] && tier[part]);
      return (asked.number || tier.number) && shared[0] && shared.every((part) => asked[part] === tier[part]);
    });
    return byFolded.get(foldTierName(text)) ?? (other ? undefined : found?.name);
  });
}
