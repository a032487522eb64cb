import { describe, expect, it } from "vitest";
import { parseScenarioWithDesign } from "../../../src/api/argumentValidation.js";
import { capacity } from "../../../src/index.js";
import { evaluateSize } from "../../../src/planner/sizing/capacity/evaluateSize.js";
import { findFleetQueue } from "../../../src/planner/sizing/capacity/fleetQueue.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { solveRepairQueue } from "../../solvers/episodes/repairQueueOracle.js";

const DAY = 86_400;
const YEAR = 365.25 * DAY;

const fleet = (nodes: number, need: number, more: object = {}): object => ({
  architecture: "active-active",
  nodes,
  service: { need },
  environment: "none",
  ...more,
});
const AT_ONCE = { detection: "immediate", failover: "immediate" };

function solve(scenario: object): number {
  const size = parseScenarioWithDesign(scenario, {});
  expect(findFleetQueue(size.design.model)).toBeDefined();
  return evaluateSize(size).perService.unavailability.mean!;
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

describe("the downtime of a fleet", () => {
  it.each([1, 3, 40])("is that of the birth-death process for exponential repairs by %i crews", (crews) => {
    const weights = [1];
    for (let down = 1; down <= 40; down++)
      weights.push((weights[down - 1]! * (41 - down) * (5 / 365.25)) / Math.min(down, crews));
    const solved = solve(fleet(40, 35, { ...AT_ONCE, mtbf: "1y", mttr: { exponential: "5d" }, crews }));
    expect(solved / (sum(weights.slice(6)) / sum(weights))).toBeCloseTo(1, 3);
  });

  it.each([
    [{ constant: "21d" }, { fixed: 21 * DAY }],
    [{ lognormal: { mean: "10d", sigma: 1 } }, { median: 10 * DAY * Math.exp(-0.5), sigma: 1 }],
  ])("is that of the M/G/1 queue for one crew that takes %j", (mttr, repair) => {
    const exact = sum(solveRepairQueue({ nodes: 12, mtbf: 2 * YEAR, repair }).slice(4));
    expect(solve(fleet(12, 9, { ...AT_ONCE, mtbf: "2y", mttr })) / exact).toBeCloseTo(1, 3);
  });

  it.each(
    sampleCases(4, [
      ["writes that stall", fleet(10, 8, { state: "stateful" }), { method: "crude", replications: 400 }],
      ["the default failures", fleet(30, 29), { method: "accelerated", replications: 3000 }],
      [
        "a busy crew",
        fleet(60, 56, { mtbf: "5y", mttr: { constant: "14d" } }),
        { method: "crude", replications: 8000 },
      ],
      [
        "a slow start",
        fleet(20, 19, { mtbf: "100d", mttr: { constant: "1h" }, crews: "unlimited", failover: "1h" }),
        { method: "crude", replications: 400 },
      ],
    ] as const),
  )("agrees with a simulation of %s", { tags: "deep" }, (_, scenario, options) => {
    const { mean, low, high } = evaluateLongRun(JSON.stringify(scenario), options).perService.unavailability;
    const standardError = (high - low) / (2 * 1.96);
    expect(standardError / mean!).toBeLessThan(0.15);
    expect(Math.abs(solve(scenario) - mean!)).toBeLessThan(3 * standardError);
  });

  it.each([
    ["two crews with fixed times", { mtbf: "1y", mttr: { constant: "5d" }, crews: 2 }],
    ["nodes that age", { mtbf: { weibull: { mean: "1y", shape: 2 } } }],
    ["a repair that is hardly longer than the start after it", { mtbf: "1y", mttr: { constant: "2m" } }],
    ["zones", { zones: 3 }],
    ["GPU servers with bad weeks", { host: "gpus=8" }],
  ])("is left to a simulation with %s", (_, more) => {
    expect(findFleetQueue(parseScenarioWithDesign(fleet(9, 6, more), {}).design.model)).toBeUndefined();
  });
});

describe("the size of a fleet", () => {
  const request = {
    mtbf: "25y",
    mttr: { constant: "21d" },
    scope: "cluster",
    needs: {
      services: [{ demand: "200/s", capacityPerNode: "1/s", maxUtilization: "100%" }],
      objectives: { availability: "99.99%" },
    },
  };

  it("does not depend on the seed", { tags: "deep" }, () => {
    const [first, second] = ["1", "2"].map((seed) => capacity(request, { seed }).purchase!);
    expect([first!.hosts, second!.sizes]).toEqual([207, first!.sizes]);
    const { downtimePerYear, maintenanceDowntimePerYear } = first!.sizes.find(({ hosts }) => hosts === 208)!;
    // The embedded chain of the M/D/1 queue with 208 sources gives 5m 55s.
    expect(Math.abs(downtimePerYear - maintenanceDowntimePerYear - 355)).toBeLessThan(1);
  });

  it.each([[[]], [["--state", "stateful"]]])(
    "has the same downtime in run, with %j",
    { tags: "deep" },
    async (more) => {
      const load = "--demand 4700/s --capacity-per-node 600/s --max-utilization 100% --scope cluster".split(" ");
      const folder = createTempFolder();
      const sized = await runHasim(["capacity", ...load, ...more, "--out", "size.yaml", "--json"], {}, folder);
      const { hosts, sizes } = JSON.parse(sized.stdout).purchase;
      const size = sizes.find((one) => one.hosts === hosts);
      const run = await runHasim(["run", "size.yaml", "--method", "episodes", "--json"], {}, folder);
      const { low, high } = JSON.parse(run.stdout).downtimePerYear;
      const own = size.downtimePerYear - size.maintenanceDowntimePerYear;
      expect([own > 0.995 * low, own < 1.005 * high]).toEqual([true, true]);
    },
  );
});
