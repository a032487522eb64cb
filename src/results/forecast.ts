import { z } from "zod";
import { type Filled, number, text } from "../kernel/statistics/schemas.js";

const range = z
  .object({
    mean: number.describe("The long-run mean of a typical service of this design."),
    low: number,
    high: number,
  })
  .meta({ id: "ForecastRange", description: "90% of real services of this design should lie between low and high." });

const downtime = { downtimePerYear: range.describe("Seconds."), availability: range };

/** The schema of the production forecast in the results of `run`, `solve`, `compare` and `sweep`. */
export const forecast = z
  .object({
    environment: z.enum(["cloud", "datacenter", "server-room"]),
    isModeled: z
      .boolean()
      .describe("True if the scenario names the environment, so that all other figures and the verdicts include it."),
    covers: z.enum(["all", "cluster"]).describe("cluster: the RTO and the RPO are judged without the environment."),
    ...downtime,
    perService: z.object(downtime).describe("The same for one service, where a cluster hosts several."),
    clusterDowntimePerYear: number.describe("Seconds of one service's downtime that do not come from the environment."),
    causes: z
      .array(
        z.object({
          cause: text.describe("cluster stands for all that the scenario describes itself."),
          downtimePerYear: number.describe("Seconds, of one service."),
          share: number,
        }),
      )
      .describe("Largest first."),
    atRisk: z
      .array(z.object({ name: text, asked: text, expected: text.describe("What to expect in production.") }))
      .describe("Objectives that the cluster meets and the forecast misses. They do not change the exit code."),
    assumptions: z
      .array(z.object({ what: text, value: text, grade: z.enum(["measured", "vendor", "assumed"]), source: text }))
      .describe("Presets that only the forecast uses."),
  })
  .meta({ id: "Forecast", description: "What users should expect in production: the cluster and its environment." });

export interface Forecast extends Filled<typeof forecast> {}
