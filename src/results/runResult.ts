import { z } from "zod";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  quantilesSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import {
  markovSensitivitySchema,
  solverProvenanceSchema,
  yearlyDowntimeDistributionSchema,
} from "../metrics/analysisAndProvenanceSchemas.js";
import { METRIC_SCHEMAS } from "../metrics/metricRegistry.js";
import { objectiveRowSchema, rpoResultSchema, rtoResultSchema } from "../objectives/objectiveResultSchemas.js";
import { modelVsHistorySchema } from "./outageHistoryFitResult.js";
import { productionDowntimeForecastSchema } from "./productionForecastSchema.js";
import { sloResultSchema } from "./sloResultSchema.js";

export type { DurationQuantiles, Estimate } from "../kernel/statistics/estimateArithmetic.js";
export type { MarkovSensitivityAnalysis, YearlyDowntimeDistribution } from "../metrics/analysisAndProvenanceSchemas.js";
export type { SolverMethod } from "../metrics/solverMetricsResult.js";

/** Settings that a platform adjusts instead of using them as given. */
const settingChanges = z
  .array(
    z.object({
      name: stringSchema.describe("Dotted: ring.token."),
      given: numberSchema.describe("Or its default; seconds or a plain number."),
      used: numberSchema,
      unit: z.enum(["s", ""]),
      why: stringSchema,
      source: stringSchema,
    }),
  )
  .describe("Settings that the platform does not use as they were given.");

const cost = z.object({
  infrastructure: numberSchema,
  outage: estimateSchema.nullable(),
  credits: estimateSchema.nullable().describe("What customers are paid back for it; null where nothing is promised."),
  total: estimateSchema.nullable(),
  total95: estimateSchema.nullable().describe("A year of which one in twenty is worse."),
  shortfall95: estimateSchema.nullable().describe("Mean of the worst twentieth of years."),
  perMinuteDown: numberSchema.nullable().describe("What a minute with all services down costs; null when nobody says."),
  laterPerMinute: z
    .array(z.object({ after: numberSchema, costs: numberSchema }))
    .describe("The same once an outage has lasted so many seconds, where it then costs more."),
  currency: stringSchema,
  lines: z.array(z.object({ what: stringSchema, perYear: numberSchema, source: stringSchema, grade: stringSchema })),
});

const layout = z.object({
  nodes: numberSchema,
  places: z
    .array(
      z.object({
        name: stringSchema,
        kind: stringSchema,
        first: numberSchema.describe("Its first node, from 1."),
        last: numberSchema.describe("Its last one; less where it has none."),
        within: stringSchema.nullable().describe("The place that it lies in."),
      }),
    )
    .describe("Failure domains and racks, those around others first."),
  links: z.array(z.object({ from: stringSchema, to: stringSchema, lines: numberSchema })),
});

const checkpointPoint = z.object({ every: numberSchema, kept: numberSchema });
const checkpoints = z
  .object({ asked: checkpointPoint.nullable(), best: checkpointPoint, curve: z.array(checkpointPoint) })
  .describe("By the seconds of work between checkpoints: the share of the running time that is kept as work.");

const { splitBrain, figures, ...leadingMetrics } = METRIC_SCHEMAS;
const { method, notes, warnings, ...solverInfo } = solverProvenanceSchema.shape;

/** The schema of the `--json` output of `hasim run` and `hasim solve`. Keys are printed in this order. */
export const runResultSchema = z
  .object({
    formatVersion: z.literal("1.0"),
    scenario: stringSchema,
    architecture: stringSchema,
    nodes: numberSchema,
    understood: stringSchema.describe("What was understood, in words."),
    seed: stringSchema,
    method,
    choice: z.object({
      asked: z.enum(["auto", "crude", "exact", "accelerated"]),
      why: stringSchema,
      fellBack: z.boolean().describe("True where it stands in for an accelerated run whose guards did not hold."),
      length: numberSchema
        .optional()
        .describe("Seconds that each replication was seen, where few could have been made as long as the mission."),
    }),
    ...solverInfo,
    ...leadingMetrics,
    rto: rtoResultSchema.nullable(),
    rpo: rpoResultSchema.nullable(),
    promise: z
      .object({ rto95: numberSchema.nullable(), rto99: numberSchema.nullable() })
      .describe("Seconds within which 95 % and 99 % of outages end."),
    objectives: z.array(objectiveRowSchema),
    warnings,
    splitBrain,
    figures,
    notes,
    assumptions: z.array(
      z.object({
        what: stringSchema,
        value: stringSchema,
        grade: z.enum(["measured", "vendor", "assumed"]),
        source: stringSchema,
      }),
    ),
    settingChanges,
    notModelled: stringListSchema,
    yearlyDowntime: yearlyDowntimeDistributionSchema
      .nullable()
      .describe("Downtime of a single year, averaged over the services."),
    insight: markovSensitivitySchema.nullable().describe("Of the solved chain; null where none was solved."),
    layout: layout.nullable().describe("Where the nodes stand; null where the scenario says nothing of it."),
    siteFailover: z
      .array(
        z.object({
          step: stringSchema,
          done: quantilesSchema.describe("Seconds from the loss, earlier steps included."),
        }),
      )
      .nullable()
      .describe(
        "When each step is done after the loss of the serving site; null where no site takes over from another.",
      ),
    checkpoints: checkpoints.nullable().describe("Of a job that saves its work."),
    inputUncertainty: z
      .object({ low: numberSchema, high: numberSchema })
      .nullable()
      .describe("Unavailability at the presets' low and high values."),
    defaultsThatMatter: z
      .array(
        z.object({
          what: stringSchema,
          value: stringSchema,
          worst: stringSchema.describe("The unfavourable end of its range."),
          factor: numberSchema.describe("Downtime of a service there over what it is now; more than 1."),
        }),
      )
      .describe("Defaults in use, by how far they move the downtime; most first."),
    cost,
    forecast: productionDowntimeForecastSchema.exactOptional().describe("Absent with environment: none."),
    slo: sloResultSchema.exactOptional(),
    history: modelVsHistorySchema.exactOptional(),
  })
  .describe("Times in seconds, rates per year of 8 766 h, shares of one.");

/** The result of `run` and `solve`, and each entry of `compare`. `hasim schema result` documents each key. */
export interface RunResult extends InferReadonlySchemaType<typeof runResultSchema> {}
export type ReportedAssumption = RunResult["assumptions"][number];
export interface CostResult extends InferReadonlySchemaType<typeof cost> {}
/** The placement of the nodes in failure domains, and the links between these. */
export interface ClusterLayout extends InferReadonlySchemaType<typeof layout> {}
export type LayoutFailureDomain = ClusterLayout["places"][number];
/** One step of a failover to another site, with its completion time. */
export type SiteFailoverStep = NonNullable<RunResult["siteFailover"]>[number];
export interface GoodputByCheckpointInterval extends InferReadonlySchemaType<typeof checkpoints> {}
export type DefaultAffectingDowntime = RunResult["defaultsThatMatter"][number];
