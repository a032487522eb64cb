import { defineReplayableFactory } from "../tasks/replayableFactories.js";
import type { Distribution } from "./distribution.js";
import { requireNonNegativeDuration } from "./validateParameters.js";

export interface DeterministicDistribution extends Distribution {
  readonly kind: "deterministic";
  /** The duration in seconds. */
  readonly value: number;
}

/**
 * Creates a duration of exactly `value` seconds (0 or more), such as a timeout, a lease or a script that takes 30 s.
 * The residual life beyond that age is 0.
 * @throws RangeError if the value is negative or not finite.
 */
export const deterministic = defineReplayableFactory(
  "deterministic",
  ({ value }: { readonly value: number }): DeterministicDistribution => {
    requireNonNegativeDuration("deterministic", "value", value);
    return {
      kind: "deterministic",
      value,
      mean: value,
      variance: 0,
      sample: () => value,
      cumulativeHazard: (age) => (age < value ? 0 : Number.POSITIVE_INFINITY),
      inverseHazard: () => value,
      residual: (age) => (age < value ? value - age : 0),
    };
  },
);
