// What a header or a cell says about amounts of money, besides their digits.

import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { respellAmounts } from "../../input/units/localAmounts.js";
import { parseMoney } from "../../input/units/money.js";
import { ISO_CODES } from "./formatCurrencies.js";

/** Matches the "k" of "kEUR", "k€" or "$k", and its like. */
const IN_THOUSANDS = /\b(?:k(?= ?[$€£]|usd|eur|gbp|chf|\b)|t(?=eur|€)|thousands?|tsd|1?,?000s?\b)/i;
const IN_MILLIONS = /\b(?:m(?= ?[$€£]|usd|eur|gbp|chf)|(?<=(?:[$€£]|usd|eur|gbp|chf) ?)m[mn]?\b|millions?|mio)/i;

/** Returns what a header says to multiply its amounts by, as in "Cost ($k)". */
export function findMoneyScale(header: string): number {
  const text = header.replaceAll("_", " ");
  if (/\b(?:lakhs?|lacs)\b/i.test(text)) return 1e5;
  if (/\b(?:crores?|cr)\b/i.test(text)) return 1e7;
  return IN_THOUSANDS.test(text) ? 1000 : IN_MILLIONS.test(text) ? 1e6 : 1;
}

/** Returns the ISO code of the first currency that a text names. */
export function findCurrency(written: string): string | undefined {
  const text = respellAmounts(written.replaceAll("_", " "))
    .replace(IN_THOUSANDS, " ")
    .replace(IN_MILLIONS, " ")
    .replace(/zł/i, " PLN");
  return [
    ...(text.match(/(?<![a-z])(?:[a-z]{3}|euros?)(?![a-z])/gi) ?? []),
    ...(text.match(/(?:US|NZ|[ACR])?[$€£¥₹]/g) ?? []),
  ]
    .map((name) => parseMoney(`1 ${name}`))
    .flatMap((parsed) => ("value" in parsed ? parsed.value.currency : []))[0];
}

/** Matches the signs that several currencies share. */
export const SHARED_SIGN = /(?<!\p{L})[kf]r(?!\p{L})\.?/iu;
const UNKNOWN_CODES = ISO_CODES.filter((code) => !findCurrency(code));
const UNKNOWN_CURRENCY = new RegExp(
  `(?<!\\p{L})(?:${UNKNOWN_CODES.join("|")}|Kč|Ft|lei|RM|Rp)(?!\\p{L})|(?![$€£¥₹])\\p{Sc}`,
  "u",
);

/** Says what to do about a currency that is ambiguous or unknown, for the end of an error. Undefined if a text has none. */
export function describeUnclearCurrency(text: string): string | undefined {
  const [shared, unknown] = [SHARED_SIGN, UNKNOWN_CURRENCY].map((pattern) => pattern.exec(respellAmounts(text))?.[0]);
  if (shared)
    return `is in ${quoteValueForMessage(shared)}, which can mean several currencies; put ${/^k/i.test(shared) ? "(SEK), (NOK) or (DKK)" : "(CHF)"} in the header`;
  return unknown && `is in ${quoteValueForMessage(unknown)}, which hasim does not know; convert it to USD or EUR`;
}
