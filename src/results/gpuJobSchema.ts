import { z } from "zod";
import { type InferReadonlySchemaType, numberSchema } from "../kernel/statistics/estimateSchemas.js";

const usefulTimeSchema = z.object({
  usefulShare: numberSchema.nullable().exactOptional().describe("The share of time spent on work that is kept."),
  costPerUsefulGpuHour: numberSchema
    .nullable()
    .exactOptional()
    .describe(
      "The infrastructure cost, spares included, of one such hour of one GPU. Null if the job hardly advances.",
    ),
});

/** What a job makes of its GPUs. */
export interface UsefulGpuTime extends InferReadonlySchemaType<typeof usefulTimeSchema> {}

const inputsSchema = z
  .object({
    serverPrice: numberSchema.nullable().describe("The price of one server. Null if the servers are rented."),
    serverMtbf: numberSchema
      .nullable()
      .describe("Mean seconds between the failures of one server. Null if it has none."),
    repairEvery: numberSchema
      .nullable()
      .describe("The same for only the failure mode that keeps servers in repair for the most time."),
    repairTime: numberSchema.nullable().describe("The mean seconds of a repair in that mode."),
    checkpointPause: numberSchema.describe("Seconds for which each checkpoint pauses the job."),
    restartTime: numberSchema.describe("Mean seconds to resume from a checkpoint."),
  })
  .describe("The stated and the default values on which the spares and the useful time depend.");

/** What the spares and the useful time of a job depend on. */
export interface GpuJobInputs extends InferReadonlySchemaType<typeof inputsSchema> {}

export const gpuJobSchema = z.object({
  gpus: numberSchema,
  gpusPerServer: numberSchema,
  servers: numberSchema.describe("The servers that the job runs on, without spares."),
  spares: numberSchema.describe("The spare servers that the result was computed with."),
  waitingShare: numberSchema.describe(
    "The share of time in which more servers are broken than there are spares, from the machine repair model.",
  ),
  recommended: z
    .object({ spares: numberSchema, waitingShare: numberSchema })
    .describe("The number of spares that gives the most training time per server, spares included."),
  hasBadWeeks: z.boolean().exactOptional().describe("True if faults cluster in time, as those of the preset gpu do."),
  inputs: inputsSchema.exactOptional(),
  ...usefulTimeSchema.shape,
});

export const gpuJobOptionSchema = gpuJobSchema.omit({ recommended: true });

/** A job with one of the numbers of spares that are compared. */
export interface GpuJobOption extends InferReadonlySchemaType<typeof gpuJobOptionSchema> {}

/** The servers of a training job, and the spares that it needs. */
export interface GpuJob extends InferReadonlySchemaType<typeof gpuJobSchema> {}
