import fc from "fast-check";
import { expect, it } from "vitest";
import { bisect } from "../../../src/kernel/math/bisection.js";
import { yieldNearestFirst } from "../../../src/planner/advice/sensitivity/assumptions/breakEvenSearch.js";

/** A variation from 0 to 1 that overturns the recommendation beyond a threshold. */
const toVariation = ({ threshold, steps }, onCall = () => {}) => ({
  ...{ assumed: 0, limit: 1, unit: "fraction", steps },
  findOverturn(value: number) {
    onCall();
    return value > threshold ? { misses: "rto" } : null;
  },
});

it("yields what bisecting each range and sorting gives", () => {
  const range = fc.record({
    threshold: fc.double({ min: 0, max: 1.3, noNaN: true }),
    steps: fc.integer({ min: 3, max: 9 }),
  });
  const agrees = fc.property(fc.array(range), (ranges) => {
    const expected = ranges
      .filter(({ threshold }) => threshold < 1)
      .map(({ threshold, steps }) => bisect([0, 1], (value) => value > threshold, { maxSteps: steps }))
      .map(({ low, high }) => (low + high) / 2)
      .sort((a, b) => a - b);
    expect([...yieldNearestFirst(ranges.map((one) => toVariation(one)))].map(({ position }) => position)).toEqual(
      expected,
    );
  });
  fc.assert(agrees);
});

it("finds the first without finishing the others", () => {
  let calls = 0;
  const [first] = yieldNearestFirst([
    toVariation({ threshold: 0.9, steps: 7 }, () => calls++),
    toVariation({ threshold: 0.1, steps: 7 }),
  ]);
  expect(first.position).toBeCloseTo(0.1, 2);
  expect(calls).toBe(2);
});
