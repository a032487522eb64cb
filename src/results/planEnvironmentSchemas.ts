import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";

/** The environment that a plan assumed, or what a typical one would add. */
export const hostingEnvironmentSummarySchema = z.object({
  name: stringSchema.describe("cloud, datacenter or server-room."),
  isIncluded: z
    .boolean()
    .describe(
      "False with environment: none and with the user's own failure data: it is then in none of the plan's figures.",
    ),
  isSpecified: z.boolean().describe("True if the question has the key environment."),
  downtimePerYear: numberSchema.describe("Seconds that it adds to the recommendation, or would add."),
  causes: z
    .array(z.object({ cause: stringSchema, downtimePerYear: numberSchema, share: numberSchema }))
    .describe("Largest first."),
  text: stringSchema,
});
export type HostingEnvironmentSummary = InferReadonlySchemaType<typeof hostingEnvironmentSummarySchema>;

const measure = z.object({
  measure: stringSchema.describe("A practice, spread (more zones or racks), or node (the next larger cluster)."),
  label: stringSchema,
  costPerYear: numberSchema,
  downtimeSavedPerYear: numberSchema.describe(
    "Seconds, with everything else as recommended. Negative if it adds downtime.",
  ),
  isChosen: z.boolean(),
});
/** A practice or hardware addition, with its annual cost and the downtime that it saves. */
export type DowntimeReductionOption = InferReadonlySchemaType<typeof measure>;

/** The schema of the table that compares practices with hardware by cost and downtime saved. */
export const downtimeReductionTableSchema = z.object({
  rows: z.array(measure),
  conclusion: stringSchema
    .nullable()
    .describe("Whether canary releases buy more than another node; null if neither is clearly ahead."),
});
export type DowntimeReductionTable = InferReadonlySchemaType<typeof downtimeReductionTableSchema>;

/** A class of disruption that an RTO or RPO without a class does not cover. */
export const uncoveredDisruptionSchema = z.object({
  class: stringSchema.describe("zone, region, corruption or release."),
  label: stringSchema,
  extraCostPerYear: numberSchema
    .nullable()
    .describe("What covering it would add to the infrastructure; null if nothing considered covers it."),
  plusTraffic: z
    .boolean()
    .describe("True if replication traffic comes on top, which takes needs.data.writeRate to price."),
  coveredBy: stringSchema.nullable().describe("The cheapest design or practice that would cover it."),
  isEstimate: z
    .boolean()
    .describe("True: found from the durations of the recovery steps, without a search or a simulation of the cluster."),
  text: stringSchema,
});
export type UncoveredDisruption = InferReadonlySchemaType<typeof uncoveredDisruptionSchema>;
