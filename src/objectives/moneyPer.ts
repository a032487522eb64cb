import { sum } from "../input/format/numbers.js";
import { flowIn, periods } from "../input/units/period.js";
import { DAY, HOUR, YEAR } from "../input/units/time.js";

/** The period in which an amount of money is quoted. */
export interface Period {
  readonly seconds: number;
  readonly words: string;
}

export const HOURLY: Period = { seconds: HOUR, words: "an hour" };
export const DAILY: Period = { seconds: DAY, words: "a day" };
export const YEARLY: Period = { seconds: YEAR, words: "a year" };

const PERIODS: readonly Period[] = [
  { seconds: 1, words: "a second" },
  { seconds: 60, words: "a minute" },
  HOURLY,
  DAILY,
  { seconds: 7 * DAY, words: "a week" },
  { seconds: YEAR / 12, words: "a month" },
  YEARLY,
];

/**
 * Returns the period of a rate, such as the month of `$900/month`; undefined if the value is not an amount per time.
 */
export function periodOf(written: unknown): Period | undefined {
  const flow = typeof written === "string" ? flowIn(written.trim()) : undefined;
  const seconds = flow && periods(flow.per)[0]?.value;
  return PERIODS.find((period) => period.seconds === seconds);
}

/** Formats an amount per period: "$900 a month". */
export const moneyPer = (amount: number, currency: string, { words }: Period): string =>
  `${sum(amount, currency)} ${words}`;
