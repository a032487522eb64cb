import { formatMoneyAmount } from "../input/format/estimates.js";
import { DAY, HOUR, YEAR } from "../input/units/timeConstants.js";
import { listTimeUnitInterpretations, splitRateText } from "../input/units/timeUnits.js";

/** The period in which an amount of money is quoted. */
export interface BillingPeriod {
  readonly seconds: number;
  readonly label: string;
}

export const HOURLY_BILLING_PERIOD: BillingPeriod = { seconds: HOUR, label: "an hour" };
export const DAILY_BILLING_PERIOD: BillingPeriod = { seconds: DAY, label: "a day" };
export const YEARLY_BILLING_PERIOD: BillingPeriod = { seconds: YEAR, label: "a year" };

const PERIODS: readonly BillingPeriod[] = [
  { seconds: 1, label: "a second" },
  { seconds: 60, label: "a minute" },
  HOURLY_BILLING_PERIOD,
  DAILY_BILLING_PERIOD,
  { seconds: 7 * DAY, label: "a week" },
  { seconds: YEAR / 12, label: "a month" },
  YEARLY_BILLING_PERIOD,
];

/**
 * Returns the period of a rate, such as the month of `$900/month`; undefined if the value is not an amount per time.
 */
export function parseBillingPeriod(raw: unknown): BillingPeriod | undefined {
  const split = typeof raw === "string" ? splitRateText(raw.trim()) : undefined;
  const seconds = split && listTimeUnitInterpretations(split.per)[0]?.value;
  return PERIODS.find((period) => period.seconds === seconds);
}

/** Formats an amount per period: "$900 a month". */
export const formatMoneyPerPeriod = (amount: number, currency: string, { label }: BillingPeriod): string =>
  `${formatMoneyAmount(amount, currency)} ${label}`;
