import { YEAR } from "../../input/units/timeConstants.js";
import { log1p, pow } from "../../kernel/math/deterministicMath.js";

/** Demand that grows or shrinks at a constant yearly rate. */
export interface DemandGrowthCurve {
  /** This year's peak demand, per second. */
  readonly now: number;
  /** Yearly growth as a fraction of the previous year's demand; greater than −1. */
  readonly growth: number;
}

/** Builds a service's demand curve, scaled to the busiest hour of its busiest season. */
export const buildDemandGrowthCurve = (service: {
  readonly demand: number;
  readonly growth?: number | undefined;
  readonly season?: number | undefined;
  readonly peak?: number | undefined;
}): DemandGrowthCurve => ({
  now: service.demand * (service.season ?? 1) * (service.peak ?? 1),
  growth: service.growth ?? 0,
});

/** Returns the demand after a number of seconds: now · (1 + growth)^years. */
export const projectDemand = ({ now, growth }: DemandGrowthCurve, seconds: number): number =>
  growth === 0 ? now : now * pow(1 + growth, seconds / YEAR);

/** Returns the highest demand within a horizon. Shrinking demand peaks at the start. */
export const findPeakDemand = (curve: DemandGrowthCurve, horizon: number): number =>
  Math.max(curve.now, projectDemand(curve, horizon));

/** Returns the seconds until demand reaches a given value: 0 if it already has, infinity if it never will. */
export function findTimeUntilDemandReaches({ now, growth }: DemandGrowthCurve, demand: number): number {
  if (demand <= now) return 0;
  return growth <= 0 ? Number.POSITIVE_INFINITY : (YEAR * log1p(demand / now - 1)) / log1p(growth);
}
