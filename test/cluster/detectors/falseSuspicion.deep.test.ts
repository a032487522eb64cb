// @module-tag deep
import { describe, expect, it } from "vitest";
import { falseSuspicionDistribution } from "../../../src/cluster/detectors/timeToFalseSuspicion.js";
import { sampleCases } from "../../sampling.js";
import { simulateBurstyHeartbeats, simulateEachHeartbeat, simulateEachLoss } from "./beatByBeat.js";
import { burstySuspicionDistribution } from "./burstyLinks.js";
import { BURSTY, INDEPENDENT } from "./lossSettings.js";
import { expectMatchesReference } from "./referenceSampling.js";

const SAMPLES = 100_000;
const LONG = 300_000;

const independent = INDEPENDENT.map(([loss, misses], i) => ({ loss, misses, i }));
const bursty = BURSTY.map(([link, misses], i) => ({ link, misses, i }));

describe("skip-ahead sampling matches simulating each heartbeat, over 100,000 samples", () => {
  it.each(sampleCases(2, independent, 1))(
    "loss $loss, $misses misses",
    { tags: "release", timeout: LONG },
    ({ loss, misses, i }) => {
      const distribution = falseSuspicionDistribution({ loss, misses, every: 1 });
      expectMatchesReference(distribution, (stream) => simulateEachHeartbeat(loss, misses, stream), {
        count: SAMPLES,
        seed: 1100 + i,
      });
    },
  );

  it.each(sampleCases(2, bursty, 1))(
    "$link, $misses misses",
    { tags: "release", timeout: LONG },
    ({ link, misses, i }) => {
      const distribution = burstySuspicionDistribution({ ...link, misses, every: 1 });
      expectMatchesReference(distribution, (stream) => simulateBurstyHeartbeats(link, misses, stream), {
        count: SAMPLES,
        seed: 1300 + i,
      });
    },
  );
});

describe("rare suspicions match a reference that simulates each loss", () => {
  it.each([
    [0.1, 3, SAMPLES],
    [0.02, 2, SAMPLES],
    [0.01, 2, SAMPLES],
    [0.005, 2, SAMPLES],
    [0.01, 3, 2000],
  ])("loss %d, %i misses", { timeout: LONG }, (loss, misses, count) => {
    const distribution = falseSuspicionDistribution({ loss, misses, every: 1 });
    expectMatchesReference(distribution, (stream) => simulateEachLoss(loss, misses, stream), { count, seed: 1500 });
  });

  it("one draw replaces over 10,000 heartbeats at 1% loss or less with three misses", () => {
    for (const loss of [0.01, 0.005, 0.001]) {
      expect(falseSuspicionDistribution({ loss, misses: 3, every: 1 }).mean).toBeGreaterThan(1e4);
    }
  });
});
