import fc from "fast-check";
import { expect, it } from "vitest";
import { findOrderStatistic } from "../../../src/kernel/statistics/orderStatistic.js";

it("finds the value that sorting puts at each index, and leaves the values as they are", () => {
  const value = fc.oneof(fc.nat(5), fc.double({ min: 0, noNaN: true }), fc.constant(Number.POSITIVE_INFINITY));
  fc.assert(
    fc.property(fc.array(value, { minLength: 1, maxLength: 60, size: "max" }), (given) => {
      const values = Float64Array.from(given);
      expect(values.map((_, index) => findOrderStatistic(values, index))).toEqual(values.toSorted());
      expect([...values]).toEqual(given);
    }),
  );
});
