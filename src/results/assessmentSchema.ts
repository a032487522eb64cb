import { z } from "zod";
import type { Estimate } from "../kernel/statistics/estimateArithmetic.js";
import { exactEstimate, shiftEstimate, sumDependentEstimates } from "../kernel/statistics/estimateArithmetic.js";
import { type InferReadonlySchemaType, numberSchema, stringSchema } from "../kernel/statistics/estimateSchemas.js";
import type { ObjectiveVerdict } from "../objectives/objectiveResultSchemas.js";
import { objectiveRowSchema, verdictSchema } from "../objectives/objectiveResultSchemas.js";
import { HOSTING_ENVIRONMENT_NAMES } from "../scenario/environment/environmentSchema.js";
import { mapScopes, SCOPES } from "../scenario/environment/scope.js";

const scope = z.enum(SCOPES);
const byScope = <Value extends z.ZodType>(value: Value) => z.object(mapScopes(() => value));

const target = objectiveRowSchema.extend({
  service: stringSchema.exactOptional().describe("The service of a stack whose own target this is."),
  verdict: verdictSchema.describe("The verdict in the scope that decides."),
  verdicts: byScope(verdictSchema),
  clusterOnlyIn: z
    .array(scope)
    .exactOptional()
    .describe(
      "The wider scopes in which this RTO or RPO still counts only the cluster's failures (objectives.covers).",
    ),
});

/** The key `allowedDowntimePerYear`, which stands beside a downtime that is judged. */
export const allowedDowntimeField = numberSchema
  .exactOptional()
  .describe("What the availability target allows, in seconds.");

/** The schema of `assessment`, the answer that all commands give in the same form. */
export const assessmentSchema = z
  .object({
    scope: scope.describe(
      "The scope that decides the verdicts, the cost and the exit code. cluster is what the scenario describes. infrastructure adds the environment's racks, zones, regions, power, network and storage. production adds releases, config changes, overload and dependencies.",
    ),
    environment: z.enum(HOSTING_ENVIRONMENT_NAMES).describe("With none, the three scopes are equal."),
    downtimePerYear: byScope(numberSchema).describe(
      "Seconds per year, for one service of a cluster or end to end for a stack. 0 if no outage was observed.",
    ),
    intervals: byScope(z.object({ low: numberSchema, high: numberSchema })).describe(
      "The sampling error of downtimePerYear, without the uncertainty of the defaults. For a stack, plan, capacity and check give none; they estimate each cluster to about 10%.",
    ),
    allowedDowntimePerYear: allowedDowntimeField,
    causes: z
      .array(z.object({ cause: stringSchema, scope, downtimePerYear: numberSchema }))
      .describe("The causes from the environment and from changes, largest first, with the narrowest scope of each."),
    annualCost: numberSchema.describe("Infrastructure plus the priced losses in the scope that decides."),
    infrastructureCost: numberSchema.describe("The part of annualCost that is paid whether or not anything fails."),
    currency: stringSchema,
    targets: z.array(target),
  })
  .meta({ id: "Assessment", description: "Downtime and verdicts in each scope, and the annual cost." });

/** A system's downtime and the verdict on each target in each scope, with its annual cost. */
export interface Assessment extends InferReadonlySchemaType<typeof assessmentSchema> {}
export type AssessedTarget = Assessment["targets"][number];

/** The key `assessment` of a sizing. One from before 0.4.0 lacks it, and holds too little for a migration to derive it. */
export const sizingAssessmentField = assessmentSchema.exactOptional() as unknown as typeof assessmentSchema;

/** Returns the worst verdict on these targets in a scope; undefined if there are none. */
export const findWorstVerdict = (
  targets: readonly AssessedTarget[],
  of: Assessment["scope"],
): ObjectiveVerdict | undefined =>
  (["missed", "inconclusive", "met"] as const).find((worst) => targets.some(({ verdicts }) => verdicts[of] === worst));

/** Whether every target is met in the scope that decides. An inconclusive one is not. */
export const meetsTargets = ({ targets }: Assessment): boolean => targets.every(({ verdict }) => verdict === "met");

/** The parts of an annual cost. A loss is null or absent if it has no price. */
export interface AnnualCosts {
  readonly infrastructure: number;
  readonly outage: Estimate | null;
  readonly credits?: Estimate | null;
  readonly dataLoss?: number | null | undefined;
  readonly siteLoss?: number | null | undefined;
  readonly currency: string;
}

/** Adds up the infrastructure, downtime, SLA credits, lost data and the expected loss of a site. Returns null if none of the losses has a price. */
export function sumAnnualCost({
  infrastructure,
  outage,
  credits,
  dataLoss,
  siteLoss,
}: Omit<AnnualCosts, "currency">): Estimate | null {
  const losses = outage && credits ? sumDependentEstimates([outage, credits]) : (outage ?? credits);
  if (!losses && typeof dataLoss !== "number") return null;
  return shiftEstimate(losses ?? exactEstimate(0), infrastructure + (dataLoss ?? 0) + (siteLoss ?? 0));
}

/** The keys `scope` and `assessment` of a plan. */
export const planAssessmentFields = {
  scope: scope.describe("The scope in which the options are judged and priced."),
  assessment: assessmentSchema.nullable().describe("Of the recommendation. Null if there is none."),
};

/** Makes the targets that are met inconclusive, for a system of which a needed part is unknown. */
export function withoutMetTargets(assessment: Assessment): Assessment {
  const doubt = (verdict: ObjectiveVerdict): ObjectiveVerdict => (verdict === "met" ? "inconclusive" : verdict);
  const targets = assessment.targets.map((target) => ({
    ...target,
    verdict: doubt(target.verdict),
    verdicts: mapScopes((scope) => doubt(target.verdicts[scope])),
  }));
  return { ...assessment, targets };
}
