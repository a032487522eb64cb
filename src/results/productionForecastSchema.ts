import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";

const range = z
  .object({
    mean: numberSchema.describe("The long-run mean of a typical service of this design."),
    low: numberSchema,
    high: numberSchema,
  })
  .meta({ id: "ForecastRange", description: "90% of real services of this design should lie between low and high." });

const downtime = { downtimePerYear: range.describe("Seconds."), availability: range };

/** The schema of the production forecast in the results of `run`, `solve`, `compare` and `sweep`. */
export const productionDowntimeForecastSchema = z
  .object({
    environment: z.enum(["cloud", "datacenter", "server-room"]),
    isModeled: z
      .boolean()
      .describe("True if the scenario names the environment, so that all other figures and the verdicts include it."),
    covers: z.enum(["all", "cluster"]).describe("cluster: the RTO and the RPO are judged without the environment."),
    ...downtime,
    perService: z.object(downtime).describe("The same for one service, where a cluster hosts several."),
    clusterDowntimePerYear: numberSchema.describe(
      "Seconds of one service's downtime that do not come from the environment.",
    ),
    causes: z
      .array(
        z.object({
          cause: stringSchema.describe("cluster stands for all that the scenario describes itself."),
          downtimePerYear: numberSchema.describe("Seconds, of one service."),
          share: numberSchema,
        }),
      )
      .describe("Largest first."),
    atRisk: z
      .array(
        z.object({
          name: stringSchema,
          asked: stringSchema,
          expected: stringSchema.describe("What to expect in production."),
        }),
      )
      .describe("Objectives that the cluster meets and the forecast misses. They do not change the exit code."),
    assumptions: z
      .array(
        z.object({
          what: stringSchema,
          value: stringSchema,
          grade: z.enum(["measured", "vendor", "assumed"]),
          source: stringSchema,
        }),
      )
      .describe("Presets that only the forecast uses."),
  })
  .meta({ id: "Forecast", description: "What users should expect in production: the cluster and its environment." });

export interface ProductionDowntimeForecast extends InferReadonlySchemaType<typeof productionDowntimeForecastSchema> {}
