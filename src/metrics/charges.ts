import { YEAR } from "../input/units/time.js";
import { bunched } from "../kernel/statistics/bunched.js";
import { type Estimate, exactly, times, UNKNOWN } from "../kernel/statistics/estimates.js";
import { positiveTotalInterval } from "../kernel/statistics/means/positiveTotal.js";
import { type Charges, Column, UNSEEN_OUTAGE } from "../solvers/simulation/observers/observation.js";
import type { Sample } from "./sample.js";

/**
 * If no outage with a surcharge was observed, assume one this many times as long as the longest mean repair. One in
 * twenty exponential repairs is that long.
 */
const LONG = 3;

/** Estimates what long outages cost per year on top of the per-second price. */
export function dearer(sample: Sample, services: number, level: number): Estimate {
  const { horizon, charges, unseenOutage = UNSEEN_OUTAGE } = sample.observation;
  if (!charges) return exactly(0);
  const money = sample.column(Column.DEARER);
  const unseen = charges.dearerBy(LONG * unseenOutage);
  return times(positiveTotalInterval(money, horizon, bunched(money), level, unseen), YEAR / services);
}

/** Estimates the service credits paid per year. */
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

/**
 * Returns the most credits that one outage can cause, whenever it starts: for the periods it fills, and for a partial
 * period at each end.
 */
export function creditsForOne({ period, priceOf }: NonNullable<Charges["credits"]>, seconds: number): number {
  const whole = Math.floor(seconds / period);
  const atBothEnds = whole * priceOf(period) + 2 * priceOf(seconds - whole * period);
  return whole === 0 ? atBothEnds : Math.max(atBothEnds, (whole + 1) * priceOf(period));
}
