// @module-tag deep
import { describe, expect, it } from "vitest";
import { crashDetectionUnderLoss } from "../../../src/cluster/detectors/crashDetectionUnderLoss.js";
import { burstyBeatsUntilSuspicion } from "../../../src/cluster/detectors/gilbertElliott.js";
import { phiAccrualTimeout } from "../../../src/cluster/detectors/phiAccrual.js";
import {
  beatsUntilSuspicion,
  falseSuspicionDistribution,
} from "../../../src/cluster/detectors/timeToFalseSuspicion.js";
import type { Distribution } from "../../../src/kernel/distributions/distribution.js";
import { sampleCases } from "../../sampling.js";
import { simulateBurstyHeartbeats, simulateCrashDetection, simulateEachHeartbeat } from "./beatByBeat.js";
import { burstySuspicionDistribution, meanHeartbeatLossRate } from "./burstyLinks.js";
import { BURSTY, INDEPENDENT } from "./lossSettings.js";
import { average, createSeededStream, expectMatchesReference } from "./referenceSampling.js";

const YEAR = 8766 * 3600;

/** The number of heartbeats that the slow reference may simulate per setting. */
const BUDGET = 6e6;
const samplesFor = (mean: number): number => Math.max(2000, Math.min(20_000, Math.floor(BUDGET / mean)));

describe("skip-ahead sampling matches simulating each heartbeat, with independent losses", () => {
  it.each(
    sampleCases(
      7,
      INDEPENDENT.map(([loss, misses], i) => ({ loss, misses, i })),
      1,
    ),
  )("loss $loss, $misses misses", ({ loss, misses, i }) => {
    const distribution = falseSuspicionDistribution({ loss, misses, every: 1 });
    expectMatchesReference(distribution, (stream) => simulateEachHeartbeat(loss, misses, stream), {
      count: samplesFor(distribution.mean),
      seed: 100 + i,
    });
  });
});

describe("skip-ahead sampling matches simulating each heartbeat, with bursty losses (Gilbert-Elliott)", () => {
  it.each(
    sampleCases(
      5,
      BURSTY.map(([link, misses], i) => ({ link, misses, i })),
      1,
    ),
  )("$link, $misses misses", ({ link, misses, i }) => {
    const distribution = burstySuspicionDistribution({ ...link, misses, every: 1 });
    expectMatchesReference(distribution, (s) => simulateBurstyHeartbeats(link, misses, s), {
      count: samplesFor(distribution.mean),
      seed: 300 + i,
    });
  });

  it("a link with two identical states has independent losses", () => {
    const same = burstyBeatsUntilSuspicion({ lossGood: 0.2, lossBad: 0.2, toBad: 0.3, toGood: 0.4 }, 3);
    const plain = beatsUntilSuspicion({ loss: 0.2, misses: 3 });
    expect(same.mean / plain.mean).toBeCloseTo(1, 13);
    expect(same.variance / plain.variance).toBeCloseTo(1, 12);
    for (const n of [2, 3, 4, 10, 100, 1000, 5000]) expect(same.hazardAfter(n)).toBeCloseTo(plain.hazardAfter(n), 11);
    for (const h of [0.001, 0.5, 3, 20]) expect(same.firstPast(h)).toBe(plain.firstPast(h));
  });

  it("the same loss rate in bursts causes over 21 times as many false alarms", () => {
    const link = { lossGood: 0.001, lossBad: 0.3, toBad: 0.01, toGood: 0.1 };
    const plain = beatsUntilSuspicion({ loss: meanHeartbeatLossRate(link), misses: 4 });
    const times = plain.mean / burstyBeatsUntilSuspicion(link, 4).mean;
    expect(times).toBeGreaterThan(21);
  });
});

