import { SYSTEM_DOWN_REWARD_INDEX } from "../../../kernel/stochasticModel.js";
import {
  absorptionRates,
  getRewardVector,
  type MarkovChain,
  restrictChainToStates,
  type SparseRateMatrix,
} from "../stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../steadyState/steadyState.js";

/**
 * Returns the mean first-passage time in seconds from state 0 to a down state (or one where the given reward is
 * nonzero); +Infinity if none is reachable. It is computed as the reciprocal of the steady-state outage rate of a chain
 * that restarts at each outage, so it too adds only positive numbers.
 */
export function meanTimeToFirstOutage(chain: MarkovChain, reward = SYSTEM_DOWN_REWARD_INDEX): number {
  const down = getRewardVector(chain, reward);
  if (down[0]! > 0) return 0;
  const up = [...down.keys()].filter((s) => down[s] === 0);
  const outage = absorptionRates(chain, up, down);
  return 1 / steadyStateMean(solveSteadyState(buildRestartedChain(chain, up, outage)), outage);
}

/** Returns the subchain of up states, with every outage redirected to state 0. */
function buildRestartedChain(chain: MarkovChain, up: readonly number[], outage: Float64Array): SparseRateMatrix {
  const subchain = restrictChainToStates(chain, up);
  const firstEdge = subchain.firstEdge.map((first, s) => first + Math.min(s, up.length));
  const target = new Int32Array(subchain.target.length + up.length);
  const rate = new Float64Array(target.length);
  for (let s = 0; s < up.length; s++) {
    const from = subchain.firstEdge[s]!;
    const to = subchain.firstEdge[s + 1]!;
    target.set(subchain.target.subarray(from, to), firstEdge[s]);
    rate.set(subchain.rate.subarray(from, to), firstEdge[s]);
    // State 0 needs no edge to itself. For other states the added edge leads to 0, the default value in a new array.
    if (s > 0) rate[firstEdge[s + 1]! - 1] = outage[s]!;
  }
  return { states: up.length, firstEdge, target, rate };
}
