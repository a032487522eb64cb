import { DISRUPTION_CLASSES, type DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { isClusterModel } from "../cluster/model.js";
import { exp } from "../kernel/math/maths.js";
import type { Model } from "../kernel/model.js";
import type { Interval } from "../kernel/statistics/interval.js";
import type { OneTime } from "./byClass.js";
import type { Verdict } from "./results.js";

/**
 * Judges an estimate against an upper limit. The verdict is undecided if its confidence interval contains the limit.
 */
export function atMost(estimate: Interval, most: number): Verdict {
  if (estimate.high <= most) return "met";
  return estimate.low > most ? "missed" : "undecided";
}

/** Judges an estimate against a lower limit. The verdict is undecided if its confidence interval contains the limit. */
export function atLeast(estimate: Interval, least: number): Verdict {
  if (estimate.low >= least) return "met";
  return estimate.high < least ? "missed" : "undecided";
}

/** Combines verdicts: missed if any is missed, met if all are met, and undecided otherwise. */
export function ofAll(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes("missed")) return "missed";
  return verdicts.includes("undecided") ? "undecided" : "met";
}

/**
 * How often an RTO or RPO must be met: in a fraction of disruptions or, with `years`, in a fraction of years. Note that
 * ignoring an event that occurs once in twenty years still complies in nineteen of them.
 */
export type Compliance = number | { readonly years: number };

/** Returns the required fraction, whether of disruptions or of years. */
export const shareAsked = (compliance: Compliance): number =>
  typeof compliance === "number" ? compliance : compliance.years;

export const UNKNOWN_SHARE: Interval = { mean: null, low: 0, high: 1, level: 1 };

/** Returns the probability of a year without an incident, for Poisson incidents at this annual rate. */
export function withoutAny({ mean, low, high, level }: Interval): Interval {
  return { mean: mean === null ? null : exp(-mean), low: exp(-high), high: exp(-low), level };
}

/** Lists the disruption classes that can occur in a model. A model that is not a cluster has only node failures. */
export function classesIn(model: Model): readonly DisruptionClass[] {
  if (!isClusterModel(model)) return ["node"];
  const { classOf } = model.cluster;
  return DISRUPTION_CLASSES.filter((_, of) => classOf.includes(of));
}

/** Whether a target applies to a disruption class that cannot occur in the model. */
export const isAbsent = (model: Model, { of }: OneTime): boolean => of !== undefined && !classesIn(model).includes(of);
