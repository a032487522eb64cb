import { minBy, sum } from "../../kernel/collections.js";
import type { SumDistribution } from "../../kernel/distributions/composite/convolution.js";
import type { MixtureComponent, MixtureDistribution } from "../../kernel/distributions/composite/mixture.js";
import type { ScaledDistribution } from "../../kernel/distributions/composite/scaled.js";
import type { ShiftedDistribution } from "../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { log1p } from "../../kernel/math/deterministicMath.js";
import { BoundedCache, getOrCompute, memoize } from "../../kernel/memoize.js";

/** The most equally likely slices into which a distribution is cut. */
export const MAX_SLICES = 2048;

/** Pairs the slices of two terms like a Fibonacci lattice: the odd number nearest to `MAX_SLICES` / golden ratio. */
const PAIRING_STRIDE = 1265;

const tabulate = (at: (slice: number) => number): Float64Array => new Float64Array(MAX_SLICES).map((_, i) => at(i));

const getFinestSlices = (distribution: Distribution): Float64Array => getSliceMeans(distribution).subarray(MAX_SLICES);

/** Lists the median of each slice. Composite distributions are built from their parts, since inverting them is slow. */
function listQuantiles(distribution: Distribution): Float64Array {
  switch (distribution.kind) {
    case "shifted": {
      const { by, distribution: unshifted } = distribution as ShiftedDistribution;
      return getFinestSlices(unshifted).map((seconds) => seconds + by);
    }
    case "stretched": {
      const { factor, unscaled } = distribution as ScaledDistribution;
      return getFinestSlices(unscaled).map((seconds) => seconds * factor);
    }
    case "sum": {
      const [first, second] = (distribution as SumDistribution).terms.map(getFinestSlices);
      return tabulate((i) => first[i] + second[(i * PAIRING_STRIDE) % MAX_SLICES]).sort();
    }
    case "hyperexponential":
    case "mixture":
      return mergeQuantiles((distribution as MixtureDistribution).parts);
    default:
      return tabulate((i) => distribution.inverseHazard(-log1p(-(i + 0.5) / MAX_SLICES)));
  }
}

function mergeQuantiles(parts: readonly MixtureComponent[]): Float64Array {
  const queues = parts.map(({ weight, distribution }) => ({ weight, slices: getFinestSlices(distribution), next: 0 }));
  let [passed, seconds] = [0, 0];
  return tabulate((i) => {
    while (passed < i + 0.5) {
      const shortest = minBy(queues, ({ slices, next }) =>
        next < MAX_SLICES ? slices[next] : Number.POSITIVE_INFINITY,
      );
      seconds = shortest.slices[shortest.next++];
      passed += shortest.weight;
    }
    return seconds;
  });
}

function computeSliceMeans(distribution: Distribution): Float64Array {
  const means = new Float64Array(2 * MAX_SLICES).fill(distribution.mean);
  if (distribution.variance === 0) return means;
  const finest = listQuantiles(distribution);
  // Medians fall short of a long tail, so the last slice takes what the mean lacks.
  const last = MAX_SLICES - 1;
  finest[last] = Math.max(finest[last - 1], finest[last] + distribution.mean * MAX_SLICES - sum(finest));
  means.set(finest, MAX_SLICES);
  for (let i = last; i > 0; i--) means[i] = (means[2 * i] + means[2 * i + 1]) / 2;
  return means;
}

/** By parameters, because each design of a plan has its own copies of the same distributions. */
const meansByParameters = new BoundedCache<Float64Array>();

/**
 * Returns the conditional means of a distribution's equally likely slices. For any power of two n up to `MAX_SLICES`,
 * the mean of slice i of n is at index n + i.
 */
export const getSliceMeans: (distribution: Distribution) => Float64Array = memoize(
  (distribution: Distribution) =>
    getOrCompute(meansByParameters, JSON.stringify(distribution), () => computeSliceMeans(distribution)),
  new WeakMap(),
);

/** The spread within a last slice: its least value, its mean and the mean of its squares. */
export interface SliceSpread {
  readonly least: number;
  readonly mean: number;
  readonly meanSquare: number;
}

const spreadsByCount = memoize((_: Float64Array): SliceSpread[] => [], new WeakMap());

/** Returns the spread within the last of `count` slices, which holds what the variance of the others lacks. */
export function getLastSliceSpread(distribution: Distribution, count: number): SliceSpread {
  const means = getSliceMeans(distribution);
  const spreads = spreadsByCount(means);
  if (spreads[count]) return spreads[count];
  const end = 2 * MAX_SLICES - MAX_SLICES / count;
  let squares = distribution.variance + distribution.mean * distribution.mean;
  for (let i = MAX_SLICES; i < end; i++) squares -= (means[i] * means[i]) / MAX_SLICES;
  spreads[count] = { least: count > 1 ? means[end - 1] : 0, mean: means[2 * count - 1], meanSquare: count * squares };
  return spreads[count];
}
