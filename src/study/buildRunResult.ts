import type { ClusterDesign } from "../architectures/architecture.js";
import { lazily } from "../kernel/memoize.js";
import { complementEstimate } from "../kernel/statistics/estimateArithmetic.js";
import { resolveServiceHours } from "../objectives/availability.js";
import { tabulateSiteLosses } from "../objectives/siteLoss/judgeSiteLoss.js";
import type { RunResult } from "../results/runResult.js";
import type { Scenario } from "../scenario/resolvedScenarioTypes.js";
import { findSplitBrainRisk } from "../scenario/safeguards/splitBrain.js";
import { assembleRunResult } from "./assembleRunResult.js";
import { assessSystem } from "./assessment/assessSystem.js";
import { doubtDeniedTargets } from "./assessment/doubtTargets.js";
import type { EvaluatedService } from "./assessment/evaluatedSystem.js";
import { computeAnnualCost } from "./cost/annualCost.js";
import type { ScenarioWithDesign } from "./design/scenarioWithDesign.js";
import { rtoAndRpoExcludeEnvironment } from "./environment/removeEnvironmentOutages.js";
import { splitClusterDowntime } from "./forecast/clusterForecast.js";
import { forecastProductionDowntime } from "./forecast/productionForecast.js";
import {
  type ClusterAlone,
  type DesignJudgment,
  evaluateClusterAlone,
  judgeDesign,
  withLongRunTargets,
} from "./judgeDesign.js";
import type { Measurement } from "./measureDesign.js";
import type { SolverRunOptions } from "./method/solverRunOptions.js";
import { assessSiteLoss } from "./siteLoss/assessSiteLoss.js";
import { listUnusedClusterInputs } from "./unusedInputs/clusterInputs.js";
import { withUnusedInputs } from "./unusedInputs/findUnusedInputs.js";

/** Turns a measured design into its result: judges it, prices it, forecasts its downtime in each scope, and assembles these. */
export function buildRunResult(
  given: Scenario,
  design: ClusterDesign,
  measurement: Measurement,
  options: SolverRunOptions,
): RunResult {
  const { metrics } = measurement;
  const subject = { scenario: given, design };
  const scenario = withLongRunTargets(given);
  const getAlone = lazily(() => evaluateClusterAlone(scenario, measurement, options));

  const judgment = judgeDesign(
    subject,
    metrics,
    options,
    measurement.alone || rtoAndRpoExcludeEnvironment(scenario) ? getAlone() : undefined,
  );
  const cost = computeAnnualCost(given, design, metrics, options.level, judgment.siteLoss.yearlyCost);
  const scopes = forecastScopes(subject, measurement, judgment, cost, getAlone);
  const result: RunResult = {
    ...assembleRunResult(subject, measurement, { ...judgment, cost, ...scopes }, options.level),
    ...(options.tabulatesFailures && {
      failureTable: [
        ...judgment.tabulate(),
        ...tabulateSiteLosses(given.objectives, (place) => assessSiteLoss(subject, place)),
      ],
    }),
  };

  // What the model has left out is no pass.
  return withUnusedInputs(doubtDeniedTargets([subject], result), listUnusedClusterInputs(given, design));
}

/** Carries the downtime and the verdicts over from the deciding scope to the others. */
function forecastScopes(
  cluster: ScenarioWithDesign,
  { metrics, alone }: Measurement,
  { objectives, rto }: DesignJudgment,
  cost: RunResult["cost"],
  getAlone: () => ClusterAlone,
): Pick<RunResult, "assessment" | "forecast"> {
  const scenario = withLongRunTargets(cluster.scenario);
  const hours = resolveServiceHours(scenario.objectives);
  const { presetShare, ...split } = splitClusterDowntime(scenario, metrics, alone !== undefined);
  // A sample that suffices for the environment's outages is too small for those of the cluster, which are far shorter.
  const isSwamped =
    metrics.solver !== "markov" && scenario.environment.scope !== "cluster" && scenario.environment.name !== "none";
  const whole: EvaluatedService = {
    ...split,
    ...((isSwamped || alone) && { ownUnavailability: getAlone().unavailability }),
    objectives: scenario.objectives,
    rows: objectives,
    unavailability: metrics.perService.unavailability,
    unavailabilityInHours:
      hours && metrics.work?.availabilityInHours && complementEstimate(metrics.work.availabilityInHours),
    inputs: scenario.spec,
    rto,
    cluster,
    canSplit: () => findSplitBrainRisk(scenario) !== undefined,
    judgeClusterAlone: () => getAlone().objectives,
  };
  const forecast = forecastProductionDowntime(scenario, { whole }, metrics.unavailability, presetShare);
  return {
    assessment: assessSystem({ environment: scenario.environment, whole, cost }),
    ...(forecast && { forecast }),
  };
}
