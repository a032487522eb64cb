import { timeFractionSchema } from "../input/document/quantityFieldSchemas.js";
import { formatDurationEstimate } from "../input/format/estimates.js";
import { formatDuration } from "../input/units/duration.js";
import { YEAR } from "../input/units/timeConstants.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import { exactEstimate, scaleEstimate } from "../kernel/statistics/estimateArithmetic.js";
import { defineMetricLimitObjective } from "./metricLimitObjective.js";
import { CONSTRAINT_INDIFFERENCE_ZONES, type ObjectiveDefinition } from "./objectiveDefinition.js";

/** The degraded-time objective: the maximum time in which the service is up but serves less than the demand. */
export const degradedTimeObjective = {
  label: "the time degraded",
  fields: {
    degraded: timeFractionSchema
      .optional()
      .describe("Most time up with less than the demand served, in each period or as a share: 1h/month, 0.1%."),
  },
  flags: { degraded: "objective: time up with less than the demand, 1h/month or 0.1%" },
  ...defineMetricLimitObjective({
    name: "degraded",
    metric: (metrics) => metrics.degraded,
    describe(max, share) {
      const [got, asked] = [share, exactEstimate(max)].map(formatMonthlyEstimate);
      return {
        asked: `at most ${formatPerMonth(max)}`,
        got: formatMonthlyRange(share),
        miss: `serves less than the demand for ${got}, ${asked} is allowed`,
        reason: `it serves less than the demand for ${got}; ${asked} is allowed`,
      };
    },
    describeRelaxed: (max) => `less than the demand served for ${formatMonthlyEstimate(exactEstimate(max))}`,
  }),
  raceConstraints: (max) => [
    {
      indifference: CONSTRAINT_INDIFFERENCE_ZONES.time * max,
      unseen: ({ degraded: share }) => share,
      excess: ({ degraded: share }) => share - max,
    },
  ],
} satisfies ObjectiveDefinition<number>;

/** Formats a fraction of time as a monthly duration: "1 h a month". */
const formatPerMonth = (share: number): string => `${formatDuration((share * YEAR) / 12)} a month`;

/** Formats the confidence interval of a fraction of time as monthly durations. */
function formatMonthlyRange({ mean, low, high }: ConfidenceInterval): string {
  if (mean !== null && low === high) return formatPerMonth(mean);
  return low <= 0
    ? `at most ${formatPerMonth(high)}`
    : `${formatDuration((low * YEAR) / 12)} to ${formatPerMonth(high)}`;
}

const formatMonthlyEstimate = (share: ConfidenceInterval): string =>
  formatDurationEstimate(scaleEstimate(share, YEAR / 12), " a month");
