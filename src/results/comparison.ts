import { z } from "zod";
import { estimate, type Filled, number, text } from "../kernel/statistics/schemas.js";
import { resultSchema } from "./result.js";

/** The schema of the `--json` output of `hasim compare`. */
export const compareSchema = z.object({
  formatVersion: z.literal("1.0"),
  results: z.array(resultSchema).describe("In the order asked."),
  differences: z
    .array(
      z.object({
        architecture: text,
        against: text,
        downtimePerYear: estimate.describe("Seconds a year."),
        outagesPerYear: estimate,
      }),
    )
    .describe("What each has more than the first, per service; below zero: less."),
  unit: z
    .object({ services: number, because: text })
    .describe("The work that all are compared for: so many services, and why so many."),
  purchases: z
    .array(
      z.object({
        design: number.describe("Index of its design among the results, whose figures are those of one copy."),
        copies: number,
        alternative: z.boolean().describe("True: not for the same work, but what the nodes asked for would buy."),
        nodes: number,
        services: number.describe("Services that all copies carry."),
        allUp: z
          .object({ unavailability: estimate, downtimePerYear: estimate, outagesPerYear: estimate })
          .describe("Its services taken together: down while not all of them are up."),
        cost: z.object({
          infrastructure: number,
          outage: estimate.nullable(),
          total: estimate.nullable(),
          currency: text,
        }),
      }),
    )
    .describe("What carries that work, one for each design; then what else the nodes asked for would buy."),
});

/**
 * The result of `hasim compare`: several designs under the same failures. `hasim schema compare` documents each key.
 */
export interface Comparison extends Omit<Filled<typeof compareSchema>, "formatVersion"> {}
/** The downtime and outages of one design minus those of another. */
export type Difference = Comparison["differences"][number];
/** A design with the number of copies that the compared workload requires. */
export type Purchase = Comparison["purchases"][number];
