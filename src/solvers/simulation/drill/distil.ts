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
 * What is left of a protocol for the years: the law of how soon one fault is declared, and then over: the service serves
 * again, or, of a model with clients in it, they are served again.
 */
export interface Distilled {
  /** From the fault to its declaration, whatever comes after. */
  readonly detection: Law;
  /** The same and the recovery after it, in classes within which the two are independent; none: it never ends by itself. */
  readonly classes: readonly IncidentClass[];
  /** Incidents played; 0 = the laws are exact. */
  readonly sampled: number;
}

/** Of a fault that nobody notices. */
export type Unseen = "never detected";

export const INCIDENTS = 4096;
/** Classes of equal share by time to detect, where recovery depends on it. */
const CLASSES = 16;
const SEED = "distil";
/** Nobody sees a microsecond of a failover; a law that narrow is a number. */
const NARROW = 1e-6;

interface Times {
  readonly detection: number;
  /** From there until what was lost may go elsewhere; NaN = nothing holds it. */
  readonly held: number;
  readonly recovery: number;
}

/**
 * Distils the model of an incident into a joint law of (time to detect, time from there to its end): exactly where
 * steps follow one another with at most one of them random before the declaration and one after it, else as the
 * empirical law of a sample with a fixed seed. Where the two times are correlated the incidents are divided into
 * classes by the first.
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

/** The law of some times, each as probable as any other. */
export function lawOf(values: readonly number[]): Law {
  const law = empirical({ values });
  if (law.values[law.values.length - 1]! - law.values[0]! >= NARROW) return law;
  return law.mean < NARROW ? immediate() : deterministic({ value: law.mean });
}

type Pair = Pick<Times, "detection" | "recovery">;

/** Whether recovery depends on detection: their correlation is beyond four standard errors of independent samples. */
export const areCorrelated = (played: readonly Pair[]): boolean =>
  Math.abs(correlation(played)) > 4 / Math.sqrt(played.length);

/** Pearson's, 0 where one of the two does not vary. */
function correlation(played: readonly Pair[]): number {
  const mean = (of: (times: Pair) => number) => played.reduce((sum, times) => sum + of(times), 0) / played.length;
  const meanDetection = mean(({ detection }) => detection);
  const meanRecovery = mean(({ recovery }) => recovery);
  const moment = (of: (x: number, y: number) => number) =>
    mean(({ detection, recovery }) => of(detection - meanDetection, recovery - meanRecovery));
  const spread = Math.sqrt(moment((x) => x * x) * moment((_, y) => y * y));
  return spread < NARROW * NARROW ? 0 : moment((x, y) => x * y) / spread;
}
