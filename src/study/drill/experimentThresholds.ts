// The checks that an experiment must pass besides its thresholds and its targets.

import { maxBy } from "../../kernel/collections.js";
import type { ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import type { DrillThresholdCheck } from "../../results/drillResult.js";
import type { ChaosExperimentSpec } from "../../scenario/drill/experimentSpec.js";
import { isPermanentLoss } from "../../scenario/drill/experimentSpec.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { COLLAPSED_ERROR_RATE, FINAL_WINDOW } from "../requests/collapse.js";
import { hasCollapsed } from "./assessOverload.js";
import type { ExperimentTrialMetrics } from "./trialMetrics.js";
import type { RequestRunMetrics } from "./trialRequests.js";

export const combineChecks = (checks: readonly DrillThresholdCheck[]): ObjectiveVerdict =>
  (["missed", "inconclusive"] as const).find((worst) => checks.some(({ verdict }) => verdict === worst)) ?? "met";

/** Whether an experiment destroys a place whose loss the targets cover. */
export const testsSiteLoss = ({ objectives }: Scenario, { faults }: Pick<ChaosExperimentSpec, "faults">): boolean =>
  Boolean(objectives.lostPlaces?.length) && faults.some(isPermanentLoss);

/**
 * A place that must be survived is not, if the service stays down or all data is lost. That needs no RTO or RPO.
 * @param isInDoubt true if the copy that the trials restore may not survive.
 */
export function checkSurvival(
  checks: readonly DrillThresholdCheck[],
  trials: readonly ExperimentTrialMetrics[],
  isInDoubt: boolean,
): DrillThresholdCheck[] {
  if (checks.some(({ metric }) => metric === "ttr")) return [];
  const value = trials.reduce((max, { ttr, dataLoss }) => Math.max(max, ...ttr, losesAll(dataLoss) ? dataLoss : 0), 0);
  const verdict = !Number.isFinite(value) ? "missed" : isInDoubt ? "inconclusive" : "met";
  return [
    {
      expression: "the service returns with its data",
      metric: "ttr",
      value,
      passed: verdict === "met",
      verdict,
    },
  ];
}

/** A drill in which the service collapses does not pass, even if it meets every threshold that the user gave. */
export function checkNoCollapse(
  checks: readonly DrillThresholdCheck[],
  runs: readonly RequestRunMetrics[],
): DrillThresholdCheck[] {
  const collapsed = runs.filter(hasCollapsed);
  if (collapsed.length === 0 || checks.length === 0 || checks.some(({ passed }) => !passed)) return [];
  const expression = `errorRate <= ${100 * COLLAPSED_ERROR_RATE}% in the last ${FINAL_WINDOW}s`;
  const value = maxBy(collapsed, (run) => run.finalErrorRate!).finalErrorRate!;
  return [{ expression, metric: "errorRate", value, passed: false, verdict: "missed" }];
}

export const losesAll = (dataLoss: number): boolean => dataLoss === Number.POSITIVE_INFINITY;
