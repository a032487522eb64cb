import { generateMarkovChain } from "../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector } from "../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../../src/solvers/markov/steadyState/steadyState.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { parseValidScenario } from "../scenario/fixtures.js";

/** Solves a scenario and returns the steady-state mean of every reward and cause. */
export function solveRewards(text: string): Record<string, number> {
  const found = buildDesignFromScenario(parseValidScenario(text));
  if ("validationErrors" in found) throw new Error(JSON.stringify(found.validationErrors));
  const chain = generateMarkovChain(found.design.model);
  const pi = solveSteadyState(chain);
  return Object.fromEntries(chain.levelNames.map((name, i) => [name, steadyStateMean(pi, getRewardVector(chain, i))]));
}
