import { z } from "zod";
import { TIMELINE_CLUSTER_STATES, TIMELINE_NODE_STATES } from "../cluster/trace/timelineStates.js";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  possiblyInfiniteNumberSchema,
  quantilesSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { runResultSchema } from "./runResult.js";

const { assumptions, settingChanges, warnings } = runResultSchema.shape;

const threshold = z.object({
  expression: stringSchema,
  metric: z.enum(["ttd", "ttr", "ttrClients", "latency", "errorRate", "availability", "splitBrain", "dataLoss"]),
  value: possiblyInfiniteNumberSchema.describe("Seconds, or a share of one; null: it never came."),
  passed: z.boolean(),
});
const nodeStatus = z.object({ subject: stringSchema, detail: stringSchema });
/** Quantiles of a latency or time that may be infinite. */
const unboundedQuantiles = quantilesSchema.extend({ max: possiblyInfiniteNumberSchema });
const latency = z.object({
  mean: numberSchema,
  p5: numberSchema,
  p50: numberSchema,
  p95: numberSchema,
  p99: numberSchema,
});

const fault = z.object({
  at: numberSchema,
  kind: stringSchema,
  target: stringSchema.describe("The node or nodes it hit."),
  detectedAfter: numberSchema.nullable().describe("Null: never, or nothing was taken down."),
  recoveredAfter: numberSchema.nullable().describe("Null: never. 0: the service lost nothing."),
  clientsBackAfter: numberSchema
    .nullable()
    .exactOptional()
    .describe("Of a fault on a platform: when its clients are served again; null: never."),
});
const timelineEvent = z.object({ at: numberSchema, what: stringSchema, subject: stringSchema, detail: stringSchema });

/** The result of a fault-injection experiment on a cluster. */
const experimentSchema = z
  .object({
    formatVersion: z.literal("1.0"),
    scenario: stringSchema,
    experiment: z.object({
      architecture: stringSchema,
      nodes: numberSchema,
      understood: stringSchema,
      lasts: numberSchema.describe("Seconds."),
      background: z.boolean().describe("Nodes also fail by themselves."),
      faults: z.array(z.object({ at: numberSchema, kind: stringSchema, target: stringSchema, told: stringSchema })),
    }),
    seed: stringSchema,
    passed: z.boolean().describe("Every threshold holds, those of the steady state too."),
    steadyState: z.array(threshold),
    thresholds: z.array(threshold),
    faults: z.array(fault).describe("Of the first playing, as are status, timeline, lanes, phases and requests."),
    status: z.object({ before: z.array(nodeStatus), after: z.array(nodeStatus) }),
    timeline: z.array(timelineEvent),
    lanes: z
      .array(
        z.object({
          name: stringSchema,
          spans: z.array(
            z.object({
              from: numberSchema,
              to: numberSchema,
              state: z.enum([...TIMELINE_NODE_STATES, ...TIMELINE_CLUSTER_STATES]),
            }),
          ),
        }),
      )
      .describe("What each node, the network, the quorum and the writers were, from change to change."),
    phases: z.array(
      z.object({
        phase: z.enum(["before", "during", "after"]),
        from: numberSchema,
        to: numberSchema,
        errorRate: numberSchema,
        latency: latency.nullable(),
      }),
    ),
    requests: z
      .array(
        z.object({
          from: numberSchema,
          to: numberSchema,
          offered: numberSchema,
          served: numberSchema,
          failed: numberSchema,
          queued: numberSchema.describe("Requests that overload has left waiting, at the end."),
          latency: z.object({ mean: numberSchema, p99: numberSchema }).nullable(),
        }),
      )
      .describe("Requests a second over time; without a stated demand one stands for all."),
    errorRate: estimateSchema.describe("Share of requests that fail."),
    availability: estimateSchema.describe("Share of the time in which the service is not down."),
    latency: unboundedQuantiles.nullable().describe("Mean over the playings; null without a demand."),
    splitBrainSeconds: numberSchema,
    dataLossSeconds: numberSchema,
    timeToDetect: unboundedQuantiles.nullable(),
    timeToRecover: unboundedQuantiles.nullable(),
    notDetected: numberSchema,
    notRecovered: numberSchema,
    trials: z
      .object({
        count: numberSchema,
        ttd: unboundedQuantiles.nullable(),
        ttr: unboundedQuantiles.nullable(),
        errorRate: quantilesSchema,
        latencyMean: unboundedQuantiles.nullable(),
        latencyP99: unboundedQuantiles.nullable(),
      })
      .exactOptional()
      .describe("With several playings: how their figures are spread."),
    assumptions,
    notes: z.array(stringSchema),
    warnings: z
      .array(z.object({ code: stringSchema, text: stringSchema }))
      .exactOptional()
      .describe(
        "What to know before relying on the result, such as a fault that the platform's model does not cover. Absent if there is none.",
      ),
  })
  .describe("An experiment on a cluster. Times in seconds; those of a fault run from the fault. Shares of one.");

