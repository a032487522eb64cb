// @module-tag deep
import { describe, expect, it } from "vitest";
import { falseSuspicionDistribution } from "../../../src/cluster/detectors/timeToFalseSuspicion.js";
import { sampleCases } from "../../sampling.js";
import { simulateEachLoss } from "./beatByBeat.js";
import { expectMatchesReference } from "./referenceSampling.js";

const SAMPLES = 100_000;

describe("rare suspicions match a reference that simulates each loss", () => {
  it.each(
    sampleCases(
      5,
      [
        [0.1, 3, SAMPLES],
        [0.02, 2, SAMPLES],
        [0.01, 2, SAMPLES],
        [0.005, 2, SAMPLES],
        [0.01, 3, 2000],
      ],
      2,
    ),
  )("loss %d, %i misses", (loss, misses, count) => {
    const distribution = falseSuspicionDistribution({ loss, misses, every: 1 });
    expectMatchesReference(distribution, (stream) => simulateEachLoss(loss, misses, stream), { count, seed: 1500 });
  });

  it("one draw replaces over 10,000 heartbeats at 1% loss or less with three misses", () => {
    for (const loss of [0.01, 0.005, 0.001]) {
      expect(falseSuspicionDistribution({ loss, misses: 3, every: 1 }).mean).toBeGreaterThan(1e4);
    }
  });
});
