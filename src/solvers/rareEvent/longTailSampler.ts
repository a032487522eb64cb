import { YEAR } from "../../input/units/timeConstants.js";
import { range, sumBy } from "../../kernel/collections.js";
import type { SumDistribution } from "../../kernel/distributions/composite/convolution.js";
import type { MixtureDistribution } from "../../kernel/distributions/composite/mixture.js";
import type { ScaledDistribution } from "../../kernel/distributions/composite/scaled.js";
import type { ShiftedDistribution } from "../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import type { HyperexponentialDistribution } from "../../kernel/distributions/hyperexponential.js";
import { exp, log, pow } from "../../kernel/math/deterministicMath.js";
import type { RandomStream } from "../../kernel/random/randomStream.js";
import { createIndexSampler, type DurationSampler } from "./lengthBiasedSampler.js";

/** Draws a duration together with its likelihood ratio. */
export type LongTailSampler = (stream: RandomStream) => { readonly seconds: number; readonly ratio: number };

/** A part of a distribution: its probability, a typical value, and a sampler of the values within it. */
interface Stratum {
  readonly probability: number;
  readonly seconds: number;
  readonly sample: DurationSampler;
}

/** Each stratum spans one unit of cumulative hazard, and the last one the rest. */
const STRATA = 24;

/** The share of the draws that are weighted by each power of the duration, from 0 on. */
const SHARE_BY_POWER = [0.3, 0.1, 0.2, 0.2, 0.1, 0.1] as const;

/** During a repair of this many gaps between faults, or of a year, further faults are likely anyway. Its downtime then grows linearly. */
const SATURATING_GAPS = 4;

/** A tail is long if E[X⁴]/E[X]⁴ exceeds this. It is 24 for an exponential, and 403 for a lognormal with sigma 1. */
const LONG_TAIL_MOMENT = 420;

/**
 * Returns an importance sampler for a repair time with a long tail; null for other distributions. If an outage needs k
 * more faults during a repair of length x, its downtime grows with x^(k + 1), and nearly all of it comes from repairs that
 * even length-biased sampling seldom draws. Since k is unknown, strata are drawn from a mixture over the powers of x.
 * @param faultGap the mean seconds between such faults in the cluster.
 */
export function createLongTailSampler(distribution: Distribution, faultGap: number): LongTailSampler | null {
  const { mean } = distribution;
  if (!(mean > 0 && mean < Number.POSITIVE_INFINITY)) return null;
  const strata = listStrata(distribution);
  const average = (f: (seconds: number) => number): number =>
    sumBy(strata, ({ probability, seconds }) => probability * f(seconds));
  if (!(average((seconds) => pow(seconds / mean, 4)) > LONG_TAIL_MOMENT)) return null;
  const saturation = Math.min(YEAR, SATURATING_GAPS * faultGap);
  const weigh = (seconds: number, power: number): number =>
    power === 0 ? 1 : seconds && seconds * pow(Math.min(1, seconds / saturation), power - 1);
  const totals = SHARE_BY_POWER.map((_, power) => average((seconds) => weigh(seconds, power)));
  const boosts = strata.map(({ seconds }) =>
    sumBy(SHARE_BY_POWER, (share, power) => (share * weigh(seconds, power)) / totals[power]!),
  );
  const pick = createIndexSampler(strata.map(({ probability }, i) => probability * boosts[i]!));
  return (stream) => {
    const i = pick(stream);
    return { seconds: strata[i]!.sample(stream), ratio: 1 / boosts[i]! };
  };
}

/** Splits a distribution exactly. Composite ones are split by their parts, since their inverse is slow or approximate. */
function listStrata(distribution: Distribution): Stratum[] {
  if (distribution.variance === 0) return [{ probability: 1, seconds: distribution.mean, sample: distribution.sample }];
  switch (distribution.kind) {
    case "mixture":
      return (distribution as MixtureDistribution).parts.flatMap((part) => weighStrata(part.distribution, part.weight));
    case "hyperexponential":
      return (distribution as HyperexponentialDistribution).branches.flatMap(({ mean, weight }) =>
        weighStrata(exponential({ mean }), weight),
      );
    case "shifted": {
      const { by, distribution: rest } = distribution as ShiftedDistribution;
      return transformStrata(rest, 1, { mean: by, sample: () => by });
    }
    case "stretched": {
      const { factor, unscaled } = distribution as ScaledDistribution;
      return transformStrata(unscaled, factor, { mean: 0, sample: () => 0 });
    }
    case "sum": {
      const [wider, narrower] = (distribution as SumDistribution).terms;
      return transformStrata(wider, 1, narrower);
    }
    default:
      return range(STRATA).map((hazard) => {
        const beyond = hazard === STRATA - 1 ? 0 : exp(-hazard - 1);
        const probability = exp(-hazard) - beyond;
        return {
          probability,
          seconds: distribution.inverseHazard(hazard + 0.5),
          sample: (stream) => distribution.inverseHazard(-log(beyond + probability * stream.uniform())),
        };
      });
  }
}

const weighStrata = (part: Distribution, weight: number): Stratum[] =>
  listStrata(part).map((stratum) => ({ ...stratum, probability: weight * stratum.probability }));

/** Lists the strata of factor · X + `added`. */
const transformStrata = (x: Distribution, factor: number, added: Pick<Distribution, "mean" | "sample">): Stratum[] =>
  listStrata(x).map(({ probability, seconds, sample }) => ({
    probability,
    seconds: factor * seconds + added.mean,
    sample: (stream) => factor * sample(stream) + added.sample(stream),
  }));
