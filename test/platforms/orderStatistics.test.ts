import { expect, it } from "vitest";
import { deterministic } from "../../src/kernel/distributions/deterministic.js";
import { uniform } from "../../src/kernel/distributions/uniform.js";
import {
  longestWaitDistribution,
  nthShortestWaitDistribution,
  shortestWaitDistribution,
} from "../../src/platforms/shared/incident/orderStatistics.js";

const unit = uniform({ from: 0, to: 1 });

it.each([
  [1, 1],
  [1, 4],
  [2, 2],
  [2, 9],
  [3, 5],
])("order statistic %i of %i uniform waits has the moments of the beta distribution", (k, n) => {
  const { mean, variance } = nthShortestWaitDistribution(k, new Array(n).fill(unit));
  expect(mean).toBeCloseTo(k / (n + 1), 3);
  expect(variance).toBeCloseTo((k * (n + 1 - k)) / ((n + 1) ** 2 * (n + 2)), 3);
});

it("a fixed wait determines the result fully, partly or not at all", () => {
  const fixed = (value: number) => deterministic({ value });
  expect(longestWaitDistribution([unit, fixed(3)])).toMatchObject({ mean: 3, variance: 0 });
  expect(longestWaitDistribution([unit, fixed(0.5)]).mean).toBeCloseTo(5 / 8, 2);
  expect(shortestWaitDistribution([unit, fixed(3)]).mean).toBeCloseTo(0.5, 9);
});
