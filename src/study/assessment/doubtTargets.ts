import { RECOVERY_OBJECTIVES } from "../../objectives/failures/failureRow.js";
import { doubtFailureTable } from "../../objectives/failures/failureTable.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { RunResult } from "../../results/runResult.js";
import { mapScopes } from "../../scenario/environment/scope.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { listDenyingDoubts, listDesignDoubts } from "./designDoubts.js";

export type JudgedResult = Pick<RunResult, "rto" | "objectives"> &
  Partial<Pick<RunResult, "rpo" | "assessment" | "failureTable">>;

const doubt = <Judged extends { readonly verdict: string | null }>(judged: Judged): Judged =>
  judged.verdict === "met" ? { ...judged, verdict: "inconclusive" } : judged;

const doubtWithClasses = <Judged extends NonNullable<RunResult["rto" | "rpo"]>>(judged: Judged): Judged => ({
  ...doubt(judged),
  ...(judged.byClass && {
    byClass: Object.fromEntries(Object.entries(judged.byClass).map(([name, own]) => [name, doubt(own)])),
  }),
});

/** Makes some of the met targets of an assessment inconclusive, in every scope. */
export function doubtAssessment(assessment: Assessment, isAffected: (target: string) => boolean): Assessment {
  const lower = <Verdict>(verdict: Verdict) => (verdict === "met" ? "inconclusive" : verdict);
  const targets = assessment.targets.map((target) =>
    isAffected(target.name)
      ? { ...target, verdict: lower(target.verdict), verdicts: mapScopes((scope) => lower(target.verdicts[scope])) }
      : target,
  );
  return { ...assessment, targets };
}

/** Makes some of the met targets of a cluster or a stack inconclusive, wherever its result has their verdicts. */
export function doubtTargets<Result extends JudgedResult>(
  result: Result,
  isAffected: (target: string) => boolean,
): Result {
  const { rto, rpo, objectives, assessment, failureTable } = result;
  return {
    ...result,
    ...(rto && isAffected("rto") && { rto: doubtWithClasses(rto) }),
    ...(rpo && isAffected("rpo") && { rpo: doubtWithClasses(rpo) }),
    ...(failureTable && { failureTable: doubtFailureTable(failureTable, RECOVERY_OBJECTIVES.filter(isAffected)) }),
    objectives: objectives.map((row) => (isAffected(row.name) ? doubt(row) : row)),
    ...(assessment && { assessment: doubtAssessment(assessment, isAffected) }),
  };
}

/**
 * Makes the met targets of a cluster or a stack inconclusive, if a doubt about one of its clusters denies them.
 * @param ofStack the targets of the stack that the clusters belong to.
 */
export function doubtDeniedTargets<Result extends JudgedResult>(
  clusters: readonly ScenarioWithDesign[],
  result: Result,
  ofStack: Scenario["objectives"][] = [],
): Result {
  const doubted = clusters
    .map((cluster) => ({ doubts: listDesignDoubts(cluster), asked: [cluster.scenario.objectives, ...ofStack] }))
    .filter(({ doubts }) => doubts.length > 0);
  if (doubted.length === 0) return result;
  return doubtTargets(result, (name) =>
    doubted.some(({ doubts, asked }) => asked.some((targets) => listDenyingDoubts(doubts, name, targets).length > 0)),
  );
}
