import { z } from "zod";
import {
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { STACK_OBJECTIVE_NAMES } from "../objectives/objectiveResultSchemas.js";
import { sizingAssessmentField } from "./assessmentSchema.js";
import { defaultCountsField } from "./assumptionSchemas.js";
import { budgetField } from "./budgetSchema.js";
import { outOfReachField } from "./inventoryCapacityResultSchema.js";
import { poolHeadroomFields, poolResultSchema } from "./poolResultSchema.js";
import { columnsField, purchaseSchema } from "./purchaseSchema.js";
import { stackResultSchema } from "./serviceStackResult.js";

/** Marks a key that every result has, except one that an earlier release stored. */
const addedIn040 = <Schema extends z.ZodType>(schema: Schema) => schema.exactOptional() as unknown as Schema;

const size = z.object({
  spares: numberSchema.describe("Hosts beyond minimumHosts: 1 for N+1."),
  ...poolHeadroomFields,
  downtimePerYear: numberSchema.describe("End-to-end downtime of the stack, in seconds."),
  services: z
    .record(stringSchema, z.object({ downtimePerYear: numberSchema }))
    .describe("The downtime of one copy of each service on the pool, including its dependencies, in seconds."),
  maintenanceDowntimePerYear: addedIn040(
    numberSchema.describe("What patching the hosts, and failures during it, add for the worst service, in seconds."),
  ),
  missed: z
    .array(
      z.object({
        service: stringSchema.nullable().describe("Null for a target of the whole stack."),
        objective: z.enum(STACK_OBJECTIVE_NAMES),
      }),
    )
    .describe("The targets that are missed or inconclusive. An availability target counts maintenance."),
  cost: z
    .object({
      hosts: numberSchema,
      downtime: numberSchema.nullable().describe("Of the stack and all its services. Null if downtime has no price."),
      total: numberSchema.describe(
        "The hosts plus the downtime, with that from maintenance. Other services' infrastructure is not included.",
      ),
    })
    .describe("Annual costs."),
});

const { minimumHosts, hostFailuresPerYear, meanRestart } = poolResultSchema.shape;

const pool = z.object({
  name: stringSchema,
  understood: stringSchema.describe("A plain-language summary of the pool's services and hosts."),
  minimumHosts,
  currentHosts: numberSchema.nullable().describe("The number of hosts in the scenario. Null if it gives none."),
  recommendation: z.object({
    hosts: numberSchema,
    spares: numberSchema,
    basis: z
      .enum(["targets", "cost", "downtime"])
      .describe(
        "targets: the lowest total cost among the sizes that meet the most targets. cost: the lowest total cost, as there are no targets. downtime: the fewest hosts with nearly the least downtime, as there are neither targets nor a price of downtime.",
      ),
    isMinimum: z.boolean().exactOptional().describe("True if the pool's minHosts allows no smaller size."),
    cheaperHosts: numberSchema
      .exactOptional()
      .describe(
        "A smaller size that meets as many targets at a lower total cost, but lacks the spares, the headroom or the room for growth that the purchase requires. Absent if there is none, or if downtime has no price.",
      ),
  }),
  hostFailuresPerYear: hostFailuresPerYear.describe("Failures and crashes of all hosts at the recommended size."),
  meanRestart,
  tiers: z
    .array(z.object({ priority: numberSchema, services: stringListSchema }))
    .describe("The services on the pool by priority, the highest first."),
  sizes: z.array(size).describe("The sizes compared, from the smallest up. All other pools keep their size."),
  purchase: addedIn040(purchaseSchema),
});

/** The schema of the `--json` output of `hasim capacity` for a stack with pools. */
export const poolCapacityResultSchema = z.object({
  formatVersion: z.literal("1.0"),
  scenario: stringSchema,
  currency: stringSchema,
  targets: numberSchema.describe("Number of targets of the stack and its services."),
  pools: z.array(pool),
  budget: budgetField,
  columns: columnsField,
  purchase: purchaseSchema.exactOptional().describe("That of the pool, if the stack has only one."),
  outOfReach: outOfReachField,
  assessment: sizingAssessmentField.describe("Of the stack with the recommended size of each pool."),
  warnings: stackResultSchema.shape.warnings,
  notes: stringListSchema.describe("How the pools are modeled, and what is left out."),
  assumptions: stackResultSchema.shape.assumptions,
  defaultCounts: defaultCountsField,
});

/** The result of `hasim capacity` for a stack with pools. */
export interface PoolCapacityResult extends InferReadonlySchemaType<typeof poolCapacityResultSchema> {}
/** The sizes of one pool, and the one that is recommended. */
export interface PoolSizing extends InferReadonlySchemaType<typeof pool> {}
export interface PoolSize extends InferReadonlySchemaType<typeof size> {}
