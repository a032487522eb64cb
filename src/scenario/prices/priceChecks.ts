import { reportUnknownName } from "../../input/diagnostics/knownName.js";
import { nearest } from "../../input/diagnostics/nearest.js";
import { type Finding, type PathPart, quote } from "../../input/diagnostics/problem.js";
import { presetOf } from "../../input/presets/defaults.js";
import { type Catalogue, namesUnder } from "../../input/presets/presets.js";
import type { Price } from "../scenario.js";
import type { Written } from "../schema.js";
import {
  amountOf,
  contractsOf,
  currencyOf,
  currencyOfList,
  EXCHANGE,
  type GivenPrices,
  LIKE,
  listOf,
  priceListName,
  priceOf,
  pricePreset,
} from "./prices.js";
import { type PriceValue, rateText } from "./pricesSchema.js";

const EXAMPLE: Readonly<Record<Price["unit"], string>> = { money: "$9000", "money/year": "$500/y", seconds: "5y" };

/**
 * Finds unknown price lists, prices in the wrong unit, amounts in a currency other than the list's, and repair
 * contracts that do not match the list.
 */
export function priceFindings(written: Written, catalogue: Catalogue): Finding[] {
  const usual = String(presetOf(catalogue, "operations.prices").value);
  const { prices, repairContract = "", needs: { prices: several = [] } = {} } = written;
  const given = prices ?? listOf(catalogue, repairContract) ?? usual;
  const currency = currencyOfList(catalogue, given);
  const wrong = [
    ...listFindings(given, ["prices"], usual, catalogue),
    ...several.flatMap((one, i) => listFindings(one, ["needs", "prices", i], usual, catalogue)),
  ];
  if (wrong.length > 0) return wrong;
  return [
    ...currencyFindings(written, currency),
    ...changesOf(given).flatMap(([item, value]) => moneyFindings(["prices", item], value, currency)),
    ...severalFindings(written, several, currency, catalogue),
    ...repairFindings(["repairContract"], repairContract, given, catalogue),
    ...constraintFindings(written, several.length > 0 ? several : prices === undefined ? [] : [prices], catalogue),
  ];
}

/** Rejects a named price list that matches none of the allowed repair contracts. */
function constraintFindings({ needs }: Written, named: readonly GivenPrices[], catalogue: Catalogue): Finding[] {
  const path = ["needs", "constraints", "repairContracts", 0];
  return named.flatMap((list) => {
    const found = (needs?.constraints?.repairContracts ?? []).map((one) => repairFindings(path, one, list, catalogue));
    return found.some((wrong) => wrong.length === 0) ? [] : (found[0] ?? []);
  });
}

function listFindings(given: GivenPrices, path: readonly PathPart[], usual: string, catalogue: Catalogue): Finding[] {
  const lists = namesUnder(catalogue, "prices");
  const name = priceListName(given);
  if (name === undefined) {
    return [{ path, message: `needs the list it starts from (${lists.join(", ")})`, example: `like: ${usual}` }];
  }
  if (!lists.includes(name))
    return [reportUnknownName(typeof given === "string" ? path : [...path, LIKE], name, lists)];
  return changesOf(given).flatMap(([item, value]) => kindFindings([...path, item], item, value, name, catalogue));
}

/** Lists the prices that override those of the list. */
const changesOf = (given: GivenPrices): [string, PriceValue][] =>
  typeof given === "string" ? [] : Object.entries(given).filter(([item]) => item !== LIKE);

/** Checks that alternative price lists are distinct, share one currency, and each supply their own repair times. */
function severalFindings(
  { repair }: Written,
  several: readonly GivenPrices[],
  currency: string,
  catalogue: Catalogue,
): Finding[] {
  const names = several.map(priceListName);
  return several.flatMap((one, i): Finding[] => {
    const path = ["needs", "prices", i];
    if (names.indexOf(names[i]) < i)
      return [{ path, message: `is ${names[i]} once more; a plan tells them apart by the list` }];
    if (repair !== undefined && i > 0)
      return [{ path, message: "brings repairs of its own, and repair: says how long they take whatever is bought" }];
    const own = currencyOfList(catalogue, one);
    return own === currency ? [] : [inAnother(path, own, currency)];
  });
}

/**
 * Checks that a contract matches the price list: no technician repairs a rented machine, and an owned one is not
 * replaced instantly.
 */
function repairFindings(path: PathPart[], contract: string, given: GivenPrices, catalogue: Catalogue): Finding[] {
  const list = priceListName(given)!;
  const own = listOf(catalogue, contract);
  if (own === undefined || own === list) return [];
  const example = contractsOf(catalogue, list).join(" or ");
  return [{ path, message: `${quote(contract)} goes with the prices of ${own}, not ${list}`, example }];
}

function kindFindings(
  path: PathPart[],
  item: string,
  value: PriceValue,
  list: string,
  catalogue: Catalogue,
): Finding[] {
  const known = [...namesUnder(catalogue, `prices.${list}`), ...contractsOf(catalogue, list)];
  if (item !== EXCHANGE && !known.includes(item)) {
    return [
      { path, message: `unknown price; ${list} has ${known.join(", ")}`, suggestion: nearest(item, known), at: "key" },
    ];
  }
  const { unit, per } =
    item === EXCHANGE ? { unit: "money" as const, per: null } : priceOf(pricePreset(catalogue, list, item));
  const ofData = typeof value === "object" && "per" in value;
  if (ofData && per !== "terabyte")
    return [{ path, message: `is not paid by the amount of data (such as ${EXAMPLE[unit]})` }];
  if (typeof value !== "string" && amountOf(value).unit === unit) return [];
  return [{ path, message: `is not of the kind this price has (such as ${EXAMPLE[unit]})` }];
}

/** Checks that all amounts are in the price list's currency, since they are added together. */
function currencyFindings(written: Written, currency: string): Finding[] {
  const sums: [PathPart[], unknown][] = [
    [["downtimeCost"], written.downtimeCost],
    [["needs", "downtimeCost"], written.needs?.downtimeCost],
    [["slaCredit", "fee"], written.slaCredit?.fee],
    [["needs", "slaCredit", "fee"], written.needs?.slaCredit?.fee],
    [["needs", "dataLossCost"], written.needs?.dataLossCost],
    [["needs", "budget"], written.needs?.budget],
  ];
  return sums.flatMap(([path, sum]) => moneyFindings(path, sum, currency));
}

function moneyFindings(path: PathPart[], sum: unknown, currency: string): Finding[] {
  const own = currencyOf(sum);
  return own === undefined || own === currency ? [] : [inAnother(path, own, currency)];
}

function inAnother(path: PathPart[], own: string, currency: string): Finding {
  const message = `is in ${own}, but the prices are in ${currency}: use one currency, or exchange the prices`;
  return { path, message: `${message}, such as prices: {like: own-hardware, exchange: ${rateText(own)}}` };
}
