import { z } from "zod";
import { LOST_PLACES } from "../cluster/siteRecovery/recoveryStrategy.js";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";

const uncoveredSiteLossSchema = z.object({
  lostPlace: z.enum(LOST_PLACES),
  yearsBetweenLosses: numberSchema.describe("The assumed rate."),
  costPerLoss: numberSchema.describe("The mean cost of the downtime after one loss. It leaves out the lost data."),
  costPerYear: numberSchema,
  currency: stringSchema,
});

export const uncoveredSiteLossField = uncoveredSiteLossSchema
  .exactOptional()
  .describe(
    "The expected cost of a lost site, which no total of this plan includes. Present if downtime has a price, and the request does not say what to survive.",
  );

/** The expected cost of a lost site that a plan neither counts nor prepares for. */
export interface UncoveredSiteLoss extends InferReadonlySchemaType<typeof uncoveredSiteLossSchema> {}
