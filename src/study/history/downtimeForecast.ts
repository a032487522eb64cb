import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { DAY, HOUR, YEAR } from "../../input/units/timeConstants.js";
import { gamma } from "../../kernel/distributions/gamma.js";
import { exp, expm1, log, log1p } from "../../kernel/math/deterministicMath.js";
import { inverseLnNormalSurvival, lnNormalSurvival } from "../../kernel/math/special/cdfsAndQuantiles.js";
import type { RandomStream } from "../../kernel/random/randomStream.js";
import type { DowntimeForecastFromHistory } from "../../results/outageHistoryFitResult.js";
import { serviceHoursShare } from "../workload/serviceHoursShare.js";
import {
  createFixedSeedRandomStream,
  medianAndPredictionInterval,
  OUTAGE_DURATION_LOG_SIGMA,
  PREDICTION_INTERVAL_LEVEL,
  sampleOutageDriftMultipliers,
} from "./forecastDriftSampling.js";
import { type ObservedOutage, type OutageTimeline, sumTimeSpanDurations, timeSpanDuration } from "./outageTimelines.js";
import type { FilteredOutageHistory } from "./parseOutageHistorySources.js";

const DRAWS = 10_000;
/** Beyond this many expected outages in a period, outages are drawn in batches. */
const MAX_OUTAGES = 100;
/** The number of still-open outages that are drawn to represent all of them. */
const MAX_OPEN = 8;
/** With fewer outages than this, the prior shapes the forecast as much as the record does. */
const FEW_OUTAGES = 5;

/** The prior, before the record is seen. Weights are in outages. */
const PRIOR = {
  /**
   * Half an outage, as in Jeffreys' prior. The time keeps a record of a few quiet hours from implying several outages a
   * day.
   */
  outages: 0.5,
  uptime: 30 * DAY,
  medianDuration: HOUR,
  medianWeight: 2,
  /**
   * The prior's median is at most this many times the record's; otherwise a record of brief outages would be forecast
   * far too high.
   */
  maxMedianRatio: 10,
  sigmaWeight: 20,
  /**
   * The prior shortens the mean duration to no less than this share: one long outage among short ones is not explained
   * away.
   */
  minMeanShare: 0.7,
};

/**
 * The narrowest interval, as factors of the recorded downtime plus `offset`, a share of time. Real services vary this
 * much from one period to the next: it contains the naive interval of the backtest in docs/background/validation.md.
 */
const MIN_INTERVAL = { below: 18, above: 21, offset: (0.1 * HOUR) / YEAR };

/**
 * Forecasts the downtime of the period after a history: its median and a 95% prediction interval, from the posterior
 * predictive distribution of Poisson outages with lognormal durations, widened for drift and to at least
 * `MIN_INTERVAL`. For a fleet it is the downtime of the average member.
 * @param horizon the length of that period in calendar seconds.
 */
export function forecastDowntimeFromHistory(
  { timelines, serviceHours }: Pick<FilteredOutageHistory, "timelines" | "serviceHours">,
  horizon: number,
  draws = DRAWS,
): DowntimeForecastFromHistory {
  const seconds = horizon * serviceHoursShare(serviceHours);
  const outages = timelines.flatMap((timeline) => timeline.outages).filter((outage) => timeSpanDuration(outage) > 0);
  const { median, low, high } = medianAndPredictionInterval(drawPeriods(timelines, outages, seconds, draws));
  const fittedDowntime = (seconds * sumTimeSpanDurations(outages)) / sumTimeSpanDurations(timelines);
  const offset = MIN_INTERVAL.offset * seconds;
  const scale = (factor: number): number => Math.min(seconds, Math.max(0, (fittedDowntime + offset) * factor - offset));
  const downtime = {
    median,
    low: Math.min(low, scale(1 / MIN_INTERVAL.below)),
    high: Math.max(high, scale(MIN_INTERVAL.above)),
  };
  const recorded = sumTimeSpanDurations(timelines) / timelines.length;
  const open = outages.filter(({ isOpen }) => isOpen).length;
  return {
    seconds: horizon,
    level: PREDICTION_INTERVAL_LEVEL,
    downtime,
    availability: {
      median: 1 - downtime.median / seconds,
      low: 1 - downtime.high / seconds,
      high: 1 - downtime.low / seconds,
    },
    fittedDowntime,
    notes: flattenAndDropFalsy(
      outages.length === 0 && "The history has no outages, so the forecast assumes that an outage lasts about an hour.",
      outages.length > 0 &&
        outages.length < FEW_OUTAGES &&
        `With only ${formatCountWithNoun(outages.length, "outage")}, the forecast relies on typical outage durations of other services.`,
      open > 0 &&
        `The forecast includes the remainder of ${formatCountWithNoun(open, "outage")} still open at the end of the history.`,
      seconds > 4 * recorded &&
        `The forecast extrapolates from only ${formatDuration(recorded)} of history, so its interval may be too narrow.`,
    ),
  };
}

/**
 * The posterior of a lognormal distribution's parameters: normal for `mu`, scaled inverse chi-square for the variance.
 */
