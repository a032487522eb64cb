// The parts of a one-page report that are the same for an inventory and a load.

import { formatMoneyAmount, formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { roundEstimatedCost } from "../../planner/advice/explanation/roundedTotals.js";
import type { BillOfMaterialsLine, PurchasePlan } from "../../results/purchaseSchema.js";
import { muted, paragraph, type Section, titledSection } from "../format/document.js";
import { appendix, chart, columns, type ReportAppendix, type ReportBlock } from "../html/reportDocument.js";
import { buildQuotesSection, buildTable, formatItemName, formatOrderTime, MAX_BREAK_EVEN } from "./purchaseText.js";

/** The rows of one table that a page has room for. */
const MAX_ROWS = 6;

/** Cuts the tables of a section to `maxRows`, keeping the highlighted row and the next. */
export const abridgeTables = (section: Section, maxRows = MAX_ROWS): Section =>
  section.flatMap((block) => {
    if (block.kind !== "table" || block.rows.length <= maxRows) return block;
    const { rows, highlight } = block;
    const start = Math.min(rows.length - maxRows, Math.max(0, (highlight ?? 0) + 2 - maxRows));
    return [
      { ...block, rows: rows.slice(start, start + maxRows), ...(highlight && { highlight: highlight - start }) },
      paragraph(muted(`An appendix has all ${rows.length} rows.`)),
    ];
  });

/** Says what the next larger size costs and saves, and the cost of downtime at which it pays. */
function describeNextSpare({ sizes, hosts, currency }: PurchasePlan): string | undefined {
  const chosen = sizes.findIndex((size) => size.hosts === hosts);
  const [size, next] = [sizes[chosen]!, sizes[chosen + 1]];
  if (!next || next.costPerYear <= size.costPerYear) return undefined;
  const cost = `N+${next.spares} costs ${formatRoughMoney(next.costPerYear - size.costPerYear, currency)} more a year`;
  if (next.paysAbovePerMinute === null || next.paysAbovePerMinute > MAX_BREAK_EVEN)
    return `${cost} and saves practically no downtime.`;
  const saved = formatRoughDuration(size.downtimePerYear - next.downtimePerYear);
  return `${cost} and saves ${saved} of downtime. It pays if downtime costs over ${formatRoughMoney(next.paysAbovePerMinute, currency)} a minute.`;
}

function buildBillOfMaterials(purchase: PurchasePlan): Section {
  const { billOfMaterials, currency } = purchase;
  const money = (amount: number) => formatMoneyAmount(amount, currency);
  return [
    buildTable<BillOfMaterialsLine>(billOfMaterials, [
      ["Order by", formatOrderTime],
      ["Item", ({ item }) => formatItemName(item, purchase)],
      ["Quantity", ({ quantity }) => formatNumber(quantity, 6)],
      ["Unit price", ({ unitPrice, years }) => `${money(unitPrice)}${years === null ? "" : "/yr"}`],
      ["Years", ({ years }) => (years === null ? "–" : formatNumber(years))],
      ["Cost", ({ cost }) => money(cost)],
    ]),
  ];
}

/** Lays out a purchase: its part of the page, and appendices with the bill of materials and the tables that were cut. */
export function layOutPurchase(
  purchase: PurchasePlan,
  orders: Section,
  spares: Section,
): { page: ReportBlock[]; appendices: ReportAppendix[] } {
  const worth = flattenAndDropFalsy(describeNextSpare(purchase)).map((text) => paragraph(text));
  const tables = {
    Quotes: buildQuotesSection(purchase),
    [orders.some(({ kind }) => kind === "table") ? "Orders" : "Total cost"]: orders,
    "What a spare is worth": [...worth, ...spares],
  };
  const [quotesPart, ...parts] = Object.entries(tables).map(([title, blocks]) =>
    titledSection(title, ...abridgeTables(blocks)),
  );
  return {
    page: [...(purchase.growth === 0 ? [] : [chart("demand")]), ...quotesPart!, columns(...parts)],
    appendices: [
      appendix("Bill of materials", buildBillOfMaterials(purchase)),
      ...Object.entries(tables).map(([title, blocks]) =>
        appendix(title, abridgeTables(blocks).length > blocks.length ? blocks : []),
      ),
    ],
  };
}

/** Rounds the estimates of a purchase, which add power and support to its prices. A quoted price stays exact. */
export const roundPurchaseEstimates = (purchase: PurchasePlan): PurchasePlan => {
  const roundTotal = <Priced extends { readonly totalCost: number }>(priced: Priced): Priced => ({
    ...priced,
    totalCost: roundEstimatedCost(priced.totalCost),
  });
  return {
    ...roundTotal(purchase),
    quotes: purchase.quotes.map(roundTotal),
    otherGrowth: purchase.otherGrowth.map(roundTotal),
    sizes: purchase.sizes.map((size) => ({ ...size, costPerYear: roundEstimatedCost(size.costPerYear) })),
  };
};

/** What a reader of a purchase must know about its costs. */
export const PURCHASE_COSTS_NOTE = "Prices that you gave are exact. All other costs are estimates.";
