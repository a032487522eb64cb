import { createResidualLifeSampler } from "../../kernel/distributions/composite/residualLifeSampler.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { requirePositive } from "../../kernel/distributions/validateParameters.js";
import { log } from "../../kernel/math/deterministicMath.js";
import { defineReplayableFactory } from "../../kernel/tasks/replayableFactories.js";

/** The discrete distribution of N ≥ 1, the number of heartbeats until some event. */
export interface HeartbeatCountDistribution {
  /** E[N]; +Infinity if the event never happens. */
  readonly mean: number;
  readonly variance: number;
  /** The cumulative hazard −ln P(N > n) for integer n ≥ 0. It is non-decreasing. */
  hazardAfter(n: number): number;
  /** Returns the smallest n with `hazardAfter(n)` > `hazard` (the inverse hazard), or +Infinity if there is none. */
  firstPast(hazard: number): number;
}

/** The distribution of a number of heartbeats, converted to seconds. */
export interface TimeToNthHeartbeatDistribution extends Distribution {
  readonly kind: "falseSuspicion";
  /** The heartbeat interval in seconds. */
  readonly every: number;
  readonly beats: HeartbeatCountDistribution;
}

/**
 * Returns the distribution of the time of the N-th heartbeat, where the first is due in `every` seconds. Sampling uses
 * one uniform variate and is monotone in it, which preserves common random numbers.
 * @throws RangeError unless `every` is finite and positive.
 */
export const timeToNthHeartbeatDistribution = defineReplayableFactory(
  "lawOfBeats",
  (beats: HeartbeatCountDistribution, every: number): TimeToNthHeartbeatDistribution => {
    requirePositive("falseSuspicion", "every", every);
    const cumulativeHazard = (age: number): number => beats.hazardAfter(countBeatsDue(age, every));
    const inverseHazard = (hazard: number): number => beats.firstPast(hazard) * every;
    return {
      kind: "falseSuspicion",
      every,
      lattice: every,
      beats,
      mean: beats.mean * every,
      variance: beats.variance * every * every,
      sample: (stream) => inverseHazard(-log(stream.uniform())),
      cumulativeHazard,
      inverseHazard,
      residual: createResidualLifeSampler({ cumulativeHazard, inverseHazard }),
    };
  },
);

/** Returns how many heartbeats are due by `age`. The n-th is due at exactly n·every. */
function countBeatsDue(age: number, every: number): number {
  const n = Math.floor(age / every);
  return (n + 1) * every <= age ? n + 1 : n;
}

/** The heartbeat count of an event that never happens. */
export const INFINITE_HEARTBEAT_COUNT: HeartbeatCountDistribution = {
  mean: Number.POSITIVE_INFINITY,
  variance: Number.POSITIVE_INFINITY,
  hazardAfter: () => 0,
  firstPast: () => Number.POSITIVE_INFINITY,
};
