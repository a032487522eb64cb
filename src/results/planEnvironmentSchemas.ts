import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";
import { messagesField } from "../metrics/messageSchemas.js";
import { verdictSchema } from "../objectives/objectiveResultSchemas.js";
import { haDrChoiceSchema } from "./planChoiceSchemas.js";
import { optionRecoveryFields, optionVerdictField } from "./planRecoverySchemas.js";

/** The environment that a plan assumed, or what a typical one would add. */
export const hostingEnvironmentSummarySchema = z.object({
  name: stringSchema.describe("cloud, datacenter or server-room."),
  isIncluded: z
    .boolean()
    .describe(
      "Whether the plan's results include the environment. False with environment: none, and in the cluster scope.",
    ),
  isSpecified: z.boolean().describe("True if the input has an environment key."),
  downtimePerYear: numberSchema.describe(
    "Seconds of downtime per year that the environment adds to the recommendation, or would add.",
  ),
  causes: z
    .array(z.object({ cause: stringSchema, downtimePerYear: numberSchema, share: numberSchema }))
    .describe("Downtime by cause, largest first."),
  text: stringSchema,
});
export type HostingEnvironmentSummary = InferReadonlySchemaType<typeof hostingEnvironmentSummarySchema>;

const measure = z.object({
  measure: stringSchema.describe("A practice, spread (more zones or racks), or node (the next larger cluster)."),
  label: stringSchema,
  costPerYear: numberSchema,
  downtimeSavedPerYear: numberSchema.describe(
    "Downtime saved in seconds per year, with everything else as recommended. Negative if it adds downtime.",
  ),
  isChosen: z.boolean(),
  scope: z
    .literal("production")
    .exactOptional()
    .describe("Present if the saving is in production only, so that the plan neither buys nor counts it."),
});
/** A practice or hardware addition, with its annual cost and the downtime that it saves. */
export type DowntimeReductionOption = InferReadonlySchemaType<typeof measure>;

/** The schema of the table that compares practices with hardware by cost and downtime saved. */
export const downtimeReductionTableSchema = z.object({
  rows: z.array(measure),
  conclusion: stringSchema
    .nullable()
    .describe(
      "Says whether canary releases are a better investment than another node. Null if neither is clearly better.",
    ),
});
export type DowntimeReductionTable = InferReadonlySchemaType<typeof downtimeReductionTableSchema>;

/** A class of disruption that an RTO or RPO without a class does not cover. */
export const uncoveredDisruptionSchema = z.object({
  class: stringSchema.describe("zone, region, corruption or release."),
  label: stringSchema,
  extraCostPerYear: numberSchema
    .nullable()
    .describe("Extra annual infrastructure cost of covering it. Null if no option considered covers it."),
  coveredBy: stringSchema.nullable().describe("The cheapest design or practice that would cover it."),
  isEstimate: z
    .boolean()
    .describe(
      "True if it was estimated from the durations of the recovery steps, without searching or simulating designs.",
    ),
  design: z
    .object({
      id: stringSchema,
      name: stringSchema,
      infrastructure: numberSchema.describe("Its annual infrastructure cost."),
      downtimePerYear: numberSchema.describe("Its mean downtime, in seconds per year."),
      total: numberSchema.describe("Its total annual cost, with downtime and data loss if they have a price."),
      rto: numberSchema.nullable().describe("The RTO that it meets, in seconds. Null without an RTO."),
      title: stringSchema.describe("Its name in a table of options."),
      choice: haDrChoiceSchema,
      ...optionRecoveryFields,
      verdict: optionVerdictField,
      verdicts: z.record(stringSchema, verdictSchema.nullable()).describe("By objective, with that loss."),
      takesForGranted: z.array(stringSchema).describe("The conditions on which it relies."),
      messages: messagesField,
    })
    .optional()
    .describe(
      "The evaluated design that covers the loss of a zone or region. If extraCostPerYear is null, it needs a longer RTO.",
    ),
  text: stringSchema,
});
export type UncoveredDisruption = InferReadonlySchemaType<typeof uncoveredDisruptionSchema>;
