import { z } from "zod";
import { DATA_LOSS_CAUSES, type DataLossCause } from "../cluster/disruption/dataLossCauses.js";
import { DISRUPTION_CLASSES } from "../cluster/disruption/disruptionClass.js";
import {
  estimateSchema,
  type InferReadonlySchemaType,
  numberSchema,
  quantilesSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";

export const verdictSchema = z.enum(["met", "missed", "undecided"]).meta({ id: "Verdict" });

/** An objective with its target, the estimated value and the verdict. */
export const objectiveRowSchema = z.object({
  name: stringSchema,
  asked: stringSchema,
  got: stringSchema,
  verdict: verdictSchema,
});

const compliance = estimateSchema.describe("Share of the incidents that test the objective in which it is met.");
const fewObservations = z
  .object({
    count: numberSchema.describe("Number of measurements."),
    needed: numberSchema
      .nullable()
      .describe("How many similar ones would settle the verdict; null if it is too close."),
  })
  .exactOptional()
  .describe("Present if the verdict is inconclusive because an empirical distribution has few values.");
const worstClass = z
  .enum(DISRUPTION_CLASSES)
  .exactOptional()
  .describe("The class of disruption for which that share is the least; only where several were seen.");

const classResult = {
  objective: numberSchema.describe("Seconds."),
  inModel: z.boolean().describe("False: nothing of that class can happen in the model, so that nothing is decided."),
  violationsPerYear: estimateSchema,
  yearWithout: estimateSchema.describe("Probability of a year without a violation."),
  kept: compliance,
  verdict: verdictSchema,
  fewObservations,
};
const disruptionClass = z.enum(DISRUPTION_CLASSES);
const outOfScope = z
  .array(disruptionClass)
  .exactOptional()
  .describe("Classes of disruption without an objective; only where it is stated by class.");
const byClass = <Of extends z.ZodType>(of: Of) =>
  z
    .partialRecord(disruptionClass, of)
    .exactOptional()
    .describe("Each class of disruption that has an objective; only where it is stated by class.");

const rtoOfClass = z.object({ ...classResult, withinShare: estimateSchema.nullable() });

export const rtoResultSchema = z.object({
  objective: numberSchema.nullable().describe("Seconds; null where it is stated by class."),
  from: z.enum(["disruption", "declaration"]),
  at: z
    .enum(["clients", "server"])
    .nullable()
    .describe(
      "When an outage on a platform is over: its clients are served again, or it serves again; null: no platform.",
    ),
  violationsPerYear: estimateSchema,
  yearWithout: estimateSchema.describe("Probability of a year without a violation."),
  withinShare: estimateSchema
    .nullable()
    .describe("Share of outages within the objective; null when none was seen, or it is stated by class."),
  kept: compliance,
  least: worstClass,
  verdict: verdictSchema,
  fewObservations,
  byClass: byClass(rtoOfClass),
  outOfScope,
});

const losses = {
  lossPerIncident: quantilesSchema
    .extend({ max: numberSchema.nullable().describe("Null where nothing may be left to recover from: all data.") })
    .nullable()
    .describe("Seconds of work; null means are those of all data."),
  causes: z
    .partialRecord(
      z.enum(DATA_LOSS_CAUSES),
      z.object({
        from: z.enum(["copy", "backup", "logs", "snapshot", "checkpoint", "nothing"]).describe("What is gone back to."),
        perYear: estimateSchema,
        longest: numberSchema.nullable().describe("Seconds lost at worst; null: all data."),
        longestByItself: numberSchema
          .optional()
          .describe("The same where no person promotes a copy older than maxLag."),
      }),
    )
    .describe("What loses data, and how much at worst."),
};

const rpoOfClass = z.object({ ...classResult, ...losses });

export const rpoResultSchema = z.object({
  objective: numberSchema.nullable().describe("Seconds; null where it is stated by class."),
  violationsPerYear: estimateSchema,
  yearWithout: estimateSchema.describe("Probability of a year without a violation."),
  ...losses,
  kept: compliance,
  least: worstClass,
  verdict: verdictSchema,
  fewObservations,
  byClass: byClass(rpoOfClass),
  outOfScope,
});

export type ObjectiveVerdict = z.output<typeof verdictSchema>;
export interface RtoResult extends InferReadonlySchemaType<typeof rtoResultSchema> {}
export interface RpoResult extends InferReadonlySchemaType<typeof rpoResultSchema> {}
/** The target and outcome of an RTO or RPO for one disruption class. */
export interface RtoRpoDisruptionResult extends InferReadonlySchemaType<z.ZodObject<typeof classResult>> {}
export interface RtoResultPerDisruption extends InferReadonlySchemaType<typeof rtoOfClass> {}
export interface RpoResultPerDisruption extends InferReadonlySchemaType<typeof rpoOfClass> {}
/** Explains a verdict that is inconclusive because an input rests on few measurements. */
export type SmallSampleCaveat = NonNullable<RtoRpoDisruptionResult["fewObservations"]>;
/** The distribution of data loss, in seconds. */
export type DataLossQuantiles = NonNullable<RpoResult["lossPerIncident"]>;
export type DataLossByCause = NonNullable<RpoResult["causes"][DataLossCause]>;

/** One row of an objectives table: the target (`asked`), the result (`got`) and the verdict. */
export interface ObjectiveRow extends InferReadonlySchemaType<typeof objectiveRowSchema> {}
