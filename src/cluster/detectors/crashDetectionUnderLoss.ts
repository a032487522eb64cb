import { mixture } from "../../kernel/distributions/composite/mixture.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import { type HeartbeatLossSetting, missedBeatStreakProbabilities } from "./timeToFalseSuspicion.js";

/**
 * Returns the distribution of the time from a node's crash to its detection when heartbeats can be lost: (k − J −
 * U)·every, where J heartbeats in a row were already lost and the crash came a fraction U into a period. The detector
 * waits k periods from the last heartbeat received. Without loss this is k·every − U(0, every).
 */
export function crashDetectionUnderLoss(setting: HeartbeatLossSetting & { readonly every: number }): Distribution {
  return detectionTimeGivenMissedBeats(missedBeatStreakProbabilities(setting), setting.every);
}

/**
 * Returns the distribution of the time to detect a crash, given the probability that 0 … k − 1 heartbeats in a row were
 * lost just before it.
 */
export function detectionTimeGivenMissedBeats(runs: readonly number[], every: number): Distribution {
  const misses = runs.length;
  const parts = runs.map((weight, run) => ({
    weight,
    distribution: uniform({ from: (misses - run - 1) * every, to: (misses - run) * every }),
  }));
  return mixture({ parts });
}
