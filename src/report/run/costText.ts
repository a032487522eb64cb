import { money, sum } from "../../input/format/numbers.js";
import { phrase } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Cost, Estimate, Result } from "../../results/result.js";
import { columns, type Paint } from "../format/layout.js";

/** Formats the annual cost: by item, including outages, and in a bad year. */
export function costText({ cost }: Result, paint: Paint): string[] {
  return [paint.bold("Cost a year"), ...columns(costRows(cost))];
}

type Sums = Pick<Cost, "infrastructure" | "total" | "currency">;

/** Formats the total annual cost, which includes outages if they have a price. */
export const wholeCost = ({ infrastructure, total, currency }: Sums): string =>
  total ? money(total, currency) : sum(infrastructure, currency);

/** Returns the mean total annual cost, which includes outages if they have a price. */
export const meanCost = ({ infrastructure, total }: Sums): number => total?.mean ?? infrastructure;

/** Formats the total annual cost, adding "without outages" if they have no price. */
export const yearlyCost = (cost: Sums): string => `${wholeCost(cost)}${cost.total ? "" : ", without outages"}`;

/** Formats the total annual cost, split into infrastructure and the amount `lost` to outages. */
export const costWithOutages = (
  total: Estimate,
  lost: Estimate,
  { infrastructure, currency }: Omit<Sums, "total">,
): string => `${money(total, currency)}: ${sum(infrastructure, currency)} and ${money(lost, currency)} for outages`;

/** Builds the rows of the annual cost: each item with its source, then outages and bad years. */
export const costRows = (cost: Cost): string[][] => [...infrastructureRows(cost), ...outageRows(cost)];

function infrastructureRows({ lines, infrastructure, currency }: Cost): string[][] {
  return [
    ...lines.map(({ what, perYear, source, grade }) => [phrase(what), sum(perYear, currency), `${grade}: ${source}`]),
    ["infrastructure", sum(infrastructure, currency)],
  ];
}

function outageRows({ outage, credits, total, total95, shortfall95, ...cost }: Cost): string[][] {
  const { perMinuteDown, laterPerMinute, currency } = cost;
  const later = laterPerMinute.map(({ after, costs }) => `; ${sum(costs, currency)} after ${formatDuration(after)}`);
  return [
    outage ? ["outages", money(outage, currency)] : ["outages", "", "not priced: say what they cost (--downtime-cost)"],
    ...(perMinuteDown === null ? [] : [["a minute of downtime", `${sum(perMinuteDown, currency)}${later.join("")}`]]),
    ...(credits ? [["paid back to customers", money(credits, currency)]] : []),
    ...(total ? [["total", money(total, currency)]] : []),
    ...(total95 ? [["1 year in 20 costs", `${money(total95, currency)} or more`]] : []),
    ...(shortfall95 ? [["such years on average", money(shortfall95, currency)]] : []),
  ];
}
