import { z } from "zod";
import {
  type InferReadonlySchemaType,
  numberSchema,
  possiblyInfiniteNumberSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { verdictSchema } from "../objectives/objectiveResultSchemas.js";

const comparison = z.object({
  metric: z.enum(["errorRate", "errorsStopAfter", "latencyMean", "latencyP99"]),
  measured: possiblyInfiniteNumberSchema.describe(
    "In seconds or as a fraction. errorsStopAfter counts from the end of the faults, and is null if they never stop.",
  ),
  predicted: z
    .object({
      low: possiblyInfiniteNumberSchema,
      median: possiblyInfiniteNumberSchema,
      high: possiblyInfiniteNumberSchema,
      containsMeasurement: z.boolean(),
    })
    .nullable()
    .describe("The range of 95% of single trials, not the confidence interval of their mean. Null if not simulated."),
});

const band = z.object({ low: numberSchema, median: numberSchema, high: numberSchema });

export const measuredDrillSchema = z
  .object({
    file: stringSchema,
    format: z.enum(["k6", "vegeta", "table"]),
    requests: numberSchema.describe("Number of requests in the log that were sent during the experiment."),
    alignment: z.object({
      by: z.enum(["start", "fault"]).describe("Whether the log starts with the experiment, or --fault-at was given."),
      faultOffset: numberSchema.describe("Seconds from the start of the log to the first fault."),
    }),
    predictedVerdict: verdictSchema.describe("The verdict of the simulation alone."),
    comparisons: z.array(comparison),
    timeline: z.array(
      z.object({
        from: numberSchema,
        to: numberSchema,
        errorRate: numberSchema,
        latencyMean: numberSchema.nullable().describe("Of the requests that succeeded."),
      }),
    ),
    predictedTimeline: z
      .array(z.object({ from: numberSchema, to: numberSchema, errorRate: band, latencyMean: band.nullable() }))
      .describe("For periods as long as those of timeline, the median of the trials and the range of 95% of them."),
    notes: z.array(stringSchema),
  })
  .describe(
    "Only with --measured: a real drill's request log, compared with the simulation. passed, verdict, steadyState and thresholds are then those of the log, and all other keys describe the simulation.",
  );

/** A real drill's request log, compared with the simulation. */
export interface MeasuredDrill extends InferReadonlySchemaType<typeof measuredDrillSchema> {}
/** A measured value, and the range that the simulation predicts for it. */
export type MeasuredComparison = MeasuredDrill["comparisons"][number];
