import { sumBy } from "../../kernel/collections.js";
import type { SumDistribution } from "../../kernel/distributions/composite/convolution.js";
import type { MixtureDistribution } from "../../kernel/distributions/composite/mixture.js";
import type { ScaledDistribution } from "../../kernel/distributions/composite/scaled.js";
import type { ShiftedDistribution } from "../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { EmpiricalDistribution } from "../../kernel/distributions/empirical.js";
import { log } from "../../kernel/math/deterministicMath.js";
import { BoundedCache, getOrCompute, lazily, memoize } from "../../kernel/memoize.js";
import { IndexSorter } from "./indexSorter.js";
import { MAX_SLICES } from "./lattice.js";
import type { Band } from "./ranking.js";
import { ENTRY_SIZE, ENTRY_VALUE, ENTRY_WEIGHT, Ranking } from "./ranking.js";

/** Durations and their probabilities, which add up to 1. */
interface Atoms {
  readonly seconds: readonly number[];
  readonly weights: readonly number[];
}

/** In the tail, each atom takes this share of the probability that is left, down to `LEAST_PROBABILITY`. */
const TAIL_STEP = 1 / 8;
const LEAST_PROBABILITY = 1e-13;

/** The weights of a continuous distribution's atoms, and the cumulative hazard at the median of each. */
const getGrid = lazily(() => {
  const weights: number[] = [];
  const hazards: number[] = [];
  for (let left = 1; left > 0; ) {
    const weight = left < LEAST_PROBABILITY ? left : Math.min(1 / MAX_SLICES, TAIL_STEP * left);
    weights.push(weight);
    hazards.push(-log(left - weight / 2));
    left -= weight;
  }
  return { weights, hazards };
});

/** Pairs the slices of two terms like a Fibonacci lattice: the odd number nearest to `MAX_SLICES` / golden ratio. */
const PAIRING_STRIDE = 1265;

/** Adds a narrower term to a wider one. Only the wider keeps its tail beyond the last slice. */
function listAtomsOfSum({ terms }: SumDistribution): Atoms {
  const [wide, narrow] = [...terms].sort((a, b) => b.variance - a.variance).map(sliceDistribution);
  const added = narrow.getMeans(MAX_SLICES, null);
  const { entries } = wide.ranking;
  const seconds: number[] = [];
  const weights: number[] = [];
  for (let entry = 0, slice = 0, room = 1 / MAX_SLICES; entry < entries.length; entry += ENTRY_SIZE)
    for (let left = entries[entry + ENTRY_WEIGHT]; left > 0; ) {
      const weight = Math.min(left, room);
      seconds.push(entries[entry + ENTRY_VALUE] + added[(slice * PAIRING_STRIDE) % MAX_SLICES]);
      weights.push(weight);
      left -= weight;
      room -= weight;
      if (room > 0) continue;
      slice++;
      room = 1 / MAX_SLICES;
    }
  return { seconds, weights };
}

function transform(distribution: Distribution, change: (seconds: number) => number): Atoms {
  const { seconds, weights } = sliceDistribution(distribution).atoms;
  return { seconds: seconds.map(change), weights };
}

/** Discretizes a distribution, and keeps its mean. A composite one is built from its parts, since inverting it is slow. */
function listAtoms(distribution: Distribution): Atoms {
  if (distribution.variance === 0) return { seconds: [distribution.mean], weights: [1] };
  switch (distribution.kind) {
    case "shifted": {
      const { by, distribution: unshifted } = distribution as ShiftedDistribution;
      return transform(unshifted, (seconds) => seconds + by);
    }
    case "stretched": {
      const { factor, unscaled } = distribution as ScaledDistribution;
      return transform(unscaled, (seconds) => seconds * factor);
    }
    case "sum":
      return listAtomsOfSum(distribution as SumDistribution);
    case "empirical": {
      const { values } = distribution as EmpiricalDistribution;
      return { seconds: values, weights: values.map(() => 1 / values.length) };
    }
    case "hyperexponential":
    case "mixture":
      return (distribution as MixtureDistribution).parts.reduce<Atoms>(
        (all, { weight, distribution: part }) => {
          const { seconds, weights } = sliceDistribution(part).atoms;
          return {
            seconds: all.seconds.concat(seconds),
            weights: all.weights.concat(weights.map((share) => share * weight)),
          };
        },
        { seconds: [], weights: [] },
      );
    default: {
      const { weights, hazards } = getGrid();
      const medians = hazards.map((hazard) => distribution.inverseHazard(hazard));
      const correction = distribution.mean / sumBy(medians, (seconds, i) => seconds * weights[i]);
      return { seconds: medians.map((seconds) => seconds * correction), weights };
    }
  }
}

const sorter = new IndexSorter();

/** A distribution as a ranking, which remembers the slices of its bands. */
class SlicedDistribution {
  readonly atoms: Atoms;
  readonly ranking: Ranking;
  private readonly means = new Map<number, Float64Array>();

  constructor(distribution: Distribution) {
    this.atoms = listAtoms(distribution);
    const { seconds, weights } = this.atoms;
    sorter.reserveKeys(seconds.length).set(seconds);
    const order = sorter.sort(seconds.length);
    const entries = new Float64Array(seconds.length * ENTRY_SIZE);
    for (let i = 0; i < seconds.length; i++) {
      entries[i * ENTRY_SIZE + ENTRY_VALUE] = seconds[order[i]];
      entries[i * ENTRY_SIZE + ENTRY_WEIGHT] = weights[order[i]];
    }
    this.ranking = new Ranking(entries, 0, entries.length, distribution.mean);
  }

  /** Returns the conditional means of the equally likely slices of a band, or of the whole distribution. */
  getMeans(count: number, within: Band | null): Float64Array {
    const band = within ?? this.ranking.whole;
    const key = within ? (band.begin * this.ranking.entries.length + band.end) * MAX_SLICES + count : count;
    let means = this.means.get(key);
    if (!means) {
      means = this.ranking.slice(band, count).means.slice(0, count);
      this.means.set(key, means);
    }
    return means;
  }
}

/** By parameters, because each design of a plan has its own copies of the same distributions. */
const slicedByParameters = new BoundedCache<SlicedDistribution>();

export const sliceDistribution: (distribution: Distribution) => SlicedDistribution = memoize(
  (distribution: Distribution) =>
    getOrCompute(slicedByParameters, JSON.stringify(distribution), () => new SlicedDistribution(distribution)),
  new WeakMap(),
);
