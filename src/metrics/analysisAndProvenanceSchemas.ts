import { z } from "zod";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { partsField } from "./messageSchemas.js";

/** The distribution of downtime in a single year, averaged over the services. */
export const yearlyDowntimeDistributionSchema = z.object({
  without: estimateSchema.describe("Probability of a year without downtime."),
  within: z
    .array(z.object({ availability: numberSchema, seconds: numberSchema, probability: estimateSchema }))
    .describe("Probability that a single year reaches each availability level."),
  quantiles: z
    .object({ p50: estimateSchema, p95: estimateSchema, p99: estimateSchema })
    .nullable()
    .describe("Percentiles of the downtime in a single year, in seconds."),
});

/** The analysis of a solved Markov chain: sensitivities, component importance and cut sets. */
export const markovSensitivitySchema = z.object({
  sensitivity: z
    .array(z.object({ parameter: z.string(), elasticity: numberSchema }))
    .describe("Percentage change in unavailability for a 1% increase in each mean or probability, largest first."),
  importance: z.array(
    z.object({
      component: z.string(),
      fault: z.string().nullable().describe("The failure mode. Null for all failure modes together."),
      count: numberSchema,
      failed: numberSchema.describe("Fraction of time that one such component is down."),
      birnbaum: numberSchema.describe("Birnbaum importance: P(down | it has failed) − P(down | it works)."),
    }),
  ),
  cutSets: z
    .array(
      z.object({
        faults: stringListSchema,
        outage: z
          .enum(["lasting", "gap"])
          .describe("gap: the outage ends with the failover. lasting: it needs a repair or a restart."),
      }),
    )
    .describe(
      "Minimal cut sets: single faults that can take the service down, and pairs that cause a lasting outage only together.",
    ),
});

export type YearlyDowntimeDistribution = InferReadonlySchemaType<typeof yearlyDowntimeDistributionSchema>;
export type MarkovSensitivityAnalysis = InferReadonlySchemaType<typeof markovSensitivitySchema>;

/** How a result was computed: the solver, the sample size, and any notes and warnings. */
export const solverProvenanceSchema = z.object({
  solver: z
    .enum(["monte-carlo", "rare-event", "markov", "episodes"])
    .describe("monte-carlo and rare-event simulate, markov solves a Markov chain, and episodes is an estimate."),
  isClosedForm: z
    .literal(true)
    .exactOptional()
    .describe(
      "Present if the solver markov used the machine repair model of a training job instead of its whole chain.",
    ),
  approximation: z
    .object({
      distributions: numberSchema.describe("The number of distributions that were replaced. The notes name them."),
      areExponential: z.boolean().describe("True if each was replaced by an exponential one with the same mean."),
    })
    .exactOptional()
    .describe(
      "Present if a Markov chain has other distributions than the scenario, so that its figures are approximate. Absent before 0.6.0.",
    ),
  replications: numberSchema.describe(
    "Number of simulation runs. For the exact solver, the runs that measured outage durations, if any.",
  ),
  simulatedYears: numberSchema,
  cut: z
    .boolean()
    .describe("True if the confidence interval of the unavailability is wider than the requested precision."),
  effectiveSampleSize: numberSchema
    .nullable()
    .describe(
      "Effective sample size: the number of equally weighted outages that would give the same precision. Null for the exact solver.",
    ),
  notes: stringListSchema,
  warnings: z.array(
    z.object({
      code: stringSchema,
      text: stringSchema,
      parts: partsField,
      field: stringSchema
        .exactOptional()
        .describe("The input that has no effect, or the requirement that was not checked, such as needs.sites.max."),
    }),
  ),
});
