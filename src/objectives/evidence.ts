import type { Warning } from "../cluster/section.js";
import { counted } from "../input/format/said.js";
import type { Law } from "../kernel/distributions/law.js";
import { findFirstInteger } from "../kernel/math/bisection.js";
import { exp, log } from "../kernel/math/maths.js";
import { remembered } from "../kernel/remembered.js";
import type { Interval } from "../kernel/statistics/interval.js";
import {
  boundMeanFactor,
  boundShareFromBelow,
  findObservations,
  type Observations,
} from "../kernel/statistics/observations.js";
import type { FewObservations, RpoResult, RtoResult, Verdict } from "./results.js";
import { atLeast, atMost } from "./verdict.js";

/** The measured durations (`empirical:`) that a share of incidents was computed from. */
export interface Evidence {
  readonly observations: readonly Observations[];
  /** A share that cannot be exceeded, whatever further measurements show. Default: 1. */
  readonly ceiling?: number;
}

/** An estimate that includes the sampling error of the measurements behind it, and the verdict on that estimate. */
export interface Weighed {
  readonly estimate: Interval;
  readonly verdict: Verdict;
  /** Present if the number of measurements leaves the verdict inconclusive. */
  readonly fewObservations?: FewObservations;
}

/** The search for a number of measurements that would settle a verdict gives up here. */
const MAX_OBSERVATIONS = 10_000;

/**
 * Judges a share against the required minimum, allowing for the small number of measurements that it may rest on. A
 * simulation can resample those measurements any number of times, so its own interval says nothing about how well they
 * represent reality. All inputs are assumed to come from the same drills, so the least certain one decides.
 * @param incidentsPerYear given if `share` is the share of years without a violation, not a share of incidents.
 */
export function weighShare(share: Interval, required: number, evidence: Evidence, incidentsPerYear?: number): Weighed {
  const { observations, ceiling = 1 } = evidence;
  if (observations.length === 0 || incidentsPerYear === 0 || (share.low === 0 && share.high === 1)) {
    return { estimate: share, verdict: atLeast(share, required) };
  }
  const center = share.mean ?? (share.high === 1 ? 1 : share.low);
  const perIncident = incidentsPerYear ? Math.max(0, 1 + log(center) / incidentsPerYear) : center;
  const convert = (onTime: number) => (incidentsPerYear ? exp(-incidentsPerYear * (1 - onTime)) : onTime);
  const widen = (minCount: number): Interval => {
    const margin = (side: number) =>
      Math.max(
        ...observations.map(
          ({ sample, weight }) => weight * (side - boundShareFromBelow(side, Math.max(minCount, sample.values.length))),
        ),
      );
    const low = convert(perIncident - margin(perIncident));
    const high = convert(Math.min(ceiling, perIncident + margin(1 - perIncident)));
    return { mean: center, low, high: Math.max(center, high), level: share.level };
  };
  return weigh(share, observations, widen, (estimate) => atLeast(estimate, required));
}

/**
 * Judges an unavailability against the maximum allowed, allowing for the few measurements that it may rest on. Downtime is taken
 * to be proportional to the least certain mean.
 * @param inputs any specification; every distribution in it is searched for measurements.
 */
export function weighUnavailability(unavailability: Interval, allowed: number, inputs: object): Weighed {
  const observations = findAllObservations(inputs);
  const { mean, high } = unavailability;
  if (observations.length === 0) return { estimate: unavailability, verdict: atMost(unavailability, allowed) };
  const widen = (minCount: number): Interval => {
    const factor = Math.max(
      ...observations.map(({ sample, isTimeToFailure }) =>
        boundMeanFactor(sample, Math.max(minCount, sample.values.length), isTimeToFailure),
      ),
    );
    return { ...unavailability, low: (mean ?? 0) / factor, high: Math.min(1, (mean ?? high) * factor) };
  };
  return weigh(unavailability, observations, widen, (estimate) => atMost(estimate, allowed));
}

/**
 * Widens an estimate by the uncertainty of its measurements and judges it.
 * @param widen returns the interval due to the measurements alone, if each sample had at least `minCount` values.
 */
function weigh(
  computed: Interval,
  observations: readonly Observations[],
  widen: (minCount: number) => Interval,
  judge: (estimate: Interval) => Verdict,
): Weighed {
  const measured = widen(0);
  const estimate = {
    ...computed,
    low: Math.min(computed.low, measured.low),
    high: Math.max(computed.high, measured.high),
  };
  if (judge(measured) !== "undecided") return { estimate, verdict: judge(estimate) };
  const count = Math.min(...observations.map(({ sample }) => sample.values.length));
  const isSettled = (minCount: number) => judge(widen(minCount)) !== "undecided";
  const enough = findFirstInteger(count, MAX_OBSERVATIONS, isSettled);
  return { estimate, verdict: "undecided", fewObservations: { count, needed: isSettled(enough) ? enough : null } };
}

type Measured = Observations & { readonly isTimeToFailure: boolean };

const findAllObservations: (inputs: object) => Measured[] = remembered(
  (inputs: object) => searchForObservations(inputs, ""),
  new WeakMap(),
);

function searchForObservations(value: unknown, key: string): Measured[] {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return [];
  if (!("cumulativeHazard" in value)) {
    return Object.entries(value).flatMap(([name, inner]) => searchForObservations(inner, name));
  }
  // Replication lag determines how much data is lost, not how long the service is down.
  if (key === "lag") return [];
  return findObservations(value as Law).map((one) => ({ ...one, isTimeToFailure: key === "life" || key === "every" }));
}

/** Formats why a verdict is inconclusive, as a clause that follows the estimate: " from 3 drills; 29 would settle it". */
export function formatFewObservations(few: FewObservations | undefined, noun: string = "drill"): string {
  if (few === undefined) return "";
  const remedy = few.needed === null ? UNSETTLED : `${few.needed} ${SETTLED}`;
  return ` from ${counted(few.count, noun)}; ${remedy}`;
}

const SETTLED = "would settle it";
const UNSETTLED = "too close to the target to settle";

/** Whether a reason ends with a clause from `formatSmallSampleCaveat`. */
export const asksForObservations = (reason: string): boolean => reason.endsWith(SETTLED) || reason.endsWith(UNSETTLED);

/** Warns of each recovery objective whose verdict is inconclusive for lack of measurements. */
export function warnOfFewObservations(rto: RtoResult | null, rpo: RpoResult | null = null): Warning[] {
  const objectives = [
    ["RTO", "drill result", rto],
    ["RPO", "lag measurement", rpo],
  ] as const;
  return objectives.flatMap(([name, noun, result]) => {
    if (!result?.fewObservations) return [];
    const { count, needed } = result.fewObservations;
    const remedy =
      needed === null
        ? "the result is so close to the target that more are unlikely to settle it"
        : `${needed} in all would settle it, if the other ${needed - count} come out alike`;
    const text = `the ${name} is inconclusive: it rests on ${counted(count, noun)}, too few for 95% confidence; ${remedy}`;
    return [{ code: "few-observations", text }];
  });
}
