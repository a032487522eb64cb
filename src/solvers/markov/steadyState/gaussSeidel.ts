import { exitRates, type SparseRateMatrix, transposeRateMatrix } from "../stateSpace/markovChain.js";

/** The relative error allowed in each probability, as estimated from the iteration itself. */
const TOLERANCE = 1e-13;
/** A change of a few rounding errors counts as no change. */
const ROUNDING = 1e-15;
const MAX_SWEEPS = 20_000;

/**
 * Returns the stationary distribution of an irreducible chain by Gauss–Seidel iteration on the balance equations, πⱼ =
 * Σᵢ πᵢ qᵢⱼ / qⱼ. It only adds, multiplies and divides positive numbers, so small probabilities are as accurate as
 * large ones. States are swept in order of discovery, away from the healthy state, which is the main direction of flow;
 * a few dozen sweeps usually suffice.
 *
 * Stops when the largest relative change, extrapolated geometrically over all future sweeps, is below 1e-13. Returns
 * null if 20,000 sweeps do not achieve that.
 */
export function solveByGaussSeidel(chain: SparseRateMatrix): Float64Array | null {
  const incoming = transposeRateMatrix(chain);
  const leaving = exitRates(chain);
  const pi = new Float64Array(chain.states);
  pi[0] = 1;
  // Each probability is divided by the sum of all, whose rounding errors accumulate.
  const convergence = new ConvergenceMonitor({ ...DEFAULT_CRITERIA, noise: ROUNDING * Math.sqrt(chain.states) });
  for (let sweeps = 0; sweeps < MAX_SWEEPS; sweeps++) {
    const change = runGaussSeidelSweep(incoming, leaving, pi);
    if (convergence.hasConverged(change)) return pi;
  }
  return null;
}

/**
 * Makes one pass over all states and returns the largest relative change. State 0 comes last, since all flow starts
 * there.
 */
export function runGaussSeidelSweep(
  { states, firstEdge, target: source, rate }: SparseRateMatrix,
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
    const updated = flow / (leaving[s]! - decayRate);
    const change = Math.abs(updated - pi[s]!);
    if (change > largest * updated) largest = change / updated;
    pi[s] = updated;
    total += updated;
  }
  for (let s = 0; s < states; s++) pi[s]! /= total;
  return largest;
}

/** When an iteration counts as converged. */
interface ConvergenceCriteria {
  /** Relative error allowed in each value. */
  readonly tolerance: number;
  /** The number of recent changes used to estimate the rate of convergence. */
  readonly window: number;
  /** Changes below this that have stopped shrinking are rounding noise. */
  readonly noise: number;
}

const DEFAULT_CRITERIA: ConvergenceCriteria = { tolerance: TOLERANCE, window: 4, noise: ROUNDING };

/**
 * Detects convergence from the rate at which successive changes shrink, by estimating the sum of all future changes.
 */
export class ConvergenceMonitor {
  private previous = Number.POSITIVE_INFINITY;
  /** The ratios of the last few changes to their predecessors. The largest is used. */
  private readonly factors: number[];

  constructor(private readonly criteria: ConvergenceCriteria = DEFAULT_CRITERIA) {
    this.factors = new Array<number>(criteria.window).fill(1);
  }

  /** @param change the largest relative change in the latest sweep. */
  hasConverged(change: number): boolean {
    const { tolerance, noise } = this.criteria;
    const isRounding = change <= ROUNDING || (change <= noise && change >= this.previous);
    this.factors.push(change / this.previous);
    this.factors.shift();
    this.previous = change;
    const factor = Math.max(...this.factors);
    return isRounding || (factor < 1 && (change * factor) / (1 - factor) < tolerance);
  }
}
