// The sum over a year of losses that arrive as independent Poisson processes.

import { exp } from "../math/deterministicMath.js";

/** Events that arrive at a rate, and each lose the same amount. */
export interface LossEvent {
  readonly perYear: number;
  readonly amount: number;
}

/** The amount in question is divided into this many steps. */
const STEPS = 200;
/** The masses of the recursion are scaled down once they exceed this, which they do with hundreds of events a year. */
const MAX_MASS = 1e100;
const LOG_MAX_MASS = 100 * Math.LN10;

/**
 * Finds the chance that a year loses more than an amount, by Panjer's recursion (ASTIN Bulletin 12, 1981). Each event is split
 * between the two nearest steps, which keeps its mean.
 */
export function findExceedance(events: readonly LossEvent[], amount: number): number {
  if (amount <= 0) return 1;
  const rates = new Float64Array(STEPS + 2);
  for (const event of events) {
    const steps = Math.min(STEPS + 1, (event.amount * STEPS) / amount);
    const lower = Math.min(STEPS, Math.floor(steps));
    rates[lower]! += event.perYear * (lower + 1 - steps);
    rates[lower + 1]! += event.perYear * (steps - lower);
  }
  let logScale = 0;
  for (let j = 1; j < rates.length; j++) logScale -= rates[j]!;
  const mass = new Float64Array(STEPS + 1);
  mass[0] = 1;
  // Few steps have events, unless the amount is near that of many.
  const occupied: number[] = [];
  for (let n = 1; n <= STEPS; n++) {
    if (rates[n] !== 0) occupied.push(n);
    let total = 0;
    for (let at = 0; at < occupied.length; at++) {
      const j = occupied[at]!;
      total += (j * rates[j]! * mass[n - j]!) / n;
    }
    mass[n] = total;
    if (mass[n]! <= MAX_MASS) continue;
    for (let j = 0; j <= n; j++) mass[j]! /= MAX_MASS;
    logScale += LOG_MAX_MASS;
  }
  const within = mass.reduce((sum, one) => sum + one) - mass[STEPS]! / 2;
  return Math.min(1, Math.max(0, 1 - within * exp(logScale)));
}

/** Finds the amount that a year exceeds with a chance, to about half a percent. It is 0 if any loss is rarer than that. */
export function findExceededAmount(events: readonly LossEvent[], chance: number): number {
  let low = 1;
  if (findExceedance(events, low) <= chance) return 0;
  while (findExceedance(events, 16 * low) > chance) low *= 16;
  let high = 16 * low;
  while (high > 1.002 * low) {
    const middle = Math.sqrt(low * high);
    if (findExceedance(events, middle) > chance) low = middle;
    else high = middle;
  }
  return high;
}
