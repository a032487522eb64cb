import type { PathPart } from "../diagnostics/problem.js";
import { leadingNumber } from "../units/digits.js";
import { parseWeekdays } from "../units/weekdays.js";
import type { Forms } from "./forms.js";
import { alike } from "./keys.js";
import { writingsOfWords } from "./synonyms.js";

export type Scalars = Omit<Forms, "blocks" | "record" | "list">;

const FLAGS: Readonly<Record<string, boolean>> = {
  true: true,
  yes: true,
  on: true,
  y: true,
  false: false,
  no: false,
  off: false,
  n: false,
};
/** Matches a number such as `1.000` or `1,000`, which is one or a thousand depending on the locale. */
export const ONE_OR_THOUSAND = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/;
/** Matches a count such as `2.000`, which release 0.1.0 read as 2. */
export const THREE_ZEROS = /^[1-9]\d{0,2}\.000$/;
/** Keywords that are accepted in place of a quantity. */
const OF_QUANTITIES = writingsOfWords(["immediate", "unlimited"]);

/**
 * Converts a word, number or boolean to the form that the field expects. Returns it unchanged if no conversion applies
 * or it is ambiguous.
 */
export function scalarAsMeant(
  { words, quantity, text, number, flag }: Scalars,
  given: unknown,
  path: readonly PathPart[],
  written: () => string,
): unknown {
  // People used to JSON end YAML lines with a comma.
  const data = typeof given === "string" && !text ? given.replace(/[,;]\s*$/, "") : given;
  const word = words.size > 0 ? words.get(alike(String(data))) : undefined;
  if (word !== undefined) return word;
  if (typeof data !== "string") {
    const isOwn = quantity || (typeof data === "number" ? number !== undefined : flag);
    return text && !isOwn ? written() : data;
  }
  const said = data.trim();
  if (flag && Object.hasOwn(FLAGS, said.toLowerCase())) return FLAGS[said.toLowerCase()];
  if (quantity) return OF_QUANTITIES.get(alike(data)) ?? data;
  if (text || number === undefined) return data;
  const days = path.at(-1) === "days" ? parseWeekdays(said) : undefined;
  return days && "value" in days ? days.value : (numberIn(stripCountedNoun(said, path), number) ?? data);
}

const NODE_NOUN = /^(?:node|server|host|machine|instance|vm|member|replica)s?$/;
const NODE_COUNT_KEY = /nodes$|^(?:need|spares|count|members)$/i;

/** Removes the noun from a count, `nodes: 3 servers`, if it names what the field counts. Any other word stays and is refused. */
export function stripCountedNoun(text: string, path: readonly PathPart[]): string {
  const [, count, word] = /^(\S+) +([a-z]{2,})$/i.exec(text) ?? [];
  if (count === undefined || word === undefined) return text;
  const noun = word.toLowerCase();
  const keys = path.slice(-2).map((key) => String(key).toLowerCase());
  const isOwn =
    noun.length > 2 && keys.some((key) => key.replace(/^max/, "").replace(/s$/, "") === noun.replace(/s$/, ""));
  return isOwn || (NODE_NOUN.test(noun) && NODE_COUNT_KEY.test(keys.at(-1) ?? "")) ? count : text;
}

function numberIn(text: string, kind: "whole" | "any"): number | undefined {
  const isAmbiguous = ONE_OR_THOUSAND.test(text) && (kind === "whole" || text.includes(","));
  if (isAmbiguous && !THREE_ZEROS.test(text)) return undefined;
  const read = leadingNumber(text.replace(/^[+-]/, ""));
  if (read?.rest !== "" || read.readings.length > 1) return undefined;
  return text.startsWith("-") ? -read.readings[0]!.number : read.readings[0]!.number;
}
