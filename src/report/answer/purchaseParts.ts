// What the answers for a load, an inventory and a pool share.

import { formatInteger, formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatInterval } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { BudgetVerdict } from "../../results/budgetSchema.js";
import type { PurchasePlan, PurchaseSize } from "../../results/purchaseSchema.js";
import type { Column } from "../capacity/purchaseText.js";
import {
  buildPriceColumn,
  buildTable,
  formatOrderTime,
  formatQuoteName,
  SIZE_DOWNTIME_COLUMN,
} from "../capacity/purchaseText.js";
import type { Inline, Section } from "../format/document.js";
import { table, verdictMark } from "../format/document.js";
import { listTargetRows } from "./targetRows.js";

/** The most later orders that an answer names. */
const MAX_ORDERS = 2;

/** Says when growth calls for more machines; undefined without growth. */
export function describeLaterOrders({
  orders,
  growth,
  horizon,
  isRented,
  ownedHosts,
}: PurchasePlan): string | undefined {
  if (growth <= 0) return undefined;
  const later = orders.filter(({ arrivesAfter }) => arrivesAfter > 0);
  const lead = `At ${formatPercent(growth)} growth a year`;
  if (later.length === 0) return `${lead}, they last for ${formatInterval(horizon)}.`;
  const final = `${formatInteger(orders.at(-1)?.totalHosts ?? ownedHosts)} in ${formatInterval(horizon)}`;
  if (isRented) return `${lead}, add more as needed, up to ${final}.`;
  const named = later
    .slice(0, later.length > MAX_ORDERS ? 1 : MAX_ORDERS)
    .map(
      (order, i) =>
        `${formatInteger(order.hosts)}${i === 0 ? " more" : ""} ${order.date && order.after > 0 ? "by " : ""}${formatOrderTime(order)}`,
    );
  return `${lead}, order ${joinWithAnd(named)}${later.length > MAX_ORDERS ? `; you need ${final}` : ""}.`;
}

/**
 * Builds the table of the chosen size and its neighbors.
 * @param machines the header of the first column, such as "Hosts".
 * @param more columns to show before the downtime.
 */
export function buildNearbySizesTable(
  purchase: PurchasePlan,
  machines: string,
  more: readonly (Column<PurchaseSize> | false)[] = [],
  formatVerdict = ({ meetsTarget }: PurchaseSize): Inline => verdictMark(meetsTarget),
): Section {
  const { sizes, hosts, isRented, currency } = purchase;
  const chosen = sizes.findIndex((size) => size.hosts === hosts);
  const shown = sizes.slice(Math.max(0, chosen - (sizes[chosen + 1] ? 1 : 2)), chosen + 2);
  if (shown.length < 2) return [];
  const columns: (Column<PurchaseSize> | false)[] = [
    [machines, (size) => `${formatInteger(size.hosts)} (N+${size.spares})`],
    isRented
      ? ["Cost/yr", ({ costPerYear }) => formatRoughMoney(costPerYear, currency)]
      : sizes.some(({ price }) => price > 0) && buildPriceColumn(purchase),
    ...more,
    SIZE_DOWNTIME_COLUMN,
    sizes.some(({ meetsTarget }) => meetsTarget !== null) && ["Target", formatVerdict],
  ];
  return [buildTable(shown, columns, shown.indexOf(sizes[chosen]!))];
}

/** The most quotes in a table. They are ranked, so these are the best. */
const MAX_QUOTES = 5;

/** Builds the ranking of the best quotes; empty unless there are several. */
export function buildBestQuotesTable({ quotes, currency, horizon }: PurchasePlan): Section {
  if (quotes.length < 2) return [];
  const columns: (Column<(typeof quotes)[number]> | false)[] = [
    [
      quotes.length > MAX_QUOTES ? `Best ${MAX_QUOTES} of ${quotes.length} quotes` : "Quote",
      ({ name, vendor }) => formatQuoteName(name, vendor),
    ],
    ["Hosts", ({ hostsNow }) => formatInteger(hostsNow)],
    quotes.some(({ isRented }) => !isRented) && [
      "Price",
      ({ hardware, isRented }) => (isRented ? "rented" : formatMoneyAmount(hardware, currency)),
    ],
    [`Cost in ${formatInterval(horizon)}`, ({ totalCost }) => formatRoughMoney(totalCost, currency)],
    quotes[0]!.downtimeCostPerYear !== null && [
      "Downtime cost/yr",
      (quote) => formatRoughMoney(quote.downtimeCostPerYear!, currency),
    ],
  ];
  return [buildTable(quotes.slice(0, MAX_QUOTES), columns, 0)];
}

/** Builds the row of the verdict on a budget; empty without one. */
export function buildBudgetTable(assessment: Assessment | undefined): Section {
  const targets = assessment?.targets.filter(({ name }) => name === "budget") ?? [];
  return targets.length > 0 ? [table(listTargetRows(targets))] : [];
}

const BUDGET_SENTENCES = {
  met: undefined,
  missed: "That is over your budget.",
  inconclusive: "That may be over your budget.",
};

/** Says so if a purchase is not known to fit its budget. */
export const describeUnmetBudget = (budget: BudgetVerdict | undefined): string | undefined =>
  budget && BUDGET_SENTENCES[budget.verdict];
