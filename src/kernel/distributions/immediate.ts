import { defineReplayableFactory } from "../tasks/replayableFactories.js";
import type { Distribution } from "./distribution.js";

export interface ImmediateDistribution extends Distribution {
  readonly kind: "immediate";
}

/** Creates the distribution of an instantaneous activity, which completes before any timed one. */
export const immediate = defineReplayableFactory("immediate", (): ImmediateDistribution => {
  return {
    kind: "immediate",
    mean: 0,
    variance: 0,
    sample: () => 0,
    cumulativeHazard: () => Number.POSITIVE_INFINITY,
    inverseHazard: () => 0,
    residual: () => 0,
  };
});
