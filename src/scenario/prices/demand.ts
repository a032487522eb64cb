import { YEAR } from "../../input/units/time.js";
import { log1p, pow } from "../../kernel/math/maths.js";

/** Demand over the years. */
export interface DemandCurve {
  /** At the busiest time of this year, a second. */
  readonly now: number;
  /** Growth a year, as a share of the year before; above −1. */
  readonly growth: number;
}

/** The curve of a service: its demand, raised to its busiest hour of its busiest season. */
export const curveOf = (service: {
  readonly demand: number;
  readonly growth?: number | undefined;
  readonly season?: number | undefined;
  readonly peak?: number | undefined;
}): DemandCurve => ({
  now: service.demand * (service.season ?? 1) * (service.peak ?? 1),
  growth: service.growth ?? 0,
});

/** The demand after so many seconds: now · (1 + growth)^years. */
export const demandAfter = ({ now, growth }: DemandCurve, seconds: number): number =>
  growth === 0 ? now : now * pow(1 + growth, seconds / YEAR);

/** The most that is asked until then: what shrinks is busiest now. */
export const busiest = (curve: DemandCurve, horizon: number): number =>
  Math.max(curve.now, demandAfter(curve, horizon));

/** Seconds until the demand has risen to this; 0 when it is there, infinite when it never will be. */
export function reachedAfter({ now, growth }: DemandCurve, demand: number): number {
  if (demand <= now) return 0;
  return growth <= 0 ? Number.POSITIVE_INFINITY : (YEAR * log1p(demand / now - 1)) / log1p(growth);
}
