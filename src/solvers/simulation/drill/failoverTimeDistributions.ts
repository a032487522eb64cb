import type { FailoverTimingVariant } from "../../../cluster/clusterSpec.js";
import { ObserverEventKind } from "../../../cluster/nodeRolesAndEventKinds.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { empirical } from "../../../kernel/distributions/empirical.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import { deriveRngKeyFromSeed } from "../../../kernel/random/namedStreams.js";
import type { Model } from "../../../kernel/stochasticModel.js";
import { type FailoverPhase, getFailoverPhases } from "../../../platforms/shared/incident/sequentialFailoverModel.js";
import { sumFailoverPhaseDurations } from "../../../platforms/shared/incident/totalPhaseDuration.js";
import { StepwiseSimulation } from "../stepwiseSimulation.js";
import { type IncidentEndCriterion, simulateFailoverIncident } from "./simulateFailoverIncident.js";

/**
 * A failover protocol reduced to what a multi-year simulation needs: the distributions of the time until a fault is
 * detected and until the incident ends. It ends when the service is restored or, in a model with clients, when they are
 * served again.
 */
export interface FailoverTimeDistributions {
  /** Time from the fault to its detection, regardless of what follows. */
  readonly detection: Distribution;
  /**
   * Detection and recovery times, in classes within which the two are independent. Empty if the incident never ends by
   * itself.
   */
  readonly classes: readonly FailoverTimingVariant[];
  /** Number of incidents simulated; 0 if the distributions are exact. */
  readonly sampled: number;
}

/** The result for a fault that is never detected. */
export type FaultNeverDetected = "never detected";

export const FAILOVER_TIMING_SAMPLE_SIZE = 4096;
/** Number of equally likely classes by detection time, used if recovery depends on it. */
const CLASSES = 16;
const SEED = "distil";
/** A microsecond does not matter in a failover, so a distribution narrower than this becomes a constant. */
const MIN_SPREAD = 1e-6;

interface Times {
  readonly detection: number;
  /** Time from detection until the lost work may move elsewhere; NaN if nothing holds it back. */
  readonly held: number;
  readonly recovery: number;
}

/**
 * Reduces an incident model to the joint distribution of the time to detection and the time from there to the end. The
 * result is exact for a sequence of steps with at most one random step before detection and one after it; otherwise it
 * is the empirical distribution of a fixed-seed sample. If the two times are correlated, incidents are divided into
 * classes by detection time.
 * @param size the number of incidents in a sample, a multiple of `CLASSES`.
 */
export function deriveFailoverTimeDistributions(
  model: Model,
  end: IncidentEndCriterion = "restored",
  size = FAILOVER_TIMING_SAMPLE_SIZE,
): FailoverTimeDistributions | FaultNeverDetected {
  const steps = getFailoverPhases(model);
  return (steps && deriveExactly(steps, end)) ?? deriveBySampling(model, end, size);
}

/**
 * Reduces a sequence of steps without sampling, by giving those up to the detection their mean lengths. Returns undefined
 * for any other model, and if what follows has no closed form.
 */
export function deriveWithMeanDetection(model: Model): FailoverTimeDistributions | undefined {
  const steps = getFailoverPhases(model);
  const declared = steps?.findIndex(({ ends }) => ends === "detected" || ends === "both") ?? -1;
  const toMean = (step: FailoverPhase) => ({ ...step, law: deterministic({ value: step.law.mean }) });
  return (
    steps &&
    deriveExactly(
      steps.map((step, i) => (i <= declared ? toMean(step) : step)),
      "restored",
    )
  );
}

