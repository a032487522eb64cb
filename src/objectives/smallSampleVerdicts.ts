import type { ScenarioWarning } from "../cluster/scenarioSection.js";
import { formatCountWithNoun } from "../input/format/wordingHelpers.js";
import type { Distribution } from "../kernel/distributions/distribution.js";
import { bisectFirstTrueInteger } from "../kernel/math/bisection.js";
import { exp, log } from "../kernel/math/deterministicMath.js";
import { memoize } from "../kernel/memoize.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import {
  clopperPearsonLowerBound,
  findMeasuredDurationSamples,
  type MeasuredDurationSample,
  sampleMeanUncertaintyFactor,
} from "../kernel/statistics/empiricalSampleUncertainty.js";
import type { ObjectiveVerdict, RpoResult, RtoResult, SmallSampleCaveat } from "./objectiveResultSchemas.js";
import type { ObjectiveShortfall } from "./verdict.js";
import { judgeAgainstLowerLimit, judgeAgainstUpperLimit } from "./verdict.js";

/** The measured durations (`empirical:`) that a share of incidents was computed from. */
export interface MeasuredDurationSamples {
  readonly observations: readonly MeasuredDurationSample[];
  /** A share that cannot be exceeded, whatever further measurements show. Default: 1. */
  readonly ceiling?: number;
}

/** An estimate that includes the sampling error of the measurements behind it, and the verdict on that estimate. */
export interface EstimateWithVerdict {
  readonly estimate: ConfidenceInterval;
  readonly verdict: ObjectiveVerdict;
  /** Present if the number of measurements leaves the verdict inconclusive. */
  readonly fewObservations?: SmallSampleCaveat;
}

/** The search for a number of measurements that would settle a verdict gives up here. */
const MAX_OBSERVATIONS = 10_000;

/**
 * Judges a share against the required minimum, allowing for the small number of measurements that it may rest on. A
 * simulation can resample those measurements any number of times, so its own interval says nothing about how well they
 * represent reality. All inputs are assumed to come from the same drills, so the least certain one decides.
 * @param incidentsPerYear given if `share` is the share of years without a violation, not a share of incidents.
 */
export function judgeShareWithSampleError(
  share: ConfidenceInterval,
  required: number,
  evidence: MeasuredDurationSamples,
  incidentsPerYear?: number,
): EstimateWithVerdict {
  const { observations, ceiling = 1 } = evidence;
  if (observations.length === 0 || incidentsPerYear === 0 || (share.low === 0 && share.high === 1)) {
    return { estimate: share, verdict: judgeAgainstLowerLimit(share, required) };
  }
  const center = share.mean ?? (share.high === 1 ? 1 : share.low);
  const perIncident = incidentsPerYear ? Math.max(0, 1 + log(center) / incidentsPerYear) : center;
  const convert = (onTime: number) => (incidentsPerYear ? exp(-incidentsPerYear * (1 - onTime)) : onTime);
  const widen = (minCount: number): ConfidenceInterval => {
    const margin = (side: number) =>
      Math.max(
        ...observations.map(
          ({ sample, weight }) =>
            weight * (side - clopperPearsonLowerBound(side, Math.max(minCount, sample.values.length))),
        ),
      );
    const low = convert(perIncident - margin(perIncident));
    const high = convert(Math.min(ceiling, perIncident + margin(1 - perIncident)));
    return { mean: center, low, high: Math.max(center, high), level: share.level };
  };
  return judgeWithUncertainty(share, observations, widen, (estimate) => judgeAgainstLowerLimit(estimate, required));
}

/**
 * Judges an unavailability against the maximum allowed, allowing for the few measurements that it may rest on. Downtime
 * is taken to be proportional to the least certain mean.
 * @param inputs any specification; every distribution in it is searched for measurements.
 */
