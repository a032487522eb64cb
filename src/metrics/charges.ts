import { YEAR } from "../input/units/time.js";
import { bunched } from "../kernel/statistics/bunched.js";
import { type Estimate, exactly, times, UNKNOWN } from "../kernel/statistics/estimates.js";
import { positiveTotalInterval } from "../kernel/statistics/means/positiveTotal.js";
import { type Charges, Column, UNSEEN_OUTAGE } from "../solvers/simulation/observers/observation.js";
import type { Sample } from "./sample.js";

/** Where no outage was seen that costs more than its seconds, one would last for so many of the longest mean repairs: of exponential ones, one in twenty does. */
const LONG = 3;

/** Money a year that long outages cost beyond the price of their seconds. */
export function dearer(sample: Sample, services: number, level: number): Estimate {
  const { horizon, charges, unseenOutage = UNSEEN_OUTAGE } = sample.observation;
  if (!charges) return exactly(0);
  const money = sample.column(Column.DEARER);
  const unseen = charges.dearerBy(LONG * unseenOutage);
  return times(positiveTotalInterval(money, horizon, bunched(money), level, unseen), YEAR / services);
}

/** Money a year that is paid for whole periods, by their downtime. */
export function credits(sample: Sample, services: number, level: number): Estimate {
  const { horizon, charges, unseenOutage = UNSEEN_OUTAGE } = sample.observation;
  if (!charges?.credits) return exactly(0);
  const { period } = charges.credits;
  const whole = Math.floor(horizon / period) * period;
  if (whole === 0) return UNKNOWN;
  const money = sample.column(Column.CREDITS);
  const unseen = creditsForOne(charges.credits, Math.min(LONG * unseenOutage, whole));
  return times(positiveTotalInterval(money, whole, bunched(money), level, unseen), YEAR / services);
}

/** The most that one outage has paid back, wherever it begins: for the periods that it fills, and for a part of one at each end. */
export function creditsForOne({ period, priceOf }: NonNullable<Charges["credits"]>, seconds: number): number {
  const whole = Math.floor(seconds / period);
  const atBothEnds = whole * priceOf(period) + 2 * priceOf(seconds - whole * period);
  return whole === 0 ? atBothEnds : Math.max(atBothEnds, (whole + 1) * priceOf(period));
}
