import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  formatDurationEstimate,
  formatMoneyEstimate,
  formatPercentEstimate,
  formatProbabilityEstimate,
  formatUnitlessEstimate,
  formatYearlyRateEstimate,
} from "../../src/input/format/estimates.js";
import { parseDuration } from "../../src/input/units/duration.js";
import { formatPercent } from "../../src/input/units/fraction.js";
import { exactEstimate } from "../../src/kernel/statistics/estimateArithmetic.js";

const probability = fc.oneof(
  fc.double({ min: 0, max: 1, noNaN: true }),
  fc.double({ min: -16, max: 0, noNaN: true }).map((x) => 10 ** x),
  fc.double({ min: -16, max: 0, noNaN: true }).map((x) => 1 - 10 ** x),
);
/** Returns every number in a text. */
const numbers = (text: string) =>
  [
    ...text
      .replaceAll(",", "")
      .replaceAll("−", "-")
      .matchAll(/-?\d+(?:\.\d+)?(?:e[+-]\d+)?/g),
  ].map(([digits]) => digits);
const digitsIn = (number: string) =>
  number
    .replace(/e.*$/, "")
    .replace(/^-?[0.]*/, "")
    .replace(".", "").length;

describe("no value is printed more precisely than it is known", () => {
  it("a probability near one has at most six nines", () => {
    expect(formatProbabilityEstimate(exactEstimate(0.99999999999999588))).toBe(">99.9999%");
    expect(formatProbabilityEstimate(exactEstimate(0.99995))).toBe("99.995%");
    expect(formatProbabilityEstimate({ mean: 0.9995, low: 0.9993, high: 0.9997, level: 0.95 })).toBe(
      "99.950% (99.930–99.970)",
    );
    expect(formatProbabilityEstimate(exactEstimate(0.37))).toBe("37%");
  });

  it("a fraction is never rounded to 0% or 100%", () => {
    fc.assert(
      fc.property(probability, (p) => {
        const text = formatPercent(p);
        if (p > 0 && p < 1) {
          expect(text).not.toMatch(/^(0|100)(\.0*)?%$/);
          expect(text.length).toBeLessThan(32);
        }
        const shown = Number(text.replace(/^[<>]/, "").slice(0, -1)) / 100;
        const missing = Math.min(p, 1 - p);
        expect(Math.abs(shown - p)).toBeLessThanOrEqual(missing * 0.006 + 1.1e-13);
      }),
    );
  });

  it("a probability is never shown as certain or impossible, nor with more than 14 digits", () => {
    fc.assert(
      fc.property(probability, (p) => {
        if (p === 0 || p === 1) return;
        const text = formatProbabilityEstimate(exactEstimate(p));
        expect(text).not.toMatch(/(^|[^-.\d])100(\.0+)?%|(^|[^-.\d])0(\.0+)?%/);
        for (const number of numbers(text)) expect(digitsIn(number)).toBeLessThanOrEqual(14);
      }),
    );
  });

  const size = fc.double({ min: -9, max: 9, noNaN: true }).map((x) => 10 ** x);
  const width = fc.double({ min: -5, max: -0.05, noNaN: true }).map((x) => 10 ** x);

  it.each([
    ["plain", formatUnitlessEstimate],
    ["rate", formatYearlyRateEstimate],
    ["money", (e: Parameters<typeof formatMoneyEstimate>[0]) => formatMoneyEstimate(e, "USD")],
  ] as const)(
    "%s: the printed mean lies within the printed interval, with at most two digits beyond its half-width",
    (_, format) => {
      fc.assert(
        fc.property(size, width, (mean, relative) => {
          const estimate = { mean, low: mean * (1 - relative), high: mean * (1 + relative), level: 0.95 };
          const [shown, low, high] = numbers(format(estimate)).map(Number);
          if (high === undefined) return;
          expect(low).toBeLessThanOrEqual(shown!);
          expect(shown!).toBeLessThanOrEqual(high);
          // The last printed digit is no finer than a hundredth of the printed half-width.
          const step = Math.min(...numbers(format(estimate)).slice(0, 1).map(lastDigit));
          expect(step).toBeGreaterThanOrEqual(((high - low!) / 2) * 0.009);
        }),
      );
    },
  );

  it("duration: the printed mean lies within the printed interval", () => {
    fc.assert(
      fc.property(size, width, (mean, relative) => {
        const estimate = { mean, low: mean * (1 - relative), high: mean * (1 + relative), level: 0.95 };
        const texts = formatDurationEstimate(estimate).split(/ \(|–|\)/, 3);
        const [shown, low = shown, high = shown] = texts.map(
          (text) => (parseDuration(text) as { value: number }).value,
        );
        expect(low).toBeLessThanOrEqual(shown!);
        expect(shown).toBeLessThanOrEqual(high!);
        expect(Math.abs(shown! - mean)).toBeLessThanOrEqual(mean * Math.max(relative, 0.01));
      }),
    );
  });

  it("a fraction near 0 or 1 is printed within its printed interval, and never as 100%", () => {
    fc.assert(
      fc.property(fc.double({ min: -7, max: -0.5, noNaN: true }), width, fc.boolean(), (x, relative, isNearOne) => {
        const p = 10 ** x;
        const small = { mean: p, low: p * (1 - relative), high: p * (1 + relative), level: 0.95 };
        const estimate = isNearOne ? { ...small, mean: 1 - p, low: 1 - small.high, high: 1 - small.low } : small;
        const [shown, low, high] = numbers(formatPercentEstimate(estimate)).map(Number);
        if (high === undefined) return;
        expect(low).toBeLessThanOrEqual(shown!);
        expect(shown!).toBeLessThanOrEqual(high);
        expect(shown).not.toBe(100);
      }),
    );
  });
});

/**
 * Returns the place value of the last significant digit of a printed number. Trailing zeros of an integer do not count.
 */
function lastDigit(number: string): number {
  const [mantissa = "", exponent = "0"] = number.split("e");
  const zeros = mantissa.includes(".") ? 0 : (/0*$/.exec(mantissa)?.[0].length ?? 0);
  const decimals = mantissa.split(".")[1]?.length ?? -zeros;
  return 10 ** (Number(exponent) - decimals);
}
