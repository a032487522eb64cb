import { z } from "zod";
import { availabilitySchema, dailyTimeRangeSchema } from "../input/document/quantityFieldSchemas.js";
import { formatCountWithNoun } from "../input/format/wordingHelpers.js";
import { type DailyTimeRange, formatDailyTimeRange } from "../input/units/dailyTimeRange.js";
import { formatAvailability, formatPercent } from "../input/units/fraction.js";
import { DAY, YEAR } from "../input/units/timeConstants.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import { complementEstimate } from "../kernel/statistics/estimateArithmetic.js";
import { NEEDS_SIMULATION_TEXT } from "./formatRtoRpoCompliance.js";
import { compareWithMinimum, formatAchievableAvailability, formatShareResult } from "./formatShareResult.js";
import { defineMetricLimitObjective } from "./metricLimitObjective.js";
import type {
  CandidateWithMetrics,
  MetricsWithRtoRpoResults,
  ObjectiveAssessment,
  ObjectiveDefinition,
} from "./objectiveDefinition.js";
import {
  createSmallSampleShortfall,
  formatSmallSampleCaveat,
  judgeDowntimeWithFewMeasurements,
} from "./smallSampleVerdicts.js";
import type { ObjectiveComplianceOptions } from "./verdict.js";

const formatAvailabilityResult = (availability: ConfidenceInterval, min: number): string | undefined =>
  formatShareResult(availability, min, { format: formatAvailability });

const UNAVAILABILITY_LIMIT = defineMetricLimitObjective({
  name: "availability",
  metric: ({ perService }) => perService.unavailability,
  toMinimized: (up) => 1 - up,
  describe(min, unavailability, verdict) {
    const got = formatAvailabilityResult(complementEstimate(unavailability), min) ?? "unknown";
    const text = `availability is ${got}${compareWithMinimum(verdict, min)}`;
    return { asked: formatPercent(min), got, miss: text, reason: text };
  },
  describeRelaxed: (up) => `an availability of ${formatAchievableAvailability(up)}`,
});

/** Returns the key `allowedDowntimePerYear` of a result; empty without an availability target. */
export const describeAllowedDowntime = ({ availability }: { readonly availability?: number | undefined }) =>
  availability === undefined ? {} : { allowedDowntimePerYear: (1 - availability) * YEAR };

/** The availability objective: the minimum fraction of time up, over all hours or within service hours. */
export const availabilityObjective = {
  label: "the availability target",
  fields: {
    availability: availabilitySchema
      .optional()
      .describe(
        "Availability target, as a long-run average: 99.95%, four nines, or the allowed downtime, such as 43min/month.",
      ),
    hours: dailyTimeRangeSchema
      .optional()
      .describe(
        "Service hours, such as 08:00-20:00. Downtime outside them does not count against availability. Default: all day.",
      ),
    days: z
      .int()
      .min(1)
      .max(7)
      .optional()
      .describe("Service days per week, counted from Monday: 5 is Monday to Friday. Default: 7."),
  },
  flags: {
    availability: "Availability target, such as 99.95%.",
    hours: "Apply the availability target only in these hours, such as 08:00-20:00.",
    days: "Apply the availability target only on this many days a week, starting on Monday, such as 5.",
  },
  clusterOnlyFields: ["hours", "days"],
  impossible: (min) =>
    min === 1 ? { message: "no design can reach 100% availability", example: "99.99%" } : undefined,
  ...UNAVAILABILITY_LIMIT,
  judge(min: number, evidence: CandidateWithMetrics): ObjectiveAssessment {
    const { figures: metrics, scenario } = evidence;
    const { estimate, fewObservations } = judgeDowntimeWithFewMeasurements(
      metrics.perService.unavailability,
      1 - min,
      scenario.spec,
    );
    const perService = { ...metrics.perService, unavailability: estimate };
    const assessment = UNAVAILABILITY_LIMIT.judge(min, { ...evidence, figures: { ...metrics, perService } });
    if (!fewObservations) return assessment;
    const text = `availability is ${formatAvailabilityResult(complementEstimate(estimate), min)}`;
    return { ...assessment, misses: [createSmallSampleShortfall(text, fewObservations, "measurement")] };
  },
  rows(
    min: number,
    { perService, figures, inputs }: MetricsWithRtoRpoResults,
    objectives: ObjectiveComplianceOptions & Hours,
    spec: object,
  ) {
    const hours = resolveServiceHours(objectives);
    const computed = (hours && figures.availabilityInHours) ?? complementEstimate(perService.unavailability);
    const { estimate, verdict, fewObservations } = judgeDowntimeWithFewMeasurements(
      complementEstimate(computed),
      1 - min,
      inputs ?? spec,
    );
    const up = fewObservations ? complementEstimate(estimate) : computed;
    return [
      {
        name: "availability",
        asked: `${formatPercent(min)}${hours ? ` (${formatServiceHours(hours)})` : ""}`,
        got:
          (formatAvailabilityResult(up, min) ?? (hours ? NEEDS_SIMULATION_TEXT : "unknown")) +
          formatSmallSampleCaveat(fewObservations, "measurement"),
        verdict,
      },
    ];
  },
} satisfies ObjectiveDefinition<number>;

type Hours = {
  readonly hours?: DailyTimeRange | undefined;
  readonly days?: number | undefined;
};

/** The hours in which a service must be up, on the first `days` days of each week from Monday. */
export interface ServiceHours {
  readonly hours: DailyTimeRange;
  readonly days: number;
}

const WHOLE_DAY: DailyTimeRange = { from: 0, to: DAY };

/** Returns the service hours that the objectives specify; undefined if the service must always be up. */
export const resolveServiceHours = ({ hours, days }: Hours): ServiceHours | undefined =>
  hours || days ? { hours: hours ?? WHOLE_DAY, days: days ?? 7 } : undefined;

const formatServiceHours = ({ hours, days }: ServiceHours): string =>
  `${formatDailyTimeRange(hours)}, ${days === 7 ? "every day" : `${formatCountWithNoun(days, "day")} a week`}`;
