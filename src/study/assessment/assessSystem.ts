import { YEAR } from "../../input/units/timeConstants.js";
import { scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { describeAllowedDowntime } from "../../objectives/availability.js";
import type { AssessedTarget, Assessment } from "../../results/assessmentSchema.js";
import { sumAnnualCost } from "../../results/assessmentSchema.js";
import type { HostingEnvironment } from "../../scenario/environment/hostingEnvironment.js";
import { coversEnvironment, mapScopes, SCOPES } from "../../scenario/environment/scope.js";
import { listEnvironmentOutages } from "../environment/environmentOutages.js";
import type { EvaluatedService, EvaluatedSystem } from "./evaluatedSystem.js";
import { isRecoveryTarget, judgeInScope, moveToScope } from "./judgeInScope.js";

/**
 * Assesses an evaluated system: its downtime in each scope, its annual cost, and the verdict on each target in each
 * scope. Every command answers through this function, whichever solver or search produced the figures. The scope that
 * decides is the one that was evaluated; the others follow from it in closed form.
 */
export function assessSystem({ environment, whole, services = [], cost }: EvaluatedSystem): Assessment {
  const downtime = mapScopes((scope) => scaleEstimate(moveToScope(environment, whole, scope), YEAR));
  const { modeledOutages, otherOutages } = environment;
  const scopes = new Map([...modeledOutages, ...otherOutages].map(({ origin, scope }) => [origin, scope]));
  return {
    scope: environment.scope,
    environment: environment.name,
    downtimePerYear: mapScopes((scope) => downtime[scope].mean ?? 0),
    intervals: mapScopes((scope) => ({ low: downtime[scope].low, high: Math.min(YEAR, downtime[scope].high) })),
    ...describeAllowedDowntime(whole.objectives),
    causes: [...(whole.simulatedCauses ?? []), ...listEnvironmentOutages({ environment })]
      .filter(({ unavailability }) => unavailability > 0)
      .map(({ cause, unavailability }) => ({
        cause,
        scope: scopes.get(cause) ?? "infrastructure",
        downtimePerYear: unavailability * YEAR,
      }))
      .sort((a, b) => b.downtimePerYear - a.downtimePerYear),
    annualCost: sumAnnualCost(cost)?.mean ?? cost.infrastructure + (cost.dataLoss ?? 0),
    infrastructureCost: cost.infrastructure,
    currency: cost.currency,
    targets: [whole, ...services].flatMap((service) => assessTargets(environment, service)),
  };
}

function assessTargets(environment: HostingEnvironment, evaluated: EvaluatedService): AssessedTarget[] {
  const { service, rows, objectives } = evaluated;
  return rows.map((row) => {
    const clusterOnlyIn =
      environment.name !== "none" && isRecoveryTarget(row)
        ? SCOPES.filter((scope) => scope !== "cluster" && !coversEnvironment(objectives, scope))
        : [];
    return {
      ...row,
      ...(service !== undefined && { service }),
      verdicts: mapScopes((scope) => judgeInScope(environment, evaluated, row, scope).verdict),
      ...(clusterOnlyIn.length > 0 && { clusterOnlyIn }),
    };
  });
}
