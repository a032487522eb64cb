import type { ObjectiveVerdict } from "../../../objectives/objectiveResultSchemas.js";
import { getObjectiveDefinition, type ObjectiveName } from "../../../objectives/registry.js";
import type { ComparedOption } from "../../../results/planResultSchema.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import { assessCandidate, type CandidateAssessment } from "../../judgment/assessCandidate.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { listStatedObjectives, withOnlyObjective } from "../../request/planRequirements.js";

/** A cluster that the search eliminated is evaluated for the comparison only up to this size, which is quick. */
export const MAX_NODES_TO_EVALUATE = 3;

/** Returns the verdict on each objective; null where it would take a long simulation that the plan did not need. */
export function judgeEachObjective(
  evaluator: CandidateEvaluator,
  assessment: CandidateAssessment,
  requirements: PlanRequirements,
): Pick<ComparedOption, "verdicts" | "missReasons"> {
  const judge = (objective: ObjectiveName, { misses, byObjective }: CandidateAssessment): ObjectiveVerdict | null => {
    const own = misses.filter((miss) => miss.objective === objective);
    if (own.length > 0) return own.every(({ unclear }) => unclear) ? "inconclusive" : "missed";
    if (getObjectiveDefinition(objective).basis === "purchase") return "met";
    const result = byObjective[objective];
    return result ? (result.verdict ?? result.rows()[0]?.verdict ?? "met") : null;
  };
  const { candidate } = assessment;
  const mayAssessAlone = candidate.nodes <= MAX_NODES_TO_EVALUATE || !assessment.metrics.fallback;
  const judged = listStatedObjectives(requirements).map((objective) => {
    const alone = { ...withOnlyObjective(requirements, objective), dataLossCost: undefined };
    const isOpen = mayAssessAlone && judge(objective, assessment) === null;
    const own = isOpen ? assessCandidate(evaluator, candidate, alone) : assessment;
    const miss = own.misses.find((one) => one.objective === objective && !one.unclear);
    return { objective, verdict: judge(objective, own), miss };
  });
  return {
    verdicts: Object.fromEntries(judged.map(({ objective, verdict }) => [objective, verdict])),
    missReasons: Object.fromEntries(judged.flatMap(({ objective, miss }) => (miss ? [[objective, miss.text]] : []))),
  };
}