/** The result of many trials of one fault on a platform. */
const platformDrillSchema = z
  .object({
    formatVersion: z.literal("1.0"),
    scenario: stringSchema,
    platform: stringSchema,
    fault: stringSchema,
    lasts: numberSchema.nullable().describe("Seconds until a fault that passes ends; null: never."),
    absences: z
      .array(
        z.object({
          target: stringSchema,
          kind: stringSchema,
          at: numberSchema,
          lasts: numberSchema.nullable().describe("Null: for ever."),
        }),
      )
      .describe("Members that are away meanwhile."),
    settings: z
      .record(stringSchema, z.unknown())
      .describe("The platform's own as it works with them, complete: seconds and counts."),
    settingChanges,
    warnings: warnings.describe(
      "Given settings that have no effect on this fault, and assumed configuration that decides the result.",
    ),
    seed: stringSchema,
    passed: z.boolean().describe("Every threshold holds."),
    thresholds: z.array(threshold),
    typical: numberSchema.describe("The trial of median recovery, from 1: that of faults and timeline."),
    faults: z.array(fault),
    timeline: z.array(timelineEvent),
    timeToDetect: unboundedQuantiles.describe("What never came counts as infinitely late: null."),
    timeToRecover: unboundedQuantiles.describe("To the service serving again."),
    timeToClients: unboundedQuantiles.describe(
      "To its clients being served again, by the way that settings.clients says.",
    ),
    notDetected: numberSchema,
    notRecovered: numberSchema,
    serviceDown: unboundedQuantiles.describe("Seconds the service was down, over all trials."),
    unharmed: numberSchema.describe("Trials in which it never was."),
    failovers: numberSchema.describe(
      "Trials in which another node took it over; the others kept it where it was, or lost it.",
    ),
    riddenOut: numberSchema.describe("Trials in which the fault ended, and the node struck served on."),
    affected: stringSchema.nullable().describe("Who is without service; timeToClients says for how long."),
    oldLeader: stringSchema
      .nullable()
      .describe("What the node struck does when it is back too late; null: that never happened."),
    twoWriters: z
      .boolean()
      .nullable()
      .describe(
        "After a partition or a lost link: whether the old primary can still write after the failover. Null for other faults, and where the platform leaves it open.",
      ),
    reaction: stringSchema
      .nullable()
      .describe("Of a fault of the disk: what the software does with it, and who says so."),
    clientsNotBack: numberSchema,
    rto: z
      .object({ objective: numberSchema, at: z.enum(["clients", "server"]) })
      .nullable()
      .describe("The recovery time objective, in seconds, and which of the two times it is held against."),
    trials: z.object({
      count: numberSchema,
      ttd: unboundedQuantiles,
      ttr: unboundedQuantiles,
      ttrClients: unboundedQuantiles,
    }),
    histogram: z
      .array(z.object({ from: numberSchema, to: numberSchema, count: numberSchema }))
      .describe("Trials by time to recover."),
    assumptions,
    notes: z.array(stringSchema),
  })
  .describe("One fault on a platform. Times in seconds from the fault.");

/** The schema of the `--json` output of `hasim drill`: a cluster experiment or a platform drill. */
export const drillResultSchema = z.union([experimentSchema, platformDrillSchema]);

/** The result of `hasim drill` on a cluster. `hasim schema drill` documents each key. */
export interface ChaosExperimentResult extends InferReadonlySchemaType<typeof experimentSchema> {}
/** The result of `hasim drill` on a platform. */
export interface PlatformDrillResult extends InferReadonlySchemaType<typeof platformDrillSchema> {}
export interface DrillThresholdCheck extends InferReadonlySchemaType<typeof threshold> {}
/** The outcome of one injected fault. Times are in seconds since the fault. */
export interface InjectedFaultOutcome extends InferReadonlySchemaType<typeof fault> {}
export interface DrillTimelineEvent extends InferReadonlySchemaType<typeof timelineEvent> {}
/** The status of a node, or of a group of identical nodes. */
export interface NodeStatusEntry extends InferReadonlySchemaType<typeof nodeStatus> {}
/** The successive states of a node (or a group: "node-2 to node-5"), the network, the quorum or the writers. */
export type ComponentStateTimeline = ChaosExperimentResult["lanes"][number];
/** The request metrics before the first fault, from then until the last recovery, or afterward. */
export type DrillPhaseRequestMetrics = ChaosExperimentResult["phases"][number];
/** An interval in which requests are served at constant rates, given per second for the whole cluster. */
export type RequestOutcomeRateInterval = ChaosExperimentResult["requests"][number];