export function judgeDowntimeWithFewMeasurements(
  unavailability: ConfidenceInterval,
  allowed: number,
  inputs: object,
): EstimateWithVerdict {
  const observations = findAllObservations(inputs);
  const { mean, high } = unavailability;
  if (observations.length === 0)
    return { estimate: unavailability, verdict: judgeAgainstUpperLimit(unavailability, allowed) };
  const widen = (minCount: number): ConfidenceInterval => {
    const factor = Math.max(
      ...observations.map(({ sample, isTimeToFailure }) =>
        sampleMeanUncertaintyFactor(sample, Math.max(minCount, sample.values.length), isTimeToFailure),
      ),
    );
    return { ...unavailability, low: (mean ?? 0) / factor, high: Math.min(1, (mean ?? high) * factor) };
  };
  return judgeWithUncertainty(unavailability, observations, widen, (estimate) =>
    judgeAgainstUpperLimit(estimate, allowed),
  );
}

/**
 * Widens an estimate by the uncertainty of its measurements and judges it.
 * @param widen returns the interval due to the measurements alone, if each sample had at least `minCount` values.
 */
function judgeWithUncertainty(
  computed: ConfidenceInterval,
  observations: readonly MeasuredDurationSample[],
  widen: (minCount: number) => ConfidenceInterval,
  judge: (estimate: ConfidenceInterval) => ObjectiveVerdict,
): EstimateWithVerdict {
  const measured = widen(0);
  const estimate = {
    ...computed,
    low: Math.min(computed.low, measured.low),
    high: Math.max(computed.high, measured.high),
  };
  if (judge(measured) !== "inconclusive") return { estimate, verdict: judge(estimate) };
  const count = Math.min(...observations.map(({ sample }) => sample.values.length));
  const isSettled = (minCount: number) => judge(widen(minCount)) !== "inconclusive";
  const enough = bisectFirstTrueInteger(count, MAX_OBSERVATIONS, isSettled);
  return { estimate, verdict: "inconclusive", fewObservations: { count, needed: isSettled(enough) ? enough : null } };
}

type TaggedObservations = MeasuredDurationSample & { readonly isTimeToFailure: boolean };

/** The variations of a stack have most parts in common, so each part is searched once. */
const findAllObservations: (inputs: object) => TaggedObservations[] = memoize(
  (inputs: object) => Object.entries(inputs).flatMap(([name, inner]) => searchForObservations(inner, name)),
  new WeakMap(),
);

function searchForObservations(value: unknown, key: string): TaggedObservations[] {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return [];
  if (!("cumulativeHazard" in value)) {
    return findAllObservations(value);
  }
  // Replication lag determines how much data is lost, not how long the service is down.
  if (key === "lag") return [];
  return findMeasuredDurationSamples(value as Distribution).map((observations) => ({
    ...observations,
    isTimeToFailure: key === "life" || key === "every",
  }));
}

/**
 * Formats why a verdict is inconclusive, as a clause that follows the estimate: " from 3 drills; 29 would settle it".
 */
export function formatSmallSampleCaveat(few: SmallSampleCaveat | undefined, noun: string = "drill"): string {
  if (few === undefined) return "";
  const remedy = few.needed === null ? "more are unlikely to settle it" : `${few.needed} would settle it`;
  return `, based on only ${formatCountWithNoun(few.count, noun)}; ${remedy}`;
}

/** Creates the shortfall of an estimate that rests on too few measurements. */
export function createSmallSampleShortfall(text: string, few: SmallSampleCaveat, noun?: string): ObjectiveShortfall {
  return { text: text + formatSmallSampleCaveat(few, noun), unclear: true, hasFewObservations: true };
}

/** Warns of each recovery objective whose verdict is inconclusive for lack of measurements. */
export function warnOfSmallSample(rto: RtoResult | null, rpo: RpoResult | null = null): ScenarioWarning[] {
  const objectives = [
    ["RTO", "drill result", rto],
    ["RPO", "lag measurement", rpo],
  ] as const;
  return objectives.flatMap(([name, noun, result]) => {
    if (!result?.fewObservations) return [];
    const { count, needed } = result.fewObservations;
    const remedy =
      needed === null
        ? "The result is so close to the target that more are unlikely to settle it."
        : `A total of ${needed} would settle it, if the next ${needed - count} are similar.`;
    const text = `The ${name} verdict is inconclusive, because it is based on only ${formatCountWithNoun(count, noun)}, too few for 95% confidence. ${remedy}`;
    return [{ code: "few-observations", text }];
  });
}
