import { z } from "zod";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { messagesField } from "../metrics/messageSchemas.js";
import { sizingAssessmentField } from "./assessmentSchema.js";
import { defaultCountsField } from "./assumptionSchemas.js";
import { budgetField } from "./budgetSchema.js";
import { disasterRecoverySchema } from "./disasterRecoverySchema.js";
import { columnsField, purchaseSchema } from "./purchaseSchema.js";
import { runResultSchema } from "./runResult.js";
import { unusedInputWarningsField } from "./unusedInputWarnings.js";

const range = z
  .object({ value: numberSchema, low: numberSchema, high: numberSchema })
  .describe("The value from the presets, and the values at both ends of their ranges.");

/** The schema of the `--json` output of `hasim capacity`. */
export const capacityPlanResultSchema = z.object({
  formatVersion: z.literal("1.0"),
  scenario: stringSchema,
  architecture: stringSchema,
  spread: z
    .enum(["shared", "pooled", "own"])
    .describe(
      "How the load is divided. shared: all nodes serve all of it. pooled: one shard per node, with shared spares. own: one cluster per shard.",
    ),
  availability: numberSchema.describe("The availability target."),
  unavailability: estimateSchema.describe(
    "At the last step and in the scope that decides, simulated or solved, without patching.",
  ),
  assessment: sizingAssessmentField.describe("Of purchase.hosts nodes at today's load, with patching."),
  losses: runResultSchema.shape.cost
    .pick({ siteLoss: true, yearsBetweenSiteLosses: true, isDataPriceAssumed: true })
    .extend({
      lacksBackup: z
        .boolean()
        .exactOptional()
        .describe("True if siteLoss prices the loss of all data, because no copy survives the site."),
    })
    .exactOptional()
    .describe("What the total in assessment rests on, if it counts a lost site or assumes the price of lost writes."),
  disasterRecovery: disasterRecoverySchema.exactOptional().describe("Present if that total counts a lost site."),
  solver: runResultSchema.shape.solver
    .exactOptional()
    .describe("The solver that gave the downtime in assessment. The queue of a fleet counts as markov."),
  nodesWithoutSpare: numberSchema
    .exactOptional()
    .describe(
      "A cheaper size that meets the target if no spare is required and patching is not counted, as in a plan.",
    ),
  outOfReach: z
    .object({
      nodesInZones: numberSchema
        .nullable()
        .describe("The nodes that would meet it now in 3 zones. Null if none would."),
      phase: stringSchema
        .exactOptional()
        .describe(
          "If the design's own failures exceed the target, the phase with the most downtime, such as detection.",
        ),
    })
    .exactOptional()
    .describe("Present if no number of nodes meets the target. The steps then count only the cluster's own failures."),
  horizon: numberSchema.describe("The planning period, in seconds."),
  growth: numberSchema.describe("Annual growth of the demand, as a fraction."),
  currency: stringSchema,
  capacityPerNode: numberSchema.exactOptional().describe("Requests per second that one node can serve."),
  minimumServed: numberSchema.exactOptional().describe("The share of the demand that must be served to count as up."),
  headroom: z
    .object({
      maxUtilization: numberSchema.describe("The share of their capacity that the nodes may use after a failure."),
      setBy: z
        .enum(["maxUtilization", "requests"])
        .describe("maxUtilization: the stated or default limit. requests: a higher load would collapse."),
    })
    .exactOptional()
    .describe("Absent if the nodes may be fully loaded."),
  latency: z
    .object({
      target: numberSchema.nullable().describe("The target for p99 with all nodes up. Null without one."),
      requestTime: numberSchema
        .nullable()
        .describe("The mean time of a request. Null on GPU servers if it is not stated; so is each figure below."),
      isRequestTimeAssumed: z.boolean(),
      p99: numberSchema.nullable().describe("With all of purchase.hosts up. Null if the queue grows without bound."),
      p99OneDown: numberSchema.nullable().describe("The same with one node down, which no target covers."),
      p99WithoutQueue: numberSchema.nullable().describe("The same if no request waits. No size gets below it."),
      minimumNodes: numberSchema.nullable().describe("The fewest nodes that meet the target. Null if none does."),
      decidesSize: z.boolean().describe("True if the spares, the headroom and the availability need fewer nodes."),
    })
    .exactOptional()
    .describe(
      "In seconds, at today's peak load and with exponential request times. Present if nodes share the load, and a target for latency or the time of a request is stated.",
    ),
  steps: z.array(
    z.object({
      after: numberSchema.describe("Seconds from now until this many nodes are needed."),
      date: stringSchema.nullable().describe("The date of the step, if --from is set."),
      demand: numberSchema.describe("Peak demand at that time, per second."),
      need: numberSchema.describe("Nodes needed for the load, within the headroom."),
      minimumNodes: numberSchema.exactOptional().describe("Nodes that the load fills completely: the N of N+1."),
      nodes: numberSchema.describe("Nodes needed for the load, plus the spares."),
      closedForm: numberSchema.describe(
        "Unavailability if minimumNodes of these nodes must be up, with independent failures and instant failover (binomial sum).",
      ),
      withoutZone: numberSchema.nullable().describe("Nodes needed to carry the load after the loss of any one zone."),
    }),
  ),
  purchase: purchaseSchema.exactOptional(),
  budget: budgetField,
  columns: columnsField,
  zoneLoss: z
    .object({
      zones: numberSchema,
      lossesPerYear: range,
      launches: numberSchema.describe("Nodes that must be launched when a zone is lost."),
      shortPerYear: z
        .object({ launched: range, refused: range })
        .describe(
          "Seconds per year without enough nodes, if every launch succeeds or if none does until the zone is back.",
        ),
      extraNodes: numberSchema.describe("Extra nodes needed to survive a zone outage without launching any."),
      extraCost: numberSchema.describe("The annual cost of the extra nodes."),
    })
    .nullable()
    .describe("Headroom for a zone outage compared with launching nodes on demand, at the last step."),
  warnings: unusedInputWarningsField,
  notes: z.array(stringSchema).describe("What the sizing leaves out."),
  messages: messagesField,
  assumptions: runResultSchema.shape.assumptions,
  defaultCounts: defaultCountsField,
});

/** The result of `hasim capacity`. */
export interface CapacityPlanResult extends InferReadonlySchemaType<typeof capacityPlanResultSchema> {}
/**
 * How a design scales beyond one node. `shared`: all nodes serve the whole load. `pooled`: each node serves a shard,
 * and any spare can take over any shard. `own`: each shard has its own cluster.
 */
export type LoadSharingMode = CapacityPlanResult["spread"];
/** The number of nodes needed from a given time on. */
export type NodeCountMilestone = CapacityPlanResult["steps"][number];
/** A value computed from presets, with its values at both ends of their ranges. */
export interface ValueWithPresetBounds extends InferReadonlySchemaType<typeof range> {}
/** Compares keeping headroom for a zone outage with launching nodes when it happens, at the end of the horizon. */
export type ZoneLossHeadroomAnalysis = NonNullable<CapacityPlanResult["zoneLoss"]>;
