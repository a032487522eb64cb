import type { ClusterDesign } from "../../architectures/architecture.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import { computeRpoResult } from "../../objectives/dataLoss/rpoResult.js";
import type { DataLossRates } from "../../objectives/objectiveDefinition.js";
import type { RpoResult } from "../../objectives/objectiveResultSchemas.js";
import { listModeledDisruptionClasses } from "../../objectives/verdict.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { computeLostWorkDistribution } from "../workload/checkpoints/lostWork.js";
import { doubtRpoBelowLag } from "./unstatedLag.js";

/** Collects how often a design loses data and, for a job, how much. */
const collectLossRates = (
  { spec }: Pick<Scenario, "spec">,
  { model }: ClusterDesign,
  { incidents, dataLosses, splitBrain }: Pick<ModelMetrics, "incidents" | "dataLosses" | "splitBrain">,
): DataLossRates => ({
  incidents,
  dataLosses,
  splitBrains: splitBrain.incidentsPerYear,
  lostWork: computeLostWorkDistribution(spec.checkpoints, model),
});

/** Evaluates the recovery point (RPO) of a design from its metrics. */
export function evaluateRpo(
  scenario: Scenario,
  design: ClusterDesign,
  metrics: ModelMetrics,
  onlyVerdict = false,
): RpoResult | null {
  const result = computeRpoResult(
    { ...scenario, onlyVerdict },
    design.recoveryPoint,
    collectLossRates(scenario, design, metrics),
    listModeledDisruptionClasses(design.model),
  );
  return result && doubtRpoBelowLag(result, scenario);
}
