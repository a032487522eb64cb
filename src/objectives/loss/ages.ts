import { oldest, type Recoverable } from "../../cluster/repair/backupSection.js";
import type { Law } from "../../kernel/distributions/law.js";
import { exp, expm1, log1p } from "../../kernel/math/maths.js";
import { meanUpTo } from "../../kernel/math/transform.js";
import { remembered } from "../../kernel/remembered.js";

/** The distribution of the data lost in one incident, as the age in seconds of the newest surviving copy. */
export interface Age {
  readonly mean: number;
  /** +Infinity if no copy survives. */
  readonly longest: number;
  /** Returns the probability that more than `seconds` is lost. */
  beyond(seconds: number): number;
  /** Returns the `q`-quantile of the loss. */
  within(q: number): number;
}

/**
 * Returns the age of a periodic copy. At a random moment, the age of the newest complete one is uniformly distributed.
 */
export function between(copy: Recoverable): Age {
  const { every, takes } = copy;
  const longest = oldest(copy);
  const within = (q: number) => takes + q * (longest - takes);
  return { mean: within(0.5), longest, within, beyond: (s) => Math.min(1, Math.max(0, (longest - s) / every)) };
}

/** The cumulative hazard at which an unbounded distribution is truncated; it is exceeded with probability 10⁻¹⁵. */
const LONGEST = 34.5;

/**
 * Returns the age of a replica with the given lag distribution. Memoized, because quantiles of a mixture need a search
 * and a plan requests the same ones many times.
 */
export const behind: (lag: Law) => Age = remembered(ageBy, new WeakMap());

function ageBy(lag: Law): Age {
  return {
    mean: lag.mean,
    longest: lag.inverseHazard(LONGEST),
    within: remembered((q: number) => lag.inverseHazard(-log1p(-q))),
    beyond: (seconds) => (lag.variance === 0 && lag.mean <= seconds ? 0 : exp(-lag.cumulativeHazard(seconds))),
  };
}

/**
 * Splits a lag distribution at `max` into the conditional ages up to it and above it. Both must have positive
 * probability.
 */
export function cutAt(lag: Law, most: number): [Age, Age] {
  const passed = lag.cumulativeHazard(most);
  const [newer, older] = [-expm1(-passed), exp(-passed)];
  const sum = meanUpTo(lag, most);
  const whole = behind(lag);
  return [
    {
      mean: sum / newer,
      longest: most,
      within: (q) => lag.inverseHazard(-log1p(-q * newer)),
      beyond: (seconds) => (seconds < most ? (whole.beyond(seconds) - older) / newer : 0),
    },
    {
      mean: (lag.mean - sum) / older,
      longest: Math.max(most, whole.longest),
      within: (q) => lag.inverseHazard(passed - log1p(-q)),
      beyond: (seconds) => (seconds < most ? 1 : whole.beyond(seconds) / older),
    },
  ];
}

export const ENDLESS: Age = {
  mean: Number.POSITIVE_INFINITY,
  longest: Number.POSITIVE_INFINITY,
  within: () => Number.POSITIVE_INFINITY,
  beyond: () => 1,
};
