import { pow } from "../../../kernel/math/maths.js";
import { leavingRates, type Transitions } from "../stateSpace/chain.js";
import { weighted } from "../steadyState/steadyState.js";
import type { Elapsed } from "./elapsed.js";
import { ImplicitEuler } from "./implicitEuler.js";
import { jumpRate } from "./jumps.js";
import { byUniformization } from "./uniformization.js";

/** Number of jumps computed by uniformization first, so that every state that is quickly reachable has been reached. */
const OPENING_JUMPS = 4096;
/** The relative error allowed per step, and over all steps. */
const STEP_ERROR = 5e-12;
const ERROR = 1e-9;
/** Maximum rows of the extrapolation tableau (1, 2, 3 … substeps). More would lose digits to rounding. */
const MOST_ROWS = 8;
/** The step size aims slightly below the allowed error, and its growth per step is limited. */
const SAFETY = 0.9;
const GROWTH = 8;
/** Number of edges to process before giving up: about a minute. */
const MOST_WORK = 1.2e10;
/** The solver gives up if a step must be this short relative to the elapsed time. */
const SHORTEST = 1e-6;
/** If rates differ by more than this factor, the slow ones vanish in the rounding of sums with the fast ones. */
const FARTHEST_APART = 1e13;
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
export function byImplicitSteps(chain: Transitions, time: number, rewards: readonly Float64Array[]): Elapsed | null {
  const leaving = leavingRates(chain);
  if (jumpRate(leaving) > FARTHEST_APART * chain.rate.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY))
    return null;
  let now = Math.min(time, OPENING_JUMPS / jumpRate(leaving));
  const path = new Path(chain, rewards, byUniformization(chain, now, rewards));
  let step = now / 8;
  while (now < time) {
    const isLast = step >= time - now;
    const tried = path.tryStep(isLast ? time - now : step, time - now);
    if (!tried || path.error > ERROR || step < SHORTEST * now) return null;
    if (tried.isTaken) now = isLast ? time : now + step;
    step = Math.min(step, time - now) * tried.factor;
  }
  return path.elapsed();
}

/** The solution so far: the probability of each state, followed by each accumulated reward. */
class Path {
  /** Bound on the sum of the errors of all steps. */
  error = 0;
  private at: Float64Array;
  private readonly euler: ImplicitEuler;
  private readonly most: readonly number[];

  constructor(
    private readonly chain: Transitions,
    private readonly rewards: readonly Float64Array[],
    from: Elapsed,
  ) {
    this.at = Float64Array.from([...from.chances, ...from.gained]);
    this.euler = new ImplicitEuler(chain);
    this.most = rewards.map((reward) => reward.reduce((a, b) => Math.max(a, b), 0));
  }

  elapsed(): Elapsed {
    const { states } = this.chain;
    return { chances: this.at.slice(0, states), gained: [...this.at.subarray(states)] };
  }

  /**
   * Takes a step if its error is small enough. Returns whether it was accepted and the factor for the next step size,
   * or null if the sweeps do not converge or exceed the work limit.
   */
  tryStep(step: number, left: number): { isTaken: boolean; factor: number } | null {
    const negligible = this.negligible(left);
    const rows: Float64Array[] = [];
    let error = Number.POSITIVE_INFINITY;
    while (rows.length < MOST_ROWS && error > STEP_ERROR) {
      const row = this.inParts(step, rows.length + 1);
      if (!row) return null;
      extrapolate(rows, row);
      if (rows.length > 1) error = this.errorOf(rows[0]!, rows[1]!, negligible);
    }
    const factor = SAFETY * pow(STEP_ERROR / Math.max(error, 1e-17), 1 / rows.length);
    if (error > STEP_ERROR) return { isTaken: false, factor: Math.min(0.7, Math.max(0.1, factor)) };
    this.accept(rows[0]!, error);
    // If few rows sufficed, a longer step that needs one more row is more efficient.
    const bargain = rows.length < MOST_ROWS - 1 ? (rows.length + 2) / rows.length : 1;
    return { isTaken: true, factor: Math.min(GROWTH, factor * bargain) };
  }

  private accept(next: Float64Array, error: number): void {
    const { states } = this.chain;
    for (let s = 0; s < states; s++) if (next[s]! < 0) next[s] = 0;
    for (let i = states; i < next.length; i++) next[i]! += this.at[i]!;
    this.at = next;
    this.error += error;
  }

  /** Returns a probability so small that, even in every state at once, it could not double any accumulated reward. */
  private negligible(left: number): number {
    const { states } = this.chain;
    let least = 1 / states;
    for (const [r, most] of this.most.entries())
      if (most > 0) least = Math.min(least, this.at[states + r]! / (most * left * states));
    return Math.max(least, TINY);
  }

  /**
   * Returns the probabilities after an implicit Euler step in equal substeps, followed by the rewards accumulated
   * during it.
   */
  private inParts(step: number, parts: number): Float64Array | null {
    const { euler, rewards, chain } = this;
    const row = this.at.slice().fill(0, chain.states);
    const chances = row.subarray(0, chain.states);
    for (let part = 0; part < parts; part++) {
      if (euler.work > MOST_WORK || !euler.advance(chances, step / parts)) return null;
      for (const [r, reward] of rewards.entries()) row[chain.states + r]! += (step / parts) * weighted(chances, reward);
    }
    return row;
  }

  /**
   * Returns the largest relative difference. Probabilities are measured against at least `negligible`, and rewards
   * against their total so far.
   */
  private errorOf(best: Float64Array, second: Float64Array, negligible: number): number {
    const { states } = this.chain;
    let largest = 0;
    for (let i = 0; i < best.length; i++) {
      const difference = Math.abs(best[i]! - second[i]!);
      const beside = i < states ? negligible : this.at[i]!;
      if (difference > 0) largest = Math.max(largest, difference / (Math.max(0, best[i]!) + beside));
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
    const [to, from] = [rows[l]!, rows[l + 1]!];
    const factor = (l + 1) / (rows.length - l - 1);
    for (let i = 0; i < to.length; i++) to[i] = from[i]! + (from[i]! - to[i]!) * factor;
  }
}
