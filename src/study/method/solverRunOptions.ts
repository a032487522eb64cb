import type { ExactSolverOptions } from "../../metrics/fromMarkovChain.js";
import type { RareEventTuning } from "../../solvers/rareEvent/rareEventSimulator.js";

/** Monte Carlo, a solver that does not sample, or rare-event sampling. */
export type SolverMethod = "crude" | "exact" | "accelerated";

/** The time limit of a run. Code below the command line never reads a clock, so the caller supplies these functions. */
export interface WallClockLimit {
  /** Polled during "auto" replications. Returning false ends the run with what it has. */
  readonly goOn?: (() => boolean) | undefined;
  /**
   * Returns the milliseconds left, at most 0 once the time is up. Long steps are shortened to fit, and the steps of a
   * query share the time.
   */
  readonly left?: (() => number) | undefined;
}

/** Limits options to a share of the time that is left now. Options with only `goOn` are returned unchanged. */
export function withShareOfRemainingTime<A extends WallClockLimit>(options: A, share: number): A {
  const { left } = options;
  if (!left) return options;
  const reserved = Math.max(0, left()) * (1 - share);
  const remaining = () => left() - reserved;
  return { ...options, left: remaining, goOn: () => remaining() > 0 };
}

/** Checks whether the time limit has been reached. */
export const isOutOfTime = ({ goOn }: WallClockLimit): boolean => goOn?.() === false;

/** An interim result: an unavailability, or one per design (null if nothing was down), or a text. */
export type InterimUnavailabilityOrText = number | readonly (number | null)[] | string | null;

/**
 * Reports the progress of a long run: the replications (or other units) done and their maximum, if known. `soFar`
 * computes the interim result on demand.
 */
export type ProgressCallback = (
  done: number,
  total: number | null,
  soFar?: () => InterimUnavailabilityOrText,
  unit?: string,
) => void;

/** Options that control how a result is computed. */
export interface SolverRunOptions extends WallClockLimit {
  /** The solution method. For "auto", see `chooseSolverMethod`. Where "episodes" do not apply, "auto" is used. */
  readonly method: SolverMethod | "episodes" | "auto";
  readonly replications: number | "auto";
  /** The observed seconds per replication, if shorter than the mission. Used to replay a run that was shortened. */
  readonly length?: number | undefined;
  /**
   * For "auto" replications: the target half-width of the 95% confidence interval of unavailability, relative to its
   * mean.
   */
  readonly precision: number;
  /** The number of activities after which an "auto" run stops regardless of precision. */
  readonly maxEvents: number;
  /** The number of activities spent on estimating the mean time to the first outage. */
  readonly mttfEvents: number;
  /** The confidence level of the intervals. */
  readonly level: number;
  readonly exact?: ExactSolverOptions;
  /**
   * How strongly a rare-event simulation biases toward rare events. The default suits outages that need several faults.
   */
  readonly effort?: RareEventTuning;
  /** True to time each cause for `failureTable`. The jobs `run` and `compare` decide this themselves. */
  readonly tabulatesFailures?: boolean;
  readonly progress?: ProgressCallback | undefined;
}

/**
 * The maximum number of replications: each keeps a row of metrics in memory and is numbered in 31 bits. A run with a
 * time limit may name more.
 */
export const MAX_MONTE_CARLO_REPLICATIONS = 1_000_000_000;

export const DEFAULT_RUN_OPTIONS: SolverRunOptions = {
  method: "auto",
  replications: "auto",
  precision: 0.05,
  maxEvents: 3_000_000,
  mttfEvents: 300_000,
  level: 0.95,
};

/**
 * The event budgets of each point of a sweep by default. That for the mean time to the first outage is small, because a
 * sweep does not show it.
 */
export const SWEEP_EVENT_BUDGETS = { maxEvents: 200_000, mttfEvents: 1_000 } as const;

/** The code of the warning that "episodes" was asked for, and another method was used. */
export const EPISODE_FALLBACK_WARNING_CODE = "episodes-not-used";
