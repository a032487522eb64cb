// @module-tag deep
import { describe, expect, it } from "vitest";
import { convolve } from "../../../src/kernel/distributions/composite/convolution.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { uniform } from "../../../src/kernel/distributions/uniform.js";
import { RandomStream } from "../../../src/kernel/random/randomStream.js";

/** Returns P(X + Y > a) for X uniform on (2, 3) and Y on (0, 0.4), whose sum has a trapezoidal density. */
function trapezoidTail(a: number): number {
  const part = (x: number) => (x <= 0 ? 0 : (x * x) / 2);
  return 1 - (part(a - 2) - part(a - 3) - part(a - 2.4) + part(a - 3.4)) / 0.4;
}

describe("the sum of two durations", () => {
  const distribution = convolve(uniform({ from: 2, to: 3 }), uniform({ from: 0, to: 0.4 }));

  it("has the summed means and variances", () => {
    expect([distribution.mean, distribution.variance]).toEqual([
      expect.closeTo(2.7, 12),
      expect.closeTo((1 + 0.16) / 12, 12),
    ]);
  });

  it("has the survival function of the convolution", () => {
    for (const a of [0, 1.9, 2.05, 2.2, 2.5, 2.8, 3.1, 3.3, 3.39]) {
      expect(Math.exp(-distribution.cumulativeHazard(a))).toBeCloseTo(trapezoidTail(a), 4);
    }
    expect(distribution.cumulativeHazard(3.4)).toBe(Number.POSITIVE_INFINITY);
    const slow = convolve(exponential({ mean: 3 }), exponential({ mean: 1 }));
    for (const a of [0.5, 2, 6]) {
      expect(Math.exp(-slow.cumulativeHazard(a))).toBeCloseTo((3 * Math.exp(-a / 3) - Math.exp(-a)) / 2, 2);
    }
  });

  it("samples and residual lives follow the survival function", () => {
    const stream = new RandomStream();
    stream.seed(1, 2, 3, 4);
    const share = (draw: () => number, beyond: number, n: number) =>
      Array.from({ length: n }, draw).filter((time) => time > beyond).length / n;
    expect(Math.abs(share(() => distribution.sample(stream), 2.8, 20_000) - trapezoidTail(2.8))).toBeLessThan(
      (3.5 * 0.5) / Math.sqrt(20_000),
    );
    const left = share(() => distribution.residual(2.5, stream), 0.3, 500);
    expect(Math.abs(left - trapezoidTail(2.8) / trapezoidTail(2.5))).toBeLessThan((3.5 * 0.5) / Math.sqrt(500));
  });

  it("inverts its cumulative hazard", () => {
    for (const hazard of [0.01, 0.5, 2, 4])
      expect(distribution.cumulativeHazard(distribution.inverseHazard(hazard))).toBeCloseTo(hazard, 6);
    expect(distribution.inverseHazard(Number.POSITIVE_INFINITY)).toBeLessThanOrEqual(3.4);
  });
});
