import type { MixtureDistribution } from "../../kernel/distributions/composite/mixture.js";
import type { ShiftedDistribution } from "../../kernel/distributions/composite/shifted.js";
import type { DeterministicDistribution } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { EmpiricalDistribution } from "../../kernel/distributions/empirical.js";
import { type GammaDistribution, gamma } from "../../kernel/distributions/gamma.js";
import type { HyperexponentialDistribution } from "../../kernel/distributions/hyperexponential.js";
import type { LognormalDistribution } from "../../kernel/distributions/lognormal.js";
import type { UniformDistribution } from "../../kernel/distributions/uniform.js";
import type { WeibullDistribution } from "../../kernel/distributions/weibull.js";
import { countSortedValuesAtMost } from "../../kernel/math/bisection.js";
import { exp, pow } from "../../kernel/math/deterministicMath.js";
import type { RandomStream } from "../../kernel/random/randomStream.js";

export type DurationSampler = (stream: RandomStream) => number;

/**
 * Returns a sampler of the length-biased distribution, with density x·g(x)/mean. This is the distribution seen by an
 * observer who arrives at a random time, and so meets long durations more often. Returns null if there is no simple
 * method.
 */
export function createLengthBiasedSampler(distribution: Distribution): DurationSampler | null {
  switch (distribution.kind) {
    case "exponential":
      return Number.isFinite(distribution.mean)
        ? (stream) => distribution.mean * (stream.exponential() + stream.exponential())
        : null;
    case "deterministic": {
      const { value } = distribution as DeterministicDistribution;
      return () => value;
    }
    case "empirical": {
      const { values } = distribution as EmpiricalDistribution;
      const pick = createIndexSampler(values);
      return (stream) => values[pick(stream)]!;
    }
    case "lognormal": {
      const { sigma } = distribution as LognormalDistribution;
      const factor = exp(sigma * sigma);
      return (stream) => factor * distribution.sample(stream);
    }
    case "gamma": {
      const { shape } = distribution as GammaDistribution;
      return gamma({ mean: (distribution.mean * (shape + 1)) / shape, shape: shape + 1 }).sample;
    }
    case "weibull": {
      const { shape, scale } = distribution as WeibullDistribution;
      const hazard = gamma({ mean: 1 + 1 / shape, shape: 1 + 1 / shape });
      return (stream) => scale * pow(hazard.sample(stream), 1 / shape);
    }
    case "uniform": {
      const { from, to } = distribution as UniformDistribution;
      return (stream) => Math.sqrt(from * from + stream.uniform() * (to * to - from * from));
    }
    case "hyperexponential": {
      const { branches } = distribution as HyperexponentialDistribution;
      const parts = branches.map(({ weight, mean }) => ({
        weight: weight * mean,
        sample: (stream: RandomStream) => mean * (stream.exponential() + stream.exponential()),
      }));
      return mixSamplers(parts);
    }
    case "mixture": {
      const parts = (distribution as MixtureDistribution).parts.map(({ weight, distribution: part }) => ({
        weight: weight * part.mean,
        sample: createLengthBiasedSampler(part),
      }));
      return parts.every((part) => part.sample !== null) ? mixSamplers(parts as WeightedSampler[]) : null;
    }
    case "shifted": {
      const { by, distribution: rest } = distribution as ShiftedDistribution;
      const biased = createLengthBiasedSampler(rest);
      if (biased === null) return null;
      const parts = [
        { weight: by, sample: rest.sample },
        { weight: rest.mean, sample: biased },
      ];
      const draw = mixSamplers(parts);
      return (stream) => by + draw(stream);
    }
    default:
      return null;
  }
}

interface WeightedSampler {
  readonly weight: number;
  readonly sample: DurationSampler;
}

function mixSamplers(parts: readonly WeightedSampler[]): DurationSampler {
  const pick = createIndexSampler(parts.map(({ weight }) => weight));
  return (stream) => parts[pick(stream)]!.sample(stream);
}

/** Draws an index in proportion to its weight, by bisection, since an empirical distribution has thousands. */
export function createIndexSampler(weights: readonly number[]): (stream: RandomStream) => number {
  const cumulative = Float64Array.from(weights);
  const last = cumulative.length - 1;
  for (let i = 1; i <= last; i++) cumulative[i]! += cumulative[i - 1]!;
  return (stream) => Math.min(last, countSortedValuesAtMost(cumulative, stream.uniform() * cumulative[last]!));
}
