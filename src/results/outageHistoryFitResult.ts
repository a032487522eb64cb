import { z } from "zod";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";

const tally = { outages: numberSchema, downtime: numberSchema.describe("Downtime in seconds.") };
const availability = estimateSchema.describe(
  "The mean is the observed availability. The confidence interval is for the long-run availability.",
);
const cause = z.object({
  cause: stringSchema.describe("The cause, inferred from keywords in the incidents' titles and reasons."),
  ...tally,
});

const historySource = {
  files: z.array(
    z.object({
      file: stringSchema,
      understood: stringSchema.describe("The detected file format and the columns that were read."),
    }),
  ),
  period: z.object({
    since: stringSchema.describe("Start of the period, in ISO 8601 and UTC."),
    until: stringSchema,
    seconds: numberSchema,
  }),
  of: stringSchema.describe("A description of the services that the metrics cover. Empty if the history names none."),
  namesHosts: z
    .boolean()
    .optional()
    .describe(
      "True if the rows name hosts. Their failures need not have been outages of the service. Absent from the comparison with a single server.",
    ),
  ifOvernight: z
    .object({ rows: numberSchema, downtime: numberSchema.describe("In seconds."), availability: numberSchema })
    .optional()
    .describe(
      "Present if rows were skipped that end less than a day before they start: the figures if they ended a day later.",
    ),
  unknown: numberSchema
    .optional()
    .describe(
      "Seconds without data, summed over all time series. They count as neither up nor down. Only for metrics input.",
    ),
  timeZone: stringSchema
    .optional()
    .describe(
      "The time zone used for months, service hours and timestamps without an offset. Absent if the default, UTC, applies.",
    ),
  serviceHours: z
    .object({
      hours: stringSchema.describe("Hours of the day, such as 08:00-20:00."),
      days: numberSchema.describe("Number of days per week, starting on Monday."),
      seconds: numberSchema.describe("Total service hours in the period, in seconds."),
    })
    .optional()
    .describe(
      "Present if only service hours count. Downtime and durations then cover only those hours, and rates are per calendar year.",
    ),
};

const distributions = z.object({
  ended: numberSchema.describe("Number of complete (uncensored) durations."),
  unfinished: numberSchema.describe(
    "Number of durations cut off by the period (censored). They count as lower bounds.",
  ),
  laws: z
    .array(
      z.object({
        kind: z.enum(["exponential", "weibull", "lognormal"]),
        mean: numberSchema,
        shape: numberSchema.describe("The Weibull shape, the lognormal sigma, or 1 for the exponential distribution."),
        written: stringSchema.describe("The distribution in scenario syntax."),
        logLikelihood: numberSchema,
        distance: numberSchema.describe(
          "The Kolmogorov-Smirnov statistic: the largest difference between the fitted and the empirical distribution function.",
        ),
        fits: z
          .boolean()
          .nullable()
          .describe(
            "False if the fit is rejected at the 5% significance level. Null if there are too few durations to test it.",
          ),
      }),
    )
    .describe("Distributions fitted by maximum likelihood, best first."),
});

const interval = z.object({ median: numberSchema, low: numberSchema, high: numberSchema });

const historyForecast = z.object({
  seconds: numberSchema.describe("Length in seconds of the forecast period, which follows the history."),
  level: numberSchema.describe("Probability that the actual value falls between low and high."),
  downtime: interval.describe(
    "Predicted downtime in that period, in seconds. Allows for random variation, parameter uncertainty and drift.",
  ),
  availability: interval,
  fittedDowntime: numberSchema.describe(
    "Downtime in that period, in seconds, if the recorded availability continued unchanged.",
  ),
  notes: stringListSchema,
});

