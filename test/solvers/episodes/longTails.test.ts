// @module-tag deep

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { lazily } from "../../../src/kernel/memoize.js";
import { solveEpisodes } from "../../../src/solvers/episodes/solveEpisodes.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { buildCluster, readEpisodeFigures } from "./longSimulations.js";
import {
  computeExactDowntime,
  KNOWN_QUEUES,
  type RepairQueue,
  randomRepairQueue,
  solveRepairQueue,
  writeQueueScenario,
} from "./repairQueueOracle.js";

/** Returns the solved downtime and its range as multiples of the exact one, or nothing if the solver refuses. */
function solve(text: string, exact: number) {
  const cluster = buildCluster(text)!;
  const solution = solveEpisodes(cluster.design.model);
  if ("refusal" in solution) return [];
  const [low, mean, high] = readEpisodeFigures(cluster, solution, 60).unavailability!.map((u) => (u * YEAR) / exact);
  return [{ low, mean, high, text }];
}

const solveQueue = (queue: RepairQueue) => solve(writeQueueScenario(queue), computeExactDowntime(queue));
const sampleQueues = (numRuns: number) => fc.sample(randomRepairQueue, { numRuns });

function expectCoverage(solved: ReturnType<typeof solve>) {
  const misses = solved.filter(({ low, high }) => !(low <= 1 && high >= 1));
  expect(misses.length, JSON.stringify(misses)).toBeLessThanOrEqual(0.05 * solved.length);
}

describe("the exact repair queue", () => {
  it("is the machine-repairman model if repairs are exponential", () => {
    const terms = [1, 4 * 0.1, 12 * 0.1 ** 2, 24 * 0.1 ** 3, 24 * 0.1 ** 4];
    const shares = solveRepairQueue({ nodes: 4, mtbf: 1000, repair: { mean: 100, shape: 1 } });
    for (const [failed, term] of terms.entries()) expect(shares[failed] / shares[0] / term).toBeCloseTo(1, 8);
  });

  it.each(KNOWN_QUEUES)("has $downtime seconds a year, as do episodes", (queue) => {
    expect(Math.abs(computeExactDowntime(queue) - queue.downtime)).toBeLessThan(1);
    expect(solveQueue(queue)[0].mean).toBeCloseTo(1, 2);
  });
});

describe("episodes with long-tailed repairs", () => {
  const queues = sampleQueues(100);
  const solveAll = lazily(() => queues.flatMap(solveQueue));

  it("hold the exact downtime in their range", () => expectCoverage(solveAll()));

  it("are seldom refused, and mostly have a range of under ±2.5%", () => {
    expect(solveAll().length).toBeGreaterThanOrEqual(0.98 * queues.length);
    expect(solveAll().filter(({ low, high }) => high - low < 0.05).length).toBeGreaterThan(0.7 * queues.length);
  });

  it("never meet a target that the exact downtime misses by 0.1%, and meet one with 20% to spare", () => {
    for (const queue of queues.slice(0, 8)) {
      const judge = (factor: number) => {
        const availability = 100 * (1 - (factor * computeExactDowntime(queue)) / YEAR);
        const { scenario, design } = buildCluster(
          `${writeQueueScenario(queue)}objectives: {availability: ${availability}%}`,
        )!;
        return evaluateDesign(scenario, design, { ...DEFAULT_RUN_OPTIONS, method: "episodes" }).objectives[0].verdict;
      };
      expect(judge(0.999), JSON.stringify(queue)).not.toBe("met");
      expect(judge(1.2), JSON.stringify(queue)).toBe("met");
    }
  });

  it("hold it if every node has its own technician", () => {
    const parallel = queues.slice(0, 40).map((queue) => ({ ...queue, isParallel: true }));
    const solved = parallel.flatMap(solveQueue);
    expect(solved.length).toBeGreaterThan(0.85 * parallel.length);
    expectCoverage(solved);
  });

  it("hold it if harmless crashes interrupt the repairs many times", () => {
    const crash = "crash: {mtbf: 90d, mttr: {deterministic: 1ms}, detection: 1ms, crew: false}";
    const interrupted = queues.filter((queue) => computeExactDowntime(queue) > 500).slice(0, 20);
    const solved = interrupted.flatMap((queue) =>
      solve(
        writeQueueScenario(queue)
          .replace("box:", `${crash}, box:`)
          .replace(/^(detection|failover): .*/gm, "$1: 1ms"),
        YEAR * solveRepairQueue(queue)[queue.nodes],
      ),
    );
    expectCoverage(solved);
    expect(solved.length).toBeGreaterThan(0.7 * interrupted.length);
  });
});
