import { exp, expm1, log, log1p } from "../../math/maths.js";
import type { Stream } from "../../random/stream.js";
import { withRecipe } from "../../tasks/recipes.js";
import type { Law } from "../law.js";
import { probabilities } from "../parameter.js";
import { firstAboveBetween } from "./firstAbove.js";

export interface Part {
  /** Relative weight on input; normalized to a probability in the distribution. */
  readonly weight: number;
  readonly law: Law;
}

export interface Mixture extends Law {
  readonly kind: "mixture";
  readonly parts: readonly Part[];
}

/**
 * Creates a mixture, which picks a component with probability proportional to its weight: P(X > a) = Σ
 * weight·P(component > a). The residual life comes from a component chosen conditionally on survival to that age. The
 * cumulative hazard is inverted by bisection between the components' own inverses.
 * @throws RangeError if there is no component or a weight is invalid.
 */
export const mixture = withRecipe("mixture", ({ parts }: { readonly parts: readonly Part[] }): Mixture => {
  return { kind: "mixture", ...mixed("mixture", parts) };
});

/** Builds the fields common to `mixture` and `hyperexponential`. `name` is used in error messages. */
export function mixed(name: string, given: readonly Part[]): Omit<Mixture, "kind"> {
  const weights = probabilities(
    name,
    given.map((part) => part.weight),
  );
  const parts = given.map((part, i) => ({ weight: weights[i], law: part.law })).filter((part) => part.weight > 0);
  const mean = parts.reduce((sum, { weight, law }) => sum + weight * law.mean, 0);

  const hazards = new Float64Array(parts.length);

  /** Returns −ln Σ w·exp(−H). In the far tail the smallest H is factored out first, to avoid underflow. */
  function cumulativeHazard(age: number): number {
    let least = Number.POSITIVE_INFINITY;
    for (let i = 0; i < parts.length; i++) {
      hazards[i] = parts[i].law.cumulativeHazard(age);
      least = Math.min(least, hazards[i]);
    }
    if (least === Number.POSITIVE_INFINITY) return least;
    let ended = 0;
    for (let i = 0; i < parts.length; i++) ended -= parts[i].weight * expm1(-hazards[i]);
    if (ended < 0.5) return -log1p(-ended) + 0;
    let survival = 0;
    for (let i = 0; i < parts.length; i++) survival += parts[i].weight * exp(least - hazards[i]);
    return least - log(survival);
  }
  function inverseHazard(hazard: number): number {
    const ends = parts.map(({ law }) => law.inverseHazard(hazard));
    const low = Math.min(...ends);
    const high = Math.max(...ends);
    if (low === high || hazard === Number.POSITIVE_INFINITY) return high;
    return firstAboveBetween(cumulativeHazard, hazard, low, high);
  }
  return {
    parts,
    mean,
    variance: mean < Number.POSITIVE_INFINITY ? spread(parts, mean) : mean,
    sample: (stream) => choose(parts, stream).sample(stream),
    cumulativeHazard,
    inverseHazard,
    residual: (age, stream) => {
      if (age <= 0) return choose(parts, stream).sample(stream);
      const survivors = survivingParts(parts, age);
      return survivors.length === 0 ? 0 : choose(survivors, stream).residual(age, stream);
    },
  };
}

function leastHazard(parts: readonly Part[], age: number): number {
  return parts.reduce((least, { law }) => Math.min(least, law.cumulativeHazard(age)), Number.POSITIVE_INFINITY);
}

/** Returns Var X = Σ w·(component variance + (component mean − mean)²). */
function spread(parts: readonly Part[], mean: number): number {
  return parts.reduce(
    (sum, { weight, law }) => sum + weight * (law.variance + (law.mean - mean) * (law.mean - mean)),
    0,
  );
}

/** Picks a component's distribution by weight. The weights sum to 1, up to rounding. */
function choose(parts: readonly Part[], stream: Stream): Law {
  let left = stream.uniform();
  for (const { weight, law } of parts) {
    left -= weight;
    if (left < 0) return law;
  }
  return parts[parts.length - 1].law;
}

/** Returns the components that can outlast `age`, with their weights conditioned on survival to that age. */
function survivingParts(parts: readonly Part[], age: number): Part[] {
  const least = leastHazard(parts, age);
  if (least === Number.POSITIVE_INFINITY) return [];
  const alive = parts
    .map(({ weight, law }) => ({ weight: weight * exp(least - law.cumulativeHazard(age)), law }))
    .filter((part) => part.weight > 0);
  const total = alive.reduce((sum, part) => sum + part.weight, 0);
  return alive.map(({ weight, law }) => ({ weight: weight / total, law }));
}
