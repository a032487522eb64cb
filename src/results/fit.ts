import { z } from "zod";
import { estimate, type Filled, number, text, texts } from "../kernel/statistics/schemas.js";

const tally = { outages: number, downtime: number.describe("Seconds.") };
const availability = estimate.describe("The mean is what was had; the interval, what it may be in the long run.");
const cause = z.object({ cause: text.describe("As words in titles and reasons suggest."), ...tally });

const grounds = {
  files: z.array(z.object({ file: text, understood: text.describe("Its kind, and the columns that were read.") })),
  period: z.object({ since: text.describe("ISO 8601, UTC."), until: text, seconds: number }),
  of: text.describe("Which services the figures are about, in words; empty where none is named."),
  unknown: number
    .optional()
    .describe("Seconds of the period without a sample, summed over the series: neither up nor down. Only for metrics."),
  timeZone: text
    .optional()
    .describe("Of months, service hours and times without a zone; absent where it is UTC by default."),
  serviceHours: z
    .object({
      hours: text.describe("Hours of the day: 08:00-20:00."),
      days: number.describe("Days of the week, counted from Monday."),
      seconds: number.describe("Service hours in the period."),
    })
    .optional()
    .describe(
      "Present where only service hours count: downtimes and durations are then within them, rates per calendar year.",
    ),
};

const laws = z.object({
  ended: number.describe("Durations that were seen to their end."),
  unfinished: number.describe("Those that the period cuts off: they count as at least so long."),
  laws: z
    .array(
      z.object({
        kind: z.enum(["exponential", "weibull", "lognormal"]),
        mean: number,
        shape: number.describe("Weibull's shape, the sigma of a lognormal law; 1 of the exponential."),
        written: text.describe("As in a scenario."),
        logLikelihood: number,
        distance: number.describe("Kolmogorov's: the largest difference in the share that is over by some time."),
        fits: z.boolean().nullable().describe("False: rejected at 5 %. Null: too few durations to tell."),
      }),
    )
    .describe("By maximum likelihood, the best first."),
});

const interval = z.object({ median: number, low: number, high: number });

const historyForecast = z.object({
  seconds: number.describe("Length of the forecast period, which follows the history."),
  level: number.describe("Probability that the period lies between low and high."),
  downtime: interval.describe("Seconds in that period. Allows for chance, uncertain parameters and drift."),
  availability: interval,
  fittedDowntime: number.describe("Seconds in that period if the recorded availability simply continued."),
  notes: texts,
});

/** The schema of the `--json` output of `hasim fit`. */
export const fitSchema = z
  .object({
    formatVersion: z.literal("1.0"),
    ...grounds,
    averagedOver: number.describe(
      "So many services or nodes: counts and downtimes are their sums, rates those of one.",
    ),
    incidents: number.describe("Entries that count; those that overlap are one outage."),
    ...tally,
    open: number.describe("Outages that are not over at the end of the period."),
    longest: number,
    availability,
    downtimePerYear: estimate,
    outagesPerYear: estimate,
    months: z.array(z.object({ month: text, seconds: number.describe("That were watched."), ...tally, availability })),
    services: z.array(z.object({ name: text, ...tally, availability })).describe("Each by itself, the worst first."),
    causes: z.array(cause),
    life: laws.describe("From the end of an outage to the next."),
    repair: laws.describe("From its beginning to its end."),
    scenario: text.nullable().describe("YAML: the best laws with the means that were had; null without an outage."),
    forecast: historyForecast.optional().describe("A prediction interval for the next period; only with --forecast."),
    notes: texts,
  })
  .describe("What a history of outages shows: times in seconds, rates a year of 8 766 h, shares of one.");

const judged = {
  downtimePerYear: number,
  chance: number.describe("Approximate share of such periods in which the model is as far off on that side."),
  verdict: z.enum(["worse", "better", "within chance"]).describe("The history, beside 95 % of the model's periods."),
};

/** The schema of what `--history` adds to the results of `run` and `solve`. */
export const againstHistory = z
  .object({
    ...grounds,
    model: z.object({
      isBound: z.boolean().describe("The model saw no outage, and its figures are upper bounds."),
      downtimePerYear: number,
      outagesPerYear: number,
      low: number.describe(
        "95 % of its periods as long as the history have a downtime a year from low to high, allowing for uncertain parameters and drift.",
      ),
      high: number,
    }),
    had: z.object({ ...tally, outagesPerYear: number, ...judged }),
    leftOut: z
      .array(cause.extend({ downtimePerYear: number, section: text.describe("What brings it into a scenario.") }))
      .describe("Causes in the history that the model does not have."),
    rest: z.object(judged).nullable().describe("The history without them; null where there are none."),
    forecast: historyForecast.optional().describe("The next year, by the history alone."),
    production: z
      .object({ environment: text, downtimePerYear: z.object({ mean: number, low: number, high: number }) })
      .optional()
      .describe(
        "The production forecast for one service, in the hours that count; only where no environment is modeled.",
      ),
    updatedEnvironment: z
      .object({
        environment: text,
        outageRate: number.describe("Factor on the rate of the environment's outages."),
        outageDuration: number.describe("Factor on their durations."),
        recordWeight: number.describe("The weight of the history against the presets, from 0 to 1."),
        downtimePerYear: number.describe("Seconds for one service with these factors, the cluster's own included."),
        scenario: text.describe("YAML lines that put the update into the scenario."),
      })
      .optional()
      .describe("The environment after a Bayesian update by the history; absent with environment: none."),
    notes: texts,
  })
  .describe("The model held against a history of outages; only with --history.");

/**
 * The result of `hasim fit`: statistics and fitted distributions for an outage history. `hasim schema fit` documents
 * each key.
 */
export interface Fit extends Filled<typeof fitSchema> {}
/** The downtime to expect in the period after a history, with its prediction interval. */
export interface HistoryForecast extends Filled<typeof historyForecast> {}
/** A comparison of a model with a recorded outage history. */
export interface AgainstHistory extends Filled<typeof againstHistory> {}
