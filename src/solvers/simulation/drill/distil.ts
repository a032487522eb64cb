import type { IncidentClass } from "../../../cluster/spec.js";
import { Mark } from "../../../cluster/vocabulary.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { empirical } from "../../../kernel/distributions/empirical.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { Law } from "../../../kernel/distributions/law.js";
import type { Model } from "../../../kernel/model.js";
import { masterKey } from "../../../kernel/random/streams.js";
import { lawOfSteps } from "../../../platforms/shared/incident/stepLaw.js";
import { type Step, stepsOf } from "../../../platforms/shared/incident/steps.js";
import { Simulation } from "../simulation.js";
import { type IncidentEnd, playIncident } from "./incident.js";

/**
 * A failover protocol reduced to what a multi-year simulation needs: the distributions of the time until a fault is
 * detected and until the incident ends. It ends when the service is restored or, in a model with clients, when they are
 * served again.
 */
export interface Distilled {
  /** Time from the fault to its detection, regardless of what follows. */
  readonly detection: Law;
  /**
   * Detection and recovery times, in classes within which the two are independent. Empty if the incident never ends by
   * itself.
   */
  readonly classes: readonly IncidentClass[];
  /** Number of incidents simulated; 0 if the distributions are exact. */
  readonly sampled: number;
}

/** The result for a fault that is never detected. */
export type Unseen = "never detected";

export const INCIDENTS = 4096;
/** Number of equally likely classes by detection time, used if recovery depends on it. */
const CLASSES = 16;
const SEED = "distil";
/** A microsecond does not matter in a failover, so a distribution narrower than this becomes a constant. */
const NARROW = 1e-6;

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
 */
export function distil(model: Model, end: IncidentEnd = "restored"): Distilled | Unseen {
  const steps = stepsOf(model);
  return (steps && exactly(steps, end)) ?? sampled(model, end);
}

function exactly(steps: readonly Step[], end: IncidentEnd): Distilled | undefined {
  const declared = steps.findIndex(({ ends }) => ends === "detected" || ends === "both");
  const over = steps.findIndex(({ ends }) => ends === end || (end === "restored" && ends === "both"));
  if (declared < 0 || (over >= 0 && over < declared)) return undefined;
  if (steps.some(({ ends, chance = 1 }) => ends !== undefined && chance < 1)) return undefined;
  const detection = lawOfSteps(steps.slice(0, declared + 1));
  if (detection && over < 0) return { detection, classes: [], sampled: 0 };
  const letGo = steps.findIndex(({ ends }) => ends === "letGo");
  const held = letGo < 0 ? undefined : lawOfSteps(steps.slice(declared + 1, letGo + 1));
  const recovery = lawOfSteps(steps.slice(Math.max(declared, letGo) + 1, over + 1));
  if (!detection || !recovery || (letGo >= 0 && !held)) return undefined;
  return { detection, classes: [{ share: 1, detection, held, recovery }], sampled: 0 };
}

function sampled(model: Model, end: IncidentEnd): Distilled | Unseen {
  const simulation = new Simulation(model, masterKey(SEED));
  const played: Times[] = [];
  for (let replication = 0; replication < INCIDENTS; replication++) {
    let letGo = Number.NaN;
    const { detected, [end]: over } = playIncident(simulation, replication, end, (mark, _, at) => {
      if (mark === Mark.LET_GO) letGo = at;
    });
    if (Number.isNaN(detected)) return "never detected";
    const from = Number.isNaN(letGo) ? detected : letGo;
    played.push({ detection: detected, held: letGo - detected, recovery: Math.max(0, over - from) });
  }
  const detection = lawOf(played.map((times) => times.detection));
  if (played.some(({ recovery }) => Number.isNaN(recovery))) return { detection, classes: [], sampled: INCIDENTS };
  played.sort((a, b) => a.detection - b.detection);
  const count = areCorrelated(played) ? CLASSES : 1;
  const classes = Array.from({ length: count }, (_, i) =>
    classOf(played.slice((i * INCIDENTS) / count, ((i + 1) * INCIDENTS) / count), 1 / count),
  );
  return { detection, classes, sampled: INCIDENTS };
}

function classOf(played: readonly Times[], share: number): IncidentClass {
  const isHeld = !played.some(({ held }) => Number.isNaN(held));
  return {
    share,
    detection: lawOf(played.map(({ detection }) => detection)),
    held: isHeld ? lawOf(played.map(({ held }) => held)) : undefined,
    recovery: lawOf(played.map(({ recovery }) => recovery)),
  };
}

/** Returns the empirical distribution of a sample of times, or a constant if they hardly vary. */
export function lawOf(values: readonly number[]): Law {
  const law = empirical({ values });
  if (law.values[law.values.length - 1]! - law.values[0]! >= NARROW) return law;
  return law.mean < NARROW ? immediate() : deterministic({ value: law.mean });
}

type Pair = Pick<Times, "detection" | "recovery">;

/**
 * Returns whether recovery time depends on detection time: their correlation exceeds four standard errors of
 * independent samples.
 */
export const areCorrelated = (played: readonly Pair[]): boolean =>
  Math.abs(correlation(played)) > 4 / Math.sqrt(played.length);

/** Returns Pearson's correlation coefficient, or 0 if either time does not vary. */
function correlation(played: readonly Pair[]): number {
  const mean = (of: (times: Pair) => number) => played.reduce((sum, times) => sum + of(times), 0) / played.length;
  const meanDetection = mean(({ detection }) => detection);
  const meanRecovery = mean(({ recovery }) => recovery);
  const moment = (of: (x: number, y: number) => number) =>
    mean(({ detection, recovery }) => of(detection - meanDetection, recovery - meanRecovery));
  const spread = Math.sqrt(moment((x) => x * x) * moment((_, y) => y * y));
  return spread < NARROW * NARROW ? 0 : moment((x, y) => x * y) / spread;
}
