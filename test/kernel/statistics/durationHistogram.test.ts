import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { lognormal } from "../../../src/kernel/distributions/lognormal.js";
import { DurationHistogram } from "../../../src/kernel/statistics/durations/durationHistogram.js";
import { quantileConfidenceRanks, quantileRank } from "../../../src/kernel/statistics/durations/quantileRanks.js";
import { WeightedHistogram } from "../../../src/kernel/statistics/durations/weightedHistogram.js";
import { binomialBetween, COVERAGE_BAND_400, seededStream } from "./coverageHelpers.js";

function collect(values: readonly number[]): DurationHistogram {
  const durations = new DurationHistogram();
  for (const value of values) durations.add(value);
  return durations;
}

const duration = fc.oneof(
  fc.double({ min: 0, max: 1e9, noNaN: true }),
  fc.constantFrom(0, 30, 30, 3600, Number.MIN_VALUE, Number.MAX_VALUE),
);
const share = fc.double({ min: 0.001, max: 0.999, noNaN: true });

describe("quantile ranks", () => {
  it.each([
    [100, 0.95, 90, 100],
    [1000, 0.95, 936, 964],
    [300, 0.99, 293, 301],
    [59, 0.95, 52, 60],
    [20, 0.5, 6, 15],
  ])("n = %d, q = %d: match SciPy's binom.ppf", (n, q, low, high) => {
    expect(quantileConfidenceRanks(n, q, 0.95)).toMatchObject({ low, high });
  });

  it.each([
    [100, 0.95, 98.3],
    [1000, 0.95, 95.8],
  ])("n = %d, q = %d: have a coverage of %d %%", (n, q, percent) => {
    const { low, high } = quantileConfidenceRanks(n, q, 0.95);
    expect(Math.abs(100 * binomialBetween(n, q, low, high - 1) - percent)).toBeLessThan(0.06);
  });

  it("never have less coverage than the confidence level", () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 400 }), share, (n, q) => {
        const { rank, low, high } = quantileConfidenceRanks(n, q, 0.95);
        expect(binomialBetween(n, q, low, high - 1)).toBeGreaterThanOrEqual(0.95 - 1e-9);
        expect(low).toBeLessThanOrEqual(rank);
        expect(high).toBeGreaterThanOrEqual(rank);
      }),
    );
  });

  it("pick the 7th of 100 for the 7% quantile", () => {
    expect(quantileRank(100, 0.07)).toBe(7);
    expect([quantileRank(1, 0.01), quantileRank(10, 0.999)]).toEqual([1, 10]);
  });

  it("reject an empty sample and a quantile outside (0, 1)", () => {
    expect(() => quantileConfidenceRanks(0, 0.5, 0.95)).toThrow(/at least one value/);
    expect(() => quantileConfidenceRanks(9, 1, 0.95)).toThrow(/between 0 and 1, not 1/);
  });
});

describe("duration histograms", () => {
  it("report a constant duration exactly", () => {
    const timeouts = collect(Array.from({ length: 1000 }, () => 30.1));
    expect(timeouts.quantile(0.01)).toBe(30.1);
    expect(timeouts.quantileInterval(0.95, 0.95)).toEqual({ mean: 30.1, low: 30.1, high: 30.1, level: 0.95 });
    expect([timeouts.min, timeouts.max, timeouts.count]).toEqual([30.1, 30.1, 1000]);
  });

  it("report a constant exactly despite slightly longer values and rounded timestamps", () => {
    const start = 3e8;
    const lasts = (i: number) => (i % 10 === 0 ? 810 + (i % 17) / 10 : start + i / 7 + 810 - (start + i / 7));
    const seen = Array.from({ length: 2000 }, (_, i) => lasts(i));
    const weighted = new WeightedHistogram();
    for (const [i, seconds] of seen.entries()) weighted.add(seconds, 0.5, i);
    for (const { low, mean, high } of [collect(seen), weighted].map((all) => all.quantileInterval(0.8, 0.95))) {
      expect(mean).toBeCloseTo(810, 6);
      expect([low, high]).toEqual([mean, mean]);
    }
  });

  it("leave p99 unbounded above when there are few values", () => {
    expect(collect([1, 2, 3]).quantileInterval(0.99, 0.95)).toMatchObject({ mean: 3, high: Number.POSITIVE_INFINITY });
  });

  it("report nothing when empty", () => {
    const none = new DurationHistogram();
    expect(none.quantile(0.5)).toBeNull();
    expect(none.quantileInterval(0.5, 0.95)).toEqual({
      mean: null,
      low: 0,
      high: Number.POSITIVE_INFINITY,
      level: 0.95,
    });
    expect([none.count, none.max]).toEqual([0, 0]);
  });

  it("accept zero and reject negative durations", () => {
    expect(collect([0, -0, 5]).quantile(0.5)).toBe(0);
    expect(collect([Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY]).max).toBe(Number.POSITIVE_INFINITY);
    expect(() => new DurationHistogram().add(-1)).toThrow(/zero or more, not -1/);
    expect(() => new DurationHistogram().add(Number.NaN)).toThrow(RangeError);
  });

  it("agree with a sorted list within 0.4%", () => {
    fc.assert(
      fc.property(fc.array(duration, { minLength: 1, maxLength: 300 }), share, (values, q) => {
        const sorted = [...values].sort((a, b) => a - b);
        const exact = sorted[quantileRank(sorted.length, q) - 1];
        const found = collect(values).quantile(q) ?? Number.NaN;
        expect(Math.abs(found - exact)).toBeLessThanOrEqual(exact / 256 + 1e-300);
        expect([collect(values).min, collect(values).max]).toEqual([sorted[0], sorted[sorted.length - 1]]);
      }),
    );
  });

  it("do not depend on insertion order or on how parts are serialized and merged", () => {
    fc.assert(
      fc.property(fc.array(duration, { maxLength: 200 }), fc.nat({ max: 200 }), (values, cut) => {
        const whole = collect(values).bins();
        const merged = collect(values.slice(cut));
        merged.addSerialized(collect(values.slice(0, cut)).serialize());
        expect(merged.bins()).toEqual(whole);
        expect(merged.count).toBe(values.length);
        expect(collect([...values].reverse()).bins()).toEqual(whole);
      }),
    );
  });

  it("have quantiles that increase with q", () => {
    fc.assert(
      fc.property(fc.array(duration, { minLength: 1 }), share, share, (values, a, b) => {
        const durations = collect(values);
        const [lower, upper] = [Math.min(a, b), Math.max(a, b)].map((q) => durations.quantile(q) ?? Number.NaN);
        expect(lower).toBeLessThanOrEqual(upper);
      }),
    );
  });

  it("cover the true p95 of lognormal durations in 95.8% of runs, as the ranks predict", () => {
    const stream = seededStream(64);
    const distribution = lognormal({ mean: 30, sigma: 0.5 });
    const truth = distribution.inverseHazard(Math.log(20));
    let hits = 0;
    for (let run = 0; run < 400; run++) {
      const { low, high } = collect(Array.from({ length: 1000 }, () => distribution.sample(stream))).quantileInterval(
        0.95,
        0.95,
      );
      if (low <= truth && truth <= high) hits++;
    }
    expect(hits).toBeGreaterThanOrEqual(COVERAGE_BAND_400[0]);
    expect(hits).toBeLessThanOrEqual(396);
  });
});
