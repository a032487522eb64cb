import { formatMoneyAmount } from "../../../input/format/numbers.js";
import { MONEY_PERIOD_HOUR, type MoneyPeriod } from "../../../objectives/moneyRatePeriod.js";
import type { BreakEvenPoint } from "../../../results/planResultSchema.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";

/** Describes one side of a price of downtime, in the terms of the request: "over $22,000 an hour". */
export function describePriceLimit(
  { scenario: { prices, downtimeCost: cost }, inputPeriods }: PlanCandidate,
  direction: BreakEvenPoint["direction"],
  perSecond: number,
): string {
  const price = formatCostRate(perSecond, prices.currency, inputPeriods.downtimeCost);
  const average = cost?.profile ? " (averaged over all hours)" : "";
  const initial = cost?.later ? " (the initial rate; later rates scale with it)" : "";
  return `${direction === "above" ? "over" : "under"} ${price}${average}${initial}`;
}

const SMALLEST_AMOUNT = 0.01;

/**
 * Formats a cost per second in the period that the request used, or else by the hour. An amount for a day or a year would read
 * as what all outages of that period cost.
 */
function formatCostRate(perSecond: number, currency: string, inputPeriod: MoneyPeriod | undefined): string {
  const period = inputPeriod && perSecond * inputPeriod.seconds >= 1 ? inputPeriod : MONEY_PERIOD_HOUR;
  const amount = Math.max(SMALLEST_AMOUNT, Number((perSecond * period.seconds).toPrecision(3)));
  // Whole units are within 1% only from 50 on.
  return `${formatMoneyAmount(amount, currency, 50)} ${period.label}`;
}
