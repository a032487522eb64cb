import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { erlang, gamma } from "../../../src/kernel/distributions/gamma.js";
import { hyperexponentialFromMoments } from "../../../src/kernel/distributions/hyperexponential.js";
import { lognormal } from "../../../src/kernel/distributions/lognormal.js";
import {
  erlangPhaseType,
  exponentialPhaseType,
  fitPhaseTypeToMoments,
  type PhaseType,
  toExactPhaseType,
} from "../../../src/kernel/distributions/phaseType.js";

/**
 * Computes the first two moments backward from absorption: m₁ᵢ = 1/rᵢ + m₁(next), m₂ᵢ = 2/rᵢ² + 2/rᵢ·m₁(next) +
 * m₂(next).
 */
function moments({ start, rates, next }: PhaseType): { mean: number; variance: number } {
  const first: number[] = [];
  const second: number[] = [];
  for (let i = rates.length - 1; i >= 0; i--) {
    const [m1, m2] = next[i] < 0 ? [0, 0] : [first[next[i]], second[next[i]]];
    first[i] = 1 / rates[i] + m1;
    second[i] = 2 / rates[i] ** 2 + (2 / rates[i]) * m1 + m2;
  }
  const expected = (of: number[]): number => start.reduce((sum, p, i) => sum + p * of[i], 0);
  return { mean: expected(first), variance: expected(second) - expected(first) ** 2 };
}

const mean = fc.double({ min: -3, max: 7, noNaN: true }).map((power) => 10 ** power);

describe("phase-type distributions", () => {
  it("converts phase-type distributions exactly and returns null for others", () => {
    expect(toExactPhaseType(exponential({ mean: 4 }))).toEqual({ start: [1], rates: [0.25], next: [-1] });
    expect(toExactPhaseType(erlang({ mean: 6, stages: 3 }))).toEqual({
      start: [1, 0, 0],
      rates: [0.5, 0.5, 0.5],
      next: [1, 2, -1],
    });
    expect(toExactPhaseType(hyperexponentialFromMoments({ mean: 60, cv: 3 }))?.next).toEqual([-1, -1]);
    expect(toExactPhaseType(gamma({ mean: 3, shape: 2.5 }))).toBeNull();
    expect(toExactPhaseType(lognormal({ mean: 3, sigma: 1 }))).toBeNull();
  });

  it("exact phases have the distribution's mean and variance", () => {
    for (const distribution of [
      exponential({ mean: 7 }),
      erlang({ mean: 7, stages: 5 }),
      hyperexponentialFromMoments({ mean: 7, cv: 2 }),
    ]) {
      const phases = toExactPhaseType(distribution);
      const found = moments(phases ?? exponentialPhaseType(1));
      expect(found.mean).toBeCloseTo(distribution.mean, 12);
      expect(found.variance / distribution.variance).toBeCloseTo(1, 12);
    }
  });

  it("moment-matched phases have the requested mean and variance and valid start probabilities", () => {
    fc.assert(
      fc.property(mean, fc.double({ min: 0.11, max: 30, noNaN: true }), (m, cv) => {
        const phases = fitPhaseTypeToMoments(m, (cv * m) ** 2);
        const found = moments(phases);
        expect(found.mean / m).toBeCloseTo(1, 12);
        expect(found.variance / (cv * m) ** 2).toBeCloseTo(1, 9);
        expect(phases.start.reduce((sum, p) => sum + p, 0)).toBeCloseTo(1, 14);
        for (const p of phases.start) expect(p).toBeGreaterThanOrEqual(0);
      }),
    );
  });

  it("uses no more phases than needed or allowed", () => {
    expect(fitPhaseTypeToMoments(7, 49).rates.length).toBe(1);
    expect(fitPhaseTypeToMoments(7, 49 / 3)).toEqual(erlangPhaseType(7, 3));
    expect(fitPhaseTypeToMoments(7, 0, 20)).toEqual(erlangPhaseType(7, 20));
    expect(fitPhaseTypeToMoments(7, 49 * 0.4).rates.length).toBe(3);
    expect(fitPhaseTypeToMoments(7, 49 * 4).rates.length).toBe(2);
  });

  it("rejects impossible moments and phase counts", () => {
    expect(() => fitPhaseTypeToMoments(-1, 1)).toThrow(/mean must be a finite number above zero/);
    expect(() => fitPhaseTypeToMoments(1, Number.NaN)).toThrow(/variance/);
    expect(() => erlangPhaseType(1, 0)).toThrow(/k must be a whole number/);
    expect(() => exponentialPhaseType(0)).toThrow(RangeError);
  });
});
