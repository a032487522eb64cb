import { isClusterModel } from "../cluster/model.js";
import { choiceFault, faultName, lawName, shareName } from "../cluster/trace/lawNames.js";
import type { Law } from "../kernel/distributions/law.js";
import { type Model, SERVICE_DOWN } from "../kernel/model.js";
import { type Chain, levelVector } from "../solvers/markov/stateSpace/chain.js";
import { type EnumerateOptions, enumerate } from "../solvers/markov/stateSpace/enumerate.js";
import { cutSets, type Fault } from "../solvers/markov/steadyState/cutSets.js";
import { elasticities } from "../solvers/markov/steadyState/elasticity.js";
import { importances } from "../solvers/markov/steadyState/importance.js";
import { steadyState } from "../solvers/markov/steadyState/steadyState.js";
import type { Insight } from "./forms.js";

/** Smaller elasticities are rounding error. */
const NOTHING = 1e-9;

/**
 * Generates and solves a model's Markov chain, and returns `analyzeDowntimeSensitivity` of it.
 * @throws TooManyStatesError
 */
export function solvedInsight(model: Model, options: EnumerateOptions): Insight {
  const chain = enumerate(model, options);
  return insightOf(model, chain, steadyState(chain));
}

/**
 * Analyzes the service downtime of a solved chain: its sensitivity to parameters, the importance of components, and the
 * cut sets.
 */
export function insightOf(model: Model, chain: Chain, pi: Float64Array): Insight {
  const down = levelVector(chain, SERVICE_DOWN);
  return {
    sensitivity: sensitivity(model, chain, pi, down),
    importance: importances(chain, pi, model, down),
    cutSets: faultsOf(model, chain),
  };
}

/** Returns the cut sets of a service, with readable fault names. */
export function faultsOf(model: Model, chain: Chain): Insight["cutSets"] {
  return cutSets(chain).map(({ faults, outage }) => ({ faults: faults.map((fault) => nameOf(model, fault)), outage }));
}

/** Returns the elasticities by parameter name, largest first. Distributions with the same name are scaled together. */
function sensitivity(model: Model, chain: Chain, pi: Float64Array, down: Float64Array): Insight["sensitivity"] {
  const found = elasticities(chain, pi, down);
  if (!found) return [];
  const sums = new Map<string, number>();
  const add = (name: string, elasticity: number) => sums.set(name, (sums.get(name) ?? 0) + elasticity);
  for (const { activity, law, elasticity } of found.laws) add(parameter(model, activity, law), elasticity);
  for (const { choice, elasticity } of found.choices) add(shareName(choice), elasticity);
  return [...sums]
    .map(([parameter, elasticity]) => ({ parameter, elasticity }))
    .filter(({ elasticity }) => Math.abs(elasticity) > NOTHING)
    .sort((a, b) => Math.abs(b.elasticity) - Math.abs(a.elasticity));
}

function parameter(model: Model, activity: string, law: Law): string {
  return isClusterModel(model) ? lawName(model.cluster, activity, law) : activity;
}

function nameOf(model: Model, fault: Fault): string {
  if ("choice" in fault) return choiceFault(fault.choice);
  return isClusterModel(model) ? faultName(model.cluster, fault.activity, fault.law) : fault.activity;
}
