import { WORKDAY_START_HOUR } from "../../cluster/workload/downtimeCostProfile.js";
import { dailyTimeRangeSeconds } from "../../input/units/dailyTimeRange.js";
import { DAY, WEEK, YEAR } from "../../input/units/timeConstants.js";
import type { ConfidenceInterval } from "../../kernel/statistics/confidenceInterval.js";
import { complementEstimate, scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { timeFractionConfidenceInterval } from "../../kernel/statistics/proportions/timeFractionInterval.js";
import { SERVICE_DOWN_SHARE_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import { allowForUnseen } from "../../metrics/unseenOutages/unseenDowntime.js";
import type { ServiceHours } from "../../objectives/availability.js";
import type { Estimate } from "../../results/runResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { WorkloadTracker, WorkloadTrackerSums } from "../../solvers/simulation/observers/workProgressTracker.js";
import { serviceHoursShare } from "./serviceHoursShare.js";

/** The offset at which a simulation's week starts: Monday, when the repair crews start work. */
const WEEK_START = WORKDAY_START_HOUR * 3600;

/**
 * Returns the cumulative seconds of service hours up to a moment, counted from the week before the first. Subtract two
 * values to get those of an interval.
 */
export function cumulativeServiceHourSeconds({ hours, days }: ServiceHours, time: number): number {
  const length = dailyTimeRangeSeconds(hours);
  const week = Math.floor(time / WEEK);
  let seconds = week * days * length;
  // Hours past midnight may extend from one week into the next.
  for (const before of [week - 1, week])
    for (let day = 0; day < days; day++)
      seconds += Math.min(length, Math.max(0, time - before * WEEK - day * DAY - hours.from));
  return seconds;
}

/** Creates a tracker of the downtime within service hours, for models in which repairs depend on the hour. */
export function createServiceHoursTracker(hours: ServiceHours): WorkloadTracker {
  let row: Float64Array = new Float64Array(0);
  let at = 0;
  let start = 0;
  let end = 0;
  const share = serviceHoursShare(hours);
  const down = ({ column, horizon, level, unseenDowntime = 0 }: WorkloadTrackerSums): ConfidenceInterval =>
    allowForUnseen(timeFractionConfidenceInterval(column(0), horizon * share, level), unseenDowntime);
  return {
    width: 1,
    isOpen: false,
    begin(into, first, from, to) {
      [row, at, start, end] = [into, first, from, to];
    },
    advance(levels, from, to) {
      const isDown = levels[SERVICE_DOWN_SHARE_REWARD_INDEX]!;
      const begins = Math.max(from, start);
      const ends = Math.min(to, end);
      if (isDown > 0 && ends > begins)
        row[at]! +=
          isDown *
          (cumulativeServiceHourSeconds(hours, WEEK_START + ends) -
            cumulativeServiceHourSeconds(hours, WEEK_START + begins));
    },
    metrics: {
      availabilityInHours: (columns) => complementEstimate(down(columns)),
      downtimeInHours: (columns) => scaleEstimate(down(columns), YEAR * share),
    },
  };
}

/**
 * Derives the metrics within service hours from the overall unavailability, for models in which failures and repairs
 * are independent of the hour, so that every hour has the same unavailability.
 */
export function scaleDowntimeToServiceHours(hours: ServiceHours, down: Estimate): Readonly<Record<string, Estimate>> {
  return {
    availabilityInHours: complementEstimate(down),
    downtimeInHours: scaleEstimate(down, YEAR * serviceHoursShare(hours)),
  };
}

/** Checks whether repairs are limited to working hours. */
export const repairsOnlyInWorkingHours = ({ spec }: Pick<Scenario, "spec">): boolean => spec.workingHours !== undefined;
