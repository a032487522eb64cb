import { YEAR } from "../input/units/timeConstants.js";
import {
  type Estimate,
  exactEstimate,
  scaleEstimate,
  UNKNOWN_ESTIMATE,
} from "../kernel/statistics/estimateArithmetic.js";
import { inferEventSumsFromTotals } from "../kernel/statistics/eventSumsFromTotals.js";
import { compoundPoissonInterval } from "../kernel/statistics/means/compoundPoissonInterval.js";
import {
  ASSUMED_UNSEEN_OUTAGE_SECONDS,
  type OutageCostModel,
  ReplicationResultColumn,
} from "../solvers/simulation/observers/measurementSpec.js";
import type { MonteCarloSample } from "./monteCarloSample.js";

/**
 * If no outage with a surcharge was observed, assume one this many times as long as the longest mean repair. One in
 * twenty exponential repairs is that long.
 */
const UNSEEN_OUTAGE_FACTOR = 3;

/** Estimates what long outages cost per year on top of the per-second price. */
export function estimateLongOutageSurcharge(sample: MonteCarloSample, services: number, level: number): Estimate {
  const { horizon, charges, unseenOutage = ASSUMED_UNSEEN_OUTAGE_SECONDS } = sample.observation;
  if (!charges) return exactEstimate(0);
  const money = sample.column(ReplicationResultColumn.SURCHARGES);
  const unseen = charges.surcharge(UNSEEN_OUTAGE_FACTOR * unseenOutage);
  return scaleEstimate(
    compoundPoissonInterval(money, horizon, inferEventSumsFromTotals(money), level, unseen),
    YEAR / services,
  );
}

/** Estimates the service credits paid per year. */
export function estimateYearlySlaCredits(sample: MonteCarloSample, services: number, level: number): Estimate {
  const { horizon, charges, unseenOutage = ASSUMED_UNSEEN_OUTAGE_SECONDS } = sample.observation;
  if (!charges?.credits) return exactEstimate(0);
  const { period } = charges.credits;
  const whole = Math.floor(horizon / period) * period;
  if (whole === 0) return UNKNOWN_ESTIMATE;
  const money = sample.column(ReplicationResultColumn.CREDITS);
  const unseen = maxSlaCreditsForOutage(charges.credits, Math.min(UNSEEN_OUTAGE_FACTOR * unseenOutage, whole));
  return scaleEstimate(
    compoundPoissonInterval(money, whole, inferEventSumsFromTotals(money), level, unseen),
    YEAR / services,
  );
}

/**
 * Returns the most credits that one outage can cause, whenever it starts: for the periods it fills, and for a partial
 * period at each end.
 */
function maxSlaCreditsForOutage({ period, amount }: NonNullable<OutageCostModel["credits"]>, seconds: number): number {
  const whole = Math.floor(seconds / period);
  const atBothEnds = whole * amount(period) + 2 * amount(seconds - whole * period);
  return whole === 0 ? atBothEnds : Math.max(atBothEnds, (whole + 1) * amount(period));
}
