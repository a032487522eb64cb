import { formatMoneyEstimate } from "../../input/format/estimates.js";
import { formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { camelCaseToWords } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import type { CostResult, RunResult } from "../../results/runResult.js";
import { withScope } from "../forecast/terminalText.js";
import { formatGrade } from "../format/assumptionsAndProvenance.js";
import { cite, code, type Inline, type Section, table, titledSection } from "../format/document.js";

/** Builds the section on the annual cost: by item, including downtime, and in a bad year. */
export const buildCostSection = (result: RunResult): Section =>
  titledSection(
    "Annual cost",
    table(infrastructureRows(result.cost), { header: ["Item", "Cost/year", "Source"] }),
    table(outageRows(result)),
  );

type CostTotals = Pick<CostResult, "infrastructure" | "total" | "currency" | "dataLoss" | "siteLoss">;

/** Formats the total annual cost, which includes outages if they have a price. */
export const formatTotalCost = ({ infrastructure, total, currency }: CostTotals): string =>
  total ? formatMoneyEstimate(total, currency) : formatMoneyAmount(infrastructure, currency);

/** Returns the mean total annual cost, which includes outages if they have a price. */
export const getMeanTotalCost = ({ infrastructure, total }: CostTotals): number => total?.mean ?? infrastructure;

/** Describes the annual cost with parts that add up: "$16,450 ($15,720 infrastructure + $730 downtime)". */
export function describeAnnualCost({
  infrastructure,
  total,
  currency,
  dataLoss = 0,
  siteLoss = 0,
  credits,
}: CostTotals & Pick<CostResult, "credits">): Inline {
  const outages = credits ? "downtime and SLA credits" : "downtime";
  const money = (amount: number) => formatMoneyAmount(amount, currency);
  const round = (amount: number) => Math.round(Number(amount.toPrecision(3)));
  const describeLoss = (amount: number, label: string) => (amount > 0 ? ` + ${money(round(amount))} ${label}` : "");
  const base = `${money(infrastructure)} infrastructure${describeLoss(dataLoss, "lost data")}${describeLoss(siteLoss, "expected site loss")}`;
  if (!total) return [`${money(infrastructure)} (without downtime; see `, code("--downtime-cost"), ")"];
  if (total.mean === null) {
    const bound = formatRoughMoney(total.high - infrastructure - dataLoss - siteLoss, currency);
    return Number.isFinite(total.high)
      ? `${base} + at most ${bound} ${outages}`
      : `${base}; the downtime cost is unknown`;
  }
  const lost = round(total.mean - infrastructure - dataLoss - siteLoss);
  const sum = money(Math.round(infrastructure) + round(dataLoss) + round(siteLoss) + lost);
  if (dataLoss > 0 && lost === 0) return `${sum} (${base})`;
  return `${sum} (${base} + ${lost === 0 ? `<${money(1)}` : money(lost)} ${outages})`;
}

/** Names a cost item, which results identify by the key of its price: "staffHour" gives "staff hour". */
const formatCostItemLabel = (item: string): string => camelCaseToWords(item).replace(/\blicence\b/, "license");

function infrastructureRows({ lines, infrastructure, currency }: CostResult): Inline[][] {
  return [
    ...lines.map(({ item, quantity, costPerYear, source, grade }) => [
      `${quantity === 1 ? "" : `${Number(quantity.toFixed(3)) || quantity} × `}${formatCostItemLabel(item)}`,
      formatMoneyAmount(costPerYear, currency),
      [formatGrade({ grade }), cite(`: ${source}`)],
    ]),
    ["Infrastructure cost", formatMoneyAmount(infrastructure, currency)],
  ];
}

function outageRows(result: RunResult): string[][] {
  const { outage, credits, total, total95, shortfall95, ...cost } = result.cost;
  const { perMinuteDown, laterPerMinute, currency } = cost;
  const later = laterPerMinute.map(
    ({ after, costs }) => `; ${formatMoneyAmount(costs, currency)} after ${formatDuration(after)}`,
  );
  return [
    outage
      ? ["Downtime cost", formatMoneyEstimate(outage, currency)]
      : ["Downtime cost", "not included; set it with --downtime-cost '$5000/min'"],
    ...(perMinuteDown === null
      ? []
      : [["  per minute", `${formatMoneyAmount(perMinuteDown, currency)}${later.join("")}`]]),
    ...(credits ? [[withScope("SLA credits", result), formatMoneyEstimate(credits, currency)]] : []),
    ...(cost.dataLoss === undefined ? [] : [["Expected cost of lost data", formatRoughMoney(cost.dataLoss, currency)]]),
    ...(cost.siteLoss === undefined
      ? []
      : [["Expected cost of a lost site", formatRoughMoney(cost.siteLoss, currency)]]),
    ...(total ? [["Total cost", formatMoneyEstimate(total, currency)]] : []),
    ...(total95 ? [["  in a bad year (p95)", formatMoneyEstimate(total95, currency)]] : []),
    ...(shortfall95 ? [["  mean of the worst 5% of years", formatMoneyEstimate(shortfall95, currency)]] : []),
  ];
}