/** The schema of the `--json` output of `hasim fit`. */
export const outageHistoryFitResultSchema = z
  .object({
    formatVersion: z.literal("1.0"),
    ...historySource,
    averagedOver: numberSchema.describe(
      "Number of services or nodes covered. Counts and downtime are totals, and rates are per service or node.",
    ),
    incidents: numberSchema.describe("Number of incidents counted. Overlapping incidents form one outage."),
    ...tally,
    open: numberSchema.describe("Number of outages still ongoing at the end of the period."),
    longest: numberSchema,
    availability,
    downtimePerYear: estimateSchema,
    outagesPerYear: estimateSchema,
    months: z.array(
      z.object({
        month: stringSchema,
        seconds: numberSchema.describe("Seconds of the month that the history covers."),
        ...tally,
        availability,
      }),
    ),
    services: z
      .array(z.object({ name: stringSchema, ...tally, availability }))
      .describe("Metrics per service, worst first."),
    causes: z
      .array(
        cause.extend({
          cause: stringSchema.describe(
            'The cause as the file states it, or else as keywords show it, or else "other or not stated".',
          ),
        }),
      )
      .describe("They add up to all outages. Empty if no outage has a cause."),
    life: distributions.describe("Time between failures (MTBF), from the end of one outage to the start of the next."),
    repair: distributions.describe("Outage duration (MTTR)."),
    scenario: stringSchema
      .nullable()
      .describe(
        "Scenario YAML with the best-fitting distributions and the observed means. Null if there was no outage.",
      ),
    forecast: historyForecast.optional().describe("A prediction interval for the next period; only with --forecast."),
    notes: stringListSchema,
  })
  .describe(
    "Statistics of an outage history. Times are in seconds, rates are per year of 8,766 hours, and shares are fractions from 0 to 1.",
  );

const comparison = {
  downtimePerYear: numberSchema,
  chance: numberSchema.describe(
    "Approximate one-sided p-value: the probability that the model produces a period at least this far off in the same direction.",
  ),
  verdict: z
    .enum(["worse", "better", "within chance"])
    .describe(
      "How the history compares with the model's 95% prediction interval. within chance means no significant difference.",
    ),
};

/** The schema of what `--history` adds to the results of `run` and `solve`. */
export const modelVsHistorySchema = z
  .object({
    ...historySource,
    model: z.object({
      isBound: z
        .boolean()
        .describe("True if the simulation had no outage, so that the model's metrics are upper bounds."),
      downtimePerYear: numberSchema,
      outagesPerYear: numberSchema,
      low: numberSchema.describe(
        "low and high bound the 95% prediction interval of downtime per year, for a period as long as the history. It allows for parameter uncertainty and drift.",
      ),
      high: numberSchema,
    }),
    had: z.object({ ...tally, outagesPerYear: numberSchema, ...comparison }).describe("What the history recorded."),
    leftOut: z
      .array(
        cause.extend({
          downtimePerYear: numberSchema,
          section: stringSchema.describe("The scenario section that would model this cause."),
        }),
      )
      .describe("Causes in the history that are not modeled."),
    rest: z
      .object(comparison)
      .nullable()
      .describe("The comparison without the causes that are not modeled. Null if there are none."),
    forecast: historyForecast.optional().describe("The forecast for the next year, based on the history alone."),
    production: z
      .object({
        environment: stringSchema,
        downtimePerYear: z.object({ mean: numberSchema, low: numberSchema, high: numberSchema }),
      })
      .optional()
      .describe(
        "The production forecast for one service, within the service hours. Absent if production is the scope that decides.",
      ),
    updatedEnvironment: z
      .object({
        environment: stringSchema,
        outageRate: numberSchema.describe("Multiplier for the environment's outage rate."),
        outageDuration: numberSchema.describe("Multiplier for the environment's outage durations."),
        recordWeight: numberSchema.describe("The weight of the history against the presets, from 0 to 1."),
        downtimePerYear: numberSchema.describe(
          "Downtime of one service with these multipliers, in seconds per year, including the cluster's own downtime.",
        ),
        scenario: stringSchema.describe("YAML that applies the update to the scenario."),
      })
      .optional()
      .describe("The environment after a Bayesian update with the history. Absent with environment: none."),
    notes: stringListSchema,
  })
  .describe("The model validated against an outage history. Present only with --history.");

/**
 * The result of `hasim fit`: statistics and fitted distributions for an outage history. `hasim schema fit` documents
 * each key.
 */
export interface OutageHistoryFitResult extends InferReadonlySchemaType<typeof outageHistoryFitResultSchema> {}
/** The downtime to expect in the period after a history, with its prediction interval. */
export interface DowntimeForecastFromHistory extends InferReadonlySchemaType<typeof historyForecast> {}
/** A comparison of a model with a recorded outage history. */
export interface ModelVsHistoryComparison extends InferReadonlySchemaType<typeof modelVsHistorySchema> {}
