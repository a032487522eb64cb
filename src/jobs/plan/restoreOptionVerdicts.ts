import { isObject } from "../../kernel/collections.js";
import type { ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import { combineVerdicts } from "../../objectives/verdict.js";
import { doubtOption } from "../../planner/advice/explanation/unusedPlanInputs.js";
import type { UncoveredDisruption } from "../../results/planEnvironmentSchemas.js";
import type { CandidateResult, PlanResult } from "../../results/planResultSchema.js";

/** Gives a verdict to each option of a cluster's plan that an earlier release stored. Anything else is returned as it is. */
export function restoreOptionVerdicts<Result>(result: Result): Result {
  if (!isObject(result) || !("pareto" in result)) return result;
  const plan = result as unknown as PlanResult;
  const { recommendation, comparison, notCovered } = plan;
  const restore = <Option extends object>(option: Option, verdict: ObjectiveVerdict): Option =>
    "verdict" in option ? option : doubtOption({ ...option, verdict }, plan);
  // A plan recommends a close call only if no option is sure to meet the targets.
  const ofFeasible = recommendation?.closeCall?.verdict ?? "met";
  const restoreCandidate = <Option extends CandidateResult>(one: Option): Option =>
    restore(one, one.feasible ? ofFeasible : one.unclear ? "undecided" : "missed");
  const restoreRow = <Row extends { readonly verdicts: Record<string, ObjectiveVerdict | null> }>(row: Row): Row =>
    restore(row, combineVerdicts(Object.values(row.verdicts).map((verdict) => verdict ?? "undecided")));
  // The design was chosen to meet every target, whatever the budget, and with a longer RTO if necessary.
  const restoreGap = (gap: UncoveredDisruption): UncoveredDisruption => {
    const judge = (name: string): ObjectiveVerdict | null =>
      name === "budget" ? null : name === "rto" && gap.extraCostPerYear === null ? "missed" : ofFeasible;
    const verdicts = Object.fromEntries(
      comparison?.targets.map(({ objective }) => [objective, judge(objective)]) ?? [],
    );
    return gap.design ? { ...gap, design: restoreRow({ verdicts, ...gap.design }) } : gap;
  };
  return {
    ...result,
    candidates: plan.candidates.map(restoreCandidate),
    options: plan.options.map(restoreCandidate),
    ...(comparison && { comparison: { ...comparison, rows: comparison.rows.map(restoreRow) } }),
    ...(notCovered && { notCovered: notCovered.map(restoreGap) }),
  };
}
