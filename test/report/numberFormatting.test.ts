import fc from "fast-check";
import { describe, expect, it, test } from "vitest";
import {
  formatAvailabilityEstimate,
  formatCountEstimate,
  formatDifferenceEstimate,
  formatDurationEstimate,
  formatMoneyEstimate,
  formatNinesEstimate,
  formatPercentEstimate,
  formatPointEstimate,
  formatRateAsOnceInYears,
  formatUnitlessEstimate,
  formatYearlyRateEstimate,
} from "../../src/input/format/estimates.js";
import { formatMoneyAmount, formatNumber, formatRoughMoney } from "../../src/input/format/numbers.js";
import { formatRoughDuration } from "../../src/input/units/duration.js";
import { formatAvailability, formatPercent } from "../../src/input/units/fraction.js";
import { complementEstimate, exactEstimate, UNKNOWN_ESTIMATE } from "../../src/kernel/statistics/estimateArithmetic.js";
import type { Estimate } from "../../src/results/runResult.js";
import { unobservedEstimate } from "./sampleResults.js";

const between = (low: number, mean: number, high: number): Estimate => ({ mean, low, high, level: 0.95 });

describe("the confidence interval determines how many digits are shown", () => {
  it.each([
    [
      "three digits within a tenth",
      formatDurationEstimate(between(2946, 3156, 3378), "/year"),
      "52m 36s/year (49m 6s–56m 18s)",
    ],
    [
      "two digits for a wide interval",
      formatDurationEstimate(between(600, 3156, 12_000), "/year"),
      "53m/year (10m–3h 20m)",
    ],
    [
      "more digits for a narrow interval",
      formatDurationEstimate(between(3155, 3156, 3157)),
      "52m 36s (52m 35s–52m 37s)",
    ],
    ["a unit for each bound", formatDurationEstimate(between(50, 70, 4000)), "1m 10s (50s–1h 10m)"],
    ["millionths", formatDurationEstimate(between(0.0006, 0.0007, 0.0008)), "700µs (600µs–800µs)"],
    ["an upper bound of a whole year", formatDurationEstimate(between(1.54e7, 1.543e7, 31_557_600)), "180d (180d–1y)"],
    ["a whole year per year", formatDurationEstimate(between(110_000, 31_557_600, 31_557_600)), "1y (31h–1y)"],
    [
      "separate units for distant bounds",
      formatDurationEstimate(between(0.00037, 0.22, 110), "/year"),
      "220ms/year (370µs–1m 50s)",
    ],
    [
      "long durations",
      formatDurationEstimate(between(4000 * 31557600, 5000 * 31557600, 6000 * 31557600)),
      "5000y (4000y–6000y)",
    ],
    [
      "an availability keeps its nines",
      formatPercentEstimate(between(0.999893, 0.9999, 0.999907)),
      "99.9900% (99.9893–99.9907)",
    ],
    ["a small fraction", formatPercentEstimate(between(0.00045, 0.0005, 0.00055)), "0.050% (0.045–0.055)"],
    ["a count near a whole number", formatCountEstimate(between(5.9904, 5.991, 5.9916)), "5.99100 (5.99040–5.99160)"],
    ["money in whole units", formatMoneyEstimate(between(48_918, 52_600, 56_282), "USD"), "$52,600 (48,900–56,300)"],
    [
      "money without a symbol",
      formatMoneyEstimate(between(48_918, 52_600, 56_282), "SEK"),
      "52,600 SEK (48,900–56,300)",
    ],
    ["a loss", formatMoneyEstimate(between(-300, -200, -100), "EUR"), "−€200 (−300 to −100)"],
  ])("%s", (_, text, expected) => expect(text).toBe(expected));
});

describe("an estimate without its confidence interval", () => {
  it.each([
    [formatAvailability(0.9999972), "99.9997%"],
    [formatAvailability(0.999968), "99.997%"],
    [formatAvailability(0.99887), "99.89%"],
    [formatAvailability(0.9732), "97.3%"],
    [formatAvailability(0.9999), "99.99%"],
    [formatPercent(0.934, 2), "93%"],
    [formatPercent(0.9874, 2), "98.7%"],
    [formatPercent(0.00314, 2), "0.31%"],
    [formatRoughMoney(14_862, "USD"), "$14,900"],
    [formatNumber(17_132), "17,100"],
    [formatPointEstimate(between(80, 88, 96), formatRoughDuration), "1m 28s"],
    [formatPointEstimate(unobservedEstimate(44.18), formatRoughDuration), "<44s"],
    [formatPointEstimate(complementEstimate(unobservedEstimate(3e-6)), formatAvailability), ">99.9997%"],
    [formatPointEstimate(UNKNOWN_ESTIMATE, formatRoughDuration), "unknown"],
  ])("%s", (text, expected) => expect(text).toBe(expected));

  test("an availability that misses a usual target never reads as that target", () => {
    const target = fc.constantFrom(0.99, 0.995, 0.999, 0.9995, 0.9999, 0.99995, 0.99999);
    fc.assert(
      fc.property(target, fc.double({ min: 1.001, max: 2, noNaN: true }), (availability, excess) => {
        const shown = Number.parseFloat(formatAvailability(1 - (1 - availability) * excess));
        expect(shown).toBeLessThan(100 * availability - 1e-9);
      }),
    );
  });
});

describe("exact values have no confidence interval", () => {
  it.each([
    [formatDurationEstimate(exactEstimate(3155.76), "/year"), "52m 36s/year"],
    [formatDurationEstimate(exactEstimate(3.5)), "3.5s"],
    [formatPercentEstimate(exactEstimate(0.999899726)), "99.98997%"],
    [formatNinesEstimate(exactEstimate(3.99881)), "3.999"],
    [formatYearlyRateEstimate(exactEstimate(0.03123)), "0.03123/year"],
    [formatMoneyAmount(1_314_900, "USD"), "$1,314,900"],
    [formatMoneyAmount(3.5, "GBP"), "£3.50"],
    [formatMoneyEstimate(exactEstimate(43_160), "JPY"), "¥43,160"],
  ])("%s", (text, expected) => expect(text).toBe(expected));
});

