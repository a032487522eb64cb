import { z } from "zod";
import { estimate, type Filled, number, text, texts } from "../kernel/statistics/schemas.js";

/** The distribution of downtime in a single year, averaged over the services. */
export const yearlyDowntime = z.object({
  without: estimate.describe("Probability of a year without downtime."),
  within: z
    .array(z.object({ availability: number, seconds: number, probability: estimate }))
    .describe("Probability that a year has no more than so many seconds of downtime."),
  quantiles: z.object({ p50: estimate, p95: estimate, p99: estimate }).nullable().describe("Seconds."),
});

/** The analysis of a solved Markov chain: sensitivities, component importance and cut sets. */
export const insight = z.object({
  sensitivity: z
    .array(z.object({ parameter: z.string(), elasticity: number }))
    .describe("Per cent of unavailability for one per cent of a mean or a probability; largest first."),
  importance: z.array(
    z.object({
      component: z.string(),
      fault: z.string().nullable().describe("The way it fails; null for any."),
      count: number,
      failed: number.describe("Share of the time that one of them has failed."),
      birnbaum: number.describe("P(down | it has failed) − P(down | it works)."),
    }),
  ),
  cutSets: z
    .array(
      z.object({
        faults: texts,
        outage: z.enum(["lasting", "gap"]).describe("gap: only until detection and takeover are over."),
      }),
    )
    .describe(
      "Single faults that can take the service down, and pairs that do so lastingly though neither does alone.",
    ),
});

export type YearlyDowntime = Filled<typeof yearlyDowntime>;
export type Insight = Filled<typeof insight>;

/** How a result was computed: the method, the sample size, and any notes and warnings. */
export const howFound = z.object({
  method: z.enum(["crude", "exact", "accelerated"]),
  replications: number.describe("Of an exact answer: those that single outages were seen in, if any."),
  simulatedYears: number,
  cut: z.boolean().describe("True when the interval of unavailability is wider than the precision asked."),
  effectiveSampleSize: number
    .nullable()
    .describe("How many equal outages would tell as much about the downtime; null for exact answers."),
  notes: texts,
  warnings: z.array(z.object({ code: text, text: text })),
});
