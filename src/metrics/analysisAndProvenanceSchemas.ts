import { z } from "zod";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";

/** The distribution of downtime in a single year, averaged over the services. */
export const yearlyDowntimeDistributionSchema = z.object({
  without: estimateSchema.describe("Probability of a year without downtime."),
  within: z
    .array(z.object({ availability: numberSchema, seconds: numberSchema, probability: estimateSchema }))
    .describe("Probability that a year has no more than so many seconds of downtime."),
  quantiles: z
    .object({ p50: estimateSchema, p95: estimateSchema, p99: estimateSchema })
    .nullable()
    .describe("Seconds."),
});

/** The analysis of a solved Markov chain: sensitivities, component importance and cut sets. */
export const markovSensitivitySchema = z.object({
  sensitivity: z
    .array(z.object({ parameter: z.string(), elasticity: numberSchema }))
    .describe("Per cent of unavailability for one per cent of a mean or a probability; largest first."),
  importance: z.array(
    z.object({
      component: z.string(),
      fault: z.string().nullable().describe("The way it fails; null for any."),
      count: numberSchema,
      failed: numberSchema.describe("Share of the time that one of them has failed."),
      birnbaum: numberSchema.describe("P(down | it has failed) − P(down | it works)."),
    }),
  ),
  cutSets: z
    .array(
      z.object({
        faults: stringListSchema,
        outage: z.enum(["lasting", "gap"]).describe("gap: only until detection and takeover are over."),
      }),
    )
    .describe(
      "Single faults that can take the service down, and pairs that do so lastingly though neither does alone.",
    ),
});

export type YearlyDowntimeDistribution = InferReadonlySchemaType<typeof yearlyDowntimeDistributionSchema>;
export type MarkovSensitivityAnalysis = InferReadonlySchemaType<typeof markovSensitivitySchema>;

/** How a result was computed: the method, the sample size, and any notes and warnings. */
export const solverProvenanceSchema = z.object({
  method: z.enum(["crude", "exact", "accelerated"]),
  replications: numberSchema.describe("Of an exact answer: those that single outages were seen in, if any."),
  simulatedYears: numberSchema,
  cut: z.boolean().describe("True when the interval of unavailability is wider than the precision asked."),
  effectiveSampleSize: numberSchema
    .nullable()
    .describe("How many equal outages would tell as much about the downtime; null for exact answers."),
  notes: stringListSchema,
  warnings: z.array(z.object({ code: stringSchema, text: stringSchema })),
});
