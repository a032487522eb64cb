// @module-tag deep

// The hardware faults of StepFun's InfiniteHBD trace (400 servers, 348 days), replayed and compared with the model. Bad
// weeks were fitted to the variance of the number of servers in repair, so this is not an independent test.
//
// Faults                             In repair: mean, variance   Job waits, with 14 spares   Best number of spares
// Whole trace                        6.7, 26                     10.6%                       24
// First half                         8.4, 39                     21%                         24
// Second half                        5.1, 7.4                    0%                          11
// hasim run --gpus 3088 --spares 14  6.6, 26                     9.9%                        25
// Independent faults                 6.6, 6.5                    0.3%                        14
//
// hasim assumes that a restart ends every fault that is not attributed to hardware. The operator kept many servers with
// such faults out of service for longer. If those count too, the job waits 17% of the time, and 32 spares are best.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parseScenarioWithDesign } from "../../../src/api/argumentValidation.js";
import { simulate } from "../../../src/api/libraryCommands.js";
import { findModeWithBadWeeks } from "../../../src/cluster/node/badWeeks.js";
import { createJobSolver } from "../../../src/cluster/training/jobClosedForm.js";
import { listBacklogLevels } from "../../../src/cluster/training/repairBacklog.js";
import { maxBy, range, sum, sumBy } from "../../../src/kernel/collections.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import type { Estimate } from "../../../src/kernel/statistics/estimateArithmetic.js";
import { computeJobMetrics, hasJobClosedForm } from "../../../src/metrics/fromJobClosedForm.js";
import { assessGpuJob } from "../../../src/study/workload/gpuJob.js";
import { sampleCases } from "../../sampling.js";

const build = (scenario: object) => parseScenarioWithDesign(scenario, {});

function expectOverlap(one: Estimate, other: Estimate): void {
  expect(one.low).toBeLessThanOrEqual(other.high);
  expect(one.high).toBeGreaterThanOrEqual(other.low);
}

describe("bad weeks", () => {
  test.each([0.1, 1, 10])(
    "the backlog of repairs that take %d periods has the moments of a filtered two-state chain",
    (mean) => {
      const levels = listBacklogLevels({ share: 0.2, length: 1, factor: 6 }, exponential({ mean }));
      const moment = (power: number) => sumBy(levels, ({ factor, shares }) => factor ** power * sum(shares));
      // The rate is 0.5 or 3, with a variance of 1 and a correlation time of 0.8.
      expect(moment(1)).toBeCloseTo(1, 10);
      expect(moment(2) - 1).toBeCloseTo(0.8 / (0.8 + mean), 2);
    },
  );

  test("a stated MTBF has none", () => {
    const has = (fields: object) => findModeWithBadWeeks(build({ gpus: 64, ...fields }).scenario.spec) !== undefined;
    expect([{}, { mtbf: "1y" }, { node: { failures: { gpu: { mtbf: "1y" } } } }].map(has)).toEqual([
      true,
      false,
      false,
    ]);
  });

  test("all solvers give a pool the downtime of its Markov chain", () => {
    const pool = { gpus: 24, service: { demand: "200/s", capacityPerNode: "100/s" }, mttr: { exponential: "189h" } };
    const exact = simulate(pool, {}, { method: "exact" }).unavailability;
    for (const method of ["crude", "accelerated", "episodes"] as const)
      expectOverlap(simulate(pool, {}, { method, precision: 0.1, level: 0.999 }).unavailability, exact);
  });
});

describe("the closed form of a job", () => {
  test.each(
    sampleCases(
      4,
      [
        { gpus: 256, service: { spares: 0 } },
        { gpus: 256, service: { spares: 20 }, coverage: "70%" },
        { gpus: 1024, service: { spares: 4 } },
        { gpus: 1024, mttr: "1d", checkpoints: { every: "4h", restart: { exponential: "30m" } } },
        { gpus: 1024, mtbf: "1y", repairContract: "next-business-day", crews: 1, service: { spares: 9 } },
        {
          gpus: 512,
          mtbf: "1y",
          repairContract: "next-business-day",
          crews: 1,
          service: { spares: 1 },
          coverage: "70%",
        },
        { gpus: 1024, mtbf: "1y", mttr: { fixed: "2d" }, crews: 1, service: { spares: 4 } },
      ],
      1,
    ),
  )("agrees with a simulation of %j", (job) => {
    const solved = computeJobMetrics(build(job).scenario.spec);
    const simulated = simulate(job, {}, { method: "crude", replications: 40, level: 0.999 });
    expectOverlap(solved.unavailability, simulated.unavailability);
    expectOverlap(solved.mttf!, simulated.mttf!);
    for (const [name, figure] of Object.entries(solved.work!)) expectOverlap(figure, simulated.figures[name]!);
  });

  test.each([
    { stragglers: { every: "90d" } },
    { mttr: "1d", crews: 1 },
    { standby: "cold" },
    { scope: "infrastructure" },
    { survivorsFailWhileDown: false },
  ])("is not used with %j", (fields) => {
    expect([{}, fields].map((more) => hasJobClosedForm(build({ gpus: 64, ...more }).design.model))).toEqual([
      true,
      false,
    ]);
  });

  test.each([8, 200, 1024, 5000])("the search finds the spares that trying all finds for %i GPUs", (gpus) => {
    const { spec } = build({ gpus }).scenario;
    const solve = createJobSolver(spec);
    expect(spec.spares).toBe(maxBy(range(80), (spares) => solve(spares).useful / (gpus / 8 + spares)));
  });
});

test("the spares of 400 servers fit a replay of their hardware faults", { tags: "samples" }, () => {
  const faults = readFileSync(join(process.env.HASIM_SAMPLES!, "../field-data/gpu-server-faults.csv"), "utf8")
    .split("\n")
    .filter((line) => line.includes("Hardware"))
    .map((line) => line.split(",").map(Number));
  const down = range(348 * 24).map(
    (hour) => new Set(faults.flatMap(([node, from, to]) => (from! <= hour / 24 && hour / 24 < to! ? node : []))).size,
  );
  const replay = (spares: number) => down.filter((count) => count > spares).length / down.length;
  const { waitingShare, recommended } = assessGpuJob(3088, build({ gpus: 3088, service: { spares: 14 } }).scenario);
  expect(Math.abs(Math.log2(waitingShare / replay(14)))).toBeLessThan(1);
  const best = maxBy(range(40), (spares) => (1 - replay(spares)) / (386 + spares));
  expect(Math.abs(recommended.spares - best)).toBeLessThanOrEqual(4);
});
