import { timeFractionSchema } from "../input/document/quantityFieldSchemas.js";
import { formatDuration } from "../input/units/duration.js";
import { YEAR } from "../input/units/timeConstants.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import { formatIntervalLabel } from "./formatShareResult.js";
import { defineMetricLimitObjective } from "./metricLimitObjective.js";
import type { ObjectiveDefinition } from "./objectiveDefinition.js";
import type { ObjectiveVerdict } from "./objectiveResultSchemas.js";

/** The degraded-time objective: the maximum time in which the service is up but serves less than the demand. */
export const degradedTimeObjective = {
  label: "the degraded-time limit",
  fields: {
    degraded: timeFractionSchema
      .optional()
      .describe("Maximum time in which the service is up but cannot serve the full load, such as 1h/month or 0.1%."),
  },
  flags: { degraded: "Maximum time at reduced capacity, such as 1h/month or 0.1%." },
  ...defineMetricLimitObjective({
    name: "degraded",
    metric: (metrics) => metrics.degraded,
    describe(max, share, verdict) {
      const got = formatMonthlyResult(share, verdict);
      const text = `it runs degraded for ${got} against a limit of ${formatPerMonth(max)}`;
      return { asked: `at most ${formatPerMonth(max)}`, got, miss: text, reason: text };
    },
    describeRelaxed: (max) => `a degraded-time limit of ${formatPerMonth(max)}`,
  }),
} satisfies ObjectiveDefinition<number>;

const formatMonthlyDuration = (share: number): string => formatDuration((share * YEAR) / 12);

/** Formats a fraction of time as a monthly duration: "1h/month". */
const formatPerMonth = (share: number): string => `${formatMonthlyDuration(share)}/month`;

/** Formats an estimated fraction of time per month, with its confidence interval if the verdict is inconclusive. */
function formatMonthlyResult({ mean, low, high, level }: ConfidenceInterval, verdict: ObjectiveVerdict): string {
  if (mean === null) return `at most ${formatPerMonth(high)}`;
  if (verdict !== "inconclusive") return formatPerMonth(mean);
  const range = `${formatMonthlyDuration(Math.max(0, low))} to ${formatMonthlyDuration(high)}`;
  return `${formatPerMonth(mean)} (${formatIntervalLabel(level)} ${range})`;
}
