import { exp, log } from "../../math/deterministicMath.js";
import { studentTQuantile } from "../../math/special/cdfsAndQuantiles.js";
import { compensatedSum } from "../compensatedSum.js";
import type { ConfidenceInterval } from "../confidenceInterval.js";
import { type EventMagnitudeSums, effectiveEventCount } from "../effectiveSampleSize.js";
import { meanConfidenceInterval } from "./meanInterval.js";
import { poissonRateInterval, zeroEventRateBound } from "./poissonRate.js";

/** The largest factor by which the true mean event size may exceed the observed or assumed one. */
const MAX_SIZE_FACTOR = 10;
/** From this many effective events, total downtime is close enough to normal for Student's t over replications. */
const MANY_EVENTS = 300;
const MANY_REPLICATIONS = 30;
/** With at least this many replications Student's t also applies, if each has enough events to be close to normal. */
const MIN_REPLICATIONS = 5;
const MIN_EVENTS_PER_REPLICATION = 30;

/**
 * Returns a confidence interval for a non-negative rate made up of few events of unequal size, such as downtime per
 * unit of time, unavailability or cost. The mean is Σ totals/(replications · exposure).
 *
 * With at least 300 effective events and either 30 replications, or 5 replications of 30 effective events each, it is
 * Student's t over replications, which assumes nothing about how events arrive. Below that, t undercovers (88% at ten
 * events), so events are modeled as a compound Poisson process: ln rate = ln(events per time) + ln(mean size), with
 * Garwood's limits for the first term and ± t·cv/√N for the second, combined in quadrature on each side (Zou & Donner's
 * MOVER, Statistics in Medicine 27, 2008). Two adjustments maintain coverage with few events:
 * - t has (Σd)²/Σd² degrees of freedom, the effective number of sizes observed, and at least 2;
 * - cv is at least min(1, 3/N): by the rule of three, a kind of event that makes up 3/N of all events may have been
 * missed.
 *
 * Measured coverage of the 95% interval in percent, from 10,000 runs each at 5, 30 and 300 expected events: equal sizes
 * 97.9 95.3 95.3; uniform 97.5 96.0 95.0; exponential 97.2 95.5 94.8; lognormal with s = 1 97.6 94.0 94.6; half of them
 * four times longer 97.8 96.1 95.3; one in ten 20 times longer 98.3 93.2 95.1. No method can account for long outages
 * it has not observed: with a third ten times longer, coverage is 88.1 at 5 events; lognormal with s = 1.5 gives 91,
 * 89, 92. Rejected alternatives: the delta method on the log scale (88.6 at 5 exponential events, 47 with one in ten
 * longer), Fay & Feuer's gamma interval (88.9 and 43; its mid-p variant 85 and 43), and the delta method with t(N)
 * (96.5 at 30 equal sizes, 93.6 with lognormal ones).
 *
 * If the rate cannot exceed `max`, as for a fraction of time, the bounds are multiples of its odds rate/(max − rate)
 * instead. An outage cannot begin before the last one ends, which reduces the variation of the total, by exactly that
 * factor if up and down times are exponential. For a rate far below `max` the interval is unchanged.
 *
 * At a high confidence level, two or three events would allow any size at all. The upper bound is therefore capped at
 * Garwood's upper limit for the count times ten times the observed size, or ten times `unseenSize` if that is larger.
 *
 * With no events, the mean is null, low is 0, and high is −ln(1 − level)/time (one-sided; 3.0/time at 95%) times
 * `unseenSize`.
 *
 * @param totals the total of each replication, ≥ 0.
 * @param exposure the length of each replication, in the rate's unit of time.
 * @param events statistics of the events of all replications.
 * @param unseenSize the event size to assume if none was observed, derived from the model.
 * @param max the largest possible rate; 1 for a fraction of time.
 * @throws RangeError if there are no replications, exposure is not positive, or level is not in (0, 1).
 */
