import { z } from "zod";
import { availabilitySchema, dailyTimeRangeSchema } from "../input/document/quantityFieldSchemas.js";
import { formatPercentEstimate } from "../input/format/estimates.js";
import { formatCountWithNoun } from "../input/format/wordingHelpers.js";
import { type DailyTimeRange, formatDailyTimeRange } from "../input/units/dailyTimeRange.js";
import { formatPercent } from "../input/units/fraction.js";
import { DAY } from "../input/units/timeConstants.js";
import { complementEstimate, exactEstimate } from "../kernel/statistics/estimateArithmetic.js";
import { formatProportionInterval, NEEDS_SIMULATION_TEXT } from "./formatRtoRpoCompliance.js";
import { defineMetricLimitObjective } from "./metricLimitObjective.js";
import {
  type CandidateWithMetrics,
  CONSTRAINT_INDIFFERENCE_ZONES,
  type MetricsWithRtoRpoResults,
  type ObjectiveAssessment,
  type ObjectiveComplianceOptions,
  type ObjectiveDefinition,
} from "./objectiveDefinition.js";
import { formatSmallSampleCaveat, judgeDowntimeWithFewMeasurements } from "./smallSampleVerdicts.js";

const UNAVAILABILITY_LIMIT = defineMetricLimitObjective({
  name: "availability",
  metric: ({ perService }) => perService.unavailability,
  toMinimized: (up) => 1 - up,
  describe(min, unavailability) {
    const up = complementEstimate(unavailability);
    const [got, asked] = [up, exactEstimate(min)].map(formatPercentEstimate);
    return {
      asked: formatPercent(min),
      got: formatProportionInterval(up) ?? "not known",
      miss: `available ${got} of the time, ${asked} is asked`,
      reason: `it is available ${got} of the time; ${asked} is asked`,
    };
  },
  describeRelaxed: (up) => `an availability of ${formatPercentEstimate(exactEstimate(up))}`,
});

/** The availability objective: the minimum fraction of time up, over all hours or within service hours. */
export const availabilityObjective = {
  label: "the availability",
  fields: {
    availability: availabilitySchema
      .optional()
      .describe("Minimum long-run share of time up: 99.95%, four nines, or the downtime allowed, 43 min/month."),
    hours: dailyTimeRangeSchema
      .optional()
      .describe(
        "Hours of a day in which it has to be up: 08:00-20:00. An outage at night does not count for availability.",
      ),
    days: z.int().min(1).max(7).optional().describe("Days of a week on which it has to be up, from Monday on."),
  },
  flags: {
    availability: "objective: 99.95%",
    hours: "the availability is asked for in these hours: 08:00-20:00",
    days: "and on so many days of a week, from Monday on: 5",
  },
  clusterOnlyFields: ["hours", "days"],
  impossible: (min) =>
    min === 1 ? { message: '"100%" is more than anything can promise', example: "99.99%" } : undefined,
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
    const text = `available ${formatProportionInterval(complementEstimate(estimate))} of the time${formatSmallSampleCaveat(fewObservations, "measurement")}`;
    return { ...assessment, misses: [{ text, unclear: true }] };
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
          (formatProportionInterval(up) ?? (hours ? NEEDS_SIMULATION_TEXT : "not known")) +
          formatSmallSampleCaveat(fewObservations, "measurement"),
        verdict,
      },
    ];
  },
  raceConstraints: (min) => [
    {
      indifference: CONSTRAINT_INDIFFERENCE_ZONES.time * (1 - min),
      unseen: ({ down }) => down,
      excess: ({ down }) => down - (1 - min),
    },
  ],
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
