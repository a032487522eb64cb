import { formatMoneyAmount } from "../input/format/numbers.js";
import { DAY, HOUR, YEAR } from "../input/units/timeConstants.js";
import { listTimeUnitInterpretations, splitRateText } from "../input/units/timeUnits.js";

/** The period in which an amount of money is quoted. */
export interface MoneyPeriod {
  readonly seconds: number;
  readonly label: string;
}

export const MONEY_PERIOD_HOUR: MoneyPeriod = { seconds: HOUR, label: "an hour" };
const MONEY_PERIOD_DAY: MoneyPeriod = { seconds: DAY, label: "a day" };
export const MONEY_PERIOD_YEAR: MoneyPeriod = { seconds: YEAR, label: "a year" };

const PERIODS: readonly MoneyPeriod[] = [
  { seconds: 1, label: "a second" },
  { seconds: 60, label: "a minute" },
  MONEY_PERIOD_HOUR,
  MONEY_PERIOD_DAY,
  { seconds: 7 * DAY, label: "a week" },
  { seconds: YEAR / 12, label: "a month" },
  MONEY_PERIOD_YEAR,
];

/**
 * Returns the period of a rate, such as the month of `$900/month`; undefined if the value is not an amount per time.
 */
export function parseMoneyPeriod(raw: unknown): MoneyPeriod | undefined {
  const split = typeof raw === "string" ? splitRateText(raw.trim()) : undefined;
  const seconds = split && listTimeUnitInterpretations(split.per)[0]?.value;
  return PERIODS.find((period) => period.seconds === seconds);
}

/** Formats an amount per period: "$900 a month". */
export const formatMoneyPerPeriod = (amount: number, currency: string, { label }: MoneyPeriod): string =>
  `${formatMoneyAmount(amount, currency)} ${label}`;
