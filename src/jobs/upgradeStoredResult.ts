import { YEAR } from "../input/units/timeConstants.js";
import { isObject, sumBy } from "../kernel/collections.js";
import { judgeHeadroom } from "../planner/sizing/capacity/judgeHeadroom.js";
import type { Assessment } from "../results/assessmentSchema.js";
import { sumAnnualCost, toTargetVerdict } from "../results/assessmentSchema.js";
import type { CapacityPlanResult } from "../results/capacityResultSchema.js";
import type { StackComparisonResult } from "../results/comparisonResultSchema.js";
import type { PlanResult } from "../results/planResultSchema.js";
import type { RunResult } from "../results/runResult.js";
import type { StackResult } from "../results/serviceStackResult.js";
import type { StackPlanResult } from "../results/stackPlanResultSchema.js";
import type { DowntimeScope } from "../scenario/environment/scope.js";
import { getScopeOfCause, isWithinScope, mapScopes } from "../scenario/environment/scope.js";
import { withRecommendation } from "../study/compare/recommendDesign.js";
import { restoreOptionVerdicts } from "./plan/restoreOptionVerdicts.js";

type Stored<Result> = Omit<Result, "assessment"> & { readonly assessment?: Assessment };

/**
 * Gives a result that an earlier release stored the keys that charts and reports now read. A comparison and a sweep
 * are upgraded result by result. Anything else is returned as it is.
 */
export function upgradeStoredResult<Result>(stored: Result): Result {
  const result = restoreHeadroom(restoreOptionVerdicts(restoreApproximation(stored)));
  if (!isObject(result) || "assessment" in result) return result;
  if ("results" in result && Array.isArray(result.results)) {
    const upgraded = { ...result, results: result.results.map(upgradeStoredResult) };
    const lacksChoice = "purchases" in result && !("recommended" in result);
    return lacksChoice ? (withRecommendation(upgraded as unknown as StackComparisonResult) as Result) : upgraded;
  }
  if ("points" in result && Array.isArray(result.points))
    return {
      ...result,
      points: result.points.map((point) => ({ ...point, result: upgradeStoredResult(point.result) })),
    };
  if ("recommendation" in result) {
    const { environment, notCountedPerYear } = result as Partial<PlanResult & StackPlanResult>;
    return {
      ...result,
      scope: environment?.isIncluded || notCountedPerYear === 0 ? "production" : "cluster",
      assessment: null,
    };
  }
  return "objectives" in result && "cost" in result
    ? { ...result, assessment: restoreAssessment(result as unknown as Stored<RunResult | StackResult>) }
    : result;
}

/** Before 0.8.0, the sizes for a load did not say which of them lack headroom. */
const restoreHeadroom = <Result>(result: Result): Result =>
  isObject(result) && "spread" in result ? (judgeHeadroom(result as unknown as CapacityPlanResult) as Result) : result;

/** Before 0.6.0, only the notes of a cluster's result said which distributions were approximated, in these words. */
function restoreApproximation<Result>(result: Result): Result {
  if (!isObject(result) || !("perService" in result) || "approximation" in result) return result;
  const { notes = [] } = result as Partial<RunResult>;
  const replaced = notes.filter((note) => note.startsWith("Approximation: "));
  if (replaced.length === 0) return result;
  const areExponential = replaced.every((note) => note.includes(" by exponential "));
  return { ...result, approximation: { distributions: replaced.length, areExponential } };
}

/** Restores an assessment from a production forecast. Verdicts in scopes that the result did not judge are inconclusive. */
function restoreAssessment(result: Stored<RunResult | StackResult>): Assessment {
  const { forecast, objectives, cost } = result;
  const { mean, low, high } = ("perService" in result ? (result as RunResult).perService : result).downtimePerYear;
  const scope = forecast?.isModeled ? "production" : "cluster";
  const causes = (forecast?.causes ?? [])
    .filter(({ cause }) => cause !== "cluster")
    .map(({ cause, downtimePerYear }) => ({ cause, scope: getScopeOfCause(cause), downtimePerYear }));
  const downtimePerYear = mapScopes((of) => {
    if (!forecast || of === scope) return mean ?? 0;
    const added = causes.filter((cause) => isWithinScope(cause.scope, of));
    return forecast.clusterDowntimePerYear + sumBy(added, (cause) => cause.downtimePerYear);
  });
  return {
    scope,
    environment: forecast?.environment ?? "none",
    downtimePerYear,
    intervals: mapScopes((of) =>
      !forecast || of === scope
        ? { low, high: Math.min(YEAR, high ?? YEAR) }
        : { low: downtimePerYear[of], high: downtimePerYear[of] },
    ),
    causes,
    annualCost: sumAnnualCost(cost)?.mean ?? cost.infrastructure,
    infrastructureCost: cost.infrastructure,
    currency: cost.currency,
    targets: objectives.map((row) => {
      const verdict = toTargetVerdict(row.verdict);
      const service = "service" in row ? row.service : undefined;
      const isAtRisk = forecast?.atRisk.some((risk) => risk.name === row.name && risk.service === service) ?? false;
      const isKnown = (of: DowntimeScope): boolean =>
        !forecast || of === scope || (verdict === "met" ? !isAtRisk : isWithinScope(scope, of));
      return {
        ...row,
        verdict,
        verdicts: mapScopes((of) =>
          isKnown(of) ? verdict : isAtRisk && of === "production" ? "missed" : "inconclusive",
        ),
      };
    }),
  };
}
