import { exp } from "../../../kernel/math/deterministicMath.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../../kernel/stochasticModel.js";
import {
  exitRates,
  getRewardVector,
  type MarkovChain,
  restrictChainToStates,
  type SparseRateMatrix,
} from "../stateSpace/markovChain.js";
import { weightedStateSum } from "../steadyState/steadyState.js";

/** Outages of one length, in seconds, and how many of them begin per second. */
export interface OutageLengthFrequency {
  readonly seconds: number;
  readonly rate: number;
}

const BINS = 840;
/** Expected jumps in one step of uniformization, at most. */
const JUMPS = 16;
/** Multiplications allowed, about half a second. */
const MAX_WORK = 2e8;

/**
 * Computes the distribution of outage lengths of a Markov chain in its steady state `pi`: in bins up to `span` seconds,
 * each at its mean length, and one more entry for all longer outages. Returns null if the chain is too stiff to follow
 * for that long.
 */
export function computeOutageRatesByLength(
  chain: MarkovChain,
  pi: Float64Array,
  span: number,
): OutageLengthFrequency[] | null {
  const isDown = getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX);
  const downStates = [...isDown.keys()].filter((state) => isDown[state]! > 0);
  if (downStates.length === 0) return [];
  const inflow = new Float64Array(chain.states);
  for (let from = 0; from < chain.states; from++) {
    for (let edge = chain.firstEdge[from]!; isDown[from] === 0 && edge < chain.firstEdge[from + 1]!; edge++)
      inflow[chain.target[edge]!]! += pi[from]! * chain.rate[edge]!;
  }
  const restrict = (values: Float64Array) => Float64Array.from(downStates, (state) => values[state]!);
  const entering = restrict(inflow);
  const present = restrict(pi);
  const leaving = restrict(exitRates(chain));
  const inside = restrictChainToStates(chain, downStates);
  const width = span / BINS;
  const fastest = leaving.reduce((max, rate) => Math.max(max, rate), 1 / span);
  const steps = Math.ceil((fastest * width) / JUMPS);
  const jumps = (fastest * width) / steps;
  if (BINS * steps * countTerms(jumps) * (inside.target.length + inside.states) > MAX_WORK) return null;
  // By state: the probability of still being down after the time so far.
  let survival: Float64Array = new Float64Array(inside.states).fill(1);
  let longer = weightedStateSum(entering, survival);
  let timeBeyond = weightedStateSum(present, survival);
  const rates: OutageLengthFrequency[] = [];
  for (let bin = 0; bin < BINS; bin++) {
    for (let i = 0; i < steps; i++) survival = advance(inside, leaving, fastest, jumps, survival);
    const nextLonger = weightedStateSum(entering, survival);
    const nextBeyond = weightedStateSum(present, survival);
    const rate = longer - nextLonger;
    const offset = (timeBeyond - nextBeyond - width * nextLonger) / rate;
    if (rate > 0) rates.push({ seconds: bin * width + Math.min(width, Math.max(0, offset)), rate });
    [longer, timeBeyond] = [nextLonger, nextBeyond];
  }
  return longer > 0 ? [...rates, { seconds: span + timeBeyond / longer, rate: longer }] : rates;
}

/** Terms of the Poisson series that leave out less than 1e-12 of it. */
const countTerms = (jumps: number): number => Math.ceil(jumps + 7 * Math.sqrt(jumps) + 8);

/** One backward step by uniformization at the rate `fastest`, long enough for `jumps` expected jumps. */
function advance(
  { states, firstEdge, target, rate }: SparseRateMatrix,
  leaving: Float64Array,
  fastest: number,
  jumps: number,
  values: Float64Array,
): Float64Array {
  const result = new Float64Array(states);
  let power = values.slice();
  let next = new Float64Array(states);
  for (let k = 0, terms = countTerms(jumps), weight = exp(-jumps); k < terms; weight *= jumps / ++k) {
    for (let state = 0; state < states; state++) {
      result[state]! += weight * power[state]!;
      let sum = (fastest - leaving[state]!) * power[state]!;
      for (let edge = firstEdge[state]!; edge < firstEdge[state + 1]!; edge++)
        sum += rate[edge]! * power[target[edge]!]!;
      next[state] = sum / fastest;
    }
    [power, next] = [next, power];
  }
  return result;
}
