import { z } from "zod";
import {
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { verdictSchema } from "../objectives/objectiveResultSchemas.js";

/** The two recoveries that a plan shows for each option. */
export const RECOVERY_HALVES = ["serverFailure", "disasterRecovery"] as const;
export type RecoveryHalf = (typeof RECOVERY_HALVES)[number];

/** What the figures of the current setup assume, and how it does with only what the user has stated. */
export const currentSetupSchema = z
  .object({
    verdict: verdictSchema.describe("Whether it meets the requirements as stated, without assumed safeguards."),
    why: stringListSchema.describe("What it misses as stated."),
    assumedSafeguards: stringListSchema.describe("The safeguards that its figures include, and that were not stated."),
    unconfirmed: z
      .array(z.enum(RECOVERY_HALVES))
      .exactOptional()
      .describe(
        "The recoveries whose targets it is not known to meet without those safeguards. Absent if there are none.",
      ),
    isRecommended: z
      .boolean()
      .exactOptional()
      .describe("True if the recommendation is this design, with the assumed safeguards. Otherwise absent."),
    isContractAssumed: z.boolean().describe("True if its figures include a repair contract that was not stated."),
    slowerContract: stringSchema
      .nullable()
      .describe("The repair contract of the recommendation, if that is slower than the current setup's."),
    lowestCost: numberSchema.describe("The least that it may cost a year, whatever was not stated."),
    lowestCostWithDowntime: numberSchema
      .nullable()
      .describe(
        "The same with downtime, but without a lost site, over the repair contracts. Null if downtime has no price.",
      ),
  })
  .describe("What the figures of the current setup assume. Absent without one, or if it cannot run the workload.");

export type CurrentSetup = InferReadonlySchemaType<typeof currentSetupSchema>;