function deriveExactly(
  steps: readonly FailoverPhase[],
  end: IncidentEndCriterion,
): FailoverTimeDistributions | undefined {
  const declared = steps.findIndex(({ ends }) => ends === "detected" || ends === "both");
  const ended = steps.findIndex(({ ends }) => ends === end || (end === "restored" && ends === "both"));
  if (declared < 0 || (ended >= 0 && ended < declared)) return undefined;
  if (steps.some(({ ends, chance = 1 }) => ends !== undefined && chance < 1)) return undefined;
  const detection = sumFailoverPhaseDurations(steps.slice(0, declared + 1));
  if (detection && ended < 0) return { detection, classes: [], sampled: 0 };
  const released = steps.findIndex(({ ends }) => ends === "letGo");
  const held = released < 0 ? undefined : sumFailoverPhaseDurations(steps.slice(declared + 1, released + 1));
  const recovery = sumFailoverPhaseDurations(steps.slice(Math.max(declared, released) + 1, ended + 1));
  if (!detection || !recovery || (released >= 0 && !held)) return undefined;
  return { detection, classes: [{ share: 1, detection, held, recovery }], sampled: 0 };
}

function deriveBySampling(
  model: Model,
  end: IncidentEndCriterion,
  size: number,
): FailoverTimeDistributions | FaultNeverDetected {
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed(SEED));
  const sample: Times[] = [];
  for (let replication = 0; replication < size; replication++) {
    let released = Number.NaN;
    const { detected, [end]: ended } = simulateFailoverIncident(simulation, replication, end, (mark, _, at) => {
      if (mark === ObserverEventKind.SLOTS_RELEASED) released = at;
    });
    if (Number.isNaN(detected)) return "never detected";
    const from = Number.isNaN(released) ? detected : released;
    sample.push({ detection: detected, held: released - detected, recovery: Math.max(0, ended - from) });
  }
  const detection = empiricalOrConstantFromSample(sample.map((times) => times.detection));
  if (sample.some(({ recovery }) => Number.isNaN(recovery))) return { detection, classes: [], sampled: size };
  sample.sort((a, b) => a.detection - b.detection);
  const count = recoveryCorrelatesWithDetection(sample) ? CLASSES : 1;
  const classes = Array.from({ length: count }, (_, i) =>
    summarizeClass(sample.slice((i * size) / count, ((i + 1) * size) / count), 1 / count),
  );
  return { detection, classes, sampled: size };
}

function summarizeClass(sample: readonly Times[], share: number): FailoverTimingVariant {
  const isHeld = !sample.some(({ held }) => Number.isNaN(held));
  return {
    share,
    detection: empiricalOrConstantFromSample(sample.map(({ detection }) => detection)),
    held: isHeld ? empiricalOrConstantFromSample(sample.map(({ held }) => held)) : undefined,
    recovery: empiricalOrConstantFromSample(sample.map(({ recovery }) => recovery)),
  };
}

/** Returns the empirical distribution of a sample of times, or a constant if they hardly vary. */
export function empiricalOrConstantFromSample(values: readonly number[]): Distribution {
  const distribution = empirical({ values });
  if (distribution.values[distribution.values.length - 1]! - distribution.values[0]! >= MIN_SPREAD) return distribution;
  return distribution.mean < MIN_SPREAD ? immediate() : deterministic({ value: distribution.mean });
}

type Pair = Pick<Times, "detection" | "recovery">;

/**
 * Returns whether recovery time depends on detection time: their correlation exceeds four standard errors of
 * independent samples.
 */
export const recoveryCorrelatesWithDetection = (sample: readonly Pair[]): boolean =>
  Math.abs(correlation(sample)) > 4 / Math.sqrt(sample.length);

/** Returns Pearson's correlation coefficient, or 0 if either time does not vary. */
function correlation(sample: readonly Pair[]): number {
  const mean = (select: (times: Pair) => number) =>
    sample.reduce((sum, times) => sum + select(times), 0) / sample.length;
  const meanDetection = mean(({ detection }) => detection);
  const meanRecovery = mean(({ recovery }) => recovery);
  const moment = (select: (x: number, y: number) => number) =>
    mean(({ detection, recovery }) => select(detection - meanDetection, recovery - meanRecovery));
  const spread = Math.sqrt(moment((x) => x * x) * moment((_, y) => y * y));
  return spread < MIN_SPREAD * MIN_SPREAD ? 0 : moment((x, y) => x * y) / spread;
}
