import type { Estimate } from "../results/result.js";
import type { SloFigures, SloResult } from "../results/slo.js";

/** The figures to base a promise on: those in production, unless the model has an environment of its own. */
export const selectDeciding = (slo: SloResult): SloFigures => slo.inProduction ?? slo;

/** Formats a target with all the digits that it was given with: "99.95%". */
export const formatTarget = (target: number): string => `${Number((100 * target).toPrecision(14))}%`;

/** Probabilities below one in a million are all the same to a reader. */
const TINY = 1e-6;

/** Formats a probability with two digits of its distance from 0 or 1. What was never seen is given by its upper bound. */
export function formatProbability({ mean, low, high }: Estimate): string {
  const round = (share: number) => (100 * share).toPrecision(2);
  if (high === 0) return "0%";
  if (!mean) return `<${Number(round(Math.max(high, TINY)))}%`;
  if (mean < TINY) return `<${Number(round(TINY))}%`;
  if (mean <= 0.99) return `${round(mean)}%`;
  if (mean < 0.999) return `${(100 * mean).toFixed(1)}%`;
  return low >= 0.999 ? ">99.9%" : ">99%";
}

/** Formats a promisable target with two digits of its distance from 100%, rounded down so that it still holds. */
export function formatPromisable(availability: number): string {
  if (availability === 1) return "100%";
  const exponent = Number((100 * (1 - availability)).toExponential(6).split("e")[1]);
  const decimals = Math.min(8, Math.max(0, 1 - exponent));
  const scale = Number(`1e${decimals}`);
  return `${Math.floor(100 * availability * scale + 1e-6) / scale}%`;
}
