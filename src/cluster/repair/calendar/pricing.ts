import { range } from "../../../kernel/collections.js";
import { SERVICE_DOWN } from "../../../kernel/model.js";
import type { Cluster } from "../../cluster.js";
import type { ClusterPart } from "../../clusterPart.js";
import type { PatternSpec } from "../../demands/patternSection.js";
import {
  average,
  coverWeek,
  coverWeekSpan,
  flatShare,
  PRICED_DOWN,
  type PriceProfile,
  type PriceWindow,
  peakPriceFactor,
  priceInside,
  START_OF_WORKDAY,
} from "../../demands/priceProfile.js";
import { demandTurns } from "../../work/demandTurns.js";
import { listWeekPhases, usesCalendar } from "./calendar.js";

/** Hours of the day and months of the year, counted from 0. */
interface Times {
  readonly hours: readonly number[];
  readonly months: readonly number[];
}

/**
 * Prices downtime at the time when it happens. Outages are correlated with the clock when repairs wait for working hours, when the nodes
 * needed vary with demand, and when maintenance waits for quiet hours. In any other state all hours are equally likely, and the average
 * price is exact.
 */
export const pricing: ClusterPart = {
  name: "pricing",
  build(cluster) {
    const { workingHours, pattern, maintenance = [] } = cluster.plant;
    const week = usesCalendar(cluster) && workingHours?.prices ? workingHours : undefined;
    const hasQuietWork = maintenance.some(({ inQuietHours }) => inQuietHours);
    const profile = week?.prices ?? (demandTurns(cluster) || hasQuietWork ? pattern?.prices : undefined);
    if (!profile) return undefined;
    const periods = listPeriods(cluster);
    const quiet = periods.length - 1;
    const peak = peakPriceFactor(profile, pattern);
    // Indexed by the phase of the week (0 while the calendar is stopped), then by the demand period.
    const prices = [undefined, ...(week ? listWeekPhases(week) : [])].map((phase) =>
      Float64Array.from(periods, (times) => Math.min(1, priceAt(profile, pattern, times, phase) / peak)),
    );
    return {
      levels: [PRICED_DOWN],
      bind({ work, gates, view }) {
        const phase = week ? view("week", "turn") : new Int32Array(1);
        return {
          measure(levels, from) {
            const period = work.period[0] === 0 && hasQuietWork && gates.isQuietWork() ? quiet : work.period[0]!;
            levels[from] = levels[SERVICE_DOWN]! * prices[phase[0]!]![period]!;
          },
        };
      },
    };
  },
};

const ALWAYS: Times = { hours: range(24), months: range(12) };

/** Returns the times of each demand period, followed by the hours of lowest demand. */
function listPeriods({ periods, plant: { pattern } }: Cluster): Times[] {
  const lowest = pattern && Math.min(...pattern.hours);
  const quiet = { ...ALWAYS, hours: ALWAYS.hours.filter((hour) => pattern?.hours[hour] === lowest) };
  return [...(periods?.periods ?? [ALWAYS]), quiet];
}

/**
 * Returns the mean price over the given times and, if known, a phase of the week, as a multiple of the average price.
 */
function priceAt(
  profile: PriceProfile,
  pattern: PatternSpec | undefined,
  { hours, months }: Times,
  phase: { readonly from: number; readonly length: number } | undefined,
): number {
  const relative = (values: readonly number[], at: readonly number[]): number =>
    average(at.map((i) => values[i]!)) / average(values);
  const demand = pattern ? relative(pattern.hours, hours) * relative(pattern.months, months) : 1;
  const covered = (window: PriceWindow): number => {
    const ofYear = pattern
      ? average(months.map((i) => coverPeak(pattern.months, window.months, i)))
      : window.months / 12;
    if (phase) return ofYear * coverWeekSpan(window, phase.from, phase.from + phase.length);
    if (!pattern) return ofYear * coverWeek(window);
    const ofHour = (hour: number): number =>
      window.atPeakDemand
        ? coverPeak(pattern.hours, window.hours, hour)
        : clamp(window.hours - ((hour - START_OF_WORKDAY + 24) % 24));
    return ofYear * average(hours.map(ofHour)) * (window.days / 7);
  };
  return profile.windows.reduce(
    (sum, window) => sum + priceInside(window) * covered(window),
    flatShare(profile) + profile.byDemand * demand,
  );
}

/** Returns the fraction of an hour or month that falls among the `busiest` ones by demand. Ties share equally. */
function coverPeak(demands: readonly number[], busiest: number, at: number): number {
  const higher = demands.filter((demand) => demand > demands[at]!).length;
  const tied = demands.filter((demand) => demand === demands[at]).length;
  return clamp((busiest - higher) / tied);
}

const clamp = (fraction: number): number => Math.min(1, Math.max(0, fraction));
