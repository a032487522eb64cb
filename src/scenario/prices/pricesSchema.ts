import { z } from "zod";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { createQuantitySchema } from "../../input/document/quantityFieldSchemas.js";
import { parseDuration } from "../../input/units/duration.js";
import {
  type Money,
  type MoneyPerTerabyte,
  type MoneyRate,
  parseMoney,
  parseMoneyRate,
  parsePricePerTerabyte,
} from "../../input/units/money.js";
import {
  isOfKind,
  parseWithFirstSuccessfulParser,
  type QuantityParseResult,
} from "../../input/units/quantityParser.js";
import { findRoughExchangeRate } from "../../input/units/roughExchangeRates.js";

export type RawPriceListValue = string | number | Money | MoneyRate | MoneyPerTerabyte;

export const formatExampleExchangeRate = (currency: string): string =>
  `${findRoughExchangeRate(currency).amount} ${currency}`;

/** Parses a price or the name of a list: `$9000`, `$500/y`, `$0.08/GB-month`, `5y`, `cloud`. */
function parsePrice(text: string): QuantityParseResult<RawPriceListValue> {
  if (/^[a-z][a-z-]*$/.test(text)) return { value: text };
  const parsed = parseWithFirstSuccessfulParser<RawPriceListValue>(text, [
    parsePricePerTerabyte,
    parseMoney,
    parseMoneyRate,
    parseDuration,
  ]);
  if (isOfKind(parsed)) return parsed;
  if (/^[A-Z]{3}$/.test(text)) {
    const example = `exchange: ${formatExampleExchangeRate(text)}`;
    return {
      message: `${quoteValueForMessage(text)} is a currency, not a price; to convert the price list, give the value of one dollar (such as ${example})`,
    };
  }
  if (/^\d[.,]\d{1,2}$/.test(text)) {
    const examples = `a price such as $0.08/GB-month, or an exchange rate such as €${text}`;
    return { message: `${quoteValueForMessage(text)} has no currency; write ${examples}` };
  }
  return { message: `${quoteValueForMessage(text)} is not a price (such as $9000, $500/y, $0.08/GB-month)` };
}

/** Schema of a price, or of the name of the base list. */
const price = createQuantitySchema(parsePrice, "price", "string", "$500/y");

/** Schema of a price list: its name, or overrides to one. */
export const pricesSchema = z.union([z.string(), z.record(z.string(), price)]);
