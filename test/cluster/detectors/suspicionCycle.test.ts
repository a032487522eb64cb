import { describe, expect, it } from "vitest";
import {
  burstyLossSuspicionCycle,
  independentLossSuspicionCycle,
} from "../../../src/cluster/detectors/falseSuspicionCycle.js";
import { createBurstyLink, type GilbertElliottLink } from "../../../src/cluster/detectors/gilbertElliott.js";
import type { RandomStream } from "../../../src/kernel/random/randomStream.js";
import { meanHeartbeatLossRate } from "./burstyLinks.js";
import { criticalDistance, twoSampleDistance } from "./kolmogorovSmirnov.js";
import { average, createSeededStream } from "./referenceSampling.js";

/**
 * Simulates one link heartbeat by heartbeat. Returns how long the node was trusted and suspected in each cycle, and how
 * often each number of consecutive losses occurred.
 */
function simulateCycles(link: GilbertElliottLink, misses: number, count: number, stream: RandomStream) {
  const happens = (chance: number): boolean => stream.uniform() < chance;
  const watched: number[] = [];
  const dead: number[] = [];
  const runs = new Array<number>(misses).fill(0);
  let bad = happens(link.toBad / (link.toBad + link.toGood));
  let run = 0;
  let beats = 0;
  while (dead.length < count) {
    const isLost = happens(bad ? link.lossBad : link.lossGood);
    if (happens(bad ? link.toGood : link.toBad)) bad = !bad;
    beats++;
    const wasDead = run >= misses;
    run = isLost ? run + 1 : 0;
    if (run === misses) {
      watched.push(beats);
      beats = 0;
    } else if (wasDead && !isLost) {
      dead.push(beats);
      beats = 0;
    }
    if (run < misses) runs[run]!++;
  }
  // Drop the first cycle, which started in a different state from the rest.
  return { watched: watched.slice(1), dead: dead.slice(1), runs };
}

const links: [link: GilbertElliottLink, misses: number][] = [
  [createBurstyLink(0.1, 3), 3],
  [createBurstyLink(0.02, 2), 3],
  [createBurstyLink(0.3, 1.8), 2],
  [{ lossGood: 0.05, lossBad: 0.8, toBad: 0.05, toGood: 0.2 }, 4],
  [{ lossGood: 0.3, lossBad: 0.5, toBad: 0.5, toGood: 0.5 }, 3],
  [{ lossGood: 0.2, lossBad: 1, toBad: 0.9, toGood: 0.9 }, 3],
];

describe("the cycle of being monitored, suspected and heard again", () => {
  it.each(links.map(([link, misses], i) => ({ link, misses, i })))("$link, $misses misses", ({ link, misses, i }) => {
    const { again, heard, crash } = burstyLossSuspicionCycle(link, { every: 1, misses });
    const stream = createSeededStream(500 + i);
    const simulated = simulateCycles(link, misses, 4000, stream);
    for (const [distribution, seen] of [
      [again, simulated.watched],
      [heard, simulated.dead],
    ] as const) {
      const skipped = Float64Array.from(seen, () => distribution.sample(stream));
      expect(twoSampleDistance(Float64Array.from(seen), skipped)).toBeLessThan(
        criticalDistance(seen.length, seen.length),
      );
      expect(Math.abs(average(seen) - distribution.mean)).toBeLessThan(
        3.5 * Math.sqrt(distribution.variance / seen.length),
      );
      const spread = average(seen.map((n) => (n - distribution.mean) ** 2));
      expect(spread / distribution.variance).toBeGreaterThan(0.8);
      expect(spread / distribution.variance).toBeLessThan(1.25);
    }
    const beats = simulated.runs.reduce((sum, n) => sum + n, 0);
    const inARow = simulated.runs.reduce((sum, n, run) => sum + run * n, 0) / beats;
    expect(crash.mean).toBeCloseTo(misses - inARow - 0.5, 1);
  });

  it("a link with identical states matches independent losses, up to the approximation of the loss run", () => {
    const same = burstyLossSuspicionCycle(
      { lossGood: 0.2, lossBad: 0.2, toBad: 0.3, toGood: 0.4 },
      { every: 2, misses: 3 },
    );
    const plain = independentLossSuspicionCycle(0.2, { every: 2, misses: 3 });
    for (const phase of ["first", "again", "heard", "crash"] as const) {
      expect(same[phase].mean / plain[phase].mean).toBeCloseTo(1, phase === "crash" ? 2 : 12);
      expect(same[phase].variance / plain[phase].variance).toBeCloseTo(1, phase === "crash" ? 1 : 10);
    }
    expect([plain.heard.mean, plain.heard.variance]).toEqual([
      expect.closeTo(2 / 0.8, 12),
      expect.closeTo((4 * 0.2) / 0.64, 12),
    ]);
  });

  it("an ongoing burst brings the next suspicion sooner", () => {
    const { first, again } = burstyLossSuspicionCycle(
      { lossGood: 0.001, lossBad: 0.6, toBad: 0.001, toGood: 0.05 },
      { every: 1, misses: 4 },
    );
    expect(again.mean).toBeLessThan(0.8 * first.mean);
  });

  it("bursts have the requested loss rate and length", () => {
    const link = createBurstyLink(0.02, 4);
    expect(meanHeartbeatLossRate(link)).toBeCloseTo(0.02, 14);
    // Three in a row are lost once per burst of at least that length: toBad·(1 − toGood)² of the good heartbeats, which
    // are 98% of all.
    const { first } = burstyLossSuspicionCycle(link, { every: 1, misses: 3 });
    expect((first.mean * 0.98 * link.toBad * 0.75 ** 2) / 1).toBeCloseTo(1, 0);
  });
});
