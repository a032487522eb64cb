import { leavingRates, reversed, type Transitions } from "../stateSpace/chain.js";

/** The relative error allowed in each probability, as estimated from the iteration itself. */
const ERROR = 1e-13;
/** A change of a few rounding errors counts as no change. */
const ROUNDING = 1e-15;
const MOST_SWEEPS = 20_000;

/**
 * Returns the stationary distribution of an irreducible chain by Gauss–Seidel iteration on the balance equations, πⱼ =
 * Σᵢ πᵢ qᵢⱼ / qⱼ. It only adds, multiplies and divides positive numbers, so small probabilities are as accurate as
 * large ones. States are swept in order of discovery, away from the healthy state, which is the main direction of flow;
 * a few dozen sweeps usually suffice.
 *
 * Stops when the largest relative change, extrapolated geometrically over all future sweeps, is below 1e-13. Returns
 * null if 20,000 sweeps do not achieve that.
 */
export function bySweeps(chain: Transitions): Float64Array | null {
  const into = reversed(chain);
  const leaving = leavingRates(chain);
  const pi = new Float64Array(chain.states);
  pi[0] = 1;
  // Each probability is divided by the sum of all, whose rounding errors accumulate.
  const shrinking = new Shrinking({ ...USUAL, noise: ROUNDING * Math.sqrt(chain.states) });
  for (let sweeps = 0; sweeps < MOST_SWEEPS; sweeps++) {
    const change = sweep(into, leaving, pi);
    if (shrinking.isOverAfter(change)) return pi;
  }
  return null;
}

/**
 * Makes one pass over all states and returns the largest relative change. State 0 comes last, since all flow starts
 * there.
 */
export function sweep(
  { states, firstEdge, target: source, rate }: Transitions,
  leaving: Float64Array,
  pi: Float64Array,
  /** The decay rate of a quasi-stationary distribution; 0 for a stationary one. */
  decayRate = 0,
): number {
  let largest = 0;
  let total = 0;
  for (let i = 1; i <= states; i++) {
    const s = i === states ? 0 : i;
    let flow = 0;
    for (let e = firstEdge[s]!; e < firstEdge[s + 1]!; e++) flow += pi[source[e]!]! * rate[e]!;
    const now = flow / (leaving[s]! - decayRate);
    const change = Math.abs(now - pi[s]!);
    if (change > largest * now) largest = change / now;
    pi[s] = now;
    total += now;
  }
  for (let s = 0; s < states; s++) pi[s]! /= total;
  return largest;
}

/** When an iteration counts as converged. */
interface Demands {
  /** Relative error allowed in each value. */
  readonly error: number;
  /** The number of recent changes used to estimate the rate of convergence. */
  readonly memory: number;
  /** Changes below this that have stopped shrinking are rounding noise. */
  readonly noise: number;
}

const USUAL: Demands = { error: ERROR, memory: 4, noise: ROUNDING };

/**
 * Detects convergence from the rate at which successive changes shrink, by estimating the sum of all future changes.
 */
export class Shrinking {
  private before = Number.POSITIVE_INFINITY;
  /** The ratios of the last few changes to their predecessors. The largest is used. */
  private readonly factors: number[];

  constructor(private readonly demands: Demands = USUAL) {
    this.factors = new Array<number>(demands.memory).fill(1);
  }

  /** @param change the largest relative change in the latest sweep. */
  isOverAfter(change: number): boolean {
    const { error, noise } = this.demands;
    const isRounding = change <= ROUNDING || (change <= noise && change >= this.before);
    this.factors.push(change / this.before);
    this.factors.shift();
    this.before = change;
    const factor = Math.max(...this.factors);
    return isRounding || (factor < 1 && (change * factor) / (1 - factor) < error);
  }
}