describe("numerical values", () => {
  /** Computes P(N > n) by a plain recursion over run lengths, independently of the source's method. */
  function survivalByRuns(p: number, k: number, beats: number): number {
    const runs = new Array<number>(k).fill(0);
    runs[0] = 1;
    for (let n = 0; n < beats; n++) {
      const alive = runs.reduce((sum, x) => sum + x, 0);
      for (let j = k - 1; j > 0; j--) runs[j] = runs[j - 1] * p;
      runs[0] = alive * (1 - p);
    }
    return runs.reduce((sum, x) => sum + x, 0);
  }

  it.each([
    [0.5, 1],
    [0.5, 3],
    [0.3, 5],
    [0.1, 3],
    [0.9, 3],
    [0.75, 3],
    [0.01, 2],
  ])("loss %d, %i misses: survival function, tail and moments are correct", (p, k) => {
    const beats = beatsUntilSuspicion({ loss: p, misses: k });
    for (const n of [0, k - 1, k, k + 1, 3 * k, 16 * k, 16 * k + 1, 70 * k, 200 * k]) {
      expect(Math.exp(-beats.hazardAfter(n)) / survivalByRuns(p, k, n)).toBeCloseTo(1, 11);
    }
    expect(beats.mean).toBeCloseTo((1 - p ** k) / ((1 - p) * p ** k), 9);
    let mean = 0;
    let second = 0;
    for (let n = 0; n < 4000 * k && beats.mean < 300; n++) {
      mean += Math.exp(-beats.hazardAfter(n));
      second += (2 * n + 1) * Math.exp(-beats.hazardAfter(n));
    }
    if (beats.mean < 300)
      expect([beats.mean / mean, beats.variance / (second - mean * mean)]).toEqual([
        expect.closeTo(1, 10),
        expect.closeTo(1, 8),
      ]);
  });

  it("false alarms per node-year at one heartbeat per second match tabulated values", () => {
    const perYear = (loss: number, misses: number) =>
      YEAR / falseSuspicionDistribution({ loss, misses, every: 1 }).mean;
    expect(perYear(0.01, 3)).toBeCloseTo(31.2, 1);
    expect(perYear(0.01, 5)).toBeCloseTo(0.0031, 4);
    expect(perYear(0.05, 3) / 3750).toBeCloseTo(1, 2);
    expect(perYear(0.05, 5)).toBeCloseTo(9.4, 1);
    expect(perYear(0.05, 10) / 2.9e-6).toBeCloseTo(1, 1);
    expect(perYear(0.001, 3)).toBeCloseTo(0.0315, 4);
  });

  it("at 10% loss and four misses, a crash is detected after 3.3893 periods on average", () => {
    const distribution = crashDetectionUnderLoss({ loss: 0.1, misses: 4, every: 1 });
    expect(distribution.mean).toBeCloseTo(3.3893, 4);
    const stream = createSeededStream(5);
    const simulated = Array.from({ length: 40_000 }, () => simulateCrashDetection(0.1, 4, stream));
    expect(Math.abs(average(simulated) - distribution.mean)).toBeLessThan(
      3 * Math.sqrt(distribution.variance / simulated.length),
    );
    expect(crashDetectionUnderLoss({ loss: 0, misses: 3, every: 2 }).mean).toBeCloseTo(5, 12);
  });

  it("phi accrual thresholds convert to the expected timeouts, in standard deviations above the mean", () => {
    const z = (shape: "normal" | "logistic", threshold: number) =>
      phiAccrualTimeout({ shape, threshold, mean: 0, deviation: 1 });
    for (const [threshold, deviations] of [
      [1, 1.282],
      [3, 3.09],
      [5, 4.265],
      [8, 5.612],
      [12, 7.035],
    ]) {
      expect(Math.abs(z("normal", threshold) - deviations)).toBeLessThan(0.001);
    }
    expect(z("logistic", 8)).toBeCloseTo(5.226, 3);
    expect(z("logistic", 12)).toBeCloseTo(6.292, 3);
    expect(phiAccrualTimeout({ shape: "exponential", threshold: 8, mean: 1, deviation: 0 })).toBeCloseTo(18.42, 2);
    expect(() => phiAccrualTimeout({ shape: "normal", threshold: 0, mean: 1, deviation: 1 })).toThrow("threshold");
  });
});

