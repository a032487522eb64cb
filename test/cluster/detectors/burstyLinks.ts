import { burstyBeatsUntilSuspicion, type GilbertElliottLink } from "../../../src/cluster/detectors/gilbertElliott.js";
import {
  type TimeToNthHeartbeatDistribution,
  timeToNthHeartbeatDistribution,
} from "../../../src/cluster/detectors/timeToNthHeartbeat.js";

/** Returns the long-run fraction of heartbeats lost. */
export function meanHeartbeatLossRate({ lossGood, lossBad, toBad, toGood }: GilbertElliottLink): number {
  return (toGood * lossGood + toBad * lossBad) / (toGood + toBad);
}

/**
 * Returns the distribution of the time until a live node is falsely declared dead after `misses` consecutive losses on
 * a bursty link, without simulating each heartbeat. The link starts in steady state. `every` is the heartbeat interval
 * in seconds.
 * @throws RangeError unless the link's probabilities are in range, misses is an integer ≥ 1 and every > 0.
 */
export function burstySuspicionDistribution(
  setting: GilbertElliottLink & { readonly misses: number; readonly every: number },
): TimeToNthHeartbeatDistribution {
  return timeToNthHeartbeatDistribution(burstyBeatsUntilSuspicion(setting, setting.misses), setting.every);
}
