import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { compensatedSum } from "../../../src/kernel/statistics/compensatedSum.js";
import type { ConfidenceInterval } from "../../../src/kernel/statistics/confidenceInterval.js";
import { meanConfidenceInterval, pairedDifferenceInterval } from "../../../src/kernel/statistics/means/meanInterval.js";
import { poissonRateInterval } from "../../../src/kernel/statistics/means/poissonRate.js";
import { clopperPearsonInterval } from "../../../src/kernel/statistics/proportions/clopperPearson.js";
import { binomialBetween, COVERAGE_BAND_1000, seededStream } from "./coverageHelpers.js";

const infinite = Number.POSITIVE_INFINITY;

function expectEnds({ low, high }: ConfidenceInterval, [a, b]: readonly [number, number], digits = 10): void {
  expect(low).toBeCloseTo(a, digits);
  expect(high).toBeCloseTo(b, digits);
}

describe("the confidence interval of a mean", () => {
  it("matches SciPy's t.interval", () => {
    const values = [4.2, 3.9, 5.1, 4.8, 4.4];
    expectEnds(meanConfidenceInterval(values, 0.95), [3.888415185314205, 5.071584814685794]);
    expectEnds(meanConfidenceInterval(values, 0.9), [4.025761526613106, 4.934238473386893]);
    expect(meanConfidenceInterval(values, 0.95).mean).toBeCloseTo(4.48, 14);
  });

  it("has infinite bounds for one value and no mean for none", () => {
    expect(meanConfidenceInterval([3], 0.95)).toEqual({ mean: 3, low: -infinite, high: infinite, level: 0.95 });
    expect(meanConfidenceInterval([], 0.95)).toEqual({ mean: null, low: -infinite, high: infinite, level: 0.95 });
  });

  it("has zero width only if all values are equal", () => {
    expect(meanConfidenceInterval([3, 3, 3], 0.95)).toEqual({ mean: 3, low: 3, high: 3, level: 0.95 });
    const barely = meanConfidenceInterval([1, 1 + 2 ** -52, 1], 0.95);
    expect(barely.low).toBeLessThan(barely.high);
  });

  it("contains the mean, and has positive width whenever the values differ", () => {
    fc.assert(
      fc.property(fc.array(fc.double({ min: -1e9, max: 1e9, noNaN: true }), { minLength: 2 }), (values) => {
        const { mean, low, high } = meanConfidenceInterval(values, 0.95);
        expect(low).toBeLessThanOrEqual(mean ?? Number.NaN);
        expect(high).toBeGreaterThanOrEqual(mean ?? Number.NaN);
        if (values.some((value) => value !== values[0])) expect(low).toBeLessThan(high);
      }),
    );
  });

  it("covers the true mean of exponential data in 95% of runs", () => {
    const stream = seededStream(41);
    let hits = 0;
    for (let run = 0; run < 1000; run++) {
      const { low, high } = meanConfidenceInterval(
        Float64Array.from({ length: 200 }, () => stream.exponential()),
        0.95,
      );
      if (low <= 1 && 1 <= high) hits++;
    }
    expect(hits).toBeGreaterThanOrEqual(COVERAGE_BAND_1000[0]);
    expect(hits).toBeLessThanOrEqual(COVERAGE_BAND_1000[1]);
  });

  it("cancels common variation in a paired difference", () => {
    const baseline = [10, 500, 3, 77];
    const better = baseline.map((value, i) => value - 1 - 0.01 * i);
    expect(pairedDifferenceInterval(baseline, better, 0.95)).toMatchObject({ mean: expect.closeTo(1.015, 12) });
    expect(pairedDifferenceInterval(baseline, better, 0.95).high).toBeLessThan(1.05);
    expect(() => pairedDifferenceInterval([1], [1, 2], 0.95)).toThrow(/same length, not 1 and 2/);
  });

  it("sums small values among large ones without loss", () => {
    expect(compensatedSum([1, 1e100, 1, -1e100])).toBe(2);
    expect(compensatedSum([1, infinite])).toBe(infinite);
    expect(compensatedSum([])).toBe(0);
  });

  it("rejects a confidence level outside (0, 1)", () => {
    for (const level of [0, 1, 95, Number.NaN]) expect(() => meanConfidenceInterval([1, 2], level)).toThrow(RangeError);
  });
});

describe("the confidence interval of a Poisson rate", () => {
  it("is bounded by 3.0/T when no event was observed", () => {
    const { mean, low, high } = poissonRateInterval(0, 200, 0.95);
    expect([mean, low]).toEqual([null, 0]);
    expect(high).toBeCloseTo(2.995732273553991 / 200, 14);
  });

  it.each([
    [1, 0.025317807984289876, 5.571643390938898],
    [5, 1.6234863901184207, 11.66833207932267],
    [20, 12.216519585403944, 30.8883779026746],
    [300, 267.00927523296633, 335.94112555257067],
  ])("matches Garwood's interval for %d events, from SciPy's chi2", (count, low, high) => {
    expectEnds(poissonRateInterval(count, 1, 0.95), [low, high], 9);
    expectEnds(poissonRateInterval(count, 50, 0.95), [low / 50, high / 50], 9);
  });

  it("rejects a fractional count and zero exposure", () => {
    expect(() => poissonRateInterval(1.5, 1, 0.95)).toThrow(/whole number, not 1.5/);
    expect(() => poissonRateInterval(1, 0, 0.95)).toThrow(/exposure must be above zero/);
  });
});

describe("the Clopper–Pearson interval", () => {
  it.each([
    [0, 20, [0, 0.16843347098308548]],
    [3, 20, [0.03207093718554477, 0.37892682654529564]],
    [10, 10, [0.6915028921812371, 1]],
    [999, 1000, [0.9944410757201502, 0.9999746825125083]],
    [37, 400, [0.06596594259068848, 0.1252433130966564]],
  ] as const)("matches SciPy's proportion_ci for %d of %d", (successes, n, exact) => {
    expectEnds(clopperPearsonInterval(successes, n, 0.95), exact);
  });

  it("never estimates 0% or 100%, and is unknown without trials", () => {
    expect(clopperPearsonInterval(0, 20, 0.95).mean).toBeNull();
    expect(clopperPearsonInterval(20, 20, 0.95).mean).toBeNull();
    expect(clopperPearsonInterval(0, 0, 0.95)).toEqual({ mean: null, low: 0, high: 1, level: 0.95 });
    expect(clopperPearsonInterval(5, 20, 0.95).mean).toBe(0.25);
    expect(() => clopperPearsonInterval(3, 2, 0.95)).toThrow("successes (3) and trials (2) must be whole numbers");
  });

  it.each([
    [0.999, 1000, 98.1],
    [0.99, 200, 98.4],
  ])("has the tabulated coverage for p = %d, n = %d", (p, n, tabulated) => {
    let covered = 0;
    for (let k = 0; k <= n; k++) {
      const { low, high } = clopperPearsonInterval(k, n, 0.95);
      if (low <= p && p <= high) covered += binomialBetween(n, p, k, k);
    }
    expect(Math.abs(100 * covered - tabulated)).toBeLessThan(0.06);
  });
});
