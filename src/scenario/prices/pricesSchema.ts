import { z } from "zod";
import { quote } from "../../input/diagnostics/problem.js";
import { quantity } from "../../input/document/fields.js";
import { parseDuration } from "../../input/units/duration.js";
import {
  type Money,
  type MoneyPerTerabyte,
  type MoneyRate,
  parseMoney,
  parseMoneyPerData,
  parseMoneyRate,
} from "../../input/units/money.js";
import { firstOf, type Parsed } from "../../input/units/quantity.js";

export type PriceValue = string | number | Money | MoneyRate | MoneyPerTerabyte;

/** Rough exchange rates, used only to give suggestions the right magnitude. No result depends on them. */
const OF_A_DOLLAR: Readonly<Record<string, number>> = { EUR: 0.9, GBP: 0.75, JPY: 150, INR: 85 };
export const rateText = (currency: string): string => `${OF_A_DOLLAR[currency] ?? 1} ${currency}`;

/** Parses a price or the name of a list: `$9000`, `$500/y`, `$0.08/GB-month`, `5y`, `cloud`. */
function parsePrice(text: string): Parsed<PriceValue> {
  if (/^[a-z][a-z-]*$/.test(text)) return { value: text };
  const read = firstOf<PriceValue>(text, [parseMoneyPerData, parseMoney, parseMoneyRate, parseDuration]);
  if ("value" in read || "isUnclear" in read) return read;
  if (/^[A-Z]{3}$/.test(text)) {
    const example = `exchange: ${rateText(text)}`;
    return { message: `${quote(text)} is a currency, not a price; a list is exchanged into it, such as ${example}` };
  }
  return { message: `${quote(text)} is not a price (such as $9000, $500/y, $0.08/GB-month)` };
}

/** Schema of a price, or of the name of the base list. */
const price = quantity(parsePrice, "price", "string", "$500/y");

/** Schema of a price list: its name, or overrides to one. */
export const prices = z.union([z.string(), z.record(z.string(), price)]);
