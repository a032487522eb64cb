import { bisect } from "../../../kernel/math/bisection.js";
import { exp, expm1, log1p } from "../../../kernel/math/maths.js";

/** How the work of a job is saved. Seconds. */
export interface Checkpoints {
  /** Work from one checkpoint to the next; > 0, +Infinity where nothing ever has to be saved. */
  readonly every: number;
  /** How long the job stands still for each. */
  readonly stall: number;
  /** How long a checkpoint is then still being written, beside the work, before it counts. */
  readonly lag: number;
}

/** How many checkpoints of a run that has lasted so long count. */
export function checkpointsIn({ every, stall, lag }: Checkpoints, seconds: number): number {
  return seconds > lag ? Math.floor((seconds - lag) / (every + stall)) : 0;
}

/** How long the job has worked in a run that has lasted so long: the rest it stood still for checkpoints. */
export function workIn({ every, stall }: Checkpoints, seconds: number): number {
  const written = Math.floor(seconds / (every + stall));
  return written === 0
    ? Math.min(seconds, every)
    : written * every + Math.min(seconds - written * (every + stall), every);
}

/**
 * The mean work saved between two interruptions that come at random, M apart while the job runs: with segments of τ work and s of
 * standing still, of which each counts after a further lag l, τ·Σ P(run ≥ k(τ + s) + l) = τ·e^(−l/M) / (e^((τ+s)/M) − 1).
 */
export function savedPerRun({ every, stall, lag }: Checkpoints, between: number): number {
  if (between === Number.POSITIVE_INFINITY || every === Number.POSITIVE_INFINITY) return between;
  return (every * exp(-lag / between)) / expm1((every + stall) / between);
}

/** J. W. Young, Communications of the ACM 17, 1974: √(2δM), for checkpoints that stop the job for δ. */
export const young = (stall: number, between: number): number => Math.sqrt(2 * stall * between);

/** J. T. Daly, Future Generation Computer Systems 22, 2006, equation 37: the next terms of the same series; M from δ = 2M on. */
export function daly(stall: number, between: number): number {
  if (stall >= 2 * between) return between;
  const x = Math.sqrt(stall / (2 * between));
  return young(stall, between) * (1 + x / 3 + (x * x) / 9) - stall;
}

const HALVINGS = 200;

/**
 * The interval that saves most, of interruptions at random: the derivative of `savedPerRun` vanishes where
 * (1 − x)·e^x = e^(−δ/M), x = τ/M, which has one solution in [0, 1]. The lag has no part in it.
 */
export function optimum(stall: number, between: number): number {
  if (between === Number.POSITIVE_INFINITY) return between;
  const beyond = (x: number) => x + log1p(-x) + stall / between < 0;
  const isNarrow = (low: number, high: number) => high - low <= Number.EPSILON * high;
  return bisect([0, 1], beyond, { maxSteps: HALVINGS, isNarrow }).high * between;
}
