import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { addRepeatedlyBelow } from "../../../src/kernel/math/repeatedAddition.js";

describe("addRepeatedlyBelow", () => {
  it("gives the same bits as adding step by step", () => {
    const between = (min: number, max: number) => fc.double({ min, max, noNaN: true });
    // The last step lies halfway between two numbers above 1,024, so that its sums are ties.
    const steps = fc.oneof(between(0.001, 100), fc.constantFrom(0.1, 0.3, 1, 1 + 2 ** -43));
    const check = (start: number, step: number, count: number) => {
      const limit = start + count * step;
      let sum = start;
      while (sum + step < limit) sum += step;
      expect(addRepeatedlyBelow(start, step, limit)).toBe(sum);
    };
    fc.assert(fc.property(between(0, 2000), steps, fc.nat(20_000), check), { numRuns: 500 });
  });

  it("stops where a step is too small to change the sum", () => {
    expect(addRepeatedlyBelow(0, 1, 1e30)).toBe(2 ** 53);
  });
});
