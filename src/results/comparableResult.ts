import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";
import { sumAnnualCost } from "./assessmentSchema.js";
import type { RunResult } from "./runResult.js";
import { stackResultSchema } from "./serviceStackResult.js";

/** The schema of a stack's result within a comparison or sweep. */
export const comparedStackResultSchema = stackResultSchema.extend({
  fingerprints: z
    .record(stringSchema, z.object({ own: stringSchema, dependsOn: stringSchema }))
    .exactOptional()
    .describe(
      "For each service, hashes of its own definition and of its dependencies. They are equal where two stacks of one comparison or sweep agree.",
    ),
  importances: z
    .record(stringSchema, numberSchema)
    .exactOptional()
    .describe(
      "For each simulated service, the seconds of end-to-end downtime per second of its own (Birnbaum importance). Absent if the services were not evaluated separately, or under a time limit.",
    ),
});

/** The result of a stack within a comparison or sweep. Every `StackResult` is one too. */
export interface ComparedStackResult extends InferReadonlySchemaType<typeof comparedStackResultSchema> {}

/** The result of a single cluster or of a stack. Only a stack's has the key `services`. */
export type ClusterOrStackResult = RunResult | ComparedStackResult;

type SharedKey = Exclude<keyof RunResult & keyof ComparedStackResult, "solver" | "cost" | "objectives">;

/** The figures that clusters and stacks both have, under the keys of a cluster. A cluster's result is one as it is. */
export interface ComparableResult extends Pick<RunResult, SharedKey | "architecture" | "perService"> {
  readonly objectives: ComparedStackResult["objectives"];
  readonly solver: ClusterOrStackResult["solver"];
  readonly cost: Pick<
    RunResult["cost"],
    "infrastructure" | "outage" | "total" | "currency" | "yearsBetweenSiteLosses" | "isDataPriceAssumed"
  >;
  /** Present only for a cluster. */
  readonly downtimeByPhase?: RunResult["downtimeByPhase"];
  readonly disasterRecovery?: RunResult["disasterRecovery"];
  /** Present only for a stack. */
  readonly services?: ComparedStackResult["services"];
  readonly fingerprints?: ComparedStackResult["fingerprints"];
  readonly importances?: ComparedStackResult["importances"];
  readonly pools?: ComparedStackResult["pools"];
}

/** Checks whether any of the results is that of a stack. */
export const includesStack = (results: readonly (ComparableResult | ClusterOrStackResult)[]): boolean =>
  results.some((result) => "services" in result);

/** Returns a result's comparable figures. To its users, a stack is one service with the architecture "stack". */
export function toComparableResult(result: ClusterOrStackResult): ComparableResult {
  if (!("services" in result)) return result;
  const { unavailability, downtimePerYear, outagesPerYear, cost } = result;

  return {
    ...result,
    architecture: "stack",
    perService: { services: 1, needed: 1, unavailability, downtimePerYear, outagesPerYear },
    cost: { ...cost, total: sumAnnualCost(cost) },
  };
}
