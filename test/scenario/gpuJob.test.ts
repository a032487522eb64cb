import jstat from "jstat";
import { describe, expect, test } from "vitest";
import { parseScenarioWithDesign } from "../../src/api/argumentValidation.js";
import { check, simulate } from "../../src/api/libraryCommands.js";
import { computeWaitingShare } from "../../src/cluster/training/spareServers.js";
import { assessGpuJob } from "../../src/study/workload/gpuJob.js";

const build = (scenario: object) => parseScenarioWithDesign(scenario, {}).scenario;

/** Broken time per hour of work: 0.78 GPU faults of 189 h and 0.75 restarts of 5 min a year. */
const LOAD = (0.78 * 189 + (0.75 * 5) / 60) / 8766;
const waitingShare = (workers: number, spares: number): number =>
  1 -
  Array.from({ length: spares + 1 }, (_, k) => binomial(k, workers + spares, LOAD / (1 + LOAD))).reduce(
    (a, b) => a + b,
  );
const binomial = (k: number, n: number, p: number): number =>
  Math.exp(
    jstat.gammaln(n + 1) -
      jstat.gammaln(k + 1) -
      jstat.gammaln(n - k + 1) +
      k * Math.log(p) +
      (n - k) * Math.log(1 - p),
  );

describe("a job described by its GPUs", () => {
  test.each([8, 60, 256, 1024, 16_384])(
    "without bad weeks, %i GPUs get the spares with the best yield by the binomial law",
    (gpus) => {
      const workers = Math.ceil(gpus / 8);
      const yields = Array.from(
        { length: 100 },
        (_, spares) => (1 - waitingShare(workers, spares)) / (workers + spares),
      );
      const best = yields.indexOf(Math.max(...yields));
      const scenario = build({ gpus, defaults: { "failures.gpu.badWeeks.factor": 1 } });
      expect([scenario.architecture, scenario.spec.nodes, scenario.spec.spares]).toEqual([
        "training",
        workers + best,
        best,
      ]);
      expect(assessGpuJob(gpus, scenario).waitingShare).toBeCloseTo(waitingShare(workers, best), 4);
    },
  );

  test("with one technician, the share of time without a working server is that of the machine repair model", () => {
    // Three machines and one crew: all are broken with a probability of 6ρ³ / (1 + 3ρ + 6ρ² + 6ρ³).
    expect(computeWaitingShare(1, 2, { perServer: 0.5, crews: 1 })).toBeCloseTo(0.75 / 4.75, 12);
  });

  test("the simulated job waits for repairs as long as the formula says", { tags: "deep" }, () => {
    const scenario = {
      gpus: 256,
      service: { spares: 1 },
      checkpoints: { restart: "1s" },
      failover: "1s",
      coverage: "100%",
    };
    const { gpuJob, unavailability } = simulate(scenario, {}, { method: "crude", replications: 100, level: 0.999 });
    expect(gpuJob!.waitingShare).toBeGreaterThan(unavailability.low);
    expect(gpuJob!.waitingShare).toBeLessThan(unavailability.high);
  });

  test("stated nodes or spares decide the size, and must agree", () => {
    expect(build({ gpus: 64, nodes: 11 }).spec.spares).toBe(3);
    expect(build({ gpus: 64, service: { spares: 0 } }).spec.nodes).toBe(8);
    expect(check({ gpus: 64, nodes: 11, service: { spares: 1 } })).toMatchObject([{ path: "nodes", suggestion: "9" }]);
    expect(check({ gpus: 64, architecture: "quorum" })).toMatchObject([{ path: "gpus" }]);
  });

  test("a stated repair time replaces the measured one, and is not called unused", () => {
    const { spec, general } = build({ gpus: 64, mttr: "24h" });
    expect([spec.classes[0]!.modes[0]!.repair.mean, general?.mttr]).toEqual([24 * 3600, true]);
  });

  test("pays for GPU servers, unless it states its own price, and repairs cost in proportion", () => {
    const job = build({ gpus: 64, repairContract: "four-hour" });
    const ordinary = build({ architecture: "training" });
    const factor = job.prices.items.server!.amount / ordinary.prices.items.server!.amount;
    expect(job.prices.items.server!.preset).toBe("training.prices.server");
    expect(job.contract!.price.amount).toBeCloseTo(factor * ordinary.contract!.price.amount, 6);
    expect(build({ gpus: 64, prices: "aws" }).prices.items.instance!.amount).toBeCloseTo(55.04 * 8766, 6);
    expect(build({ gpus: 64, prices: { like: "own-hardware", server: "$1000" } }).prices.items.server!.amount).toBe(
      1000,
    );
  });
});
