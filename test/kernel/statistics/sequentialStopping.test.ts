import { describe, expect, it } from "vitest";
import { meanConfidenceInterval } from "../../../src/kernel/statistics/means/meanInterval.js";
import {
  isPrecisionReached,
  MIN_REPLICATIONS_BEFORE_STOP,
  nextStopCheckReplicationCount,
} from "../../../src/kernel/statistics/sequentialStopping.js";
import { COVERAGE_BAND_1000, seededStream } from "./coverageHelpers.js";

const estimate = (half: number) => ({ mean: 100, low: 100 - half, high: 100 + half, level: 0.95 });

describe("the stopping rule", () => {
  it("checks first at 30 replications, then after 10% more each time", () => {
    const looks = [0];
    while (looks.length < 8) looks.push(nextStopCheckReplicationCount(looks[looks.length - 1]));
    expect(looks).toEqual([0, 30, 33, 37, 41, 46, 51, 57]);
    expect([30, 60, 120].map((n) => nextStopCheckReplicationCount(n, 1))).toEqual([60, 120, 240]);
    expect(nextStopCheckReplicationCount(MIN_REPLICATIONS_BEFORE_STOP - 1)).toBe(30);
    expect(nextStopCheckReplicationCount(100)).toBe(110);
  });

  it("stops at a half-width of at most g/(1 + g) of the mean", () => {
    const target = { relative: 0.25 };
    expect(isPrecisionReached(30, estimate(20), 100, target)).toBe(true);
    expect(isPrecisionReached(30, estimate(20.1), 100, target)).toBe(false);
  });

  it("continues with few replications, few events or no observation, however narrow the interval", () => {
    const target = { relative: 0.05 };
    expect(isPrecisionReached(29, estimate(0), 1e6, target)).toBe(false);
    expect(isPrecisionReached(300, estimate(0), 99, target)).toBe(false);
    expect(isPrecisionReached(300, estimate(0), 99, { ...target, minEvents: 50 })).toBe(true);
    expect(isPrecisionReached(300, { mean: null, low: 0, high: 1, level: 0.95 }, 1e6, target)).toBe(false);
    expect(() => isPrecisionReached(300, estimate(0), 1e6, { relative: 0 })).toThrow(RangeError);
  });

  it("keeps nominal coverage when stopping on a narrow interval", { tags: "deep" }, () => {
    const stream = seededStream(70);
    let hits = 0;
    for (let run = 0; run < 1000; run++) {
      const values: number[] = [];
      let found = meanConfidenceInterval(values, 0.95);
      while (!isPrecisionReached(values.length, found, 1e6, { relative: 0.1 })) {
        const look = nextStopCheckReplicationCount(values.length);
        while (values.length < look) values.push(stream.exponential());
        found = meanConfidenceInterval(values, 0.95);
      }
      if (found.low <= 1 && 1 <= found.high) hits++;
    }
    expect(hits).toBeGreaterThanOrEqual(COVERAGE_BAND_1000[0]);
    expect(hits).toBeLessThanOrEqual(COVERAGE_BAND_1000[1]);
  });
});
