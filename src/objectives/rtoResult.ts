import { classNumber, DISRUPTION_CLASSES, type DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { YEAR } from "../input/units/time.js";
import { minBy } from "../kernel/collections.js";
import { UNKNOWN } from "../kernel/statistics/estimates.js";
import type { Interval } from "../kernel/statistics/interval.js";
import { type AskedTime, classesOf, type OneTime, type TimesByClass } from "./byClass.js";
import { type Evidence, weighShare } from "./evidence.js";
import type { Answer, Common } from "./objective.js";
import { limitByRerouting, type Rerouting } from "./rerouting.js";
import type { OfClass, RtoOfClass, RtoResult } from "./results.js";
import { ofAll, shareAsked, UNKNOWN_SHARE } from "./verdict.js";

/** The objectives and the design that an RTO result is computed for. */
interface Question {
  readonly objectives: Common & {
    readonly rto?: AskedTime | undefined;
    readonly rtoFrom: RtoResult["from"];
    readonly rtoAt: NonNullable<RtoResult["at"]>;
  };
  readonly platform?: object | undefined;
  readonly spec: { readonly nodes: number };
}

/** Statistics on the outages of a service that exceed the RTO. */
export interface Violations {
  readonly perYear: Interval;
  readonly yearWithout: Interval;
  /** The fraction of outages within the RTO. */
  readonly withinShare: Interval | null;
  /** The fraction of the relevant incidents in which the RTO is met; null if there was none. */
  readonly kept: Interval | null;
}

/** The metrics that recoveries are judged by. */
interface Recoveries extends Pick<Answer, "perService"> {
  /** Returns the annual rate of disruptions of a class that affect a service's infrastructure. */
  incidents(of: DisruptionClass): Interval;
  /** Null if individual outages were not tracked. */
  readonly violations: (Violations & { readonly byClass?: readonly Violations[] }) | null;
  /** True if distributions were replaced by others with the same mean. */
  readonly isApproximate: boolean;
  /** The measured durations that recoveries depend on. Default: none. */
  collectEvidence?(time: OneTime): Evidence;
  /** How quickly clients leave a lost member. Default: at once. */
  computeRerouting?(time: OneTime): Rerouting[];
}

/**
 * Evaluates the recovery time objective for each disruption class separately, by the fraction of disruptions or of
 * years in which it is met. A single RTO applies to every class that occurred, so that many harmless restarts cannot
 * hide a lost region. Returns null without an RTO.
 */
export function rtoResult(
  { objectives, platform, spec }: Question,
  figures: Recoveries,
  inModel: readonly DisruptionClass[],
): RtoResult | null {
  const { rto, rtoFrom: from, rtoAt, compliance } = objectives;
  if (rto === undefined) return null;
  const at = platform === undefined || spec.nodes < 2 ? null : rtoAt;
  const { violations } = figures;
  const judged = (seen: Violations, time: OneTime) => judgeClass(seen, time, figures, objectives);
  if (typeof rto === "number") {
    const all = violations ?? unfollowed(figures, rto);
    const struck = inModel.flatMap((of) => {
      const one = violations?.byClass?.[classNumber(of)] ?? unfollowed(figures, rto, of);
      return one.kept ? [{ of, ...judged(one, { of, seconds: rto }) }] : [];
    });
    const whole = { objective: rto, from, at, ...judged(all, { seconds: rto }) };
    return typeof compliance === "number" && struck.length > 0 ? withWorstClass(whole, struck) : whole;
  }
  const shortest = Math.min(...classesOf(rto).map((of) => rto[of]!));
  const all = violations ?? unfollowed(figures, shortest);
  const byClass = each(rto, (of, objective): RtoOfClass => {
    const isInModel = inModel.includes(of);
    const ofClass = violations ? (violations.byClass?.[classNumber(of)] ?? all) : unfollowed(figures, objective, of);
    const seen = isInModel ? ofClass : NOT_KNOWN;
    return { objective, inModel: isInModel, ...judged(seen, { of, seconds: objective }) };
  });
  const classes = Object.entries(byClass).map(([of, one]) => ({ of: of as DisruptionClass, ...one }));
  const whole = { objective: null, from, at, ...judged(all, { seconds: shortest }), withinShare: null };
  return { ...withWorstClass(whole, classes), byClass, outOfScope: classesOf(rto, false) };
}

type ClassVerdict = Pick<OfClass, "kept" | "verdict" | "fewObservations">;

/**
 * Replaces the verdict of a result with the combined verdict of all classes, and its compliance with that of the
 * deciding class.
 */
export function withWorstClass<Whole extends ClassVerdict>(
  { fewObservations: _, ...whole }: Whole,
  classes: readonly (ClassVerdict & { readonly of: DisruptionClass })[],
) {
  const verdict = ofAll(classes.map((one) => one.verdict));
  const deciding = classes.filter((one) => one.verdict === verdict);
  const { of, kept, fewObservations } = minBy(deciding, (one) => one.kept.low);
  return {
    ...whole,
    kept,
    verdict,
    ...(classes.length > 1 && { least: of }),
    ...(fewObservations && { fewObservations }),
  };
}

/** Maps each class that a per-class objective states to a value. */
export function each<T>(
  asked: TimesByClass,
  of: (one: DisruptionClass, objective: number) => T,
): Readonly<Partial<Record<DisruptionClass, T>>> {
  return Object.fromEntries(classesOf(asked).map((one) => [one, of(one, asked[one]!)]));
}

function judgeClass(seen: Violations, time: OneTime, figures: Recoveries, { compliance }: Common) {
  const { perYear, withinShare } = seen;
  const rerouting = figures.computeRerouting?.(time) ?? [];
  const yearWithout = limitByRerouting(seen.yearWithout, rerouting, true);
  const kept = limitByRerouting(seen.kept ?? UNKNOWN_SHARE, rerouting, false);
  const evidence = figures.collectEvidence?.(time) ?? { observations: [] };
  const required = shareAsked(compliance);
  const isByYears = typeof compliance !== "number";
  const { estimate, ...verdict } = isByYears
    ? weighShare(yearWithout, required, evidence, countIncidents(figures, time.of))
    : weighShare(kept, required, evidence);
  const shares = isByYears
    ? { yearWithout: estimate, withinShare, kept }
    : { yearWithout, withinShare, kept: estimate };
  return { violationsPerYear: perYear, ...shares, ...verdict };
}

/** Returns the number of incidents per year that test an objective, in one disruption class or in all. */
export function countIncidents({ incidents }: Pick<Recoveries, "incidents">, of?: DisruptionClass): number {
  const classes: readonly DisruptionClass[] = of === undefined ? DISRUPTION_CLASSES : [of];
  return classes.reduce((sum, one) => sum + (incidents(one).mean ?? 0), 0);
}

/**
 * Bounds the violations if individual outages were not tracked, so that all or none of them may be too long. The
 * fraction of years with one is at most the rate of outages that begin in a year or last into it, and at most what the
 * annual downtime could fill (Markov's inequality).
 */
function unfollowed(
  { perService, isApproximate, incidents }: Recoveries,
  rto: number,
  of?: DisruptionClass,
): Violations {
  const { outagesPerYear, unavailability } = perService;
  const long = tooLongAtMost(unavailability.high, rto, isApproximate);
  const perYear: Interval = { mean: null, low: 0, high: Math.min(outagesPerYear.high, long), level: 1 };
  const yearWithout = {
    ...UNKNOWN_SHARE,
    low: Math.max(0, 1 - Math.min(outagesPerYear.high + unavailability.high, long)),
  };
  const struck = of === undefined ? null : incidents(of);
  return { perYear, yearWithout, withinShare: null, kept: struck && keptOf(perYear, struck) };
}

/**
 * Computes the fraction of disruptions without a violation from the rates of both; null if there are no disruptions.
 */
export function keptOf(wrong: Interval, disruptions: Interval): Interval | null {
  if (disruptions.high === 0) return null;
  const left = (often: number, of: number) => (often === 0 ? 1 : Math.max(0, 1 - often / of));
  const mean = wrong.mean === null || !disruptions.mean ? null : left(wrong.mean, disruptions.mean);
  const level = Math.min(wrong.level, disruptions.level);
  return { mean, low: left(wrong.high, disruptions.low), high: left(wrong.low, disruptions.high), level };
}

/** The violations of a disruption class that is not in the model. */
const NOT_KNOWN: Violations = { perYear: UNKNOWN, yearWithout: UNKNOWN_SHARE, withinShare: null, kept: null };

/**
 * The worst-case factor on downtime from replacing distributions with others of the same mean. Double faults cause (1 +
 * cv²)/2 times as much downtime as with exponential repairs, and a cv above 4 is unheard of.
 */
const REPLACED_LAWS = 10;

/**
 * Bounds the annual number of outages longer than `seconds`, and so the fraction of years with one, from the downtime
 * alone (Markov's inequality).
 * @param isApproximate whether distributions were replaced by others with the same mean.
 */
export function tooLongAtMost(unavailability: number, seconds: number, isApproximate: boolean): number {
  return (unavailability * YEAR * (isApproximate ? REPLACED_LAWS : 1)) / seconds;
}
