import { exp, log } from "../../math/maths.js";
import { studentTQuantile } from "../../math/special/distributions.js";
import { type Events, effectiveEvents } from "../events.js";
import type { Interval } from "../interval.js";
import { compensatedSum } from "../sum.js";
import { meanInterval } from "./mean.js";
import { noneSeenRate, poissonRateInterval } from "./poissonRate.js";

/** How many times as large as is assumed, or was seen, events may be on average. */
const LARGER = 10;
/** From here on the sum of the outages is normal enough for Student's t over replications. */
const MANY_EVENTS = 300;
const MANY_REPLICATIONS = 30;
/** Or, of fewer replications, that of each. */
const LEAST_REPLICATIONS = 5;
const MANY_IN_EACH = 30;

/**
 * A non-negative rate that few, unequal events make up: downtime per unit of time, unavailability, cost.
 * The mean is Σ totals/(replications · exposure).
 *
 * With at least 300 effective events and 30 replications, or 5 replications of 30 effective events each and 300 in all: Student's t
 * over replications, which needs no assumption on how events come. Below, t undercovers (88 % at ten events), and the interval is
 * built from the events, which are taken to come as a Poisson process with independent sizes: ln rate = ln(events per time) +
 * ln(mean size), with Garwood's limits for the first term and ± t·cv/√N for the second, put together by squares separately below and
 * above (Zou & Donner's MOVER, Statistics in Medicine 27, 2008). Two things make it hold with few events:
 * - the degrees of freedom of t are the effective events (Σd)²/Σd², at least 2, as that is how many sizes were seen;
 * - cv is at least min(1, 3/N): by the rule of three, a kind of event that makes up 3/N of them may not have been seen.
 *
 * Coverage of 95 %, in per cent, 10 000 runs each at 5, 30 and 300 expected events: equal sizes 97.9 95.3 95.3; uniform 97.5 96.0
 * 95.0; exponential 97.2 95.5 94.8; lognormal with s = 1 97.6 94.0 94.6; half of them four times longer 97.8 96.1 95.3; one in ten
 * 20 times longer 98.3 93.2 95.1. No method knows of long outages it has not seen: a third ten times longer gets 88.1 at 5;
 * lognormal with s = 1.5 gets 91, 89, 92. Rejected: the delta method on the log scale (88.6 at 5 exponential events, 47 with one in
 * ten longer), Fay & Feuer's gamma interval (88.9 and 43; its mid-p variant 85 and 43), the delta method with t(N) (96.5 at 30 equal
 * sizes, 93.6 with lognormal ones).
 *
 * Where there can be no more than `most`, as of time, the ends are found as multiples not of the rate but of its odds,
 * rate : (most − rate): the next outage cannot begin before the last one is over, which makes the total vary less, by just that factor
 * where both up and down times are exponential. Of a rate that is small next to the most it is the same interval.
 *
 * At a high level two or three events would leave room for any size at all. So the high end is at most what Garwood's upper limit
 * for their number makes up at ten times the size seen, or ten times `unseenSize` where that is more.
 *
 * No event: mean null, low 0, high −ln(1 − level)/time (3.0/time at 95 %, one-sided) times `unseenSize`.
 *
 * @param totals per replication, ≥ 0.
 * @param exposure of each replication, in the unit of time the rate shall be per.
 * @param events all events of all replications.
 * @param unseenSize the size an event would have had, where none was seen: a named, model-based figure.
 * @param most the greatest rate that there can be: 1 of a share of time.
 * @throws RangeError when there are no replications, exposure is not above zero or level not in (0, 1).
 */
export function positiveTotalInterval(
  totals: ArrayLike<number>,
  exposure: number,
  events: Events,
  level: number,
  unseenSize: number,
  most = Number.POSITIVE_INFINITY,
): Interval {
  const time = totals.length * exposure;
  if (!(time > 0)) throw new RangeError(`exposure must be above zero, not ${time}`);
  const total = compensatedSum(totals);
  if (!(total > 0)) return { mean: null, low: 0, high: Math.min(most, noneSeenRate(time, level) * unseenSize), level };
  if (isNormal(totals.length, effectiveEvents(events))) return perUnit(meanInterval(totals, level), exposure, most);
  const seen = events.count > 0 && events.sum > 0 ? events : { count: 1, sum: total, sumOfSquares: total * total };
  const { below, above } = factors(seen, level);
  const mean = Math.min(most, total / time);
  const timesOdds = (factor: number) => Math.min(most, (mean * factor) / (1 + (mean * (factor - 1)) / most));
  const size = LARGER * Math.max(unseenSize, seen.sum / seen.count);
  const possible = size * poissonRateInterval(seen.count, time, level).high;
  return { mean, low: timesOdds(below), high: Math.min(timesOdds(above), possible), level };
}

/**
 * The same of downtime, of which a part may be missing: a kind of outage too rare to have been met, such as two repairs at once, may make
 * up more of it than all that were seen. The upper end has room for as many as none seen leaves plausible, −ln(1 − level)/time, each as
 * long as `longest`, put together with the rest by squares. Where outages of that length are seen it is next to nothing.
 * @param longest how long an outage may last on average, whatever began it.
 * @throws RangeError as positiveTotalInterval does.
 */
export function downtimeInterval(
  totals: ArrayLike<number>,
  exposure: number,
  events: Events,
  level: number,
  longest: number,
  most = Number.POSITIVE_INFINITY,
): Interval {
  const { mean, low, high } = positiveTotalInterval(totals, exposure, events, level, longest, most);
  if (mean === null) return { mean, low, high, level };
  const unseen = noneSeenRate(totals.length * exposure, level) * longest;
  return { mean, low, high: Math.min(most, mean + Math.sqrt((high - mean) * (high - mean) + unseen * unseen)), level };
}

function isNormal(replications: number, effective: number): boolean {
  if (effective < MANY_EVENTS) return false;
  return (
    replications >= MANY_REPLICATIONS ||
    (replications >= LEAST_REPLICATIONS && effective >= MANY_IN_EACH * replications)
  );
}

function perUnit({ mean, low, high, level }: Interval, exposure: number, most: number): Interval {
  const per = (x: number) => Math.min(most, Math.max(0, x / exposure));
  return { mean: per(mean ?? 0), low: per(low), high: per(high), level };
}

/** The ends of the interval as multiples of the mean. */
function factors(events: Events, level: number): { below: number; above: number } {
  const n = events.count;
  const counted = poissonRateInterval(n, n, level);
  const effective = effectiveEvents(events);
  const cv = Math.max(Math.sqrt(Math.max(0, n / effective - 1)), Math.min(1, 3 / n));
  const sized = (studentTQuantile((1 + level) / 2, Math.max(2, effective)) * cv) / Math.sqrt(n);
  const fewer = log(counted.low);
  const more = log(counted.high);
  return {
    below: exp(-Math.sqrt(fewer * fewer + sized * sized)),
    above: exp(Math.sqrt(more * more + sized * sized)),
  };
}

/** The rate of events per second, from their count in each replication of `exposure` seconds. */
export function estimateEventRate(counts: Float64Array, exposure: number, level: number): Interval {
  const count = compensatedSum(counts);
  return positiveTotalInterval(counts, exposure, { count, sum: count, sumOfSquares: count }, level, 1);
}
