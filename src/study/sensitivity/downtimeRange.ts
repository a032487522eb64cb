// Propagates the ranges of the defaults through a response surface, which is built from their one-at-a-time effects.

import { range, sumBy } from "../../kernel/collections.js";
import { pow } from "../../kernel/math/deterministicMath.js";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../kernel/random/namedStreams.js";
import type { RandomStream } from "../../kernel/random/randomStream.js";
import { type DowntimeReadings, STANDARD_ERRORS, summarizeReadings } from "./downtimeReadings.js";
import { type CauseShare, findSeverityAt, listResponses, type PresetEffects } from "./presetResponse.js";

/** The share of the draws that the range holds. */
export const RANGE_LEVEL = 0.9;

/** The size of the Latin hypercube sample, and the number of values that each default takes in it. */
const DRAWS = 2048;
const STRATA = 32;
/** The factors of a smaller cause are mostly error. */
const MIN_CAUSE_SHARE = 1e-4;
/** A default is not drawn for a cause through which it moves less than this share of the downtime. */
const MIN_EFFECT = 5e-4;
/** A default that acts on this much of a cause's downtime is a factor of it, and not one of its terms. */
const WHOLE = 0.9;

/**
 * Returns the factors on the downtime between which 90% of results lie if the defaults are drawn independently. Each
 * breakdown misses some of their interactions, so the range covers those of all.
 */
export function estimateFactorRange(
  base: DowntimeReadings,
  presets: readonly PresetEffects[],
): { low: number; high: number } {
  const streams = new NamedRandomStreams(deriveRngKeyFromSeed("defaults"), ["strata"]);
  streams.startReplication(0);
  const quantiles = range(STRATA).map((stratum) => (stratum + 0.5) / STRATA);
  const strata = presets.map(() => shuffleStrata(streams.stream(0)));
  // An effect that is hidden in the noise may be as large as that.
  const noise = presets.map(({ severities, worst, best }) => {
    const effect = worst ?? best;
    const error = effect && !severities.isChoice ? effect.noise / Math.max(1, effect.factor.value) : 0;
    return Float64Array.from(quantiles, (quantile) => pow(1 + error / STANDARD_ERRORS, 2 * quantile - 1));
  });
  const samples = base.breakdowns.map((_, breakdown) => {
    const factors = predictFactors(base, breakdown, presets, quantiles, strata);
    for (const [i, table] of noise.entries()) multiplyDraws(factors, table, strata[i]);
    return factors.sort();
  });
  const tail = Math.floor((DRAWS * (1 - RANGE_LEVEL)) / 2);
  return {
    low: Math.min(1, ...samples.map((factors) => factors[tail])),
    high: Math.max(1, ...samples.map((factors) => factors[DRAWS - 1 - tail])),
  };
}

/** Predicts the factor on the downtime with every default at its favorable (0) or unfavorable (1) end. */
export function predictExtremeFactor(base: DowntimeReadings, presets: readonly PresetEffects[], end: 0 | 1): number {
  const strata = presets.map(() => new Uint8Array(1));
  return (end === 0 ? Math.min : Math.max)(
    ...base.breakdowns.map((_, breakdown) => predictFactors(base, breakdown, presets, [end], strata)[0]),
  );
}

/** Returns each stratum equally often, in random order (Fisher–Yates). */
function shuffleStrata(random: RandomStream): Uint8Array {
  const strata = new Uint8Array(DRAWS);
  for (let i = 0; i < DRAWS; i++) {
    const other = Math.floor(random.uniform() * (i + 1));
    strata[i] = strata[other];
    strata[other] = i % STRATA;
  }
  return strata;
}

function listCauseShares({ method, total, breakdowns }: DowntimeReadings, breakdown: number): CauseShare[] {
  const least = MIN_CAUSE_SHARE * summarizeReadings(method, total).value;
  const causes = [...breakdowns[breakdown]]
    .map(([cause, readings]) => ({ cause, down: summarizeReadings(method, readings).value }))
    .filter(({ down }) => down > least);
  const all = sumBy(causes, ({ down }) => down);
  return all > 0 ? causes.map(({ cause, down }) => ({ cause, share: down / all })) : [{ cause: "", share: 1 }];
}

/** One default's factors on one cause: `factors[strata[d]]` in draw d. */
interface DrawnResponse {
  readonly elasticity: number;
  readonly factors: Float64Array;
  readonly strata: Uint8Array;
}

/** Predicts the factor on the downtime in each draw, in which default i lies at `quantiles[strata[i][draw]]`. */
function predictFactors(
  base: DowntimeReadings,
  breakdown: number,
  presets: readonly PresetEffects[],
  quantiles: readonly number[],
  strata: readonly Uint8Array[],
): Float64Array {
  const causes = listCauseShares(base, breakdown);
  const responses = presets.map((preset) => listResponses(preset, breakdown, causes));
  const severities = presets.map((preset) => quantiles.map((quantile) => findSeverityAt(preset.severities, quantile)));
  const predictCause = (cause: number, share: number): Float64Array => {
    const drawn = responses.flatMap(({ [cause]: { elasticity, factorAt } }, i): DrawnResponse | [] => {
      const { best, worst } = presets[i].severities;
      const isFlat = share * Math.abs(factorAt(worst) - factorAt(best)) < MIN_EFFECT;
      return isFlat ? [] : { elasticity, factors: Float64Array.from(severities[i], factorAt), strata: strata[i] };
    });
    return combineResponses(drawn, strata[0].length);
  };
  const rest = predictCause(causes.length, 1);
  const total = new Float64Array(rest.length);
  for (const [cause, { share }] of causes.entries()) addProducts(total, share, predictCause(cause, share), rest);
  return total;
}

/**
 * Combines the effects on one cause. Its downtime is a product of sums, such as a rate times the steps of a recovery. The
 * elasticities of the terms of one sum add up to 1, so their total is the number of sums, and the changes of that root of
 * the downtime add up.
 */
function combineResponses(responses: readonly DrawnResponse[], count: number): Float64Array {
  const isTerm = ({ elasticity }: DrawnResponse): boolean => elasticity > 0 && elasticity < WHOLE;
  const terms = responses.filter(isTerm);
  const total = sumBy(terms, ({ elasticity }) => elasticity);
  const sums = total < 1 / WHOLE ? 1 : total;
  const raise = (values: Float64Array, power: number): Float64Array =>
    power === 1 ? values : values.map((value) => pow(Math.max(0, value), power));
  const draws = new Float64Array(count).fill(1);
  for (const { factors, strata } of terms) addChanges(draws, raise(factors, 1 / sums), strata);
  const combined = raise(draws, sums);
  for (const one of responses) if (!isTerm(one)) multiplyDraws(combined, one.factors, one.strata);
  return combined;
}

function addChanges(draws: Float64Array, factors: Float64Array, strata: Uint8Array): void {
  for (let d = 0; d < draws.length; d++) draws[d] += factors[strata[d]] - 1;
}

function addProducts(total: Float64Array, weight: number, first: Float64Array, second: Float64Array): void {
  for (let d = 0; d < total.length; d++) total[d] += weight * first[d] * second[d];
}

function multiplyDraws(draws: Float64Array, factors: Float64Array, strata: Uint8Array): void {
  for (let d = 0; d < draws.length; d++) draws[d] *= factors[strata[d]];
}
