import { z } from "zod";
import { estimate, type Filled, number, text } from "../kernel/statistics/schemas.js";
import { resultSchema } from "./result.js";

/** The answer of `compare`, as `--json` prints it. */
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

/** Several designs on the same failures: the answer of `compare`; `hasim schema compare` says what each key means. */
export interface Comparison extends Omit<Filled<typeof compareSchema>, "formatVersion"> {}
/** What one design has more than another. */
export type Difference = Comparison["differences"][number];
/** A design bought once or several times over. */
export type Purchase = Comparison["purchases"][number];
