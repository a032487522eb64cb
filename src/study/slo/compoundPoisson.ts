import { expm1 } from "../../kernel/math/deterministicMath.js";
import type { OutageLengthFrequency } from "../../solvers/markov/transient/outageLengthDistribution.js";

/**
 * The number of grid points in the error budget. Most small numbers divide it, so that a fixed outage of a third of the
 * budget lies on the grid.
 */
const GRID = 840;
/** The maximum number of multiplications for one pass over the budget. */
const MAX_WORK = 3e6;
const MAX_REFINEMENT = 64;
/** The recursion stops at this multiple of the budget, or once the remainder is negligible. */
const REACH = 8;
const NEGLIGIBLE = 1e-9;
const RESCALE = 1e150;
/** A tolerance, so that an outage of exactly a given length does not exceed it through rounding. */
const SLACK = 1 + 1e-6;

/**
 * Returns the probability that an outage longer than `limit` seconds begins in a window, if outages are a Poisson
 * process.
 */
export function computeLongOutageProbability(
  outages: readonly OutageLengthFrequency[],
  window: number,
  limit: number,
): number {
  const rate = outages.reduce((sum, { seconds, rate }) => (seconds > limit * SLACK ? sum + rate : sum), 0);
  return -expm1(-rate * window);
}

/**
 * Returns the probability that the downtime in a window exceeds the budget, if outages are a Poisson process: the tail
 * of a compound Poisson distribution, by Panjer's recursion (1981). Only positive numbers are added, so a tiny
 * probability keeps its digits.
 */
export function computeSloMissProbability(
  outages: readonly OutageLengthFrequency[],
  window: number,
  budget: number,
): number {
  const grid = chooseGrid(outages, budget);
  const { counts, beyond } = countOverlaps(outages, window, budget, grid);
  const weights = counts.map((count, size) => count * size);
  const largest = weights.findLastIndex((weight) => weight > 0);
  // Proportional to the probabilities of 0, 1, 2… grid steps of downtime from the outages that fit into the budget.
  const mass = new Float64Array(REACH * grid + 1);
  mass[0] = 1;
  let within = 1;
  let over = 0;
  let recent = 0;
  for (let k = 1; k < mass.length; k++) {
    let sum = 0;
    for (let size = Math.min(k, largest); size > 0; size--) sum += weights[size]! * mass[k - size]!;
    mass[k] = sum / k;
    if (k <= grid) within += mass[k]!;
    else over += mass[k]!;
    recent += mass[k]!;
    if (mass[k]! > RESCALE) {
      for (let i = 0; i <= k; i++) mass[i]! /= RESCALE;
      [within, over, recent] = [within / RESCALE, over / RESCALE, recent / RESCALE];
    }
    if (k % grid !== 0) continue;
    if (k > grid && recent <= NEGLIGIBLE * over) break;
    recent = 0;
  }
  const byOne = -expm1(-beyond);
  return byOne + ((1 - byOne) * over) / (within + over);
}

/**
 * Chooses the grid size. Rounding to the grid adds variance, which matters for short outages, so the grid is then
 * refined as far as the work limit allows.
 */
function chooseGrid(outages: readonly OutageLengthFrequency[], budget: number): number {
  let count = 0;
  let squares = 0;
  let longest = 0;
  for (const { seconds, rate } of outages) {
    const size = Math.min(seconds / budget, 1);
    [count, squares] = [count + rate, squares + rate * size * size];
    if (rate > 0) longest = Math.max(longest, size);
  }
  if (squares === 0) return GRID;
  const points = Math.min(8 / Math.sqrt(squares / count), Math.sqrt(MAX_WORK / longest));
  return GRID * Math.min(MAX_REFINEMENT, Math.max(1, Math.round(points / GRID)));
}

/**
 * Counts the outages expected to overlap a window, by the size of the overlap: on a grid up to the budget, and beyond
 * it. An outage of length d overlaps a window of length w by min(d, w) if it begins in a span of |w − d| seconds. At
 * each of the two edges its overlap is uniform between 0 and that. Rounding to the grid preserves the mean.
 */
function countOverlaps(
  outages: readonly OutageLengthFrequency[],
  window: number,
  budget: number,
  grid: number,
): { counts: Float64Array; beyond: number } {
  const step = budget / grid;
  const counts = new Float64Array(grid + 1);
  /** The density of partial overlaps that end exactly at each grid point. */
  const partial = new Float64Array(grid + 1);
  const spread = (into: Float64Array, seconds: number, amount: number): void => {
    const position = Math.min(grid, seconds / step);
    const below = Math.min(grid - 1, Math.floor(position * SLACK));
    const upper = position - below < position * (SLACK - 1) ? 0 : position - below;
    into[below]! += amount * (1 - upper);
    into[below + 1]! += amount * upper;
  };
  let beyond = 0;
  for (const { seconds, rate } of outages) {
    if (seconds > budget * SLACK) beyond += rate * (window + seconds - 2 * budget);
    else spread(counts, seconds, rate * (window - seconds));
    spread(partial, seconds, 2 * rate);
  }
  for (let k = grid, density = 0; k > 0; k--) {
    density += partial[k]!;
    counts[k]! += (density * step) / 2;
    counts[k - 1]! += (density * step) / 2;
  }
  return { counts, beyond };
}
