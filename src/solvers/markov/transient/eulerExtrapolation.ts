import { pow } from "../../../kernel/math/deterministicMath.js";
import { exitRates, type SparseRateMatrix } from "../stateSpace/markovChain.js";
import { weightedStateSum } from "../steadyState/steadyState.js";
import { ImplicitEulerStepper } from "./implicitEuler.js";
import type { TransientSolution } from "./transientSolverInterface.js";
import { solveByUniformization } from "./uniformization.js";
import { uniformizationRate } from "./uniformizedChain.js";

/** Number of jumps computed by uniformization first, so that every state that is quickly reachable has been reached. */
const INITIAL_JUMPS = 4096;
/** The relative error allowed per step, and over all steps. */
const STEP_ERROR = 5e-12;
const TOTAL_ERROR = 1e-9;
/** Maximum rows of the extrapolation tableau (1, 2, 3 … substeps). More would lose digits to rounding. */
const MAX_ROWS = 8;
/** The step size aims slightly below the allowed error, and its growth per step is limited. */
const SAFETY = 0.9;
const MAX_GROWTH = 8;
/** Number of edges to process before giving up: about a minute. */
const MAX_WORK = 1.2e10;
/** The solver gives up if a step must be this short relative to the elapsed time. */
const MIN_RELATIVE_STEP = 1e-6;
/** If rates differ by more than this factor, the slow ones vanish in the rounding of sums with the fast ones. */
const MAX_STIFFNESS = 1e13;
/** Probabilities below this have lost precision and are ignored. */
const TINY = 1e-290;

/**
 * Solves a chain with steps that grow over time, so that neither fast transitions nor long horizons are expensive. Each
 * step uses the implicit Euler method with 1, 2, 3 … equal substeps and extrapolates to infinitely many (P. Deuflhard,
 * "Recent progress in extrapolation methods for ordinary differential equations", SIAM Review 27(4), 1985).
 *
 * A step's error is estimated as the change made by its last order, relative to each probability and each accumulated
 * reward. Later values are positive combinations of earlier probabilities, so relative errors never grow and those of
 * all steps add up. Probabilities too small to affect any reward are ignored. Returns null if the total error may
 * exceed 1e-9, or if the sweeps do not converge because the chain mixes too slowly.
 */
export function solveByEulerExtrapolation(
  chain: SparseRateMatrix,
  time: number,
  rewards: readonly Float64Array[],
): TransientSolution | null {
  const leaving = exitRates(chain);
  if (
    uniformizationRate(leaving) >
    MAX_STIFFNESS * chain.rate.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY)
  )
    return null;
  let now = Math.min(time, INITIAL_JUMPS / uniformizationRate(leaving));
  const integrator = new Integrator(chain, rewards, solveByUniformization(chain, now, rewards));
  let step = now / 8;
  while (now < time) {
    const isLast = step >= time - now;
    const attempt = integrator.tryStep(isLast ? time - now : step, time - now);
    if (!attempt || integrator.error > TOTAL_ERROR || step < MIN_RELATIVE_STEP * now) return null;
    if (attempt.isAccepted) now = isLast ? time : now + step;
    step = Math.min(step, time - now) * attempt.factor;
  }
  return integrator.solution();
}

/** The solution so far: the probability of each state, followed by each accumulated reward. */
class Integrator {
  /** Bound on the sum of the errors of all steps. */
  error = 0;
  private values: Float64Array;
  private readonly stepper: ImplicitEulerStepper;
  private readonly max: readonly number[];

  constructor(
    private readonly chain: SparseRateMatrix,
    private readonly rewards: readonly Float64Array[],
    from: TransientSolution,
  ) {
    this.values = Float64Array.from([...from.probabilities, ...from.accumulated]);
    this.stepper = new ImplicitEulerStepper(chain);
    this.max = rewards.map((reward) => reward.reduce((a, b) => Math.max(a, b), 0));
  }

