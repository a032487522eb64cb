import { formatMoneyAmount } from "../../../input/format/numbers.js";
import {
  MONEY_PERIOD_DAY,
  MONEY_PERIOD_HOUR,
  MONEY_PERIOD_YEAR,
  type MoneyPeriod,
} from "../../../objectives/moneyRatePeriod.js";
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

/**
 * Formats a cost per second in the period that the request used. If there is none, or the amount would be below 1, it
 * uses the shortest period in which the amount is at least 100.
 */
function formatCostRate(perSecond: number, currency: string, inputPeriod: MoneyPeriod | undefined): string {
  const fallback =
    [MONEY_PERIOD_HOUR, MONEY_PERIOD_DAY].find(({ seconds }) => perSecond * seconds >= 100) ?? MONEY_PERIOD_YEAR;
  const period = inputPeriod && perSecond * inputPeriod.seconds >= 1 ? inputPeriod : fallback;
  const amount = Number((perSecond * period.seconds).toPrecision(3));
  // Whole units are within 1% only from 50 on.
  return `${formatMoneyAmount(amount, currency, 50)} ${period.label}`;
}
