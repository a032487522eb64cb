import { oldest, type Recoverable } from "../../cluster/repair/backupSection.js";
import type { Law } from "../../kernel/distributions/law.js";
import { exp, expm1, log1p } from "../../kernel/math/maths.js";
import { meanUpTo } from "../../kernel/math/transform.js";
import { remembered } from "../../kernel/remembered.js";

/** How much is lost at one incident: what was written since the copy that is left, by its age in seconds. */
export interface Age {
  readonly mean: number;
  /** +Infinity where nothing is left. */
  readonly longest: number;
  /** Probability that more is lost than that. */
  beyond(seconds: number): number;
  /** What a share q of incidents stays within. */
  within(q: number): number;
}

/** A copy made at intervals: at a moment of no special kind the newest complete one has each age alike. */
export function between(copy: Recoverable): Age {
  const { every, takes } = copy;
  const longest = oldest(copy);
  const within = (q: number) => takes + q * (longest - takes);
  return { mean: within(0.5), longest, within, beyond: (s) => Math.min(1, Math.max(0, (longest - s) / every)) };
}

/** The hazard at which a law without end is cut off: exceeded once in 10¹⁵. */
const LONGEST = 34.5;

/** A copy that lags behind, by a law. A quantile of a mixture is searched for, and a plan asks for the same ones many times. */
export const behind: (lag: Law) => Age = remembered(ageBy, new WeakMap());

function ageBy(lag: Law): Age {
  return {
    mean: lag.mean,
    longest: lag.inverseHazard(LONGEST),
    within: remembered((q: number) => lag.inverseHazard(-log1p(-q))),
    beyond: (seconds) => (lag.variance === 0 && lag.mean <= seconds ? 0 : exp(-lag.cumulativeHazard(seconds))),
  };
}

/** The age of copies that are no older than that, and of those that are; there are both. */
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
