import { presetOf } from "../../input/presets/defaults.js";
import { type Catalogue, namesUnder, type Preset } from "../../input/presets/presets.js";
import { parseDuration } from "../../input/units/duration.js";
import { parseMoney, parseMoneyRate } from "../../input/units/money.js";
import { firstOf } from "../../input/units/quantity.js";
import { YEAR } from "../../input/units/time.js";
import type { Contract, Price, PriceList } from "../scenario.js";
import type { PriceValue } from "./pricesSchema.js";

/** A scenario's `prices:`: the name of a price list, or overrides to one. */
export type GivenPrices = string | Readonly<Record<string, PriceValue>>;

/** The keys of a `prices` block that are not prices. */
export const LIKE = "like";
export const EXCHANGE = "exchange";

/**
 * Resolves the price list that a scenario names, with its overrides applied and in one currency.
 * @throws Error if a preset is not a price.
 */
export function priceListOf(catalogue: Catalogue, given: GivenPrices): PriceList {
  const name = priceListName(given) ?? "";
  const items = namesUnder(catalogue, `prices.${name}`).map((item) => {
    return [item, priceNow(item, exchanged(pricePreset(catalogue, name, item), given), given)];
  });
  return { name, currency: currencyOfList(catalogue, given), items: Object.fromEntries(items) };
}

/** Returns the scenario's own price for an item if it gives one, otherwise the listed price. */
function priceNow(item: string, listed: Price, given: GivenPrices): Price {
  const own = typeof given === "string" ? undefined : given[item];
  return own === undefined ? listed : { ...listed, ...amountOf(own), grade: "given", source: "the scenario" };
}

/** Returns the name of the list that `prices:` refers to, directly (`own-hardware`) or through `like`. */
export function priceListName(given: GivenPrices): string | undefined {
  const like = typeof given === "string" ? given : given[LIKE];
  return typeof like === "string" ? like : undefined;
}

/**
 * Returns the currency that all amounts in a scenario must use: the one the list is converted to, otherwise the list's
 * own.
 */
export function currencyOfList(catalogue: Catalogue, given: GivenPrices): string {
  const into = typeof given === "object" ? currencyOf(given[EXCHANGE]) : undefined;
  if (into !== undefined) return into;
  const list = `prices.${priceListName(given) ?? ""}`;
  for (const item of namesUnder(catalogue, list)) {
    const currency = currencyOf(priceValue(catalogue.presets.get(`${list}.${item}`)?.value));
    if (currency !== undefined) return currency;
  }
  return "USD";
}

/**
 * Returns the preset for an item of a price list, which is either one of its prices or the price of a repair contract.
 */
export const pricePreset = (catalogue: Catalogue, list: string, item: string): Preset =>
  presetOf(catalogue, contractsOf(catalogue, list).includes(item) ? `repair.${item}.price` : `prices.${list}.${item}`);

/** Lists the repair contracts that match a price list. For example, no technician repairs a rented machine. */
export const contractsOf = (catalogue: Catalogue, list: string): string[] =>
  namesUnder(catalogue, "repair").filter((name) => (listOf(catalogue, name) ?? list) === list);

/** Returns the price list that a repair contract belongs to; undefined if it fits any. */
export function listOf(catalogue: Catalogue, contract: string): string | undefined {
  const list = catalogue.presets.get(`repair.${contract}.prices`)?.value;
  return list === undefined ? undefined : String(list);
}

/**
 * Resolves a repair contract and its price in the price list's currency. The preset price is for the list's server and
 * scales with the server's price: repairing or stocking a server that costs twice as much also costs double. A server
 * priced at zero (already owned) gets the preset price.
 */
export function contractOf(catalogue: Catalogue, name: string, given: GivenPrices): Contract {
  const list = listOf(catalogue, name) ?? "";
  const listed = exchanged(pricePreset(catalogue, list, name), given);
  const price = priceNow(name, listed, given);
  const risesWithServer =
    price === listed && price.grade !== "given" && namesUnder(catalogue, `prices.${list}`).includes("server");
  if (!risesWithServer) return { name, price, risesWithServer };
  const usual = exchanged(pricePreset(catalogue, list, "server"), given);
  const server = priceNow("server", usual, given).amount || usual.amount;
  return { name, price: { ...price, amount: price.amount * (server / usual.amount) }, risesWithServer };
}

/**
 * Converts a preset to a price.
 * @throws Error if its value is not money, money per time or a duration.
 */
export function priceOf({ id, value, per = "cluster", grade, source }: Preset): Price {
  const read = priceValue(value);
  if (read === undefined) throw new Error(`the preset "${id}" is not a price`);
  return { ...amountOf(read), per, grade, source };
}

/** Parses money, money per time or a duration; undefined if the text is none of them. */
function priceValue(value: unknown): Exclude<PriceValue, string> | undefined {
  const text = String(value);
  const read = firstOf<Exclude<PriceValue, string>>(text, [parseMoney, parseMoneyRate, parseDuration]);
  return "value" in read ? read.value : undefined;
}

/** Converts a listed price to the scenario's currency. */
function exchanged(preset: Preset, given: GivenPrices): Price {
  const price = priceOf(preset);
  const rate = typeof given === "object" ? given[EXCHANGE] : undefined;
  if (price.unit === "seconds" || typeof rate !== "object" || !("amount" in rate)) return price;
  return { ...price, amount: price.amount * rate.amount };
}

/**
 * Returns a price's amount and unit: money, money per year, or seconds.
 * @throws Error for a list name, which validation has rejected earlier.
 */
export function amountOf(value: PriceValue): Pick<Price, "amount" | "unit"> {
  if (typeof value === "number") return { amount: value, unit: "seconds" };
  if (typeof value === "string") throw new Error(`"${value}" passed as a price`);
  if ("amount" in value) return { amount: value.amount, unit: "money" };
  return { amount: value.perSecond * YEAR, unit: "money/year" };
}

/** Returns the currency of an amount of money, or undefined for any other value. */
export function currencyOf(value: unknown): string | undefined {
  return typeof value === "object" && value !== null && "currency" in value ? String(value.currency) : undefined;
}
