import { DISRUPTION_CLASSES, type DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { isClusterModel } from "../cluster/model.js";
import { exp } from "../kernel/math/maths.js";
import type { Model } from "../kernel/model.js";
import type { Interval } from "../kernel/statistics/interval.js";
import type { OneTime } from "./byClass.js";
import type { Verdict } from "./results.js";

/** Is a figure that must not exceed `most` within it, beyond it, or is the interval across it? */
export function atMost(estimate: Interval, most: number): Verdict {
  if (estimate.high <= most) return "met";
  return estimate.low > most ? "missed" : "undecided";
}

/** The same for a figure that must reach `least`. */
export function atLeast(estimate: Interval, least: number): Verdict {
  if (estimate.low >= least) return "met";
  return estimate.high < least ? "missed" : "undecided";
}

/** Of several things asked at once: missed if one is, met if all are. */
export function ofAll(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes("missed")) return "missed";
  return verdicts.includes("undecided") ? "undecided" : "met";
}

/**
 * How often a time has to be kept: after a share of the disruptions, or, with `years`, in a share of the years. What happens once in
 * twenty years is kept in nineteen of them by doing nothing about it.
 */
export type Compliance = number | { readonly years: number };

/** The share itself, whatever it is one of. */
export const shareAsked = (compliance: Compliance): number =>
  typeof compliance === "number" ? compliance : compliance.years;

export const UNKNOWN_SHARE: Interval = { mean: null, low: 0, high: 1, level: 1 };

/** Probability of a year without an incident that comes at this rate, as incidents of loss come one by one. */
export function withoutAny({ mean, low, high, level }: Interval): Interval {
  return { mean: mean === null ? null : exp(-mean), low: exp(-high), high: exp(-low), level };
}

/** The classes of disruption that can happen in a model; one that does not tell loses nodes. */
export function classesIn(model: Model): readonly DisruptionClass[] {
  if (!isClusterModel(model)) return ["node"];
  const { classOf } = model.cluster;
  return DISRUPTION_CLASSES.filter((_, of) => classOf.includes(of));
}

/** Is a time asked after disruptions that cannot happen in the model? */
export const isAbsent = (model: Model, { of }: OneTime): boolean => of !== undefined && !classesIn(model).includes(of);
