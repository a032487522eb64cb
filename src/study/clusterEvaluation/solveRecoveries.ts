import { buildClusterDesign } from "../../architectures/registry.js";
import { BoundedCache, getOrCompute, lazily } from "../../kernel/memoize.js";
import type { RecoveryEstimator } from "../../objectives/failures/clusterFailures.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { identifyBehavior } from "../design/identifyBehavior.js";
import { removeEnvironmentOutages } from "../environment/removeEnvironmentOutages.js";
import { recallOrSolveEpisodes } from "../method/recentEpisodes.js";
import { ClusterEvaluation, isSolvedAsJob } from "./clusterEvaluation.js";

const estimators = new BoundedCache<RecoveryEstimator>(64);

function createEstimator(scenario: Scenario): RecoveryEstimator {
  const design = buildClusterDesign(scenario.architecture, scenario.spec);
  const cluster = { scenario, design };
  const solution = isSolvedAsJob(cluster) ? { refusal: "size" as const } : recallOrSolveEpisodes(design.model);
  return new ClusterEvaluation(cluster, solution).estimateCompliance;
}

/**
 * Estimates the recoveries of a cluster as a plan does: from its failure episodes, or else from simulations of a fixed
 * length. It leaves out the outages of the environment and of data threats, which have a closed form. Nothing is solved
 * before the first question.
 */
export function solveRecoveries(given: Scenario): RecoveryEstimator {
  const getEstimator = lazily(() => {
    const spec = { ...removeEnvironmentOutages(given.spec), ransomware: undefined, silentCorruption: undefined };
    const scenario = { ...given, spec };
    return getOrCompute(estimators, identifyBehavior(scenario), () => createEstimator(scenario));
  });
  return (time, compliance, effort) => getEstimator()(time, compliance, effort);
}
