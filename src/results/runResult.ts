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
import { failureTableSchema } from "../objectives/failures/failureTable.js";
import { objectiveRowSchema, rpoResultSchema, rtoResultSchema } from "../objectives/objectiveResultSchemas.js";
import { downtimeTermsField, serverStepsField } from "./arithmeticSchemas.js";
import { assessmentSchema } from "./assessmentSchema.js";
import { assumptionSchema, defaultCountsField } from "./assumptionSchemas.js";
import { billLineSchema } from "./billLine.js";
import { dataThreatsSchema } from "./dataThreatSchemas.js";
import { disasterRecoverySchema, siteLossCostField } from "./disasterRecoverySchema.js";
import { gpuJobSchema } from "./gpuJobSchema.js";
import { modelVsHistorySchema } from "./outageHistoryFitResult.js";
import { productionDowntimeForecastSchema } from "./productionForecastSchema.js";
import { jobPurchaseField } from "./purchaseSchema.js";
import { serverFailureSchema } from "./serverFailureSchema.js";
import { sloResultSchema } from "./sloResultSchema.js";
import { whatMattersMostSchema } from "./whatMattersMostSchema.js";

export type { DurationQuantiles, Estimate } from "../kernel/statistics/estimateArithmetic.js";
export type { MarkovSensitivityAnalysis, YearlyDowntimeDistribution } from "../metrics/analysisAndProvenanceSchemas.js";

/** Settings that a platform adjusts instead of using them as given. */
const settingChanges = z
  .array(
    z.object({
      name: stringSchema.describe("The setting's dotted path, such as ring.token."),
      given: numberSchema.describe("The configured or default value, in seconds or as a plain number."),
      used: numberSchema,
      unit: z.enum(["s", ""]),
      why: stringSchema,
      source: stringSchema,
    }),
  )
  .describe("Settings whose effective value differs from the configured one.");

const cost = z.object({
  infrastructure: numberSchema,
  staff: numberSchema.exactOptional().describe("For a cluster, the part of infrastructure that is staff time."),
  outage: estimateSchema.nullable(),
  credits: estimateSchema
    .nullable()
    .describe("Annual SLA credits paid to customers. Null if no SLA credits are defined."),
  dataLoss: numberSchema
    .exactOptional()
    .describe("Expected annual cost of lost data. Present if data loss has a price."),
  isDataPriceAssumed: z
    .boolean()
    .exactOptional()
    .describe("True if lost writes are priced like downtime, because they have no price of their own."),
  siteLoss: siteLossCostField,
  yearsBetweenSiteLosses: numberSchema.exactOptional().describe("The assumed rate behind siteLoss."),
  total: estimateSchema.nullable(),
  total95: estimateSchema.nullable().describe("Total cost of a 1-in-20 bad year (p95)."),
  shortfall95: estimateSchema.nullable().describe("Mean cost of the worst 5% of years (expected shortfall)."),
  perMinuteDown: numberSchema
    .nullable()
    .describe("Cost per minute with all services down. Null if no downtime cost is given."),
  laterPerMinute: z
    .array(z.object({ after: numberSchema, costs: numberSchema }))
    .describe("Higher costs per minute that apply once an outage has lasted the given number of seconds."),
  currency: stringSchema,
  lines: z.array(
    billLineSchema.extend({
      isBought: z.boolean().describe("True if the price is paid once, and false if every year."),
      source: stringSchema,
      grade: stringSchema,
    }),
  ),
});

const layout = z.object({
  nodes: numberSchema,
  places: z
    .array(
      z.object({
        name: stringSchema,
        kind: stringSchema,
        first: numberSchema.describe("Number of its first node, starting at 1."),
        last: numberSchema.describe("Number of its last node. Less than first if it has no nodes."),
        within: stringSchema.nullable().describe("The enclosing failure domain, or null."),
      }),
    )
    .describe("Failure domains and racks, outermost first."),
  links: z.array(
    z.object({
      from: stringSchema,
      to: stringSchema,
      lines: numberSchema.describe("Number of parallel network paths."),
    }),
  ),
});

const checkpointPoint = z.object({ every: numberSchema, kept: numberSchema });
const checkpoints = z
  .object({ asked: checkpointPoint.nullable(), best: checkpointPoint, curve: z.array(checkpointPoint) })
  .describe(
    "Goodput (kept) by checkpoint interval in seconds (every). asked is the configured interval, and best is the optimal one.",
  );

const { splitBrain, figures, ...leadingMetrics } = METRIC_SCHEMAS;
const { solver, notes, warnings, ...solverInfo } = solverProvenanceSchema.shape;