describe("the false suspicion time as a kernel distribution", () => {
  const distributions: Record<string, Distribution> = {
    plain: falseSuspicionDistribution({ loss: 0.2, misses: 3, every: 0.1 }),
    bursty: burstySuspicionDistribution({
      lossGood: 0.01,
      lossBad: 0.5,
      toBad: 0.02,
      toGood: 0.2,
      misses: 3,
      every: 0.1,
    }),
    rare: falseSuspicionDistribution({ loss: 0.001, misses: 8, every: 1 }),
    rareBursts: burstySuspicionDistribution({
      lossGood: 1e-4,
      lossBad: 0.01,
      toBad: 1e-3,
      toGood: 0.1,
      misses: 8,
      every: 1,
    }),
    rarest: burstySuspicionDistribution({
      lossGood: 1e-6,
      lossBad: 1e-5,
      toBad: 1e-3,
      toGood: 0.1,
      misses: 8,
      every: 1,
    }),
  };

  it.each(Object.keys(distributions))(
    "the cumulative hazard crosses each value at its inverse, and not a heartbeat earlier: %s",
    (name) => {
      const distribution = distributions[name];
      const every = distribution.inverseHazard(0) > 1 ? 1 : 0.1;
      for (const hazard of [1e-12, 1e-3, 0.1, 1, 5, 40]) {
        const at = distribution.inverseHazard(hazard);
        expect(distribution.cumulativeHazard(at)).toBeGreaterThan(hazard * (1 - 1e-9));
        if (at < 1e12) expect(distribution.cumulativeHazard(at - every / 2)).toBeLessThanOrEqual(hazard);
      }
    },
  );

  it("is memoryless long after the start: the residual time has the full mean", () => {
    const distribution = distributions.plain;
    const stream = createSeededStream(9);
    const left = Array.from({ length: 20_000 }, () => distribution.residual(1234.56, stream));
    expect(Math.min(...left)).toBeGreaterThan(0);
    expect(Math.abs(average(left) - distribution.mean)).toBeLessThan(
      3 * Math.sqrt(distribution.variance / left.length) + 0.3,
    );
  });

  it("keeps its precision for rare events: the long-run hazard rate is one over the mean", () => {
    for (const name of ["rare", "rareBursts", "rarest"]) {
      const distribution = distributions[name];
      expect((distribution.cumulativeHazard(1e7) / 1e7) * distribution.mean).toBeCloseTo(1, 4);
      expect(distribution.inverseHazard(1) / distribution.mean).toBeCloseTo(1, 6);
    }
  });

  it("is infinite without loss, and rejects invalid parameters", () => {
    for (const distribution of [
      falseSuspicionDistribution({ loss: 0, misses: 3, every: 1 }),
      burstySuspicionDistribution({ lossGood: 0, lossBad: 0, toBad: 0.1, toGood: 0.1, misses: 2, every: 1 }),
    ]) {
      expect([
        distribution.mean,
        distribution.sample(createSeededStream(1)),
        distribution.cumulativeHazard(1e9),
      ]).toEqual([Infinity, Infinity, 0]);
    }
    expect(() => falseSuspicionDistribution({ loss: 1, misses: 3, every: 1 })).toThrow("below 1");
    expect(() => falseSuspicionDistribution({ loss: 0.1, misses: 2.5, every: 1 })).toThrow("whole number");
    expect(() => falseSuspicionDistribution({ loss: 0.1, misses: 2, every: 0 })).toThrow("above zero");
    expect(() => burstyBeatsUntilSuspicion({ lossGood: 0, lossBad: 0.5, toBad: 0, toGood: 0.1 }, 2)).toThrow(
      "transition probability",
    );
  });

  it("is monotone in the uniform variate, which preserves common random numbers", () => {
    const distribution = distributions.plain;
    const times = [0.5, 0.1, 0.01, 1e-4, 1e-9].map((u) => distribution.inverseHazard(-Math.log(u)));
    expect([...times].sort((a, b) => a - b)).toEqual(times);
  });
});
