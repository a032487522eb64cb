import type { FieldPathSegment } from "../diagnostics/inputProblem.js";
import { parseDaysPerWeek } from "../units/daysPerWeek.js";
import { parseLeadingNumber } from "../units/parseNumber.js";
import type { AcceptedInputShapes } from "./acceptedInputShapes.js";
import { foldCaseAndSeparators } from "./foldCaseAndSeparators.js";
import { mapSpellingsToEnumValues } from "./synonyms.js";

export type AcceptedScalarTypes = Omit<AcceptedInputShapes, "blocks" | "record" | "list">;

const BOOLEANS: Readonly<Record<string, boolean>> = {
  true: true,
  yes: true,
  on: true,
  y: true,
  false: false,
  no: false,
  off: false,
  n: false,
};

/** Reads true, false, yes, no, on or off. Returns undefined for any other value. */
export function parseYesOrNo(value: unknown): boolean | undefined {
  const word = typeof value === "string" || typeof value === "boolean" ? String(value).trim().toLowerCase() : "";
  return Object.hasOwn(BOOLEANS, word) ? BOOLEANS[word] : undefined;
}

/** Matches a number such as `1.000` or `1,000`, which is one or a thousand depending on the locale. */
export const AMBIGUOUS_THOUSANDS_PATTERN = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/;
/** Keywords that are accepted in place of a quantity. */
const QUANTITY_KEYWORDS = mapSpellingsToEnumValues(["immediate", "unlimited"]);

/**
 * Converts a word, number or boolean to the form that the field expects. Returns it unchanged if no conversion applies
 * or it is ambiguous.
 */
export function coerceScalarToFieldType(
  { literals, quantity, text, number, flag }: AcceptedScalarTypes,
  raw: unknown,
  path: readonly FieldPathSegment[],
  getSourceText: () => string,
): unknown {
  // People used to JSON end YAML lines with a comma.
  const data = typeof raw === "string" && !text ? raw.replace(/[,;]\s*$/, "") : raw;
  const word = literals.size > 0 ? literals.get(foldCaseAndSeparators(String(data))) : undefined;
  if (word !== undefined) return word;
  if (typeof data !== "string") {
    const isAccepted = quantity || (typeof data === "number" ? number !== undefined : flag);
    return text && !isAccepted ? getSourceText() : data;
  }
  const trimmed = data.trim();
  if (flag && parseYesOrNo(trimmed) !== undefined) return parseYesOrNo(trimmed);
  if (quantity) return QUANTITY_KEYWORDS.get(foldCaseAndSeparators(data)) ?? data;
  if (text || number === undefined) return data;
  const days = path.at(-1) === "days" ? parseDaysPerWeek(trimmed) : undefined;
  return days && "value" in days ? days.value : (parseNumber(stripNounFromCount(trimmed, path), number) ?? data);
}

const NODE_NOUN = /^(?:node|server|host|machine|instance|vm|member|replica)s?$/;
const NODE_COUNT_KEY = /nodes$|^(?:need|spares|count|members)$/i;

/**
 * Removes the noun from a count, `nodes: 3 servers`, if it names what the field counts. Any other word stays and is
 * refused.
 */
export function stripNounFromCount(text: string, path: readonly FieldPathSegment[]): string {
  const [, count, word] = /^(\S+) +([a-z]{2,})$/i.exec(text) ?? [];
  if (count === undefined || word === undefined) return text;
  const noun = word.toLowerCase();
  const keys = path.slice(-2).map((key) => String(key).toLowerCase());
  const matchesKey =
    noun.length > 2 && keys.some((key) => key.replace(/^max/, "").replace(/s$/, "") === noun.replace(/s$/, ""));
  return matchesKey || (NODE_NOUN.test(noun) && NODE_COUNT_KEY.test(keys.at(-1) ?? "")) ? count : text;
}

function parseNumber(text: string, kind: "whole" | "any"): number | undefined {
  if (AMBIGUOUS_THOUSANDS_PATTERN.test(text) && (kind === "whole" || text.includes(","))) return undefined;
  const parsed = parseLeadingNumber(text.replace(/^[+-]/, ""));
  if (parsed?.rest !== "") return undefined;
  return text.startsWith("-") ? -parsed.variants[0]!.number : parsed.variants[0]!.number;
}
