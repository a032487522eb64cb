import type { CheckpointsSpec } from "../../../cluster/training/checkpointsSection.js";
import { exp, expm1, log1p } from "../../../kernel/math/maths.js";
import type { Model } from "../../../kernel/model.js";
import type { Age } from "../../../objectives/loss/ages.js";
import type { CheckpointCurve } from "../../../results/result.js";
import { interruptionRate } from "../../../solvers/markov/steadyState/interruptionRate.js";
import { type Checkpoints, savedPerRun } from "./checkpoints.js";
import { bestOf, planOf } from "./savedWork.js";

/** Returns the distribution of the work that an interruption undoes; undefined if there is no job. */
export function checkpointAge(spec: CheckpointsSpec | undefined, model: Model): Age | undefined {
  if (!spec) return undefined;
  const between = 1 / interruptionRate(model);
  return ageAtInterruption(planOf(spec, between), between);
}

/** Returns a job's checkpoint schedule on a model, computing the optimal interval if none is given. */
export const checkpointsOf = (spec: CheckpointsSpec, model: Model): Checkpoints =>
  planOf(spec, 1 / interruptionRate(model));

/**
 * Returns the distribution of the time since the newest valid checkpoint at a Poisson interruption with mean spacing M.
 * With segments of c = τ + s, each valid after a further lag l, a run of T has lost T − kc, k = ⌊(T − l)/c⌋, or all of
 * T up to l. So P(lost > a) = e^(−a/M) for a < l, (e^(−a/M) − e^(−(c+l)/M)) / (1 − e^(−c/M)) up to c + l, and the mean
 * is M − c·e^(−l/M) / (e^(c/M) − 1). If nothing interrupts the job, the age is uniform.
 */
export function ageAtInterruption({ every, stall, lag }: Checkpoints, between: number): Age {
  const segment = every + stall;
  const longest = segment + lag;
  if (between === Number.POSITIVE_INFINITY) {
    const beyond = (seconds: number) => Math.min(1, Math.max(0, (longest - seconds) / segment));
    return { mean: lag + segment / 2, longest, beyond, within: (q) => lag + q * segment };
  }
  const upTo = (seconds: number) => -expm1(-seconds / between);
  const within = (q: number) =>
    q <= upTo(lag) ? -between * log1p(-q) : -between * log1p((1 - q) * upTo(segment) - upTo(longest));
  return {
    mean: between - (segment * exp(-lag / between)) / expm1(segment / between),
    longest,
    within,
    beyond(seconds) {
      if (seconds >= longest) return 0;
      return seconds < lag ? exp(-seconds / between) : (upTo(longest) - upTo(seconds)) / upTo(segment);
    },
  };
}

/** The curve has this many intervals on each side of the best one, spaced by `STEP_FACTOR`, the fourth root of 2. */
const REACH = 20;
const FACTOR = 1.189207115002721;
const SHORTEST = 1 / 32;

/**
 * Builds the curve of the share of running time kept as work against the checkpoint interval, under Poisson
 * interruptions. Returns null if nothing interrupts the job or checkpoints are free.
 */
export function checkpointCurve(spec: CheckpointsSpec | undefined, model: Model): CheckpointCurve | null {
  if (!spec) return null;
  const between = 1 / interruptionRate(model);
  const best = bestOf(spec.stall, spec.lag, between);
  if (!Number.isFinite(between) || best.every === 0) return null;
  const kept = (every: number) => savedPerRun({ ...best, every }, between) / between;
  const { every } = planOf(spec, between);
  const curve: { every: number; kept: number }[] = [];
  let at = best.every * SHORTEST;
  for (let i = 0; i <= 2 * REACH; i++, at *= FACTOR) curve.push({ every: at, kept: kept(at) });
  return {
    asked: spec.every === "never" ? null : { every, kept: kept(every) },
    best: { every: best.every, kept: kept(best.every) },
    curve,
  };
}