  solution(): TransientSolution {
    const { states } = this.chain;
    return { probabilities: this.values.slice(0, states), accumulated: [...this.values.subarray(states)] };
  }

  /**
   * Takes a step if its error is small enough. Returns whether it was accepted and the factor for the next step size,
   * or null if the sweeps do not converge or exceed the work limit.
   */
  tryStep(step: number, remaining: number): { isAccepted: boolean; factor: number } | null {
    const negligible = this.negligible(remaining);
    const rows: Float64Array[] = [];
    let error = Number.POSITIVE_INFINITY;
    while (rows.length < MAX_ROWS && error > STEP_ERROR) {
      const row = this.stepInParts(step, rows.length + 1);
      if (!row) return null;
      extrapolate(rows, row);
      if (rows.length > 1) error = this.relativeError(rows[0]!, rows[1]!, negligible);
    }
    const factor = SAFETY * pow(STEP_ERROR / Math.max(error, 1e-17), 1 / rows.length);
    if (error > STEP_ERROR) return { isAccepted: false, factor: Math.min(0.7, Math.max(0.1, factor)) };
    this.accept(rows[0]!, error);
    // If few rows sufficed, a longer step that needs one more row is more efficient.
    const bonus = rows.length < MAX_ROWS - 1 ? (rows.length + 2) / rows.length : 1;
    return { isAccepted: true, factor: Math.min(MAX_GROWTH, factor * bonus) };
  }

  private accept(next: Float64Array, error: number): void {
    const { states } = this.chain;
    for (let s = 0; s < states; s++) if (next[s]! < 0) next[s] = 0;
    for (let i = states; i < next.length; i++) next[i]! += this.values[i]!;
    this.values = next;
    this.error += error;
  }

  /** Returns a probability so small that, even in every state at once, it could not double any accumulated reward. */
  private negligible(remaining: number): number {
    const { states } = this.chain;
    let min = 1 / states;
    for (const [r, max] of this.max.entries())
      if (max > 0) min = Math.min(min, this.values[states + r]! / (max * remaining * states));
    return Math.max(min, TINY);
  }

  /**
   * Returns the probabilities after an implicit Euler step in equal substeps, followed by the rewards accumulated
   * during it.
   */
  private stepInParts(step: number, parts: number): Float64Array | null {
    const { stepper, rewards, chain } = this;
    const row = this.values.slice().fill(0, chain.states);
    const probabilities = row.subarray(0, chain.states);
    for (let part = 0; part < parts; part++) {
      if (stepper.work > MAX_WORK || !stepper.advance(probabilities, step / parts)) return null;
      for (const [r, reward] of rewards.entries())
        row[chain.states + r]! += (step / parts) * weightedStateSum(probabilities, reward);
    }
    return row;
  }

  /**
   * Returns the largest relative difference. Probabilities are measured against at least `negligible`, and rewards
   * against their total so far.
   */
  private relativeError(best: Float64Array, second: Float64Array, negligible: number): number {
    const { states } = this.chain;
    let largest = 0;
    for (let i = 0; i < best.length; i++) {
      const difference = Math.abs(best[i]! - second[i]!);
      const scale = i < states ? negligible : this.values[i]!;
      if (difference > 0) largest = Math.max(largest, difference / (Math.max(0, best[i]!) + scale));
    }
    return largest;
  }
}

/**
 * Adds a row to an Aitken–Neville tableau. `rows` holds the latest value of each column, the most extrapolated first.
 */
function extrapolate(rows: Float64Array[], row: Float64Array): void {
  rows.push(row);
  for (let l = rows.length - 2; l >= 0; l--) {
    const to = rows[l]!;
    const from = rows[l + 1]!;
    const factor = (l + 1) / (rows.length - l - 1);
    for (let i = 0; i < to.length; i++) to[i] = from[i]! + (from[i]! - to[i]!) * factor;
  }
}
