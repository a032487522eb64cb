import { LOST_PLACES, type LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { RECOVERY_OBJECTIVES, type RecoveryObjectiveName } from "../../objectives/failures/failureRow.js";
import { doubtFailureTable, type FailureTableRow } from "../../objectives/failures/failureTable.js";
import { includeSiteLossVerdicts } from "../../objectives/siteLoss/judgeSiteLoss.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { RunResult } from "../../results/runResult.js";
import { mapScopes } from "../../scenario/environment/scope.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { isPartDenied, listDenyingDoubts, listDesignDoubts } from "./designDoubts.js";

export type JudgedResult = Pick<RunResult, "rto" | "objectives"> &
  Partial<Pick<RunResult, "rpo" | "assessment" | "failureTable">>;

/** Whether a target is in doubt, for the loss of a place or, without one, for the other failures. */
type IsAffected = (target: string, lostPlace?: LostPlace) => boolean;

const doubt = <Judged extends { readonly verdict: string | null }>(judged: Judged): Judged =>
  judged.verdict === "met" ? { ...judged, verdict: "inconclusive" } : judged;

const doubtWithClasses = <Judged extends NonNullable<RunResult["rto" | "rpo"]>>(judged: Judged): Judged => ({
  ...doubt(judged),
  ...(judged.byClass && {
    byClass: Object.fromEntries(Object.entries(judged.byClass).map(([name, own]) => [name, doubt(own)])),
  }),
});

/** Makes some of the met targets of an assessment inconclusive, in every scope. */
export function doubtAssessment(assessment: Assessment, isAffected: IsAffected): Assessment {
  const lower = <Verdict>(verdict: Verdict) => (verdict === "met" ? "inconclusive" : verdict);
  const targets = assessment.targets.map((target) =>
    isAffected(target.name, target.lostPlace)
      ? { ...target, verdict: lower(target.verdict), verdicts: mapScopes((scope) => lower(target.verdicts[scope])) }
      : target,
  );
  return { ...assessment, targets };
}

/** Returns the place whose loss a row judges. The outages of a place have a rate, and its loss has none. */
const findLostPlace = ({ cause, perYear }: FailureTableRow): LostPlace | undefined =>
  LOST_PLACES.find((place) => place === cause && perYear === null);

/** Makes some of the met verdicts of a table of failures inconclusive. */
export const doubtFailures = <Row extends FailureTableRow>(table: readonly Row[], isAffected: IsAffected): Row[] =>
  table.flatMap((row) =>
    doubtFailureTable(
      [row],
      RECOVERY_OBJECTIVES.filter((name) => isAffected(name, findLostPlace(row))),
    ),
  );

/** Makes some of the met targets of a cluster or a stack inconclusive, wherever its result has their verdicts. */
export function doubtTargets<Result extends JudgedResult>(result: Result, isAffected: IsAffected): Result {
  const { rto, rpo, assessment, failureTable } = result;
  const objectives = result.objectives.map((row) => (isAffected(row.name, row.lostPlace) ? doubt(row) : row));
  const lowered = objectives.filter((row, i) => row !== result.objectives[i]);
  const doubtWhole = <Judged extends NonNullable<RunResult["rto" | "rpo"]>>(
    name: RecoveryObjectiveName,
    judged: Judged,
  ) => (isAffected(name) ? doubtWithClasses(judged) : includeSiteLossVerdicts(name, judged, lowered));
  return {
    ...result,
    ...(rto && { rto: doubtWhole("rto", rto) }),
    ...(rpo && { rpo: doubtWhole("rpo", rpo) }),
    ...(failureTable && { failureTable: doubtFailures(failureTable, isAffected) }),
    objectives,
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
  return doubtTargets(result, (name, lostPlace) =>
    doubted.some(({ doubts, asked }) =>
      asked.some((targets) =>
        // A stack judges a lost place and its other failures in one row.
        ofStack.length > 0
          ? listDenyingDoubts(doubts, name, targets).length > 0
          : isPartDenied(doubts, name, targets, lostPlace),
      ),
    ),
  );
}
