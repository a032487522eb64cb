import { isClusterModel } from "../cluster/clusterModel.js";
import {
  labelActivityDistribution,
  labelActivityFailureMode,
  labelChoiceFailureProbability,
  labelRandomChoiceFailure,
} from "../cluster/trace/parameterLabels.js";
import type { Distribution } from "../kernel/distributions/distribution.js";
import { type Model, SERVICE_DOWN_SHARE_REWARD_INDEX } from "../kernel/stochasticModel.js";
import { generateMarkovChain, type MarkovChainGenerationOptions } from "../solvers/markov/stateSpace/generateChain.js";
import { getRewardVector, type MarkovChain } from "../solvers/markov/stateSpace/markovChain.js";
import { computeBirnbaumImportance } from "../solvers/markov/steadyState/birnbaumImportance.js";
import { type CutSetBasicEvent, findMinimalCutSets } from "../solvers/markov/steadyState/cutSets.js";
import { computeElasticities } from "../solvers/markov/steadyState/elasticity.js";
import { solveSteadyState } from "../solvers/markov/steadyState/steadyState.js";
import type { MarkovSensitivityAnalysis } from "./analysisAndProvenanceSchemas.js";

/** Smaller elasticities are rounding error. */
const MIN_ELASTICITY = 1e-9;

/**
 * Generates and solves a model's Markov chain, and returns `analyzeDowntimeSensitivity` of it.
 * @throws TooManyStatesError
 */
export function solveAndAnalyzeSensitivity(
  model: Model,
  options: MarkovChainGenerationOptions,
): MarkovSensitivityAnalysis {
  const chain = generateMarkovChain(model, options);
  return analyzeDowntimeSensitivity(model, chain, solveSteadyState(chain));
}

/**
 * Analyzes the service downtime of a solved chain: its sensitivity to parameters, the importance of components, and the
 * cut sets.
 */
export function analyzeDowntimeSensitivity(
  model: Model,
  chain: MarkovChain,
  pi: Float64Array,
): MarkovSensitivityAnalysis {
  const down = getRewardVector(chain, SERVICE_DOWN_SHARE_REWARD_INDEX);
  return {
    sensitivity: listSensitivities(model, chain, pi, down),
    importance: computeBirnbaumImportance(chain, pi, model, down),
    cutSets: listNamedCutSets(model, chain),
  };
}

/** Returns the cut sets of a service, with readable fault names. */
export function listNamedCutSets(model: Model, chain: MarkovChain): MarkovSensitivityAnalysis["cutSets"] {
  return findMinimalCutSets(chain).map(({ faults, outage }) => ({
    faults: faults.map((fault) => faultLabel(model, fault)),
    outage,
  }));
}

/** Returns the elasticities by parameter name, largest first. Distributions with the same name are scaled together. */
function listSensitivities(
  model: Model,
  chain: MarkovChain,
  pi: Float64Array,
  down: Float64Array,
): MarkovSensitivityAnalysis["sensitivity"] {
  const elasticities = computeElasticities(chain, pi, down);
  if (!elasticities) return [];
  const sums = new Map<string, number>();
  const add = (name: string, elasticity: number) => sums.set(name, (sums.get(name) ?? 0) + elasticity);
  for (const { activity, distribution, elasticity } of elasticities.distributions)
    add(parameterLabel(model, activity, distribution), elasticity);
  for (const { choice, elasticity } of elasticities.choices) add(labelChoiceFailureProbability(choice), elasticity);
  return [...sums]
    .map(([parameter, elasticity]) => ({ parameter, elasticity }))
    .filter(({ elasticity }) => Math.abs(elasticity) > MIN_ELASTICITY)
    .sort((a, b) => Math.abs(b.elasticity) - Math.abs(a.elasticity));
}

function parameterLabel(model: Model, activity: string, distribution: Distribution): string {
  return isClusterModel(model) ? labelActivityDistribution(model.cluster, activity, distribution) : activity;
}

function faultLabel(model: Model, fault: CutSetBasicEvent): string {
  if ("choice" in fault) return labelRandomChoiceFailure(fault.choice);
  return isClusterModel(model)
    ? labelActivityFailureMode(model.cluster, fault.activity, fault.distribution)
    : fault.activity;
}
