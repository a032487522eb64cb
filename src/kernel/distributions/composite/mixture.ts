import { exp, expm1, log, log1p } from "../../math/deterministicMath.js";
import type { RandomStream } from "../../random/randomStream.js";
import { defineReplayableFactory } from "../../tasks/replayableFactories.js";
import type { Distribution } from "../distribution.js";
import { normalizeWeights } from "../validateParameters.js";
import { invertMonotoneBetween } from "./invertMonotone.js";

export interface MixtureComponent {
  /** Relative weight on input; normalized to a probability in the distribution. */
  readonly weight: number;
  readonly distribution: Distribution;
}

export interface MixtureDistribution extends Distribution {
  readonly kind: "mixture";
  readonly parts: readonly MixtureComponent[];
}

/**
 * Creates a mixture, which picks a component with probability proportional to its weight: P(X > a) = Σ
 * weight·P(component > a). The residual life comes from a component chosen conditionally on survival to that age. The
 * cumulative hazard is inverted by bisection between the components' own inverses.
 * @throws RangeError if there is no component or a weight is invalid.
 */
export const mixture = defineReplayableFactory(
  "mixture",
  ({ parts }: { readonly parts: readonly MixtureComponent[] }): MixtureDistribution => {
    return { kind: "mixture", ...buildBaseMixtureDistribution("mixture", parts) };
  },
);

/** Builds the fields common to `mixture` and `hyperexponential`. `name` is used in error messages. */
export function buildBaseMixtureDistribution(
  name: string,
  weighted: readonly MixtureComponent[],
): Omit<MixtureDistribution, "kind"> {
  const weights = normalizeWeights(
    name,
    weighted.map((component) => component.weight),
  );
  const parts = weighted
    .map((component, i) => ({ weight: weights[i], distribution: component.distribution }))
    .filter((part) => part.weight > 0);
  const mean = parts.reduce((sum, { weight, distribution }) => sum + weight * distribution.mean, 0);

  const hazards = new Float64Array(parts.length);

  /** Returns −ln Σ w·exp(−H). In the far tail the smallest H is factored out first, to avoid underflow. */
  function cumulativeHazard(age: number): number {
    let min = Number.POSITIVE_INFINITY;
    for (let i = 0; i < parts.length; i++) {
      hazards[i] = parts[i].distribution.cumulativeHazard(age);
      min = Math.min(min, hazards[i]);
    }
    if (min === Number.POSITIVE_INFINITY) return min;
    let cdf = 0;
    for (let i = 0; i < parts.length; i++) cdf -= parts[i].weight * expm1(-hazards[i]);
    if (cdf < 0.5) return -log1p(-cdf) + 0;
    let survival = 0;
    for (let i = 0; i < parts.length; i++) survival += parts[i].weight * exp(min - hazards[i]);
    return min - log(survival);
  }
  function inverseHazard(hazard: number): number {
    const ends = parts.map(({ distribution }) => distribution.inverseHazard(hazard));
    const low = Math.min(...ends);
    const high = Math.max(...ends);
    if (low === high || hazard === Number.POSITIVE_INFINITY) return high;
    return invertMonotoneBetween(cumulativeHazard, hazard, low, high);
  }
  return {
    parts,
    mean,
    variance: mean < Number.POSITIVE_INFINITY ? mixtureVariance(parts, mean) : mean,
    sample: (stream) => sampleComponent(parts, stream).sample(stream),
    cumulativeHazard,
    inverseHazard,
    residual: (age, stream) => {
      if (age <= 0) return sampleComponent(parts, stream).sample(stream);
      const survivors = survivingComponents(parts, age);
      return survivors.length === 0 ? 0 : sampleComponent(survivors, stream).residual(age, stream);
    },
  };
}

function minHazard(parts: readonly MixtureComponent[], age: number): number {
  return parts.reduce(
    (min, { distribution }) => Math.min(min, distribution.cumulativeHazard(age)),
    Number.POSITIVE_INFINITY,
  );
}

/** Returns Var X = Σ w·(component variance + (component mean − mean)²). */
function mixtureVariance(parts: readonly MixtureComponent[], mean: number): number {
  return parts.reduce(
    (sum, { weight, distribution }) =>
      sum + weight * (distribution.variance + (distribution.mean - mean) * (distribution.mean - mean)),
    0,
  );
}

/** Picks a component's distribution by weight. The weights sum to 1, up to rounding. */
function sampleComponent(parts: readonly MixtureComponent[], stream: RandomStream): Distribution {
  let left = stream.uniform();
  for (const { weight, distribution } of parts) {
    left -= weight;
    if (left < 0) return distribution;
  }
  return parts[parts.length - 1].distribution;
}

/** Returns the components that can outlast `age`, with their weights conditioned on survival to that age. */
function survivingComponents(parts: readonly MixtureComponent[], age: number): MixtureComponent[] {
  const min = minHazard(parts, age);
  if (min === Number.POSITIVE_INFINITY) return [];
  const alive = parts
    .map(({ weight, distribution }) => ({
      weight: weight * exp(min - distribution.cumulativeHazard(age)),
      distribution,
    }))
    .filter((part) => part.weight > 0);
  const total = alive.reduce((sum, part) => sum + part.weight, 0);
  return alive.map(({ weight, distribution }) => ({ weight: weight / total, distribution }));
}
