import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { toText } from "../../input/format/messages/message.js";
import { type Money, parseMoney } from "../../input/units/money.js";
import { parseAllowingLegacyAmbiguity } from "../../input/units/quantityParser.js";
import { formatExchangeRateFlag } from "../../scenario/prices/exchangeRate.js";

function readPositiveAmount(text: string): Money | undefined {
  const parsed = parseAllowingLegacyAmbiguity(parseMoney, text.trim());
  return "value" in parsed && parsed.value.amount > 0 ? parsed.value : undefined;
}

/**
 * Converts `--exchange-rate` to the value of one dollar: `0.8EUR` and `1EUR=1.25USD` are the same.
 * @throws InputError
 */
export function exchangeRateToYaml(text: string): string {
  const sides = (text.includes("=") ? text.split("=") : ["$1", text]).map(readPositiveAmount);
  const dollars = sides.find((side) => side?.currency === "USD");
  const other = sides.find((side) => side && side.currency !== "USD");
  // Three decimals could be read as thousands.
  if (dollars && other && sides.length === 2)
    return `${Number((other.amount / dollars.amount).toPrecision(12))} ${other.currency}`.replace(/(\.\d{3}) /, "$10 ");
  throw createInputError(
    "--exchange-rate",
    `${quoteValueForMessage(text)} is not the value of one dollar in another currency (such as 0.9EUR, or 1EUR=1.1USD)`,
    toText(formatExchangeRateFlag(other?.currency ?? "EUR")),
  );
}
