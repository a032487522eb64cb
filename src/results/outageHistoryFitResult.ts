import { z } from "zod";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";

const tally = { outages: numberSchema, downtime: numberSchema.describe("Seconds.") };
const availability = estimateSchema.describe("The mean is what was had; the interval, what it may be in the long run.");
const cause = z.object({ cause: stringSchema.describe("As words in titles and reasons suggest."), ...tally });

const historySource = {
  files: z.array(
    z.object({ file: stringSchema, understood: stringSchema.describe("Its kind, and the columns that were read.") }),
  ),
  period: z.object({ since: stringSchema.describe("ISO 8601, UTC."), until: stringSchema, seconds: numberSchema }),
  of: stringSchema.describe("Which services the figures are about, in words; empty where none is named."),
  unknown: numberSchema
    .optional()
    .describe("Seconds of the period without a sample, summed over the series: neither up nor down. Only for metrics."),
  timeZone: stringSchema
    .optional()
    .describe("Of months, service hours and times without a zone; absent where it is UTC by default."),
  serviceHours: z
    .object({
      hours: stringSchema.describe("Hours of the day: 08:00-20:00."),
      days: numberSchema.describe("Days of the week, counted from Monday."),
      seconds: numberSchema.describe("Service hours in the period."),
    })
    .optional()
    .describe(
      "Present where only service hours count: downtimes and durations are then within them, rates per calendar year.",
    ),
};

const distributions = z.object({
  ended: numberSchema.describe("Durations that were seen to their end."),
  unfinished: numberSchema.describe("Those that the period cuts off: they count as at least so long."),
  laws: z
    .array(
      z.object({
        kind: z.enum(["exponential", "weibull", "lognormal"]),
        mean: numberSchema,
        shape: numberSchema.describe("Weibull's shape, the sigma of a lognormal law; 1 of the exponential."),
        written: stringSchema.describe("As in a scenario."),
        logLikelihood: numberSchema,
        distance: numberSchema.describe("Kolmogorov's: the largest difference in the share that is over by some time."),
        fits: z.boolean().nullable().describe("False: rejected at 5 %. Null: too few durations to tell."),
      }),
    )
    .describe("By maximum likelihood, the best first."),
});

const interval = z.object({ median: numberSchema, low: numberSchema, high: numberSchema });

const historyForecast = z.object({
  seconds: numberSchema.describe("Length of the forecast period, which follows the history."),
  level: numberSchema.describe("Probability that the period lies between low and high."),
  downtime: interval.describe("Seconds in that period. Allows for chance, uncertain parameters and drift."),
  availability: interval,
  fittedDowntime: numberSchema.describe("Seconds in that period if the recorded availability simply continued."),
  notes: stringListSchema,
});

/** The schema of the `--json` output of `hasim fit`. */
export const outageHistoryFitResultSchema = z
  .object({
    formatVersion: z.literal("1.0"),
    ...historySource,
    averagedOver: numberSchema.describe(
      "So many services or nodes: counts and downtimes are their sums, rates those of one.",
    ),
    incidents: numberSchema.describe("Entries that count; those that overlap are one outage."),
    ...tally,
    open: numberSchema.describe("Outages that are not over at the end of the period."),
    longest: numberSchema,
    availability,
    downtimePerYear: estimateSchema,
    outagesPerYear: estimateSchema,
    months: z.array(
      z.object({ month: stringSchema, seconds: numberSchema.describe("That were watched."), ...tally, availability }),
    ),
    services: z
      .array(z.object({ name: stringSchema, ...tally, availability }))
      .describe("Each by itself, the worst first."),
    causes: z.array(cause),
    life: distributions.describe("From the end of an outage to the next."),
    repair: distributions.describe("From its beginning to its end."),
    scenario: stringSchema
      .nullable()
      .describe("YAML: the best laws with the means that were had; null without an outage."),
    forecast: historyForecast.optional().describe("A prediction interval for the next period; only with --forecast."),
    notes: stringListSchema,
  })
  .describe("What a history of outages shows: times in seconds, rates a year of 8 766 h, shares of one.");

const comparison = {
  downtimePerYear: numberSchema,
  chance: numberSchema.describe("Approximate share of such periods in which the model is as far off on that side."),
  verdict: z.enum(["worse", "better", "within chance"]).describe("The history, beside 95 % of the model's periods."),
};

/** The schema of what `--history` adds to the results of `run` and `solve`. */
export const modelVsHistorySchema = z
  .object({
    ...historySource,
    model: z.object({
      isBound: z.boolean().describe("The model saw no outage, and its figures are upper bounds."),
      downtimePerYear: numberSchema,
      outagesPerYear: numberSchema,
      low: numberSchema.describe(
        "95 % of its periods as long as the history have a downtime a year from low to high, allowing for uncertain parameters and drift.",
      ),
      high: numberSchema,
    }),
    had: z.object({ ...tally, outagesPerYear: numberSchema, ...comparison }),
    leftOut: z
      .array(
        cause.extend({
          downtimePerYear: numberSchema,
          section: stringSchema.describe("What brings it into a scenario."),
        }),
      )
      .describe("Causes in the history that the model does not have."),
    rest: z.object(comparison).nullable().describe("The history without them; null where there are none."),
    forecast: historyForecast.optional().describe("The next year, by the history alone."),
    production: z
      .object({
        environment: stringSchema,
        downtimePerYear: z.object({ mean: numberSchema, low: numberSchema, high: numberSchema }),
      })
      .optional()
      .describe(
        "The production forecast for one service, in the hours that count; only where no environment is modeled.",
      ),
    updatedEnvironment: z
      .object({
        environment: stringSchema,
        outageRate: numberSchema.describe("Factor on the rate of the environment's outages."),
        outageDuration: numberSchema.describe("Factor on their durations."),
        recordWeight: numberSchema.describe("The weight of the history against the presets, from 0 to 1."),
        downtimePerYear: numberSchema.describe(
          "Seconds for one service with these factors, the cluster's own included.",
        ),
        scenario: stringSchema.describe("YAML lines that put the update into the scenario."),
      })
      .optional()
      .describe("The environment after a Bayesian update by the history; absent with environment: none."),
    notes: stringListSchema,
  })
  .describe("The model held against a history of outages; only with --history.");

/**
 * The result of `hasim fit`: statistics and fitted distributions for an outage history. `hasim schema fit` documents
 * each key.
 */
export interface OutageHistoryFitResult extends InferReadonlySchemaType<typeof outageHistoryFitResultSchema> {}
/** The downtime to expect in the period after a history, with its prediction interval. */
export interface DowntimeForecastFromHistory extends InferReadonlySchemaType<typeof historyForecast> {}
/** A comparison of a model with a recorded outage history. */
export interface ModelVsHistoryComparison extends InferReadonlySchemaType<typeof modelVsHistorySchema> {}
