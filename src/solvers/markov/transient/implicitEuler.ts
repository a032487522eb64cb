import { exitRates, filterTransitions, type SparseRateMatrix, transposeRateMatrix } from "../stateSpace/markovChain.js";
import { ConvergenceMonitor } from "../steadyState/gaussSeidel.js";
import { labelStronglyConnectedComponents } from "../steadyState/recurrentStates.js";

const MAX_SWEEPS = 1_000;
/** As accurate as rounding allows, because extrapolation takes differences of such steps. */
const CRITERIA = { tolerance: 1e-15, window: 2, noise: 1e-14 };

/**
 * Takes steps of the implicit Euler method: from probabilities p to x with x (I − hQ) = p, where Q is the chain's
 * generator. Solves by Gauss–Seidel sweeps of x_j = (p_j + h Σ x_i q_ij) / (1 + h q_j), which only add, multiply and
 * divide positive numbers. Strongly connected components are solved one by one in topological order. Probability is
 * conserved, so each component's total is known in advance and is restored after every sweep; long steps therefore need
 * hardly more sweeps than short ones.
 */
export class ImplicitEulerStepper {
  /** Number of edges processed so far. */
  work = 0;
  private readonly sets: readonly Int32Array[];
  /** Transitions within components and between them, listed by destination. */
  private readonly inside: SparseRateMatrix;
  private readonly between: SparseRateMatrix;
  private readonly leaving: Float64Array;
  /** The rate from each state into other components. */
  private readonly outflow: Float64Array;
  private readonly rightSide: Float64Array;
  private readonly inverseDiagonal: Float64Array;

  constructor(chain: SparseRateMatrix) {
    const set = labelStronglyConnectedComponents(chain);
    const between = filterTransitions(chain, (from, to) => set[from] !== set[to]);
    this.sets = sortComponents(set);
    this.inside = transposeRateMatrix(filterTransitions(chain, (from, to) => set[from] === set[to]));
    this.between = transposeRateMatrix(between);
    this.leaving = exitRates(chain);
    this.outflow = exitRates(between);
    this.rightSide = new Float64Array(chain.states);
    this.inverseDiagonal = new Float64Array(chain.states);
  }

  /** Advances the probabilities by `seconds`, in place. Returns false if the iteration does not converge. */
  advance(probabilities: Float64Array, seconds: number): boolean {
    const { rightSide, inverseDiagonal, leaving } = this;
    for (let s = 0; s < inverseDiagonal.length; s++) {
      inverseDiagonal[s] = 1 / (1 + seconds * leaving[s]!);
      rightSide[s] = probabilities[s]!;
    }
    return this.sets.every((set) => this.solve(set, probabilities, seconds));
  }

  private solve(set: Int32Array, x: Float64Array, h: number): boolean {
    const targetMass = this.addInflow(set, x, h);
    if (targetMass === 0) return true;
    if (set.length === 1) {
      x[set[0]!] = this.rightSide[set[0]!]! * this.inverseDiagonal[set[0]!]!;
      return true;
    }
    const convergence = new ConvergenceMonitor(CRITERIA);
    for (let sweeps = 0; sweeps < MAX_SWEEPS; sweeps++) {
      if (convergence.hasConverged(this.sweep(set, x, h, targetMass))) return true;
    }
    return false;
  }

  /** Adds the inflow from earlier components to the right-hand side, and returns this component's total. */
  private addInflow(set: Int32Array, x: Float64Array, h: number): number {
    const { rightSide, between } = this;
    let total = 0;
    for (const s of set) {
      rightSide[s]! += h * inflow(between, x, s);
      total += rightSide[s]!;
    }
    return total;
  }

  /** Makes one pass over a component and rescales it. Returns the largest relative change. */
  private sweep(set: Int32Array, x: Float64Array, h: number, targetMass: number): number {
    const { rightSide, inverseDiagonal, outflow } = this;
    const { firstEdge, target: source, rate } = this.inside;
    let largest = 0;
    let mass = 0;
    let edges = 0;
    for (let i = 0; i < set.length; i++) {
      const s = set[i]!;
      let flow = 0;
      const begin = firstEdge[s]!;
      const end = firstEdge[s + 1]!;
      for (let e = begin; e < end; e++) flow += x[source[e]!]! * rate[e]!;
      edges += end - begin;
      const updated = (rightSide[s]! + h * flow) * inverseDiagonal[s]!;
      const change = Math.abs(updated - x[s]!);
      if (change > largest * updated) largest = change / updated;
      x[s] = updated;
      mass += updated * (1 + h * outflow[s]!);
    }
    const scale = targetMass / mass;
    for (const s of set) x[s]! *= scale;
    this.work += edges;
    return largest;
  }
}

function inflow({ firstEdge, target: source, rate }: SparseRateMatrix, x: Float64Array, s: number): number {
  let flow = 0;
  const end = firstEdge[s + 1]!;
  for (let e = firstEdge[s]!; e < end; e++) flow += x[source[e]!]! * rate[e]!;
  return flow;
}

/**
 * Returns the strongly connected components in topological order. Within each, the first state comes last, since flow
 * starts there.
 */
function sortComponents(set: Int32Array): Int32Array[] {
  const count = set.reduce((max, id) => Math.max(max, id + 1), 0);
  const lists = Array.from({ length: count }, (): number[] => []);
  for (const [s, id] of set.entries()) if (id >= 0) lists[id]!.push(s);
  return lists.reverse().map(([first, ...others]) => Int32Array.from([...others, first!]));
}
