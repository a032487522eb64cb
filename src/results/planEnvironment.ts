import { z } from "zod";
import { type Filled, number, text } from "../kernel/statistics/schemas.js";

/** The environment that a plan assumed, or what a typical one would add. */
export const environmentSummarySchema = z.object({
  name: text.describe("cloud, datacenter or server-room."),
  isIncluded: z
    .boolean()
    .describe(
      "False with environment: none and with the user's own failure data: it is then in none of the plan's figures.",
    ),
  isSpecified: z.boolean().describe("True if the question has the key environment."),
  downtimePerYear: number.describe("Seconds that it adds to the recommendation, or would add."),
  causes: z.array(z.object({ cause: text, downtimePerYear: number, share: number })).describe("Largest first."),
  text,
});
export type EnvironmentSummary = Filled<typeof environmentSummarySchema>;

const measure = z.object({
  measure: text.describe("A practice, spread (more zones or racks), or node (the next larger cluster)."),
  label: text,
  costPerYear: number,
  downtimeSavedPerYear: number.describe("Seconds, with everything else as recommended. Negative if it adds downtime."),
  isChosen: z.boolean(),
});
/** A practice or hardware addition, with its annual cost and the downtime that it saves. */
export type Measure = Filled<typeof measure>;

/** The schema of the table that compares practices with hardware by cost and downtime saved. */
export const measuresSchema = z.object({
  rows: z.array(measure),
  conclusion: text
    .nullable()
    .describe("Whether canary releases buy more than another node; null if neither is clearly ahead."),
});
export type Measures = Filled<typeof measuresSchema>;

/** A class of disruption that an RTO or RPO without a class does not cover. */
export const notCoveredSchema = z.object({
  class: text.describe("zone, region, corruption or release."),
  label: text,
  extraCostPerYear: number
    .nullable()
    .describe("What covering it would add to the infrastructure; null if nothing considered covers it."),
  plusTraffic: z
    .boolean()
    .describe("True if replication traffic comes on top, which takes needs.data.writeRate to price."),
  coveredBy: text.nullable().describe("The cheapest design or practice that would cover it."),
  isEstimate: z
    .boolean()
    .describe("True: found from the durations of the recovery steps, without a search or a simulation of the cluster."),
  text,
});
export type NotCovered = Filled<typeof notCoveredSchema>;
