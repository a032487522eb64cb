import { DAY, HOUR, WEEK } from "../../input/units/timeConstants.js";
import { sum, sumBy } from "../../kernel/collections.js";

/** The reward variable that is the share of services down, times the current cost of downtime over its peak cost. */
export const COST_WEIGHTED_DOWNTIME_REWARD = "downAtPeakPrice";

/** The hour at which repair crews and office staff start work. */
export const WORKDAY_START_HOUR = 8;

/** A part of the downtime cost that is incurred only in some hours. */
export interface DowntimeCostWindow {
  /** Its share of the average cost of a second of downtime. */
  readonly share: number;
  /** Hours per day, days per week and months per year in which it applies; each may be fractional. */
  readonly hours: number;
  readonly days: number;
  readonly months: number;
  /** True if the hours are the busiest ones of the demand pattern; false if they are office hours. */
  readonly atPeakDemand: boolean;
}

/** How the cost of downtime varies over time. Whatever the shares leave of 1 costs the same at any hour. */
export interface DowntimeCostProfile {
  readonly windows: readonly DowntimeCostWindow[];
  /** Share of the average cost that is proportional to demand, such as lost revenue. */
  readonly byDemand: number;
}

/** What a section of the scenario reads to learn how the cost of downtime varies. */
export interface DowntimeCostScenarioFields {
  readonly downtimeCost?: { readonly currency: string; readonly profile?: DowntimeCostProfile | undefined } | undefined;
}

/** Returns whether the window leaves out part of the week. */
export const costWindowCoversPartOfWeek = ({ hours, days }: DowntimeCostWindow): boolean => hours < 24 || days < 7;

/** Returns the spans of a window in one week, in seconds since the start of work on Monday. */
export function listCostWindowWeeklySpans({ hours, days }: DowntimeCostWindow): [from: number, to: number][] {
  return Array.from({ length: Math.ceil(days) }, (_, day) => [
    day * DAY,
    day * DAY + hours * HOUR * Math.min(1, days - day),
  ]);
}

/**
 * Returns the fraction of a span of the week that lies in the window. Times are seconds since the start of work on
 * Monday.
 */
export function fractionOfSpanInCostWindow(window: DowntimeCostWindow, from: number, to: number): number {
  const covered = sumBy(listCostWindowWeeklySpans(window), ([start, end]) =>
    Math.max(0, Math.min(to, end) - Math.max(from, start)),
  );
  return to > from ? covered / (to - from) : 0;
}

/** Returns the fraction of a whole week that lies in the window. */
export const fractionOfWeekInCostWindow = (window: DowntimeCostWindow): number =>
  fractionOfSpanInCostWindow(window, 0, WEEK);

/** Returns the cost inside a window, as a multiple of the average cost of downtime. */
export const windowDowntimeCostFactor = (window: DowntimeCostWindow): number =>
  window.share / (fractionOfWeekInCostWindow(window) * (window.months / 12));

/** Returns the share of the average cost that does not depend on the time. */
export const timeIndependentDowntimeCostShare = ({ windows, byDemand }: DowntimeCostProfile): number =>
  windows.reduce((rest, { share }) => rest - share, 1 - byDemand);

/** Returns the arithmetic mean of a non-empty list. */
export const arithmeticMean = (values: readonly number[]): number => sum(values) / values.length;

/** Returns the cost of downtime when every part of it is at its highest, as a multiple of the average cost. */
export function peakDowntimeCostFactor(
  profile: DowntimeCostProfile,
  pattern: Readonly<Record<"hours" | "months", readonly number[]>> | undefined,
): number {
  const peakOverMean = (values: readonly number[]): number => Math.max(...values) / arithmeticMean(values);
  const demand = pattern ? peakOverMean(pattern.hours) * peakOverMean(pattern.months) : 1;
  return profile.windows.reduce(
    (sum, window) => sum + windowDowntimeCostFactor(window),
    timeIndependentDowntimeCostShare(profile) + profile.byDemand * demand,
  );
}
