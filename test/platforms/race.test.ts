import { expect, it } from "vitest";
import { deterministic } from "../../src/kernel/distributions/deterministic.js";
import { uniform } from "../../src/kernel/distributions/uniform.js";
import { firstToEnd, lastToEnd, nthToEnd } from "../../src/platforms/shared/incident/race.js";

const unit = uniform({ from: 0, to: 1 });

it.each([
  [1, 1],
  [1, 4],
  [2, 2],
  [2, 9],
  [3, 5],
])("order statistic %i of %i uniform waits has the moments of the beta distribution", (k, n) => {
  const { mean, variance } = nthToEnd(k, new Array(n).fill(unit));
  expect(mean).toBeCloseTo(k / (n + 1), 3);
  expect(variance).toBeCloseTo((k * (n + 1 - k)) / ((n + 1) ** 2 * (n + 2)), 3);
});

it("a fixed wait determines the result fully, partly or not at all", () => {
  const fixed = (value: number) => deterministic({ value });
  expect(lastToEnd([unit, fixed(3)])).toMatchObject({ mean: 3, variance: 0 });
  expect(lastToEnd([unit, fixed(0.5)]).mean).toBeCloseTo(5 / 8, 2);
  expect(firstToEnd([unit, fixed(3)]).mean).toBeCloseTo(0.5, 9);
});
