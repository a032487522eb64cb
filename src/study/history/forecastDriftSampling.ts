import { gamma } from "../../kernel/distributions/gamma.js";
import { exp } from "../../kernel/math/deterministicMath.js";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../kernel/random/namedStreams.js";
import type { RandomStream } from "../../kernel/random/randomStream.js";

/** The share of periods that a prediction interval contains. */
export const PREDICTION_INTERVAL_LEVEL = 0.95;

/** The standard deviation of the logarithm of outage durations within one service. Public records have 0.5 to 1.5. */
export const OUTAGE_DURATION_LOG_SIGMA = 1.2;

const RATE_DRIFT_SHAPE = 3;
const DURATION_DRIFT_SIGMA = 0.55;
/** The median of a gamma distribution is close to its shape minus a third. */
const RATE_DRIFT = gamma({ mean: RATE_DRIFT_SHAPE / (RATE_DRIFT_SHAPE - 1 / 3), shape: RATE_DRIFT_SHAPE });

/** Multipliers of an outage rate and of outage durations. */
export interface OutageDriftMultipliers {
  readonly rate: number;
  readonly duration: number;
}

/**
 * Draws the factors by which a service's outage rate and outage durations differ from one period to the next. Both have
 * median 1. The rate's factor is gamma distributed, so a quiet period stays likely even after a busy one. The spreads
 * were chosen on public outage records: see docs/background/validation.md.
 */
export const sampleOutageDriftMultipliers = (stream: RandomStream): OutageDriftMultipliers => ({
  rate: RATE_DRIFT.sample(stream),
  duration: exp(DURATION_DRIFT_SIGMA * stream.normal()),
});

/**
 * A model does not say how well its rates and durations are known. They are assumed to be based on this many outages.
 */
const MODEL_EVIDENCE = 10;
const RATE_ERROR = gamma({ mean: 1, shape: MODEL_EVIDENCE });

/**
 * Draws the factors by which a real period differs from a model: drift, and the error of the model's own parameters.
 */
export function sampleModelErrorMultipliers(stream: RandomStream): OutageDriftMultipliers {
  const { rate, duration } = sampleOutageDriftMultipliers(stream);
  return {
    rate: rate * RATE_ERROR.sample(stream),
    duration: duration * exp((OUTAGE_DURATION_LOG_SIGMA / Math.sqrt(MODEL_EVIDENCE)) * stream.normal()),
  };
}

/** Creates a random stream with a fixed seed: what is derived from a history does not depend on `--seed`. */
export function createFixedSeedRandomStream(): RandomStream {
  const streams = new NamedRandomStreams(deriveRngKeyFromSeed("history"), ["outages"]);
  streams.startReplication(0);
  return streams.stream(0);
}

/** Returns the median and the equal-tailed prediction interval of sorted draws. */
export function medianAndPredictionInterval(sorted: Float64Array): { median: number; low: number; high: number } {
  const tail = Math.round((sorted.length * (1 - PREDICTION_INTERVAL_LEVEL)) / 2);
  return { median: sorted[sorted.length >> 1]!, low: sorted[tail]!, high: sorted[sorted.length - tail]! };
}
