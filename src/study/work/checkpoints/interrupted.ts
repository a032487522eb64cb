import type { CheckpointsSpec } from "../../../cluster/training/checkpointsSection.js";
import { exp, expm1, log1p } from "../../../kernel/math/maths.js";
import type { Model } from "../../../kernel/model.js";
import type { Age } from "../../../objectives/loss/ages.js";
import type { CheckpointCurve } from "../../../results/result.js";
import { interruptionRate } from "../../../solvers/markov/steadyState/interruptionRate.js";
import { type Checkpoints, savedPerRun } from "./checkpoints.js";
import { bestOf, planOf } from "./savedWork.js";

/** How much of a job an interruption undoes; undefined where there is no job. */
export function checkpointAge(spec: CheckpointsSpec | undefined, model: Model): Age | undefined {
  if (!spec) return undefined;
  const between = 1 / interruptionRate(model);
  return ageAtInterruption(planOf(spec, between), between);
}

/** How a job saves its work, the best interval worked out where none is given. */
export const checkpointsOf = (spec: CheckpointsSpec, model: Model): Checkpoints =>
  planOf(spec, 1 / interruptionRate(model));

/**
 * How long a job has run since the newest checkpoint that counts, when an interruption at random comes, M apart. With segments of
 * c = τ + s, of which each counts after a further lag l, a run of T has lost T − kc, k = ⌊(T − l)/c⌋, or all of T up to l. So
 * P(lost > a) = e^(−a/M) for a < l, (e^(−a/M) − e^(−(c+l)/M)) / (1 − e^(−c/M)) up to c + l, and the mean is M − c·e^(−l/M) / (e^(c/M) − 1).
 * Where nothing interrupts the job, each age is alike.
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

/** Intervals on the curve: from the best one as many up as down, each so many times the one before (the fourth root of 2). */
const REACH = 20;
const FACTOR = 1.189207115002721;
const SHORTEST = 1 / 32;

/**
 * The share of a job's running time that is kept as work, by the work from one checkpoint to the next, for interruptions at random;
 * null where nothing interrupts it or checkpoints cost nothing.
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
