import type { RandomStream } from "../random/randomStream.js";

/**
 * The probability distribution of a duration, on [0, ∞) seconds. Handlers only name distributions and never sample
 * them; the solver decides how each is evaluated.
 */
export interface Distribution {
  readonly kind: DistributionKind;
  /** Mean in seconds; +Infinity if the event never happens. */
  readonly mean: number;
  /** Variance in seconds². */
  readonly variance: number;
  /**
   * For a lattice distribution, the spacing in seconds of the only instants at which it can end; its hazard jumps at
   * each. Otherwise absent.
   */
  readonly lattice?: number;
  /** For an equilibrium (stationary residual life) distribution, the distribution it derives from. Otherwise absent. */
  readonly restOf?: Distribution;
  /** Draws a duration in seconds (≥ 0), using only `stream` and deterministic math. */
  sample(stream: RandomStream): number;
  /** Returns H(age) = −ln P(X > age) for an age ≥ 0 in seconds; +Infinity beyond the support. */
  cumulativeHazard(age: number): number;
  /**
   * Returns the age in seconds at which the cumulative hazard reaches `hazard` ≥ 0. If the support has gaps, this is
   * the supremum of the ages with H(age) ≤ hazard.
   */
  inverseHazard(hazard: number): number;
  /** Draws the residual life in seconds, given survival to `age` seconds. */
  residual(age: number, stream: RandomStream): number;
}

type DistributionKind =
  | "immediate"
  | "deterministic"
  | "uniform"
  | "exponential"
  | "weibull"
  | "lognormal"
  | "gamma"
  | "hyperexponential"
  | "empirical"
  | "mixture"
  | "shifted"
  | "sum"
  | "stretched"
  | "falseSuspicion";
