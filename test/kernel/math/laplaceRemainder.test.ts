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
      const [x, y] = [exponential({ mean: a }), exponential({ mean: b })];
      expect(laplaceSecondOrderRemainder(convolve(x, y), s) / closedForm(a, b, s)).toBeCloseTo(1, 9);
      const retried = restoreDistributionWithRetry(x, { success: 0.9 });
      const expected = 0.9 * closedForm(a, 0, s) + 0.1 * closedForm(a, a, s);
      expect(laplaceSecondOrderRemainder(retried, s) / expected).toBeCloseTo(1, 9);
    }),
    { seed: 1, numRuns: 30 },
  );
});
