import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";
import { verdictSchema } from "../objectives/objectiveResultSchemas.js";
import { disasterRecoverySchema } from "./disasterRecoverySchema.js";
import { serverFailureSchema } from "./serverFailureSchema.js";

const verdict = verdictSchema.nullable().describe("On the RTO and RPO together; null if neither covers it.");

/** The key `verdict` of an option. */
export const optionVerdictField = verdictSchema.describe(
  "On all targets together. It is inconclusive for a close call, and if a requirement was not checked.",
);

const missReason = stringSchema.exactOptional().describe("Why the verdict is missed, as a clause.");

const optionRecoveries = z.object({
  serverFailure: z
    .object({
      ...serverFailureSchema.shape,
      dataLoss: numberSchema.nullable().describe("Seconds of writes that are lost with a server; null if all are."),
      verdict,
      missReason,
    })
    .describe("What happens when a server fails. The verdict covers all failures of the cluster."),
  disasterRecovery: z
    .object({
      ...disasterRecoverySchema.shape,
      verdict,
      missReason,
      costPerLoss: numberSchema
        .exactOptional()
        .describe("The mean cost of one loss. Absent if downtime has no price, or already includes that loss."),
      meanTime: numberSchema.exactOptional().describe("The mean outage behind costPerLoss, in seconds."),
      yearsBetweenLosses: numberSchema
        .exactOptional()
        .describe("The assumed rate behind siteLossCost. Absent if the total does not count the loss."),
    })
    .describe("What happens when the site is lost."),
});

/** Both halves of an option. A training job has neither. */
export const optionRecoveryFields = {
  serverFailure: optionRecoveries.shape.serverFailure.exactOptional(),
  disasterRecovery: optionRecoveries.shape.disasterRecovery.exactOptional(),
};
export type OptionRecoveries = InferReadonlySchemaType<typeof optionRecoveries>;

const limits = z.object({ rto: numberSchema.nullable(), rpo: numberSchema.nullable() });

export const recoveryTargetsSchema = z
  .object({ serverFailure: limits, siteLoss: limits })
  .describe("The RTO and RPO in seconds, for a failed server and for a lost site; null where there is none.");
export type RecoveryTargets = InferReadonlySchemaType<typeof recoveryTargetsSchema>;

const dataSizeBreakEven = z.object({
  direction: z.enum(["above", "below"]),
  size: numberSchema.describe("The nearest round size at which the recommendation differs, in bytes per service."),
  to: stringSchema.nullable().describe("The id of the recommendation there; null if no option meets the targets."),
  text: stringSchema,
});
export type DataSizeBreakEven = InferReadonlySchemaType<typeof dataSizeBreakEven>;

const fasterRecovery = z.object({
  half: optionRecoveries.keyof().describe("Which recovery is faster."),
  id: stringSchema,
  extraCostPerYear: numberSchema.describe("Without downtime."),
  recoveryTime: numberSchema.describe("Seconds."),
  text: stringSchema,
});
export type FasterRecovery = InferReadonlySchemaType<typeof fasterRecovery>;

export const recommendedRecoverySchema = z
  .object({
    ...disasterRecoverySchema.shape,
    isRequired: z.boolean().describe("True if the targets cover this loss."),
    needsThirdSite: z.boolean().describe("True if the failover relies on a witness at a third site."),
    lossyFailoversPerYear: numberSchema
      .exactOptional()
      .describe("How often it fails over to an async replica in another site by itself, losing the last writes."),
    dataSizeBreakEvens: z
      .array(dataSizeBreakEven)
      .exactOptional()
      .describe("Present if the size of the data is assumed, and there is an RTO or a loss to survive."),
    faster: z
      .array(fasterRecovery)
      .exactOptional()
      .describe("Feasible options that cost at most a quarter more, and recover at least four times as fast."),
    breakEven: z
      .object({
        yearsBetweenLosses: numberSchema.describe("A place of recovery pays if losses are more frequent than this."),
        extraCostPerYear: numberSchema,
        savingPerLoss: numberSchema,
        text: stringSchema,
      })
      .exactOptional()
      .describe("With a downtime cost: for the recommended place of recovery, or else for the first that would pay."),
  })
  .describe("What happens to the recommendation when its site is gone for good, with its data.");
export type RecommendedRecovery = InferReadonlySchemaType<typeof recommendedRecoverySchema>;