export function compoundPoissonInterval(
  totals: ArrayLike<number>,
  exposure: number,
  events: EventMagnitudeSums,
  level: number,
  unseenSize: number,
  max = Number.POSITIVE_INFINITY,
): ConfidenceInterval {
  const time = totals.length * exposure;
  if (!(time > 0)) throw new RangeError(`exposure must be above zero, not ${time}`);
  const total = compensatedSum(totals);
  if (!(total > 0))
    return { mean: null, low: 0, high: Math.min(max, zeroEventRateBound(time, level) * unseenSize), level };
  if (isApproximatelyNormal(totals.length, effectiveEventCount(events)))
    return perUnit(meanConfidenceInterval(totals, level), exposure, max);
  const observed = events.count > 0 && events.sum > 0 ? events : { count: 1, sum: total, sumOfSquares: total * total };
  const { below, above } = boundFactors(observed, level);
  const mean = Math.min(max, total / time);
  const timesOdds = (factor: number) => Math.min(max, (mean * factor) / (1 + (mean * (factor - 1)) / max));
  const size = MAX_SIZE_FACTOR * Math.max(unseenSize, observed.sum / observed.count);
  const ceiling = size * poissonRateInterval(observed.count, time, level).high;
  return { mean, low: timesOdds(below), high: Math.min(timesOdds(above), ceiling), level };
}

/**
 * Returns `compoundPoissonInterval` for downtime, widened for outages too rare to have been observed: two overlapping
 * repairs, say, may contribute more than everything seen. The upper bound allows for the zero-event rate bound −ln(1 −
 * level)/time of outages lasting `longest`, combined with the rest in quadrature. The widening is negligible if outages
 * of that length are observed.
 * @param longest the largest mean outage duration over all causes.
 * @throws RangeError as `compoundPoissonInterval` does.
 */
export function downtimeConfidenceInterval(
  totals: ArrayLike<number>,
  exposure: number,
  events: EventMagnitudeSums,
  level: number,
  longest: number,
  max = Number.POSITIVE_INFINITY,
): ConfidenceInterval {
  const { mean, low, high } = compoundPoissonInterval(totals, exposure, events, level, longest, max);
  if (mean === null) return { mean, low, high, level };
  const unseen = zeroEventRateBound(totals.length * exposure, level) * longest;
  return { mean, low, high: Math.min(max, mean + Math.sqrt((high - mean) * (high - mean) + unseen * unseen)), level };
}

function isApproximatelyNormal(replications: number, effective: number): boolean {
  if (effective < MANY_EVENTS) return false;
  return (
    replications >= MANY_REPLICATIONS ||
    (replications >= MIN_REPLICATIONS && effective >= MIN_EVENTS_PER_REPLICATION * replications)
  );
}

function perUnit({ mean, low, high, level }: ConfidenceInterval, exposure: number, max: number): ConfidenceInterval {
  const per = (x: number) => Math.min(max, Math.max(0, x / exposure));
  return { mean: per(mean ?? 0), low: per(low), high: per(high), level };
}

/** Returns the interval's bounds as multiples of the mean. */
function boundFactors(events: EventMagnitudeSums, level: number): { below: number; above: number } {
  const n = events.count;
  const countInterval = poissonRateInterval(n, n, level);
  const effective = effectiveEventCount(events);
  const cv = Math.max(Math.sqrt(Math.max(0, n / effective - 1)), Math.min(1, 3 / n));
  const sizeMargin = (studentTQuantile((1 + level) / 2, Math.max(2, effective)) * cv) / Math.sqrt(n);
  const fewer = log(countInterval.low);
  const more = log(countInterval.high);
  return {
    below: exp(-Math.sqrt(fewer * fewer + sizeMargin * sizeMargin)),
    above: exp(Math.sqrt(more * more + sizeMargin * sizeMargin)),
  };
}

/** The rate of events per second, from their count in each replication of `exposure` seconds. */
export function estimateEventRate(counts: Float64Array, exposure: number, level: number): ConfidenceInterval {
  const count = compensatedSum(counts);
  return compoundPoissonInterval(counts, exposure, { count, sum: count, sumOfSquares: count }, level, 1);
}
