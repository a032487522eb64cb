import { levelVector } from "../../src/solvers/markov/stateSpace/chain.js";
import { enumerate } from "../../src/solvers/markov/stateSpace/enumerate.js";
import { longRunMean, steadyState } from "../../src/solvers/markov/steadyState/steadyState.js";
import { designOf } from "../../src/study/answer.js";
import { scenario } from "../scenario/catalogue.js";

/** Solves a scenario and returns the steady-state mean of every reward and cause. */
export function solvedLevels(text: string): Record<string, number> {
  const found = designOf(scenario(text));
  if ("complaints" in found) throw new Error(JSON.stringify(found.complaints));
  const chain = enumerate(found.design.model);
  const pi = steadyState(chain);
  return Object.fromEntries(chain.levelNames.map((name, i) => [name, longRunMean(pi, levelVector(chain, i))]));
}
