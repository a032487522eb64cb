import { advice, flag, type Message, say } from "../../input/format/messages/message.js";
import type { Money, MoneyRate } from "../../input/units/money.js";
import { formatExampleExchangeRate } from "./pricesSchema.js";

/** Returns the flag that converts the prices to a currency at a rough rate. It needs no quotes in a shell. */
export const formatExchangeRateFlag = (currency: string): Message =>
  flag("--exchange-rate", formatExampleExchangeRate(currency).replace(" ", ""));

/** Says how to make amounts in these currencies agree. An exchange rate converts only dollars. */
export function adviseOneCurrency(currencies: readonly string[]): Message {
  const others = currencies.filter((currency) => currency !== "USD");
  return say`use one currency${others.length === 1 ? advice`, or convert the dollars with ${formatExchangeRateFlag(others[0]!)}` : ""}`;
}

/**
 * Converts a price in dollars. Any other stays as it is.
 * @param rate the value of one dollar.
 */
export function convertDollars<Price extends Money | MoneyRate>(price: Price, rate: Money | undefined): Price {
  if (!rate || price.currency !== "USD" || rate.currency === "USD") return price;
  const { currency } = rate;
  return "amount" in price
    ? { ...price, amount: price.amount * rate.amount, currency }
    : { ...price, perSecond: price.perSecond * rate.amount, currency };
}
