import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { advice, say } from "../../input/format/messages/message.js";
import { respellAmounts } from "../../input/units/localAmounts.js";
import type { Money } from "../../input/units/money.js";
import { parseMoney } from "../../input/units/money.js";
import { DAY, HOUR, YEAR } from "../../input/units/timeConstants.js";
import { columnChoice, PAID_ONCE } from "../tables/columnChoices.js";
import type { Column } from "../tables/columns.js";
import { isNumericCell, NO_VALUE, nameColumns } from "../tables/columns.js";
import { describeUnclearCurrency, findCurrency, findMoneyScale, SHARED_SIGN } from "../tables/moneyHeaders.js";
import { listRivals, settleRivals, sumAmounts, warnOfRivals } from "../tables/rivalColumns.js";
import type { SheetRow } from "../tables/sheets.js";
import { MAX_CORES } from "./machineColumns.js";
import type { QuoteTable } from "./quoteColumns.js";

/** No server costs less than this for each core, in dollars or any currency of less value. */
export const MIN_PRICE_PER_CORE = 20;

export const findPriceColumn = ({ columns }: QuoteTable): Column | undefined =>
  columns.price ?? (columns.count && columns.totalPrice) ?? columns.listPrice;

/** @throws UnparsableFileError if no header says "Price", but some columns hold money, such as one for each region. */
export function rejectUnnamedPrices(table: QuoteTable): void {
  const holdsMoney = ({ header, sample }: Column): boolean =>
    sample.some((cell) => /\d/.test(String(cell)) && isNumericCell(cell) && findCurrency(`${cell} ${header}`));
  const priced = findPriceColumn(table) ? [] : table.header.filter((one) => !table.findUse(one) && holdsMoney(one));
  if (!priced[0]) return;
  const found = priced[1]
    ? `${priced.length} columns hold money (${nameColumns(priced)}), and none is called "Price"; rename the one that applies to you`
    : `${nameColumns(priced)} holds money, but is not called "Price"; if it is the price of one host, rename it`;
  const choice = columnChoice("price", table.identify(priced[0]));
  throw table.createError(table.headerRow, undefined, say`${found}${advice`, or choose it as in ${choice}`}`);
}

/** A host costs more than this many years of its rent. A lower price beside a rent is a fee, or that rent in another currency. */
const MIN_YEARS_OF_RENT = 0.25;

/** Chooses among the columns of prices. Among equals, the higher price is the cautious reading. */
export function settlePrices(table: QuoteTable): void {
  const createReader = (column: Column) => (row: SheetRow) => table.readQuantity(row, column)?.number;
  const rivals = listRivals(table, "price");
  const findPeriods = (column: Column): number | undefined =>
    findPeriodsPerYear(`${column.sample[0]} ${column.header}`);
  const sumUp = (column: Column): number =>
    sumAmounts(table.tryColumn(column, createReader)) * (findPeriods(column) ?? 1);
  const rents = rivals.filter(({ column }) => findPeriods(column));
  const isRent =
    rents[0] &&
    rivals.every((one) => rents.includes(one) || sumUp(one.column) < MIN_YEARS_OF_RENT * sumUp(rents[0]!.column));
  if (isRent && rents.length < rivals.length) {
    table.columns.price = rents[0]!.column;
    const others = rivals.filter((one) => !rents.includes(one));
    for (const { column } of others) table.explained.add(column.index);
    warnOfRivals(table, "price", rents[0]!.column, others);
  }
  const createWholeReader = (column: Column) => (row: SheetRow) =>
    table.readQuantity(row, column, findPeriods(column) !== PERIODS_PER_YEAR.h)?.number;
  settleRivals(table, "price", "larger", createWholeReader, isRent ? rents : rivals);
}

const BILLED_PART = /(?:\bper[ _-]?|\/ ?|_per_)(core|socket|cpu)(?![a-z])/i;

/** Finds what a recurring cost is counted by, if that is not the host. */
export const findBilledPart = (text: string): string | undefined => BILLED_PART.exec(text)?.[1]?.toLowerCase();

/** Whether a cell is empty, or has words in place of a price, such as "on request". */
const isUnpriced = (text: string): boolean => /^\p{L}\D*$/u.test(text) || NO_VALUE.test(text);

/**
 * Reads what one host costs: its own price, else its part of the total, else the list price less the discount.
 * Returns undefined, with a warning, if it has no price.
 */
