// The tables of a purchase: its quotes, its orders and its sizes.

import { flagAside, say } from "../../input/format/messages/message.js";
import { formatInteger, formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDurationWithin, formatInterval, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { WEEK } from "../../input/units/timeConstants.js";
import { sumBy, unique } from "../../kernel/collections.js";
import { SHOWN_QUOTES } from "../../planner/sizing/purchase/quoteBounds.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { PurchasePlan, PurchaseSize } from "../../results/purchaseSchema.js";
import { listTargetRows } from "../answer/targetRows.js";
import type { Span } from "../format/document.js";
import { type Inline, muted, paragraph, type Section, table, verdictMark } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { markVerdict } from "../format/verdictBlocks.js";
import {
  buildTable,
  type Column,
  formatOffset,
  formatOrderTime,
  formatQuoteName,
  formatResource,
  getLimit,
} from "./purchaseText.js";

const formatPeriod = (seconds: number): string =>
  seconds >= WEEK && seconds % WEEK === 0 ? formatCountWithNoun(seconds / WEEK, "week") : formatInterval(seconds);

/**
 * Builds the ranking of the quotes; empty unless there are several.
 * @param isBrief true for an answer, which has only the best quotes and the main columns.
 */
export function buildQuotesTable(
  { quotes, currency, horizon, billOfMaterials }: PurchasePlan,
  isBrief = false,
): Section {
  if (quotes.length < 2) return [];
  type Quote = PurchasePlan["quotes"][number];
  const shown = isBrief ? quotes.slice(0, SHOWN_QUOTES) : quotes;
  const money = (amount: number): string => formatMoneyAmount(amount, currency);
  const formatDowntime = (quote: Quote): string => formatRoughDuration(quote.downtimePerYear);
  const hasLicenses = quotes.some(({ licenses }) => licenses);
  // The user's own lines are the same for every quote.
  const others = sumBy(billOfMaterials, ({ kind, years, cost }) => (kind === "other" && years === null ? cost : 0));
  const hostsHeader = quotes.some(({ isRented }) => isRented) ? "Hosts now" : "Buy now";
  const columns: (Column<Quote> | false)[] = [
    [
      shown.length < quotes.length ? `Best ${shown.length} of ${quotes.length} quotes` : "Quote",
      ({ name, vendor }) => formatQuoteName(name, vendor),
    ],
    [isBrief ? "Hosts" : hostsHeader, ({ hostsNow }) => formatInteger(hostsNow)],
    !isBrief && ["Limit", (quote) => formatResource(getLimit(quote))],
    quotes.some(({ isRented }) => !isRented) && [
      hasLicenses ? "Hardware" : "Price",
      ({ hardware, licenses, isRented }) =>
        isRented ? "rented" : money(hardware - (hasLicenses ? others + (licenses?.now ?? 0) : 0)),
    ],
    !isBrief &&
      quotes.some(({ licensesPerYear }) => licensesPerYear > 0) && ["Licenses/yr", (row) => money(row.licensesPerYear)],
    hasLicenses && ["All licenses", ({ licenses }) => formatRoughMoney(licenses?.totalCost ?? 0, currency)],
    [
      `Cost in ${formatInterval(horizon)}`,
      ({ totalCost }) => (isBrief ? formatRoughMoney(totalCost, currency) : money(totalCost)),
    ],
    quotes[0]!.downtimeCostPerYear === null
      ? !isBrief && unique(quotes.map(formatDowntime)).length > 1 && ["Downtime/yr", formatDowntime]
      : [
          "Downtime cost/yr",
          (row) => formatRoughMoney(row.meanDowntimeCostPerYear ?? row.downtimeCostPerYear!, currency),
        ],
  ];
  return [buildTable(shown, columns, 0)];
}

/** Builds the table of the orders, their total, and what other growth would change. */
export function buildOrdersSection(purchase: PurchasePlan, machine = "host"): Section {
  const { orders, currency, growth, horizon, delivery, totalCost, otherGrowth, billOfMaterials } = purchase;
  const money = (amount: number) => formatMoneyAmount(amount, currency);
  const names: Partial<Record<string, string>> = {
    other: billOfMaterials.some(({ kind, item }) => kind === "other" && item !== "running costs" && purchase.designs)
      ? "other costs"
      : "running costs",
    ...(purchase.isRented && { hardware: "rent" }),
  };
  const kinds = unique(billOfMaterials.map(({ kind }) => names[kind] ?? kind));
  const total = `${money(totalCost)} in ${formatInterval(horizon)} for ${joinWithAnd(kinds)}.`;
  const final = formatCountWithNoun(orders.at(-1)?.totalHosts ?? purchase.ownedHosts, machine);
  if (purchase.isRented)
    return [
      paragraph(
        growth > 0
          ? `With ${formatPercent(growth)} growth a year, add them as needed, up to ${final}: ${total}`
          : total,
      ),
    ];
  const columns: (Column<(typeof orders)[number]> | false)[] = [
    ["Order by", formatOrderTime],
    [`${capitalize(machine)}s`, ({ hosts }) => `${hosts}`],
    orders.some(({ cost }) => cost > 0) && ["Cost", ({ cost }) => money(cost)],
    ["In service", ({ totalHosts }) => `${totalHosts}`],
  ];
  const bought = sumBy(orders, ({ hosts }) => hosts);
  const others = otherGrowth.map(
    ({ growth, hostsNow, nextOrderAfter, totalCost }) =>
      `At ${formatPercent(growth)}, buy ${hostsNow || "none"} now${nextOrderAfter === null ? "" : ` and more in ${formatOffset(nextOrderAfter)}`} (${money(totalCost)} in all).`,
  );
  const besides =
    sumBy(billOfMaterials, ({ years, cost }) => (years === null ? cost : 0)) - sumBy(orders, ({ cost }) => cost);
  const sentences = flattenAndDropFalsy(
    growth > 0 &&
      `With ${formatPercent(growth)} growth a year${delivery > 0 ? ` and ${formatPeriod(delivery)} to deliver` : ""}:`,
    totalCost > 0 && total,
    besides >= 1 && `Besides these orders, growth takes licenses for ${money(Math.round(besides))}.`,
    growth > 0 && totalCost === 0 && `${formatCountWithNoun(bought, machine)} to buy in ${formatInterval(horizon)}.`,
    others,
  );
  const hasLater = orders.some(({ arrivesAfter }) => arrivesAfter > 0);
  return flattenAndDropFalsy(
    hasLater && buildTable(orders, columns),
    sentences.length > 0 && paragraph(sentences.join(" "), { indent: hasLater ? 2 : 0 }),
  );
}

/** Builds the column of what each size costs: once, or each year if it is rented. */
function buildPriceColumn(
  { isRented, currency, sizes }: PurchasePlan,
  formatRent: typeof formatMoneyAmount,
): SizeColumn {
  if (isRented) return ["Cost/yr", ({ costPerYear }) => formatRent(costPerYear, currency)];
  return sizes.some(({ price }) => price > 0) && ["Price", ({ price }) => formatMoneyAmount(price, currency)];
}

/** A higher cost per minute stems from a saving too small to estimate. */
export const MAX_BREAK_EVEN = 1e6;

/** Builds the column of the cost of downtime at which each size pays. A size that a rule or a target requires need not pay. */
const buildBreakEvenColumn = ({ hosts, basis, currency }: PurchasePlan): Column<PurchaseSize> => [
  "Pays above",
  (size) => {
    if (size.hosts === hosts && basis !== "cost") return "needed";
    const cost = size.paysAbovePerMinute;
    return cost
      ? `${cost > MAX_BREAK_EVEN ? ">" : ""}${formatRoughMoney(Math.min(cost, MAX_BREAK_EVEN), currency)}/min`
      : "–";
  },
];

const SIZE_DOWNTIME_COLUMN: Column<PurchaseSize> = [
  "Downtime/yr",
  ({ downtimePerYear, maxDowntimePerYear: bound, allowedDowntimePerYear }) =>
    `${bound === undefined ? "" : "<"}${formatDurationWithin(bound ?? downtimePerYear, allowedDowntimePerYear)}`,
];

/** A column that a subject adds to a table of sizes, before the downtime. */
export type SizeColumn = Column<PurchaseSize> | false;

/** Returns the mark of a size and, for a load, why it is no pass. A size passes only with the headroom, the latency and the availability. */
function judgeSize(size: PurchaseSize): { mark: Span; reasons: string[] } {
  const { meetsTarget, verdict, lacksHeadroom, lacksQuorum, missesLatency } = size;
  const reasons = flattenAndDropFalsy(
    lacksHeadroom && "headroom",
    lacksQuorum && "quorum",
    missesLatency && "latency",
    meetsTarget === false && verdict !== undefined && verdict !== "inconclusive" && "downtime",
  );
  if (reasons.length > 0) return { mark: verdictMark(false), reasons };
  if (meetsTarget === false && verdict === "inconclusive")
    return { mark: markVerdict(verdict), reasons: ["downtime uncertain"] };
  return { mark: verdictMark(meetsTarget), reasons };
}

/** Whether the spares tell the sizes apart. Storage can limit the hosts that may fail, however many there are. */
const hasOwnSpares = (sizes: readonly PurchaseSize[]): boolean =>
  unique(sizes.map(({ spares }) => spares)).length === sizes.length;

const hasTarget = ({ sizes }: PurchasePlan): boolean => sizes.some(({ meetsTarget }) => meetsTarget !== null);

/** Builds the table of the chosen size and its neighbors. */
export function buildNearbySizesTable(purchase: PurchasePlan, machine: string, more: SizeColumn): Section {
  const { sizes, hosts } = purchase;
  const chosen = sizes.findIndex((size) => size.hosts === hosts);
  const shown = sizes.slice(Math.max(0, chosen - (sizes[chosen + 1] ? 1 : 2)), chosen + 2);
  if (shown.length < 2) return [];
  const formatVerdict = (size: PurchaseSize): Inline => {
    const { mark, reasons } = judgeSize(size);
    return reasons.length > 0 ? [mark, ` ${reasons.join(", ")}`] : mark;
  };
  const columns: SizeColumn[] = [
    [
      `${capitalize(machine)}s`,
      (size) => (hasOwnSpares(sizes) ? `${formatInteger(size.hosts)} (N+${size.spares})` : formatInteger(size.hosts)),
    ],
    buildPriceColumn(purchase, formatRoughMoney),
    more,
    SIZE_DOWNTIME_COLUMN,
    hasTarget(purchase) && ["Target", formatVerdict],
  ];
  return [buildTable(shown, columns, shown.indexOf(sizes[chosen]!))];
}

/** Says what the next larger size costs and saves, and the cost of downtime at which it pays. */
function describeNextSpare({ sizes, hosts, currency }: PurchasePlan): string | undefined {
  const chosen = sizes.findIndex((size) => size.hosts === hosts);
  const size = sizes[chosen]!;
  const next = sizes[chosen + 1];
  if (!next || next.costPerYear <= size.costPerYear) return undefined;
  const cost = `${hasOwnSpares(sizes) ? `N+${next.spares}` : "The next size"} costs ${formatRoughMoney(next.costPerYear - size.costPerYear, currency)} more a year`;
  if (size.maxDowntimePerYear !== undefined)
    return `${cost}, and saves under ${formatRoughDuration(size.maxDowntimePerYear - (size.downtimePerYear - size.hostDowntimePerYear))} of downtime.`;
  if (next.downtimePerYear > size.downtimePerYear) return `${cost} and saves no downtime.`;
  if (next.paysAbovePerMinute === null || next.paysAbovePerMinute > MAX_BREAK_EVEN)
    return `${cost} and saves practically no downtime.`;
  const saved = formatRoughDuration(size.downtimePerYear - next.downtimePerYear);
  return `${cost} and saves ${saved} of downtime. It pays if downtime costs over ${formatRoughMoney(next.paysAbovePerMinute, currency)} a minute.`;
}

/**
 * Builds the table of N+0, N+1, N+2…, with the cost of downtime at which each pays.
 * @param legend says what the downtime counts.
 */
export function buildSizesSection(
  purchase: PurchasePlan,
  machine: string,
  legend: string,
  more: SizeColumn = false,
): Section {
  const { sizes, hosts } = purchase;
  const columns: SizeColumn[] = [
    hasOwnSpares(sizes) && ["Size", ({ spares }) => `N+${spares}`],
    [`${capitalize(machine)}s`, (size) => formatInteger(size.hosts)],
    !hasOwnSpares(sizes) && ["Can fail", ({ spares }) => formatInteger(spares)],
    buildPriceColumn(purchase, formatMoneyAmount),
    more,
    SIZE_DOWNTIME_COLUMN,
    purchase.host !== undefined && ["From hosts", (size) => formatRoughDuration(size.hostDowntimePerYear)],
    hasTarget(purchase) && ["Target", (size) => judgeSize(size).mark],
    buildBreakEvenColumn(purchase),
  ];
  const text = say`${legend} A size pays if a minute of downtime costs more than shown${flagAside("--downtime-cost")}.`;
  const chosen = sizes.findIndex((size) => size.hosts === hosts);
  const worth = flattenAndDropFalsy(describeNextSpare(purchase)).map((sentence) => paragraph(sentence));
  return [...worth, buildTable(sizes, columns, chosen), paragraph(muted(text), { indent: 2 })];
}

/** Builds the row of the verdict on a budget; empty without one. */
export function buildBudgetTable(assessment: Assessment | undefined): Section {
  const targets = assessment?.targets.filter(({ name }) => name === "budget") ?? [];
  return targets.length > 0 ? [table(listTargetRows(targets))] : [];
}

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