interface DurationPosterior {
  readonly mu: number;
  /** The number of outages that `mu` is based on, including the prior's. */
  readonly weight: number;
  readonly variance: number;
  readonly degreesOfFreedom: number;
}

function estimateDurations(lengths: readonly number[]): DurationPosterior {
  const count = lengths.length;
  const priorMu = log(PRIOR.medianDuration);
  const average = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / count;
  const [meanLog, logMean] = count > 0 ? [average(lengths.map(log)), log(average(lengths))] : [priorMu, priorMu];
  const degreesOfFreedom = PRIOR.sigmaWeight + Math.max(0, count - 1);
  // Twice the gap between the two is the variance that reproduces the record's mean, whatever the true shape.
  const variance =
    (2 * count * (logMean - meanLog) + PRIOR.sigmaWeight * OUTAGE_DURATION_LOG_SIGMA * OUTAGE_DURATION_LOG_SIGMA) /
    degreesOfFreedom;
  const weight = PRIOR.medianWeight + count;
  const center = Math.min(priorMu, meanLog + log(PRIOR.maxMedianRatio));
  const shrunk = (PRIOR.medianWeight * center + count * meanLog) / weight;
  const floor = logMean + log(PRIOR.minMeanShare) - variance / 2;
  return { mu: Math.max(shrunk, floor), weight, variance, degreesOfFreedom };
}

/**
 * Returns the total length of a lognormal duration that has lasted `age` so far, once it has accumulated `hazard` more
 * cumulative hazard.
 */
function extendDuration(age: number, hazard: number, mu: number, sigma: number): number {
  const score = inverseLnNormalSurvival(lnNormalSurvival((log(age) - mu) / sigma) - hazard);
  return Math.max(age, exp(mu + sigma * score));
}

/** Estimates durations with each open outage, which is right-censored, taken at its conditional median. */
function estimateCensoredDurations(outages: readonly ObservedOutage[]): DurationPosterior {
  const { mu, variance } = estimateDurations(outages.map(timeSpanDuration));
  return estimateDurations(
    outages.map((outage) =>
      outage.isOpen
        ? extendDuration(timeSpanDuration(outage), Math.LN2, mu, Math.sqrt(variance))
        : timeSpanDuration(outage),
    ),
  );
}

/** Draws the sorted downtimes of many periods of this many seconds, each with its own parameters. */
function drawPeriods(
  timelines: readonly OutageTimeline[],
  outages: readonly ObservedOutage[],
  seconds: number,
  draws: number,
): Float64Array {
  const uptime = Math.max(1e-3, sumTimeSpanDurations(timelines) - sumTimeSpanDurations(outages));
  const durations = estimateCensoredDurations(outages);
  const recordedRate = outages.length > 0 ? gamma({ mean: outages.length / uptime, shape: outages.length }) : undefined;
  const priorRate = gamma({ mean: PRIOR.outages / (uptime + PRIOR.uptime), shape: PRIOR.outages });
  const precision = gamma({ mean: 1 / durations.variance, shape: durations.degreesOfFreedom / 2 });
  const open = outages.filter(({ isOpen }) => isOpen).map(timeSpanDuration);
  const ages = open.filter((_, i) => i % Math.ceil(open.length / MAX_OPEN) === 0);
  const stream = createFixedSeedRandomStream();
  return Float64Array.from({ length: draws }, () => {
    const drift = sampleOutageDriftMultipliers(stream);
    const rate = drift.rate * ((recordedRate?.sample(stream) ?? 0) + priorRate.sample(stream));
    const sigma = Math.sqrt(1 / precision.sample(stream));
    const mu = durations.mu + (sigma / Math.sqrt(durations.weight)) * stream.normal() + log(drift.duration);
    let carried = 0;
    for (const age of ages) {
      const rest = extendDuration(age, stream.exponential(), mu, sigma) - age;
      carried += (Math.min(seconds, rest) * open.length) / ages.length;
    }
    const fresh = drawDowntime(stream, { rate, mu, sigma }, timelines.length * seconds - carried, seconds);
    return Math.min(seconds, (carried + fresh) / timelines.length);
  }).sort();
}

/**
 * Draws the downtime of an alternating renewal process that starts up and runs for `exposure` seconds. No outage counts
 * for more than `longest`. A batch of outages is one lognormal with the mean and variance of their sum
 * (Fenton-Wilkinson).
 */
function drawDowntime(
  stream: RandomStream,
  { rate, mu, sigma }: { rate: number; mu: number; sigma: number },
  exposure: number,
  longest: number,
): number {
  const variance = sigma * sigma;
  const batch = Math.max(1, exposure / (1 / rate + exp(mu + variance / 2)) / MAX_OUTAGES);
  const batchVariance = log1p(expm1(variance) / batch);
  const batchMu = mu + log(batch) + (variance - batchVariance) / 2;
  const batchSigma = Math.sqrt(batchVariance);
  const meanUptime = batch / rate;
  let downtime = 0;
  for (let now = meanUptime * stream.exponential(); now < exposure; now += meanUptime * stream.exponential()) {
    const length = Math.min(exp(batchMu + batchSigma * stream.normal()), batch * longest, exposure - now);
    downtime += length;
    now += length;
  }
  return downtime;
}
