import type { Mixture, Part } from "./composite/mixture.js";
import type { Sum } from "./composite/sum.js";
import type { Gamma } from "./gamma.js";
import { type Branch, balancedBranches, type Hyperexponential } from "./hyperexponential.js";
import type { Law } from "./law.js";
import { requirePositive } from "./parameter.js";

/**
 * A phase-type distribution: a path through exponential phases, which a Markov chain can represent. It starts in phase
 * i with probability `start[i]`, stays for a mean of `1/rates[i]` seconds and moves to `next[i]`, where −1 is
 * absorption.
 */
export interface Phases {
  readonly start: readonly number[];
  /** Exit rate of each phase, per second. */
  readonly rates: readonly number[];
  readonly next: readonly number[];
}

/**
 * Returns a single phase with the given mean in seconds; +Infinity never ends.
 * @throws RangeError unless mean > 0.
 */
export function exponentialPhases(mean: number): Phases {
  if (!(mean > 0)) throw new RangeError(`phases: mean must be above zero seconds, not ${mean}`);
  return { start: [1], rates: [1 / mean], next: [-1] };
}

/**
 * Returns k equal phases in series with a total mean of `mean` seconds: Erlang-k, with cv² = 1/k.
 * @throws RangeError unless k is an integer ≥ 1.
 */
export function erlangPhases(mean: number, k: number): Phases {
  if (!Number.isInteger(k) || k < 1) throw new RangeError(`phases: k must be a whole number of at least 1, not ${k}`);
  if (k === 1) return exponentialPhases(mean);
  requirePositive("phases", "mean", mean);
  return row(k, 0, k / mean);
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
export function momentMatched(mean: number, variance: number, most = 100): Phases {
  requirePositive("phases", "mean", mean);
  if (!(variance >= 0 && variance < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`phases: variance must be a finite number, zero or more, not ${variance}`);
  }
  const cvSquared = variance / (mean * mean);
  if (cvSquared > 1) return parallel(balancedBranches(mean, cvSquared));
  if (cvSquared * most < 1) return erlangPhases(mean, most);
  const k = Math.ceil((1 - ROUNDING) / cvSquared);
  if (k <= 1) return exponentialPhases(mean);
  const root = Math.sqrt(Math.max(0, k * (1 + cvSquared) - k * k * cvSquared));
  const shorter = Math.min(1, Math.max(0, (k * cvSquared - root) / (1 + cvSquared)));
  return row(k, shorter, (k - shorter) / mean);
}

/** Keeps a cv² of 1/3, computed with rounding error, at three phases. */
const ROUNDING = 1e-12;

/**
 * Returns the exact phase-type form of an exponential, Erlang or hyperexponential distribution, or of mixtures and sums
 * of these. Returns null for other distributions, which can only be approximated.
 */
export function exactPhases(law: Law): Phases | null {
  if (law.kind === "exponential") return exponentialPhases(law.mean);
  if (law.kind === "hyperexponential") return parallel((law as Hyperexponential).branches);
  if (law.kind === "mixture") return eitherOf((law as Mixture).parts);
  if (law.kind === "sum") return oneAfterAnother((law as Sum).terms);
  if (law.kind !== "gamma") return null;
  const { shape } = law as Gamma;
  return Number.isInteger(shape) ? erlangPhases(law.mean, shape) : null;
}

function eitherOf(parts: readonly Part[]): Phases | null {
  const found = parts.map(({ law }) => exactPhases(law));
  if (found.includes(null)) return null;
  return sideBySide(found.map((phases, i) => ({ weight: parts[i]!.weight, phases: phases! })));
}

/**
 * Returns the phases of a sum. A phase has only one successor, so the first term is copied once for each initial phase
 * of the second.
 */
function oneAfterAnother([x, y]: readonly [Law, Law]): Phases | null {
  const [first, second] = [exactPhases(x), exactPhases(y)];
  if (!first || !second) return null;
  const begun = second.start.flatMap((weight, at) => (weight > 0 ? [{ weight, at }] : []));
  const copies = sideBySide(begun.map(({ weight }) => ({ weight, phases: first })));
  const behind = copies.rates.length;
  return {
    start: [...copies.start, ...second.start.map(() => 0)],
    rates: [...copies.rates, ...second.rates],
    next: [
      ...copies.next.map((next, i) => (next < 0 ? behind + begun[Math.floor(i / first.rates.length)]!.at : next)),
      ...second.next.map((next) => (next < 0 ? next : next + behind)),
    ],
  };
}

/** Returns the weighted mixture of several phase-type distributions. */
function sideBySide(walks: readonly { readonly weight: number; readonly phases: Phases }[]): Phases {
  const [start, rates, next]: [number[], number[], number[]] = [[], [], []];
  for (const { weight, phases } of walks) {
    const before = rates.length;
    start.push(...phases.start.map((share) => share * weight));
    rates.push(...phases.rates);
    next.push(...phases.next.map((to) => (to < 0 ? to : to + before)));
  }
  return { start, rates, next };
}

/**
 * Returns the equilibrium (stationary residual life) distribution, which starts in each phase in proportion to the time
 * spent there.
 */
export function restOfPhases({ start, rates, next }: Phases): Phases {
  const visits = [...start];
  // Phases lead only to later phases.
  for (const [i, to] of next.entries()) if (to >= 0) visits[to]! += visits[i]!;
  const times = visits.map((visited, i) => visited / rates[i]!);
  const all = times.reduce((sum, time) => sum + time, 0);
  return { start: times.map((time) => time / all), rates, next };
}

/** Returns k phases in series, of which the first is skipped with probability `skipFirst`. */
function row(k: number, shorter: number, rate: number): Phases {
  return {
    start: Array.from({ length: k }, (_, i) => (i === 0 ? 1 - shorter : i === 1 ? shorter : 0)),
    rates: Array.from({ length: k }, () => rate),
    next: Array.from({ length: k }, (_, i) => (i === k - 1 ? -1 : i + 1)),
  };
}

function parallel(branches: readonly Branch[]): Phases {
  return {
    start: branches.map(({ weight }) => weight),
    rates: branches.map(({ mean }) => 1 / mean),
    next: branches.map(() => -1),
  };
}
