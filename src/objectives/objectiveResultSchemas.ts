import { z } from "zod";
import { DATA_LOSS_CAUSES, type DataLossCause } from "../cluster/disruption/dataLossCauses.js";
import { DISRUPTION_CLASSES } from "../cluster/disruption/disruptionClass.js";
import { LOST_PLACES } from "../cluster/siteRecovery/recoveryStrategy.js";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  quantilesSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { statedPartitionSchema } from "./failures/statedPartition.js";
import { TARGET_KEYS } from "./rtoRpoTargets.js";

export const verdictSchema = z.enum(["met", "missed", "inconclusive"]).meta({ id: "Verdict" });

/** An objective with its target, the estimated value and the verdict. */
export const objectiveRowSchema = z.object({
  name: stringSchema,
  asked: stringSchema.describe("The target."),
  got: stringSchema.describe("The result."),
  limit: stringSchema.exactOptional().describe("The time limit in asked, if it has one."),
  share: stringSchema.exactOptional().describe("The required share in asked, if got is a share."),
  lostPlace: z.enum(LOST_PLACES).exactOptional().describe("The place whose loss this row judges."),
  verdict: verdictSchema,
});

const compliance = estimateSchema.describe("Share of the relevant incidents in which the target is met.");
const fewObservations = z
  .object({
    count: numberSchema.describe("Number of measurements."),
    needed: numberSchema
      .nullable()
      .describe(
        "Number of similar measurements needed for a conclusive verdict. Null if the result is too close to the target.",
      ),
  })
  .exactOptional()
  .describe("Present if the verdict is inconclusive because an empirical distribution has few values.");
const worstClass = z
  .enum(DISRUPTION_CLASSES)
  .exactOptional()
  .describe("The failure class with the lowest compliance. Present if several classes were observed.");

const decidedBy = z
  .object({
    cause: stringSchema,
    subject: stringSchema.exactOptional(),
    partition: statedPartitionSchema.exactOptional(),
  })
  .exactOptional()
  .describe("The row of failureTable that decides the verdict. Absent if the target covers no other.");

const classResult = {
  objective: numberSchema.describe("The target, in seconds."),
  inModel: z.boolean().describe("False if the model has no failures of this class, so the target cannot be evaluated."),
  violationsPerYear: estimateSchema,
  yearWithout: estimateSchema.describe("Probability of a year without a violation."),
  kept: compliance,
  verdict: verdictSchema,
  fewObservations,
  decidedBy,
};
const disruptionClass = z.enum(DISRUPTION_CLASSES);
const outOfScope = z
  .array(disruptionClass)
  .exactOptional()
  .describe("Failure classes without a target. Present if targets are set per class.");
const byClass = <Of extends z.ZodType>(of: Of) =>
  z
    .partialRecord(z.enum([...TARGET_KEYS, "default"]), of)
    .exactOptional()
    .describe("The result for each failure class that has a target. Present if targets are set per class.");

const rtoOfClass = z.object({ ...classResult, withinShare: estimateSchema.nullable() });

export const rtoResultSchema = z.object({
  objective: numberSchema.nullable().describe("The target, in seconds. Null if targets are set per class."),
  from: z.enum(["disruption", "declaration"]),
  at: z
    .enum(["clients", "server"])
    .nullable()
    .describe(
      "When an outage ends: when clients have recovered, or when the server is ready. Null without a platform.",
    ),
  violationsPerYear: estimateSchema,
  yearWithout: estimateSchema.describe("Probability of a year without a violation."),
  withinShare: estimateSchema
    .nullable()
    .describe(
      "Share of outages that end within the target. Null if none was observed, or if targets are set per class.",
    ),
  kept: compliance,
  least: worstClass,
  verdict: verdictSchema,
  fewObservations,
  decidedBy,
  lacks: z
    .enum(["copy", "restore"])
    .exactOptional()
    .describe(
      "Present if the loss of a disk, which the figures leave out, decides the verdict for nodes: the data has no other copy, or its restore is not modeled.",
    ),
  byClass: byClass(rtoOfClass),
  outOfScope,
});

const losses = {
  lossPerIncident: quantilesSchema
    .extend({ max: numberSchema.nullable().describe("Null if all data can be lost.") })
    .nullable()
    .describe("Data lost per incident, in seconds. A null mean stands for the loss of all data."),
  causes: z
    .partialRecord(
      z.enum(DATA_LOSS_CAUSES),
      z.object({
        from: z
          .enum(["copy", "backup", "logs", "snapshot", "checkpoint", "nothing", "disk"])
          .describe("The source from which data is recovered."),
        perYear: estimateSchema,
        longest: numberSchema.nullable().describe("Worst-case data loss, in seconds. Null if all data can be lost."),
        attempts: numberSchema
          .optional()
          .describe(
            "Present if a restore can fail: the attempts within which the share of incidents in the targets succeeds. longest is the worst case among those.",
          ),
        longestByItself: numberSchema
          .optional()
          .describe("Worst-case data loss in seconds, if no operator promotes a replica that lags more than maxLag."),
      }),
    )
    .describe("The causes of data loss, with the worst case of each."),
};

const rpoOfClass = z.object({ ...classResult, ...losses });

export const rpoResultSchema = z.object({
  objective: numberSchema.nullable().describe("The target, in seconds. Null if targets are set per class."),
  violationsPerYear: estimateSchema,
  yearWithout: estimateSchema.describe("Probability of a year without a violation."),
  ...losses,
  kept: compliance,
  least: worstClass,
  verdict: verdictSchema,
  fewObservations,
  decidedBy,
  byClass: byClass(rpoOfClass),
  outOfScope,
});

export type ObjectiveVerdict = z.output<typeof verdictSchema>;
export interface RtoResult extends InferReadonlySchemaType<typeof rtoResultSchema> {}
export interface RpoResult extends InferReadonlySchemaType<typeof rpoResultSchema> {}
/** The target and outcome of an RTO or RPO for one disruption class. */
export interface RtoRpoDisruptionResult extends InferReadonlySchemaType<z.ZodObject<typeof classResult>> {}
export interface RtoResultPerDisruption extends InferReadonlySchemaType<typeof rtoOfClass> {}
/** Explains a verdict that is inconclusive because an input rests on few measurements. */
export type SmallSampleCaveat = NonNullable<RtoRpoDisruptionResult["fewObservations"]>;
/** The distribution of data loss, in seconds. */
export type DataLossQuantiles = NonNullable<RpoResult["lossPerIncident"]>;
export type DataLossByCause = NonNullable<RpoResult["causes"][DataLossCause]>;

/** One row of an objectives table: the target (`asked`), the result (`got`) and the verdict. */
export interface ObjectiveRow extends InferReadonlySchemaType<typeof objectiveRowSchema> {}

/** The objectives that a stack can have. */
export const STACK_OBJECTIVE_NAMES = ["availability", "rto", "rpo", "degraded"] as const;
