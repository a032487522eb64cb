import type { SumDistribution } from "./composite/convolution.js";
import type { MixtureComponent, MixtureDistribution } from "./composite/mixture.js";
import type { Distribution } from "./distribution.js";
import type { GammaDistribution } from "./gamma.js";
import {
  type ExponentialBranch,
  fitBalancedHyperexponential,
  type HyperexponentialDistribution,
} from "./hyperexponential.js";
import { requirePositive } from "./validateParameters.js";

/**
 * A phase-type distribution: a path through exponential phases, which a Markov chain can represent. It starts in phase
 * i with probability `start[i]`, stays for a mean of `1/rates[i]` seconds and moves to `next[i]`, where −1 is
 * absorption.
 */
export interface PhaseType {
  readonly start: readonly number[];
  /** Exit rate of each phase, per second. */
  readonly rates: readonly number[];
  readonly next: readonly number[];
}

/**
 * Returns a single phase with the given mean in seconds; +Infinity never ends.
 * @throws RangeError unless mean > 0.
 */
export function exponentialPhaseType(mean: number): PhaseType {
  if (!(mean > 0)) throw new RangeError(`phases: mean must be above zero seconds, not ${mean}`);
  return { start: [1], rates: [1 / mean], next: [-1] };
}

/**
 * Returns k equal phases in series with a total mean of `mean` seconds: Erlang-k, with cv² = 1/k.
 * @throws RangeError unless k is an integer ≥ 1.
 */
export function erlangPhaseType(mean: number, k: number): PhaseType {
  if (!Number.isInteger(k) || k < 1) throw new RangeError(`phases: k must be a whole number of at least 1, not ${k}`);
  if (k === 1) return exponentialPhaseType(mean);
  requirePositive("phases", "mean", mean);
  return seriesPhases(k, 0, k / mean);
}

/**
 * Fits a small phase-type distribution to a mean (seconds) and a variance (seconds²), depending on cv² =
 * variance/mean²:
 * - below 1: Erlang(k−1) with probability p, else Erlang(k), at the common rate (k − p)/mean, where 1/k ≤ cv² ≤ 1/(k−1)
 * and p = (k·cv² − √(k(1 + cv²) − k²cv²))/(1 + cv²);
 * - 1: one phase;
 * - above 1: two branches with balanced means.
 * If that needs more than `max` phases, returns Erlang(max), which has the exact mean and a larger variance. Source: H.
 * C. Tijms, A First Course in Stochastic Models, 2003, appendix B.
 * @throws RangeError unless mean > 0 and variance ≥ 0, both finite.
 */
export function fitPhaseTypeToMoments(mean: number, variance: number, max = 100): PhaseType {
  requirePositive("phases", "mean", mean);
  if (!(variance >= 0 && variance < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`phases: variance must be a finite number, zero or more, not ${variance}`);
  }
  const cvSquared = variance / (mean * mean);
  if (cvSquared > 1) return parallelPhases(fitBalancedHyperexponential(mean, cvSquared));
  if (cvSquared * max < 1) return erlangPhaseType(mean, max);
  const k = Math.ceil((1 - ROUNDING_TOLERANCE) / cvSquared);
  if (k <= 1) return exponentialPhaseType(mean);
  const root = Math.sqrt(Math.max(0, k * (1 + cvSquared) - k * k * cvSquared));
  const skipFirst = Math.min(1, Math.max(0, (k * cvSquared - root) / (1 + cvSquared)));
  return seriesPhases(k, skipFirst, (k - skipFirst) / mean);
}

/** Keeps a cv² of 1/3, computed with rounding error, at three phases. */
const ROUNDING_TOLERANCE = 1e-12;

/**
 * Returns the exact phase-type form of an exponential, Erlang or hyperexponential distribution, or of mixtures and sums
 * of these. Returns null for other distributions, which can only be approximated.
 */
export function toExactPhaseType(distribution: Distribution): PhaseType | null {
  if (distribution.kind === "exponential") return exponentialPhaseType(distribution.mean);
  if (distribution.kind === "hyperexponential")
    return parallelPhases((distribution as HyperexponentialDistribution).branches);
  if (distribution.kind === "mixture") return mixturePhases((distribution as MixtureDistribution).parts);
  if (distribution.kind === "sum") return convolvePhases((distribution as SumDistribution).terms);
  if (distribution.kind !== "gamma") return null;
  const { shape } = distribution as GammaDistribution;
  return Number.isInteger(shape) ? erlangPhaseType(distribution.mean, shape) : null;
}

function mixturePhases(parts: readonly MixtureComponent[]): PhaseType | null {
  const converted = parts.map(({ distribution }) => toExactPhaseType(distribution));
  if (converted.includes(null)) return null;
  return mixPhases(converted.map((phases, i) => ({ weight: parts[i]!.weight, phases: phases! })));
}

/**
 * Returns the phases of a sum. A phase has only one successor, so the first term is copied once for each initial phase
 * of the second.
 */
function convolvePhases([x, y]: readonly [Distribution, Distribution]): PhaseType | null {
  const first = toExactPhaseType(x);
  const second = toExactPhaseType(y);
  if (!first || !second) return null;
  const entries = second.start.flatMap((weight, at) => (weight > 0 ? [{ weight, at }] : []));
  const copies = mixPhases(entries.map(({ weight }) => ({ weight, phases: first })));
  const offset = copies.rates.length;
  return {
    start: [...copies.start, ...second.start.map(() => 0)],
    rates: [...copies.rates, ...second.rates],
    next: [
      ...copies.next.map((next, i) => (next < 0 ? offset + entries[Math.floor(i / first.rates.length)]!.at : next)),
      ...second.next.map((next) => (next < 0 ? next : next + offset)),
    ],
  };
}

/** Returns the weighted mixture of several phase-type distributions. */
function mixPhases(components: readonly { readonly weight: number; readonly phases: PhaseType }[]): PhaseType {
  const start: number[] = [];
  const rates: number[] = [];
  const next: number[] = [];
  for (const { weight, phases } of components) {
    const offset = rates.length;
    start.push(...phases.start.map((share) => share * weight));
    rates.push(...phases.rates);
    next.push(...phases.next.map((to) => (to < 0 ? to : to + offset)));
  }
  return { start, rates, next };
}

/**
 * Returns the equilibrium (stationary residual life) distribution, which starts in each phase in proportion to the time
 * spent there.
 */
export function residualLifePhaseType({ start, rates, next }: PhaseType): PhaseType {
  const visits = [...start];
  // Phases lead only to later phases.
  for (const [i, to] of next.entries()) if (to >= 0) visits[to]! += visits[i]!;
  const times = visits.map((visited, i) => visited / rates[i]!);
  const total = times.reduce((sum, time) => sum + time, 0);
  return { start: times.map((time) => time / total), rates, next };
}

/** Returns k phases in series, of which the first is skipped with probability `skipFirst`. */
function seriesPhases(k: number, skipFirst: number, rate: number): PhaseType {
  return {
    start: Array.from({ length: k }, (_, i) => (i === 0 ? 1 - skipFirst : i === 1 ? skipFirst : 0)),
    rates: Array.from({ length: k }, () => rate),
    next: Array.from({ length: k }, (_, i) => (i === k - 1 ? -1 : i + 1)),
  };
}

function parallelPhases(branches: readonly ExponentialBranch[]): PhaseType {
  return {
    start: branches.map(({ weight }) => weight),
    rates: branches.map(({ mean }) => 1 / mean),
    next: branches.map(() => -1),
  };
}