export function readPrice(
  table: QuoteTable,
  row: SheetRow,
  money: MoneyReader,
): { price: Money; rent?: Money } | undefined {
  const { price, totalPrice, count, listPrice, discount } = table.columns;
  const first = findPriceColumn(table)!;
  const others = listRivals(table, "price").map((rival) => rival.column);
  const hasPrice = (at: SheetRow, one: Column | undefined): boolean => /\d|^#\w+!/.test(table.readText(at, one));
  const column = [price, ...others, count && totalPrice, listPrice].find((one) => hasPrice(row, one)) ?? first;
  const written = table.readText(row, first);
  const lacksPrice = `${table.describeRow(row)} has ${written ? quoteValueForMessage(written) : "nothing"} under ${nameColumns([first])}`;
  if (column === first && isUnpriced(written)) {
    table.warnOfRow("unpriced", row, () => `${lacksPrice}, and was left out.`);
    return undefined;
  }
  const rent = money.readRent(row, column);
  const { amount = 0, currency = "" } = rent ?? money.read(row, column) ?? {};
  const reduction = (column === (listPrice ?? first) && table.createShareReader(discount)(row)) || 0;
  const each = (amount * (1 - reduction)) / ((column === totalPrice && table.readCount(row, count, MAX_CORES)) || 1);
  if (!(each > 0)) throw table.createError(row, column, "needs a value above 0; add it, or remove the row");
  if (column !== first && (!NO_VALUE.test(written) || others.includes(column)))
    table.warnOfRow(`price ${column.index}`, row, () => `${lacksPrice}, so ${nameColumns([column])} was used.`);
  else if (column === listPrice && column !== first && !reduction)
    table.warnOfRow("list price", row, () => `${table.describeRow(row)} has only a list price, which was used.`);
  return rent
    ? { price: { amount: 0, currency }, rent: { amount: each, currency } }
    : { price: { amount: each, currency } };
}

interface MoneyReader {
  /** Given the host's price, it reads a recurring cost and converts it to a year. */
  read(row: SheetRow, column: Column | undefined, price?: Money): Money | undefined;
  /** Returns the price for a year, if its cell, its header or its billing period says that it is a rent. */
  readRent(row: SheetRow, column: Column): Money | undefined;
}

/** A column of currencies says which dollar this is. */
const SHARED_DOLLAR = /(?<![A-Z])\$/;

/** Drops what follows an amount in brackets and does not change it, such as "(excl. VAT)" or the amount in another currency. */
const dropAside = (text: string): string =>
  text.replace(/ ?\((?:\W*|[^\d()]*\b(?:vat|tax|net|list|est|approx|quoted?)\b[^\d()]*|[~≈] ?[^()]*)\)$|\*+$/i, "");

const RENTAL_PERIOD =
  /(?:\/ ?|\b(?:per|an?) )(h|hr|hour|day|week|mo|mth|month|quarter|y|yr|year|annum)\b|\b(hourly|monthly|quarterly|yearly|annual(?:ly)?)\b/i;
/** By the first letter of such a period. */
const PERIODS_PER_YEAR: Readonly<Record<string, number>> = {
  h: YEAR / HOUR,
  d: YEAR / DAY,
  w: YEAR / DAY / 7,
  m: 12,
  q: 4,
  y: 1,
  a: 1,
};
/** The period of a recurring cost, as in "3 years". */
const PERIOD = /(\d+)?\s*(y|mo|quarter|week|dai?l?y|hour)/i;

/** Finds how often in a year a price is paid, if a text says that it is a rent. */
function findPeriodsPerYear(text: string): number | undefined {
  const [, noun, adverb] =
    RENTAL_PERIOD.exec(
      respellAmounts(text)
        .replace(/_(?=(?:h|hr|hour|mo|month|yr|year)(?![a-z]))/i, "/")
        .replaceAll("_", " "),
    ) ?? [];
  return PERIODS_PER_YEAR[(noun ?? adverb ?? "").charAt(0).toLowerCase()];
}

/** What a price that is paid once can be for. A word that this misses is an error, which errs on the safe side. */
const NO_PERIOD =
  /^(?:once|one[ -]?(?:time|off)|upfront|purchase|buy|capex|outright|perpetual|each|ea|(?:unit|piece|pc|item|host|server|node|system|set|no)s?|einmalig|kauf|stück|stk|achat|unité|pièce|serveur)$/i;
const PRICE_BASIS = /(?:\b(?:per|pro|par|je) |(?<=[$€£¥₹]|\b[A-Z]{3}) ?\/ ?)(\p{L}+)/u;

