import { z } from "zod";
import { numberSchema, stringListSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";

/** The keys that identify an option of a plan. */
export const candidateSummary = {
  id: stringSchema,
  architecture: stringSchema,
  nodes: numberSchema.describe("Nodes in one cluster."),
  repairContract: stringSchema.nullable().describe("Null if the scenario sets its own repair times."),
  settings: stringSchema
    .nullable()
    .describe("Its design choices, such as placement and replication mode; null if it has the defaults."),
  copies: numberSchema.describe("The number of clusters, each for its own services."),
  practices: stringListSchema
    .exactOptional()
    .describe(
      "New practices, whose cost is included in infrastructure: canary, fast-rollback, on-call, overload-protection, dependency-fallbacks.",
    ),
};
export const candidateName = z.object(candidateSummary);