describe("an unobserved event is not shown as zero, nor an availability as 100%", () => {
  it.each([
    [
      "no downtime observed",
      formatDurationEstimate(unobservedEstimate(44.18), "/year"),
      "none observed; at most 44s/year",
    ],
    [
      "a sum with an unobserved term",
      formatMoneyEstimate({ mean: null, low: 30_800, high: 30_899.4, level: 0.95 }, "USD"),
      "at most $30,899",
    ],
    ["no outage observed", formatYearlyRateEstimate(unobservedEstimate(0.003)), "none observed; at most 0.0030/year"],
    [
      "negligible rate",
      formatYearlyRateEstimate({ mean: 8.57e-27, low: 8.57e-27, high: 8.57e-27, level: 1 }),
      "effectively never",
    ],
    ["its availability", formatPercentEstimate(complementEstimate(unobservedEstimate(1.4e-6))), "at least 99.99986%"],
    [
      "a bound of the model, not of a sample",
      formatYearlyRateEstimate({ ...unobservedEstimate(5), level: 1 }),
      "at most 5.0/year",
    ],
    ["a missing metric", formatDurationEstimate(UNKNOWN_ESTIMATE), "unknown"],
    ["a missing fraction", formatPercentEstimate({ mean: null, low: 0, high: 1, level: 1 }), "unknown"],
    ["an impossible event", formatDurationEstimate(exactEstimate(0)), "none in this model"],
    ["an observed duration of zero", formatDurationEstimate(between(0, 0, 0)), "0s"],
    ["a certainty", formatPercentEstimate(exactEstimate(1)), ">99.9999%"],
    ["endless nines", formatNinesEstimate(exactEstimate(Number.POSITIVE_INFINITY)), "no downtime in this model"],
    [
      "no upper bound",
      formatNinesEstimate({ mean: 4.2, low: 3.9, high: Number.POSITIVE_INFINITY, level: 0.95 }),
      "4.2 (3.9 or more)",
    ],
    ["a fraction that may be 100%", formatPercentEstimate(between(0.9, 0.98, 1)), "98.0% (90.0 or more)"],
  ])("%s", (_, text, expected) => expect(text).toBe(expected));
});

describe("an availability keeps its significant digits however many nines it has", () => {
  it.each([
    ["three nines", formatAvailabilityEstimate(between(0.0009, 0.001, 0.0011)), "99.9000% (99.8900–99.9100)"],
    ["seventeen", formatAvailabilityEstimate(exactEstimate(8.514e-18)), "1 − 8.514e-18"],
    [
      "seventeen, sampled",
      formatAvailabilityEstimate(between(8e-18, 8.5e-18, 9e-18)),
      "1 − 8.50e-18 (8.00e-18–9.00e-18)",
    ],
    ["none seen", formatAvailabilityEstimate(unobservedEstimate(3e-15)), "at least 1 − 3.0e-15"],
    ["no faults", formatAvailabilityEstimate(exactEstimate(0)), "no downtime in this model"],
  ])("%s", (_, text, expected) => expect(text).toBe(expected));
});

test("rare events are also shown as the mean time between them", () => {
  expect(formatRateAsOnceInYears(exactEstimate(0.0312))).toBe("once in 32 years");
  expect(formatRateAsOnceInYears(exactEstimate(3))).toBe("");
  expect(formatRateAsOnceInYears(unobservedEstimate(0.1))).toBe("");
});

test("a difference has a sign, and is marked if it is not significant", () => {
  const perYear = (e: Estimate) => formatDurationEstimate(e, "/year");
  expect(formatDifferenceEstimate(between(929, 936, 943), perYear)).toBe("+15m 36s/year (15m 29s–15m 43s)");
  expect(formatDifferenceEstimate(between(-4.1, 4.9, 14), perYear)).toBe("+4.9s/year (−4.1s to 14s), not significant");
  expect(formatDifferenceEstimate(between(-4100, -3600, -3100), perYear)).toBe("−1h/year (−1h 10m to −52m)");
  expect(formatDifferenceEstimate(between(0, 0, 0), perYear)).toBe("no difference");
});

describe("properties of number formatting", () => {
  const estimates = fc
    .tuple(fc.double({ min: 1e-12, max: 1, noNaN: true }), fc.double({ min: 1e-4, max: 0.9, noNaN: true }))
    .map(([mean, relative]) => between(mean * (1 - relative), mean, Math.min(1, mean * (1 + relative))));

  test("no fraction is ever printed as 0% or 100%", () => {
    fc.assert(
      fc.property(estimates, fc.boolean(), (estimate, isNearOne) => {
        const text = formatPercentEstimate(isNearOne ? complementEstimate(estimate) : estimate);
        expect(text).not.toMatch(/(^|[^\d.])100(\.0*)?([^\d.]|$)/);
        expect(text).not.toMatch(/(^|[^\d.])0(\.0*)?%/);
      }),
    );
  });

  test("rounding moves a value by at most a quarter of its confidence interval", () => {
    fc.assert(
      fc.property(estimates, ({ mean, low, high }) => {
        const text = formatUnitlessEstimate({ mean, low, high, level: 0.95 });
        expect(Math.abs(Number.parseFloat(text) - (mean ?? 0))).toBeLessThanOrEqual(((high - low) / 4) * (1 + 1e-9));
      }),
    );
  });
});
