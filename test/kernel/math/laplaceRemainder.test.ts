import fc from "fast-check";
import { expect, it } from "vitest";
import { restoreDistributionWithRetry } from "../../../src/cluster/repair/restoreRetry.js";
import { convolve } from "../../../src/kernel/distributions/composite/convolution.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { laplaceSecondOrderRemainder } from "../../../src/kernel/math/partialMeanAndLaplaceRemainder.js";

/** The remainder for the sum of two exponential durations, whose transform is 1/((1 + sa)(1 + sb)). */
const closedForm = (a, b, s) => (a * a + a * b + b * b + s * a * b * (a + b)) / ((1 + s * a) * (1 + s * b));
const logUniform = (min, max) => fc.double({ min, max, noNaN: true }).map((power) => 10 ** power);

it("gives the Laplace remainder of a sum, and of a restore that may be repeated, as in closed form", () => {
  fc.assert(
    fc.property(logUniform(0, 5), logUniform(0, 5), logUniform(-9, 0), (a, b, s) => {
      const x = exponential({ mean: a });
      const y = exponential({ mean: b });
      expect(laplaceSecondOrderRemainder(convolve(x, y), s) / closedForm(a, b, s)).toBeCloseTo(1, 9);
      const retried = restoreDistributionWithRetry(x, { success: 0.9 });
      // The transform of a geometric sum is p·L / (1 − (1 − p)·L), which for L = 1/(1 + sa) is 1/(1 + sa/p).
      const expected = closedForm(a / 0.9, 0, s);
      expect(laplaceSecondOrderRemainder(retried, s) / expected).toBeCloseTo(1, 9);
    }),
    { numRuns: 30 },
  );
});
