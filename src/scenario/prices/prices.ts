import { presetOf } from "../../input/presets/defaults.js";
import { type Catalogue, namesUnder, type Preset } from "../../input/presets/presets.js";
import { parseDuration } from "../../input/units/duration.js";
import { parseMoney, parseMoneyRate } from "../../input/units/money.js";
import { firstOf } from "../../input/units/quantity.js";
import { YEAR } from "../../input/units/time.js";
import type { Contract, Price, PriceList } from "../scenario.js";
import type { PriceValue } from "./pricesSchema.js";

/** What a scenario says about prices: the name of a list, or changes to one. */
export type GivenPrices = string | Readonly<Record<string, PriceValue>>;

/** Keys of a `prices` block that are no prices. */
export const LIKE = "like";
export const EXCHANGE = "exchange";

/** The price list a scenario names, with the prices it changes, in one currency. @throws Error when a preset is not a price. */
export function priceListOf(catalogue: Catalogue, given: GivenPrices): PriceList {
  const name = priceListName(given) ?? "";
  const items = namesUnder(catalogue, `prices.${name}`).map((item) => {
    return [item, priceNow(item, exchanged(pricePreset(catalogue, name, item), given), given)];
  });
  return { name, currency: currencyOfList(catalogue, given), items: Object.fromEntries(items) };
}

/** The price in force: what the scenario says, else what is listed. */
function priceNow(item: string, listed: Price, given: GivenPrices): Price {
  const own = typeof given === "string" ? undefined : given[item];
  return own === undefined ? listed : { ...listed, ...amountOf(own), grade: "given", source: "the scenario" };
}

/** The list that `prices:` names: `own-hardware`, or `like` of a block. */
export function priceListName(given: GivenPrices): string | undefined {
  const like = typeof given === "string" ? given : given[LIKE];
  return typeof like === "string" ? like : undefined;
}

/** The currency everything in a scenario must be in: the one the list is exchanged into, else its own. */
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

/** What a price list says by this name: one of its own prices, or that of a repair contract. */
export const pricePreset = (catalogue: Catalogue, list: string, item: string): Preset =>
  presetOf(catalogue, contractsOf(catalogue, list).includes(item) ? `repair.${item}.price` : `prices.${list}.${item}`);

/** The repair contracts that go with a price list: nobody comes to mend a rented machine. */
export const contractsOf = (catalogue: Catalogue, list: string): string[] =>
  namesUnder(catalogue, "repair").filter((name) => (listOf(catalogue, name) ?? list) === list);

/** The price list that a repair contract goes with; undefined: any. */
export function listOf(catalogue: Catalogue, contract: string): string | undefined {
  const list = catalogue.presets.get(`repair.${contract}.prices`)?.value;
  return list === undefined ? undefined : String(list);
}

/**
 * The contract of this name with its price, in the currency of the price list. Its preset is for
 * the server of that list; to have one mended that costs twice as much, or to keep another on the
 * shelf, costs twice as much too; one that is there and costs nothing more is mended as usual.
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

/** A preset as a price. @throws Error when its value is neither money, money per time nor a duration. */
export function priceOf({ id, value, per = "cluster", grade, source }: Preset): Price {
  const read = priceValue(value);
  if (read === undefined) throw new Error(`the preset "${id}" is not a price`);
  return { ...amountOf(read), per, grade, source };
}

/** Money, money per time or seconds; undefined when the text is none of them. */
function priceValue(value: unknown): Exclude<PriceValue, string> | undefined {
  const text = String(value);
  const read = firstOf<Exclude<PriceValue, string>>(text, [parseMoney, parseMoneyRate, parseDuration]);
  return "value" in read ? read.value : undefined;
}

/** A listed price in the currency of the scenario. */
function exchanged(preset: Preset, given: GivenPrices): Price {
  const price = priceOf(preset);
  const rate = typeof given === "object" ? given[EXCHANGE] : undefined;
  if (price.unit === "seconds" || typeof rate !== "object" || !("amount" in rate)) return price;
  return { ...price, amount: price.amount * rate.amount };
}

/** A price's amount and unit: money, money a year, or seconds. @throws Error for a word: checks refuse it before. */
export function amountOf(value: PriceValue): Pick<Price, "amount" | "unit"> {
  if (typeof value === "number") return { amount: value, unit: "seconds" };
  if (typeof value === "string") throw new Error(`"${value}" passed as a price`);
  if ("amount" in value) return { amount: value.amount, unit: "money" };
  return { amount: value.perSecond * YEAR, unit: "money/year" };
}

/** The currency of a sum of money, or undefined for anything else. */
export function currencyOf(value: unknown): string | undefined {
  return typeof value === "object" && value !== null && "currency" in value ? String(value.currency) : undefined;
}
