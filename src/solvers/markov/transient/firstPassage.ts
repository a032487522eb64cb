import { DOWN } from "../../../kernel/model.js";
import { type Chain, levelVector, rateOut, type Transitions, within } from "../stateSpace/chain.js";
import { longRunMean, steadyState } from "../steadyState/steadyState.js";

/**
 * Returns the mean first-passage time in seconds from state 0 to a down state (or one where the given reward is
 * nonzero); +Infinity if none is reachable. It is computed as the reciprocal of the steady-state outage rate of a chain
 * that restarts at each outage, so it too adds only positive numbers.
 */
export function meanTimeToFirstOutage(chain: Chain, level = DOWN): number {
  const down = levelVector(chain, level);
  if (down[0]! > 0) return 0;
  const up = [...down.keys()].filter((s) => down[s] === 0);
  const outage = rateOut(chain, up, down);
  return 1 / longRunMean(steadyState(begunAnew(chain, up, outage)), outage);
}

/** Returns the subchain of up states, with every outage redirected to state 0. */
function begunAnew(chain: Chain, up: readonly number[], outage: Float64Array): Transitions {
  const among = within(chain, up);
  const firstEdge = among.firstEdge.map((first, s) => first + Math.min(s, up.length));
  const target = new Int32Array(among.target.length + up.length);
  const rate = new Float64Array(target.length);
  for (let s = 0; s < up.length; s++) {
    const [from, to] = [among.firstEdge[s]!, among.firstEdge[s + 1]!];
    target.set(among.target.subarray(from, to), firstEdge[s]);
    rate.set(among.rate.subarray(from, to), firstEdge[s]);
    // State 0 needs no edge to itself. For other states the added edge leads to 0, the default value in a new array.
    if (s > 0) rate[firstEdge[s + 1]! - 1] = outage[s]!;
  }
  return { states: up.length, firstEdge, target, rate };
}
