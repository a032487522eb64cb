import type { GilbertElliottLink } from "../../../src/cluster/detectors/gilbertElliott.js";
import type { RandomStream } from "../../../src/kernel/random/randomStream.js";

/** A slow, obviously correct reference: simulates every heartbeat, and counts them until `misses` in a row are lost. */
export function simulateEachHeartbeat(loss: number, misses: number, stream: RandomStream): number {
  const below = loss * 4294967296;
  let run = 0;
  for (let beat = 1; ; beat++) {
    run = stream.uint32() < below ? run + 1 : 0;
    if (run === misses) return beat;
  }
}

/**
 * Counts heartbeats until `misses` in a row are lost, simulating only the losses. The number received between two
 * losses is geometric, so received heartbeats cost nothing.
 */
export function simulateEachLoss(loss: number, misses: number, stream: RandomStream): number {
  const perBeat = Math.log1p(-loss);
  let beat = 0;
  let run = 0;
  for (;;) {
    const received = Math.floor(Math.log(stream.uniform()) / perBeat);
    run = received > 0 ? 1 : run + 1;
    beat += received + 1;
    if (run === misses) return beat;
  }
}

/**
 * Counts heartbeats until `misses` in a row are lost on a Gilbert–Elliott link that starts in steady state. The state
 * may change after each heartbeat.
 */
export function simulateBurstyHeartbeats(link: GilbertElliottLink, misses: number, stream: RandomStream): number {
  const { lossGood, lossBad, toBad, toGood } = link;
  const happens = (chance: number): boolean => stream.uint32() < chance * 4294967296;
  let bad = happens(toBad / (toBad + toGood));
  let run = 0;
  for (let beat = 1; ; beat++) {
    run = happens(bad ? lossBad : lossGood) ? run + 1 : 0;
    if (run === misses) return beat;
    if (happens(bad ? toGood : toBad)) bad = !bad;
  }
}

/**
 * Returns the periods from a crash, at a random time between two heartbeats, to its detection. It simulates heartbeats
 * up to the crash, starts over after any false suspicion, and waits `misses` periods from the last one received.
 */
export function simulateCrashDetection(loss: number, misses: number, stream: RandomStream): number {
  const last = 40 + Math.floor(20 * stream.uniform());
  let run = 0;
  for (let beat = 1; beat <= last; beat++) {
    run = stream.uniform() < loss ? run + 1 : 0;
    if (run === misses) return simulateCrashDetection(loss, misses, stream);
  }
  return misses - run - stream.uniform();
}
