import { z } from "zod";
import { LOSS_CAUSES, type LossCause } from "../cluster/disruption/dataLoss.js";
import { DISRUPTION_CLASSES } from "../cluster/disruption/disruptionClass.js";
import { estimate, type Filled, number, quantiles, text } from "../kernel/statistics/schemas.js";

export const verdict = z.enum(["met", "missed", "undecided"]).meta({ id: "Verdict" });

/** An objective with its target, what was found, and the verdict. */
export const objectiveRow = z.object({ name: text, asked: text, got: text, verdict });

const keptAfter = estimate.describe("Share of the incidents that test the objective in which it is met.");
const fewObservations = z
  .object({
    count: number.describe("Number of measurements."),
    needed: number.nullable().describe("How many similar ones would settle the verdict; null if it is too close."),
  })
  .exactOptional()
  .describe("Present if the verdict is inconclusive because an empirical distribution has few values.");
const least = z
  .enum(DISRUPTION_CLASSES)
  .exactOptional()
  .describe("The class of disruption for which that share is the least; only where several were seen.");

const ofClass = {
  objective: number.describe("Seconds."),
  inModel: z.boolean().describe("False: nothing of that class can happen in the model, so that nothing is decided."),
  violationsPerYear: estimate,
  yearWithout: estimate.describe("Probability of a year without a violation."),
  kept: keptAfter,
  verdict,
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

const rtoOfClass = z.object({ ...ofClass, withinShare: estimate.nullable() });

export const rto = z.object({
  objective: number.nullable().describe("Seconds; null where it is stated by class."),
  from: z.enum(["disruption", "declaration"]),
  at: z
    .enum(["clients", "server"])
    .nullable()
    .describe(
      "When an outage on a platform is over: its clients are served again, or it serves again; null: no platform.",
    ),
  violationsPerYear: estimate,
  yearWithout: estimate.describe("Probability of a year without a violation."),
  withinShare: estimate
    .nullable()
    .describe("Share of outages within the objective; null when none was seen, or it is stated by class."),
  kept: keptAfter,
  least,
  verdict,
  fewObservations,
  byClass: byClass(rtoOfClass),
  outOfScope,
});

const losses = {
  lossPerIncident: quantiles
    .extend({ max: number.nullable().describe("Null where nothing may be left to recover from: all data.") })
    .nullable()
    .describe("Seconds of work; null means are those of all data."),
  causes: z
    .partialRecord(
      z.enum(LOSS_CAUSES),
      z.object({
        from: z.enum(["copy", "backup", "logs", "snapshot", "checkpoint", "nothing"]).describe("What is gone back to."),
        perYear: estimate,
        longest: number.nullable().describe("Seconds lost at worst; null: all data."),
        longestByItself: number.optional().describe("The same where no person promotes a copy older than maxLag."),
      }),
    )
    .describe("What loses data, and how much at worst."),
};

const rpoOfClass = z.object({ ...ofClass, ...losses });

export const rpo = z.object({
  objective: number.nullable().describe("Seconds; null where it is stated by class."),
  violationsPerYear: estimate,
  yearWithout: estimate.describe("Probability of a year without a violation."),
  ...losses,
  kept: keptAfter,
  least,
  verdict,
  fewObservations,
  byClass: byClass(rpoOfClass),
  outOfScope,
});

export type Verdict = z.output<typeof verdict>;
export interface RtoResult extends Filled<typeof rto> {}
export interface RpoResult extends Filled<typeof rpo> {}
/** The target and outcome of an RTO or RPO for one disruption class. */
export interface OfClass extends Filled<z.ZodObject<typeof ofClass>> {}
export interface RtoOfClass extends Filled<typeof rtoOfClass> {}
export interface RpoOfClass extends Filled<typeof rpoOfClass> {}
/** Explains a verdict that is inconclusive because an input rests on few measurements. */
export type FewObservations = NonNullable<OfClass["fewObservations"]>;
/** The distribution of data loss, in seconds. */
export type LossQuantiles = NonNullable<RpoResult["lossPerIncident"]>;
export type LossByCause = NonNullable<RpoResult["causes"][LossCause]>;

/** One row of an objectives table: the target (`asked`), the result (`got`) and the verdict. */
export interface Held extends Filled<typeof objectiveRow> {}
