import { DOWN } from "../../../kernel/model.js";
import { type Chain, leavingRates, levelVector, only, riseRates, type Transitions } from "../stateSpace/chain.js";
import type { Elapse, Elapsed } from "./elapsed.js";
import { byImplicitSteps } from "./implicitSteps.js";
import { jumpRate } from "./jumps.js";
import { chanceOnceSettled, gainsOnceSettled } from "./settled.js";
import { bySquaring, doublingsTo } from "./squaring.js";
import { byUniformization } from "./uniformization.js";

/** Expected values over a mission that starts with everything new. Times are in seconds. */
export interface Mission {
  readonly horizon: number;
  readonly downtime: number;
  readonly outages: number;
  /** Probability of at least one outage. */
  readonly unreliability: number;
}

/** Budget of multiplications for a mission: about a minute. */
const MOST_WORK = 1.2e10;
const MOMENT = 1e8;
/** With more jumps, accumulated rounding could spoil nine digits. */
const MOST_JUMPS = 1e6;
/** With more states, a dense matrix takes too much memory. */
const MOST_SQUARED = 700;
/** Approximate number of matrix products needed to form the first matrix that is squared. */
const FIRST_PRODUCTS = 30;
/** Approximate number of times the implicit method processes each edge. */
const IMPLICIT_LOOKS = 4e4;

/**
 * Computes the expected downtime, the expected number of outages and the probability of an outage over a horizon (or
 * the equivalents for another 0/1 reward), each to nine significant digits. Returns null if the chain is too large, or
 * both stiff and slowly mixing. The cheapest transient method is tried first. If all are expensive and the steady state
 * `pi` is given, the horizon may be long enough for an asymptotic formula.
 */
export function mission(chain: Chain, horizon: number, level = DOWN, pi?: Float64Array): Mission | null {
  const down = levelVector(chain, level);
  const outages = riseRates(chain, down);
  const settled = pi && isMuchWork(chain, horizon) ? onceSettled(chain, pi, horizon, down, outages) : null;
  if (settled) return settled;
  const first = outages.map((rate, s) => (down[s]! > 0 ? 0 : rate));
  const whole = follow(chain, horizon, [down, outages]);
  const untilFirst =
    whole &&
    follow(
      only(chain, (from) => down[from] === 0),
      horizon,
      [first],
    );
  if (!untilFirst) return null;
  const [downtime, count] = whole.gained as [number, number];
  return { horizon, downtime, outages: count, unreliability: anyOutage(untilFirst, down) };
}

function onceSettled(
  chain: Chain,
  pi: Float64Array,
  horizon: number,
  down: Float64Array,
  outages: Float64Array,
): Mission | null {
  const gains = gainsOnceSettled(chain, pi, horizon, [down, outages]);
  const unreliability = gains && chanceOnceSettled(chain, down, horizon);
  return unreliability === null ? null : { horizon, downtime: gains![0]!, outages: gains![1]!, unreliability };
}

/**
 * Returns the probability of an outage from a solution with absorbing down states: the expected count if that is small,
 * otherwise 1 minus the surviving mass.
 */
function anyOutage({ gained, chances }: Elapsed, down: Float64Array): number {
  const spared = chances.reduce((sum, chance, s) => (down[s]! > 0 ? sum : sum + chance), 0);
  return spared < 0.5 ? 1 - spared : gained[0]!;
}

function follow(chain: Transitions, time: number, rewards: readonly Float64Array[]): Elapsed | null {
  for (const elapse of waysFor(chain, time)) {
    const found = elapse(chain, time, rewards);
    if (found) return found;
  }
  return null;
}

/** Returns whether no method is known to be cheap. The cost of the implicit method is never certain. */
const isMuchWork = (chain: Transitions, time: number): boolean =>
  costsOf(chain, time).every(({ way, work }) => way === byImplicitSteps || work > MOMENT);

/** Returns the affordable methods, cheapest first. */
const waysFor = (chain: Transitions, time: number): Elapse[] =>
  costsOf(chain, time)
    .filter(({ work }) => work < MOST_WORK)
    .sort((a, b) => a.work - b.work)
    .map(({ way }) => way);

/** Returns the methods that apply to a chain, with their approximate cost in multiplications. */
function costsOf(chain: Transitions, time: number): { way: Elapse; work: number }[] {
  const edges = chain.target.length;
  const jumps = jumpRate(leavingRates(chain)) * time;
  const products = FIRST_PRODUCTS + doublingsTo(jumps);
  const ways = [
    { way: byUniformization, serves: jumps < MOST_JUMPS, work: jumps * edges },
    { way: bySquaring, serves: chain.states <= MOST_SQUARED, work: products * chain.states ** 3 },
    { way: byImplicitSteps, serves: true, work: IMPLICIT_LOOKS * edges },
  ];
  return ways.filter(({ serves }) => serves);
}
