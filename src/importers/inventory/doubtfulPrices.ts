// Finds the prices that are too low to buy a host. They may be a rent, or in thousands.

import { advice, type Message, say } from "../../input/format/messages/message.js";
import { formatMoneyAmount } from "../../input/format/numbers.js";
import { columnChoice, PAID_ONCE } from "../tables/columnChoices.js";
import { describeFurtherRows } from "../tables/rowFindings.js";
import type { SheetRow } from "../tables/sheets.js";
import type { HostQuote, PriceDoubt } from "./inventoryTypes.js";
import type { QuoteTable } from "./quoteColumns.js";
import { findPriceColumn, MIN_PRICE_PER_CORE } from "./quotePrices.js";

/** A quote with the row that lists it. */
export interface QuoteRow {
  readonly quote: HostQuote;
  readonly row: SheetRow;
}

const formatPrice = ({ price }: Pick<HostQuote, "price">): string => formatMoneyAmount(price.amount, price.currency);

/** Marks the quotes whose price is in doubt, and warns of them. */
export function doubtCheapQuotes(table: QuoteTable, quotes: readonly QuoteRow[]): HostQuote[] {
  const column = findPriceColumn(table)!;
  const isConfirmed = column.header.endsWith(`(${PAID_ONCE})`);
  const cheap = quotes.filter(
    ({ quote }) => !isConfirmed && !quote.rentPerYear && quote.price.amount < MIN_PRICE_PER_CORE * quote.cores,
  );
  if (!cheap[0]) return quotes.map(({ quote }) => quote);
  const more = cheap.length > 1 ? ` ${describeFurtherRows(cheap.length - 1)}.` : "";
  const warning = `${table.describeRow(cheap[0].row)} buys a host for only ${formatPrice(cheap[0].quote)}. If that is a rent, write it as 420/month or 2.10/h; if thousands, as 30k.${more}`;
  table.warnings.push(warning);
  const name = table.identify(table.header[column.index]!);
  const doubted = new Set(cheap);
  return quotes.map((one) => {
    const priceDoubt = { place: `row ${one.row.line} of ${table.describePlace()}`, column: name, warning };
    return doubted.has(one) ? { ...one.quote, priceDoubt } : one.quote;
  });
}

/** Says why an answer cannot rest on a doubted price, and how to settle it. It has no capital and no final period. */
export function describePriceDoubt(quote: Pick<HostQuote, "price">, { place, column }: PriceDoubt): Message {
  const choose = (unit: string): Message => columnChoice("price", column, unit);
  return say`${place} buys a host for only ${formatPrice(quote)}${advice`. If that is a rent, use ${choose("per hour")}, or (per month). If it is in thousands, write (thousands) there; if it is right, (${PAID_ONCE})`}`;
}
