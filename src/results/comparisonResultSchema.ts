import { z } from "zod";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { runResultSchema } from "./runResult.js";

/** The schema of the `--json` output of `hasim compare`. */
export const comparisonResultSchema = z.object({
  formatVersion: z.literal("1.0"),
  results: z.array(runResultSchema).describe("In the order asked."),
  differences: z
    .array(
      z.object({
        architecture: stringSchema,
        against: stringSchema,
        downtimePerYear: estimateSchema.describe("Seconds a year."),
        outagesPerYear: estimateSchema,
      }),
    )
    .describe("What each has more than the first, per service; below zero: less."),
  unit: z
    .object({ services: numberSchema, because: stringSchema })
    .describe("The work that all are compared for: so many services, and why so many."),
  purchases: z
    .array(
      z.object({
        design: numberSchema.describe("Index of its design among the results, whose figures are those of one copy."),
        copies: numberSchema,
        alternative: z.boolean().describe("True: not for the same work, but what the nodes asked for would buy."),
        nodes: numberSchema,
        services: numberSchema.describe("Services that all copies carry."),
        allUp: z
          .object({ unavailability: estimateSchema, downtimePerYear: estimateSchema, outagesPerYear: estimateSchema })
          .describe("Its services taken together: down while not all of them are up."),
        cost: z.object({
          infrastructure: numberSchema,
          outage: estimateSchema.nullable(),
          total: estimateSchema.nullable(),
          currency: stringSchema,
        }),
      }),
    )
    .describe("What carries that work, one for each design; then what else the nodes asked for would buy."),
});

/**
 * The result of `hasim compare`: several designs under the same failures. `hasim schema compare` documents each key.
 */
export interface ComparisonResult
  extends Omit<InferReadonlySchemaType<typeof comparisonResultSchema>, "formatVersion"> {}
/** The downtime and outages of one design minus those of another. */
export type PairwiseDowntimeDifference = ComparisonResult["differences"][number];
/** A design with the number of copies that the compared workload requires. */
export type DesignWithClusterCount = ComparisonResult["purchases"][number];