/** @throws UnparsableFileError if the header of a price or its billing period has a word that could make it a rent. */
function rejectUnknownPeriod(table: QuoteTable, row: SheetRow, column: Column): void {
  if (column.header.endsWith(`(${PAID_ONCE})`)) return;
  const billing = table.readText(row, table.columns.billing).replace(/^per |\.$/gi, "");
  const word = [billing, PRICE_BASIS.exec(column.header)?.[1] ?? ""].find(
    (text) => !/\d/.test(text) && !NO_VALUE.test(text) && !NO_PERIOD.test(text) && !findCurrency(text),
  );
  if (word === undefined) return;
  const choose = (unit: string) => columnChoice("price", table.identify(table.header[column.index]!), unit);
  throw table.createError(
    row,
    column,
    say`cannot tell whether ${quoteValueForMessage(word)} makes this price a rent${advice`; use ${choose("per month")} or another period, or (${PAID_ONCE}) if it is paid once`}`,
  );
}

/** Creates the reader of amounts, which must all be in one currency: that of the first cell or header to name one, or else dollars. */
export function createMoneyReader(table: QuoteTable): MoneyReader {
  const findStated = (row: SheetRow, column: Column): string | undefined =>
    findCurrency(column.header.replace(SHARED_DOLLAR, "")) && !findCurrency(table.readText(row, column))
      ? findCurrency(column.header)
      : (findCurrency(table.readText(row, table.columns.currency)) ??
        findCurrency(`${dropAside(table.readText(row, column))} ${column.header}`));
  const prices = [
    findPriceColumn(table),
    ...listRivals(table, "price").map(({ column }) => column),
    table.columns.listPrice,
  ];
  const stated = prices.flatMap((column) => (column ? table.rows.map((row) => findStated(row, column)) : []));
  const currency = stated.find(Boolean) ?? "USD";
  const checkCurrency = (row: SheetRow, column: Column): void => {
    const text = `${table.readText(row, column)} ${column.header} ${table.readText(row, table.columns.currency)}`;
    const isClear = SHARED_SIGN.test(text) && /K$|CHF/.test(currency);
    const unclear = !isClear && describeUnclearCurrency(text);
    if (unclear) throw table.reject(row, column, unclear);
    if ((findStated(row, column) ?? currency) !== currency)
      throw table.reject(row, column, `is not in ${currency}, as the first price is; convert it`);
  };
  const readRent: MoneyReader["readRent"] = (row, column) => {
    const billing = table.readText(row, table.columns.billing);
    const periods =
      findPeriodsPerYear(`${table.readText(row, column)} ${column.header} /${billing}`) ?? findPeriodsPerYear(billing);
    if (!periods) rejectUnknownPeriod(table, row, column);
    const quantity = periods && table.readQuantity(row, column, periods !== PERIODS_PER_YEAR.h);
    if (!quantity) return undefined;
    checkCurrency(row, column);
    return {
      amount: quantity.number * (/^k\b/i.test(quantity.after) ? 1000 : findMoneyScale(column.header)) * periods,
      currency,
    };
  };
  const read: MoneyReader["read"] = (row, column, price) => {
    if (/^incl/i.test(table.readText(row, column)) && price) return { amount: 0, currency };
    const ofHeader = findMoneyScale(column?.header ?? "");
    const quantity = table.readQuantity(row, column, ofHeader === 1);
    if (!quantity || !column) return undefined;
    checkCurrency(row, column);
    const [unit = "", period] = dropAside(quantity.after.replace(BILLED_PART, "").trim()).split(
      /\s*(?:\/|\bper\b|\bfor\b)\s*/i,
    );
    const isShare = price && (unit || column.unit) === "%";
    const written = `${quantity.before}1 ${unit}`.replace(SHARED_SIGN, "");
    const scale = [written, `$${written}`]
      .map(parseMoney)
      .flatMap((one) => ("value" in one ? one.value.amount : []))[0];
    const [, count = 1, word] = PERIOD.exec(period ?? column.key.replace(/annual|yearly/, "")) ?? [];
    if ((!isShare && !scale) || (period !== undefined && !(price && word)))
      throw table.reject(row, column, `is not an amount such as ${price ? "$1200/y" : "$34000 or 34k"}; correct it`);
    const years = price ? Number(count) / PERIODS_PER_YEAR[(word ?? "y")[0]!.toLowerCase()]! : 1;
    return {
      amount: (quantity.number * (isShare ? price.amount / 100 : scale! > 1 ? scale! : ofHeader)) / (years || 1),
      currency,
    };
  };
  return { read, readRent };
}
