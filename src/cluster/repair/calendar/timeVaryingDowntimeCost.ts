import { range } from "../../../kernel/collections.js";
import { SERVICE_DOWN_SHARE_REWARD_INDEX } from "../../../kernel/stochasticModel.js";
import type { ClusterMechanism } from "../../clusterMechanism.js";
import type { CompiledCluster } from "../../compiledCluster.js";
import { hasVaryingWorkSlotDemand } from "../../service/demandCycle.js";
import type { DemandPatternSpec } from "../../workload/demandPatternSection.js";
import {
  arithmeticMean,
  COST_WEIGHTED_DOWNTIME_REWARD,
  type DowntimeCostProfile,
  type DowntimeCostWindow,
  fractionOfSpanInCostWindow,
  fractionOfWeekInCostWindow,
  peakDowntimeCostFactor,
  timeIndependentDowntimeCostShare,
  WORKDAY_START_HOUR,
  windowDowntimeCostFactor,
} from "../../workload/downtimeCostProfile.js";
import { listCrewWorkweekPhases, usesCrewCalendar } from "./crewCalendar.js";

/** Hours of the day and months of the year, counted from 0. */
interface Times {
  readonly hours: readonly number[];
  readonly months: readonly number[];
}

/**
 * Prices downtime at the time when it happens. Outages are correlated with the clock when repairs wait for working
 * hours, when the nodes needed vary with demand, and when maintenance waits for quiet hours. In any other state all
 * hours are equally likely, and the average price is exact.
 */
export const downtimeCostByTimeMechanism: ClusterMechanism = {
  name: "pricing",
  build(cluster) {
    const { workingHours, pattern, maintenance = [] } = cluster.config;
    const week = usesCrewCalendar(cluster) && workingHours?.prices ? workingHours : undefined;
    const hasQuietWork = maintenance.some(({ inQuietHours }) => inQuietHours);
    const profile = week?.prices ?? (hasVaryingWorkSlotDemand(cluster) || hasQuietWork ? pattern?.prices : undefined);
    if (!profile) return undefined;
    const periods = listPeriods(cluster);
    const quiet = periods.length - 1;
    const peak = peakDowntimeCostFactor(profile, pattern);
    // Indexed by the phase of the week (0 while the calendar is stopped), then by the demand period.
    const prices = [undefined, ...(week ? listCrewWorkweekPhases(week) : [])].map((phase) =>
      Float64Array.from(periods, (times) => Math.min(1, priceAt(profile, pattern, times, phase) / peak)),
    );
    return {
      rewards: [COST_WEIGHTED_DOWNTIME_REWARD],
      bind({ work, gates, view }) {
        const phase = week ? view("week", "turn") : new Int32Array(1);
        return {
          measure(rewards, from) {
            const period = work.period[0] === 0 && hasQuietWork && gates.isOffPeakWork() ? quiet : work.period[0]!;
            rewards[from] = rewards[SERVICE_DOWN_SHARE_REWARD_INDEX]! * prices[phase[0]!]![period]!;
          },
        };
      },
    };
  },
};

const ALWAYS: Times = { hours: range(24), months: range(12) };

/** Returns the times of each demand period, followed by the hours of lowest demand. */
function listPeriods({ periods, config: { pattern } }: CompiledCluster): Times[] {
  const lowest = pattern && Math.min(...pattern.hours);
  const quiet = { ...ALWAYS, hours: ALWAYS.hours.filter((hour) => pattern?.hours[hour] === lowest) };
  return [...(periods?.periods ?? [ALWAYS]), quiet];
}

/**
 * Returns the mean price over the given times and, if known, a phase of the week, as a multiple of the average price.
 */
function priceAt(
  profile: DowntimeCostProfile,
  pattern: DemandPatternSpec | undefined,
  { hours, months }: Times,
  phase: { readonly from: number; readonly length: number } | undefined,
): number {
  const relative = (values: readonly number[], at: readonly number[]): number =>
    arithmeticMean(at.map((i) => values[i]!)) / arithmeticMean(values);
  const demand = pattern ? relative(pattern.hours, hours) * relative(pattern.months, months) : 1;
  const covered = (window: DowntimeCostWindow): number => {
    const yearShare = pattern
      ? arithmeticMean(months.map((i) => peakShare(pattern.months, window.months, i)))
      : window.months / 12;
    if (phase) return yearShare * fractionOfSpanInCostWindow(window, phase.from, phase.from + phase.length);
    if (!pattern) return yearShare * fractionOfWeekInCostWindow(window);
    const hourShare = (hour: number): number =>
      window.atPeakDemand
        ? peakShare(pattern.hours, window.hours, hour)
        : clamp(window.hours - ((hour - WORKDAY_START_HOUR + 24) % 24));
    return yearShare * arithmeticMean(hours.map(hourShare)) * (window.days / 7);
  };
  return profile.windows.reduce(
    (sum, window) => sum + windowDowntimeCostFactor(window) * covered(window),
    timeIndependentDowntimeCostShare(profile) + profile.byDemand * demand,
  );
}

/** Returns the fraction of an hour or month that falls among the `busiest` ones by demand. Ties share equally. */
function peakShare(demands: readonly number[], busiest: number, at: number): number {
  const higher = demands.filter((demand) => demand > demands[at]!).length;
  const tied = demands.filter((demand) => demand === demands[at]).length;
  return clamp((busiest - higher) / tied);
}

const clamp = (fraction: number): number => Math.min(1, Math.max(0, fraction));
