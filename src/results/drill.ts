import { z } from "zod";
import { NODE_STATES, WHOLE_STATES } from "../cluster/trace/lanes.js";
import { endless, estimate, type Filled, number, quantiles, text } from "../kernel/statistics/schemas.js";
import { resultSchema } from "./result.js";

const { assumptions, settingChanges, warnings } = resultSchema.shape;

const threshold = z.object({
  expression: text,
  metric: z.enum(["ttd", "ttr", "ttrClients", "latency", "errorRate", "availability", "splitBrain", "dataLoss"]),
  value: endless.describe("Seconds, or a share of one; null: it never came."),
  passed: z.boolean(),
});
const standing = z.object({ subject: text, detail: text });
/** Quantiles of a latency or time that may be infinite. */
const spread = quantiles.extend({ max: endless });
const latency = z.object({ mean: number, p5: number, p50: number, p95: number, p99: number });

const fault = z.object({
  at: number,
  kind: text,
  target: text.describe("The node or nodes it hit."),
  detectedAfter: number.nullable().describe("Null: never, or nothing was taken down."),
  recoveredAfter: number.nullable().describe("Null: never. 0: the service lost nothing."),
  clientsBackAfter: number
    .nullable()
    .exactOptional()
    .describe("Of a fault on a platform: when its clients are served again; null: never."),
});
const happening = z.object({ at: number, what: text, subject: text, detail: text });

/** The result of a fault-injection experiment on a cluster. */
const experimentSchema = z
  .object({
    formatVersion: z.literal("1.0"),
    scenario: text,
    experiment: z.object({
      architecture: text,
      nodes: number,
      understood: text,
      lasts: number.describe("Seconds."),
      background: z.boolean().describe("Nodes also fail by themselves."),
      faults: z.array(z.object({ at: number, kind: text, target: text, told: text })),
    }),
    seed: text,
    passed: z.boolean().describe("Every threshold holds, those of the steady state too."),
    steadyState: z.array(threshold),
    thresholds: z.array(threshold),
    faults: z.array(fault).describe("Of the first playing, as are status, timeline, lanes, phases and requests."),
    status: z.object({ before: z.array(standing), after: z.array(standing) }),
    timeline: z.array(happening),
    lanes: z
      .array(
        z.object({
          name: text,
          spans: z.array(z.object({ from: number, to: number, state: z.enum([...NODE_STATES, ...WHOLE_STATES]) })),
        }),
      )
      .describe("What each node, the network, the quorum and the writers were, from change to change."),
    phases: z.array(
      z.object({
        phase: z.enum(["before", "during", "after"]),
        from: number,
        to: number,
        errorRate: number,
        latency: latency.nullable(),
      }),
    ),
    requests: z
      .array(
        z.object({
          from: number,
          to: number,
          offered: number,
          served: number,
          failed: number,
          queued: number.describe("Requests that overload has left waiting, at the end."),
          latency: z.object({ mean: number, p99: number }).nullable(),
        }),
      )
      .describe("Requests a second over time; without a stated demand one stands for all."),
    errorRate: estimate.describe("Share of requests that fail."),
    availability: estimate.describe("Share of the time in which the service is not down."),
    latency: spread.nullable().describe("Mean over the playings; null without a demand."),
    splitBrainSeconds: number,
    dataLossSeconds: number,
    timeToDetect: spread.nullable(),
    timeToRecover: spread.nullable(),
    notDetected: number,
    notRecovered: number,
    trials: z
      .object({
        count: number,
        ttd: spread.nullable(),
        ttr: spread.nullable(),
        errorRate: quantiles,
        latencyMean: spread.nullable(),
        latencyP99: spread.nullable(),
      })
      .exactOptional()
      .describe("With several playings: how their figures are spread."),
    assumptions,
    notes: z.array(text),
    warnings: z
      .array(z.object({ code: text, text }))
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
    scenario: text,
    platform: text,
    fault: text,
    lasts: number.nullable().describe("Seconds until a fault that passes ends; null: never."),
    absences: z
      .array(z.object({ target: text, kind: text, at: number, lasts: number.nullable().describe("Null: for ever.") }))
      .describe("Members that are away meanwhile."),
    settings: z
      .record(text, z.unknown())
      .describe("The platform's own as it works with them, complete: seconds and counts."),
    settingChanges,
    warnings: warnings.describe(
      "Given settings that have no effect on this fault, and assumed configuration that decides the result.",
    ),
    seed: text,
    passed: z.boolean().describe("Every threshold holds."),
    thresholds: z.array(threshold),
    typical: number.describe("The trial of median recovery, from 1: that of faults and timeline."),
    faults: z.array(fault),
    timeline: z.array(happening),
    timeToDetect: spread.describe("What never came counts as infinitely late: null."),
    timeToRecover: spread.describe("To the service serving again."),
    timeToClients: spread.describe("To its clients being served again, by the way that settings.clients says."),
    notDetected: number,
    notRecovered: number,
    serviceDown: spread.describe("Seconds the service was down, over all trials."),
    unharmed: number.describe("Trials in which it never was."),
    failovers: number.describe(
      "Trials in which another node took it over; the others kept it where it was, or lost it.",
    ),
    riddenOut: number.describe("Trials in which the fault ended, and the node struck served on."),
    affected: text.nullable().describe("Who is without service; timeToClients says for how long."),
    oldLeader: text
      .nullable()
      .describe("What the node struck does when it is back too late; null: that never happened."),
    twoWriters: z
      .boolean()
      .nullable()
      .describe(
        "After a partition or a lost link: whether the old primary can still write after the failover. Null for other faults, and where the platform leaves it open.",
      ),
    reaction: text.nullable().describe("Of a fault of the disk: what the software does with it, and who says so."),
    clientsNotBack: number,
    rto: z
      .object({ objective: number, at: z.enum(["clients", "server"]) })
      .nullable()
      .describe("The recovery time objective, in seconds, and which of the two times it is held against."),
    trials: z.object({ count: number, ttd: spread, ttr: spread, ttrClients: spread }),
    histogram: z.array(z.object({ from: number, to: number, count: number })).describe("Trials by time to recover."),
    assumptions,
    notes: z.array(text),
  })
  .describe("One fault on a platform. Times in seconds from the fault.");

/** The schema of the `--json` output of `hasim drill`: a cluster experiment or a platform drill. */
export const drillSchema = z.union([experimentSchema, platformDrillSchema]);

/** The result of `hasim drill` on a cluster. `hasim schema drill` documents each key. */
export interface ExperimentResult extends Filled<typeof experimentSchema> {}
/** The result of `hasim drill` on a platform. */
export interface DrillResult extends Filled<typeof platformDrillSchema> {}
export interface ThresholdResult extends Filled<typeof threshold> {}
/** The outcome of one injected fault. Times are in seconds since the fault. */
export interface FaultResult extends Filled<typeof fault> {}
export interface Happening extends Filled<typeof happening> {}
/** The status of a node, or of a group of identical nodes. */
export interface Standing extends Filled<typeof standing> {}
/** The successive states of a node (or a group: "node-2 to node-5"), the network, the quorum or the writers. */
export type Lane = ExperimentResult["lanes"][number];
/** The request metrics before the first fault, from then until the last recovery, or afterward. */
export type Phase = ExperimentResult["phases"][number];
/** An interval in which requests are served at constant rates, given per second for the whole cluster. */
export type RequestsSpan = ExperimentResult["requests"][number];