/** The schema of the `--json` output of `hasim run` and `hasim solve`. Keys are printed in this order. */
export const runResultSchema = z
  .object({
    formatVersion: z.literal("1.0"),
    scenario: stringSchema,
    architecture: stringSchema,
    nodes: numberSchema,
    understood: stringSchema.describe("A plain-language summary of the input."),
    seed: stringSchema,
    solver,
    choice: z.object({
      asked: z
        .enum(["auto", "crude", "exact", "accelerated", "episodes"])
        .describe(
          "The requested method. crude is Monte Carlo, accelerated is rare-event sampling, exact is the Markov chain solver, and episodes is the solver that expands failure episodes.",
        ),
      why: stringSchema,
      fellBack: z
        .boolean()
        .describe("True if rare-event sampling failed its validity checks and another method was used instead."),
      length: numberSchema
        .optional()
        .describe("Length of each run in seconds. Present if the runs were shorter than the simulated period."),
    }),
    ...solverInfo,
    ...leadingMetrics,
    rto: rtoResultSchema.nullable(),
    rpo: rpoResultSchema.nullable(),
    failureTable: failureTableSchema,
    serverFailure: serverFailureSchema
      .exactOptional()
      .describe("From run, with an RTO for nodes: the time that compare and plan show too."),
    dataThreats: dataThreatsSchema.exactOptional(),
    downtimeTerms: downtimeTermsField,
    serverSteps: serverStepsField,
    promise: z
      .object({ rto95: numberSchema.nullable(), rto99: numberSchema.nullable() })
      .describe("The p95 and p99 outage duration, in seconds."),
    objectives: z.array(objectiveRowSchema),
    warnings,
    splitBrain,
    figures,
    notes,
    assumptions: z.array(assumptionSchema),
    defaultCounts: defaultCountsField,
    settingChanges,
    notModelled: stringListSchema.describe("Risks that the results do not include."),
    yearlyDowntime: yearlyDowntimeDistributionSchema
      .nullable()
      .describe("Downtime of a single year, averaged over the services."),
    insight: markovSensitivitySchema
      .nullable()
      .describe("Sensitivity analysis of the Markov chain. Null if no chain was solved."),
    layout: layout.nullable().describe("The placement of nodes in failure domains. Null if the scenario defines none."),
    disasterRecovery: disasterRecoverySchema
      .exactOptional()
      .describe("Present if the scenario has a recovery strategy, or its targets cover the loss of a place."),
    siteFailover: z
      .array(
        z.object({
          step: stringSchema,
          done: quantilesSchema.describe("Seconds from the loss of the site until this step completes."),
        }),
      )
      .nullable()
      .describe("The steps of a site failover and their completion times. Null if there is no standby site."),
    checkpoints: checkpoints
      .nullable()
      .describe("Checkpoint analysis of a training job. Null for other architectures."),
    gpuJob: gpuJobSchema.exactOptional().describe("The servers and spares of a training job. Absent without gpus."),
    purchase: jobPurchaseField,
    inputUncertainty: z
      .object({ low: numberSchema, high: numberSchema })
      .nullable()
      .describe("Unavailability at the presets' low and high values."),
    defaultsThatMatter: z
      .array(
        z.object({
          what: stringSchema,
          value: stringSchema,
          worst: stringSchema.describe("The pessimistic end of the default's range."),
          factor: numberSchema.describe(
            "How many times higher the downtime per service is at that value. Always above 1.",
          ),
        }),
      )
      .describe(
        "The defaults in use, ranked by their effect on downtime, largest first. One whose effect is not known to within 20% is left out.",
      ),
    downtimeRange: z
      .object({
        low: numberSchema,
        high: numberSchema,
        level: numberSchema.describe("The share of the results that lie between low and high."),
      })
      .exactOptional()
      .describe(
        "Seconds of downtime per service and year, in the scope that decides, if the defaults are drawn from their ranges, independently and on a log scale. Absent if they were not varied, make no difference, or could not all be measured.",
      ),
    whatMattersMost: whatMattersMostSchema.exactOptional(),
    cost,
    assessment: assessmentSchema,
    forecast: productionDowntimeForecastSchema
      .exactOptional()
      .describe("The production forecast. Absent with environment: none."),
    storageGroups: z
      .object({
        count: numberSchema,
        horizon: numberSchema.describe("The simulated period, in seconds."),
        each: z
          .object({ missionDataLoss: estimateSchema.nullable(), timeToDataLoss: estimateSchema.nullable() })
          .describe("The chance of data loss in the simulated period and the MTTDL of one group. Null if unknown."),
      })
      .exactOptional()
      .describe(
        "The storage groups. The data-loss metrics in figures cover all of them. Absent without storage.count.",
      ),
    slo: sloResultSchema.exactOptional(),
    history: modelVsHistorySchema.exactOptional(),
  })
  .describe(
    "The result of one scenario. Times are in seconds, rates are per year of 8,766 hours, and shares are fractions from 0 to 1.",
  );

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
