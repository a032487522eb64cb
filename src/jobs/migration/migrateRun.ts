import { YEAR } from "../../input/units/timeConstants.js";
import { mapValues, sumBy } from "../../kernel/collections.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import { sumAnnualCost } from "../../results/assessmentSchema.js";
import type { ClusterOrStackResult, ComparedStackResult } from "../../results/comparableResult.js";
import type { RunResult } from "../../results/runResult.js";
import type { DowntimeScope } from "../../scenario/environment/scope.js";
import { getScopeOfCause, isWithinScope, mapScopes } from "../../scenario/environment/scope.js";
import { migrateCostLines } from "./migrateBills.js";
import { addDefaultCounts, addSolver, fillIn } from "./storedKeys.js";

/** Migrates the result of a cluster or of a stack. It has had an assessment since 0.4.0. */
export function migrateRun(stored: ClusterOrStackResult): ClusterOrStackResult {
  const result = addSolver("services" in stored ? migrateStack(stored) : migrateCluster(stored));
  return {
    ...addDefaultCounts(fillIn(result, { longestInTenYears: null })),
    assessment: stored.assessment ?? restoreAssessment(stored),
  };
}

const migrateCluster = (stored: RunResult): RunResult => ({
  ...addApproximation(stored),
  cost: migrateCostLines(stored.cost),
});

const migrateStack = (stored: ComparedStackResult): ComparedStackResult => ({
  ...stored,
  services: mapValues(stored.services, (service) => ({
    ...addSolver(service),
    ...(service.cost && { cost: migrateCostLines(service.cost) }),
  })),
  ...(stored.pools && { pools: mapValues(stored.pools, (pool) => ({ ...pool, cost: migrateCostLines(pool.cost) })) }),
});

/** Before 0.6.0, only the notes of a cluster's result said which distributions were approximated, in these words. */
function addApproximation(result: RunResult): RunResult {
  const replaced = result.notes.filter((note) => note.startsWith("Approximation: "));
  if (replaced.length === 0) return result;
  const areExponential = replaced.every((note) => note.includes(" by exponential "));
  return fillIn(result, { approximation: { distributions: replaced.length, areExponential } });
}

/** Restores an assessment from a production forecast. Verdicts in scopes that the result did not judge are inconclusive. */
function restoreAssessment(result: ClusterOrStackResult): Assessment {
  const { forecast, objectives, cost } = result;
  const { mean, low, high } = ("perService" in result ? result.perService : result).downtimePerYear;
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
      const { verdict } = row;
      const service = "service" in row ? row.service : undefined;
      const isAtRisk = forecast?.atRisk.some((risk) => risk.name === row.name && risk.service === service) ?? false;
      const isKnown = (of: DowntimeScope): boolean =>
        !forecast || of === scope || (verdict === "met" ? !isAtRisk : isWithinScope(scope, of));
      return {
        ...row,
        verdicts: mapScopes((of) =>
          isKnown(of) ? verdict : isAtRisk && of === "production" ? "missed" : "inconclusive",
        ),
      };
    }),
  };
}
