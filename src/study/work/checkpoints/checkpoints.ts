import { bisect } from "../../../kernel/math/bisection.js";
import { exp, expm1, log1p } from "../../../kernel/math/maths.js";

/** How a job checkpoints its work. Times are in seconds. */
export interface Checkpoints {
  /** The work time between checkpoints; > 0, and +Infinity if nothing ever has to be saved. */
  readonly every: number;
  /** How long the job pauses for each checkpoint. */
  readonly stall: number;
  /** How long a checkpoint is still being written in the background before it is valid. */
  readonly lag: number;
}

/** Returns the number of valid checkpoints in a run of this length. */
export function checkpointsIn({ every, stall, lag }: Checkpoints, seconds: number): number {
  return seconds > lag ? Math.floor((seconds - lag) / (every + stall)) : 0;
}

/** Returns the time that the job worked in a run of this length, excluding checkpoint pauses. */
export function workIn({ every, stall }: Checkpoints, seconds: number): number {
  const written = Math.floor(seconds / (every + stall));
  return written === 0
    ? Math.min(seconds, every)
    : written * every + Math.min(seconds - written * (every + stall), every);
}

/**
 * Returns the mean work saved between two Poisson interruptions, a mean running time M apart. With segments of work τ
 * and pause s, each valid after a further lag l, it is τ·Σ P(run ≥ k(τ + s) + l) = τ·e^(−l/M) / (e^((τ+s)/M) − 1).
 */
export function savedPerRun({ every, stall, lag }: Checkpoints, between: number): number {
  if (between === Number.POSITIVE_INFINITY || every === Number.POSITIVE_INFINITY) return between;
  return (every * exp(-lag / between)) / expm1((every + stall) / between);
}

/**
 * Young's first-order checkpoint interval √(2δM), for a pause δ and an MTBF M. J. W. Young, Communications of the ACM
 * 17, 1974.
 */
export const young = (stall: number, between: number): number => Math.sqrt(2 * stall * between);

/**
 * Daly's higher-order checkpoint interval, which is M for δ ≥ 2M. J. T. Daly, Future Generation Computer Systems 22,
 * 2006, equation 37.
 */
export function daly(stall: number, between: number): number {
  if (stall >= 2 * between) return between;
  const x = Math.sqrt(stall / (2 * between));
  return young(stall, between) * (1 + x / 3 + (x * x) / 9) - stall;
}

const HALVINGS = 200;

/**
 * Returns the checkpoint interval that saves the most work under Poisson interruptions. The derivative of
 * `meanWorkSavedPerInterruption` vanishes where (1 − x)·e^x = e^(−δ/M), x = τ/M, which has one solution in [0, 1]. The
 * lag does not affect it.
 */
export function optimum(stall: number, between: number): number {
  if (between === Number.POSITIVE_INFINITY) return between;
  const beyond = (x: number) => x + log1p(-x) + stall / between < 0;
  const isNarrow = (low: number, high: number) => high - low <= Number.EPSILON * high;
  return bisect([0, 1], beyond, { maxSteps: HALVINGS, isNarrow }).high * between;
}
