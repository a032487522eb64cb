// @module-tag deep

import { describe, expect, test } from "vitest";
import { parseScenarioWithDesign } from "../../src/api/argumentValidation.js";
import { YEAR } from "../../src/input/units/timeConstants.js";
import { sumBy } from "../../src/kernel/collections.js";
import { toShareOfAllTime } from "../../src/report/charts/runResultCharts.js";
import type { CandidateResult } from "../../src/results/planResultSchema.js";
import { sampleCases } from "../sampling.js";
import { runHasim } from "./runCli.js";

const run = (command: string) => runHasim(command.split(" "), { "job.yaml": "gpus: 256" });

async function ask(command: string) {
  const { code, stdout, stderr } = await run(`${command} --json`);
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

describe("training", () => {
  test("plans a job with a stated MTBF in closed form, and a simulation of its choice agrees", async () => {
    const { recommendation, candidates } = await ask("plan --gpus 512 --mtbf 1y");
    const { id, nodes, repairContract } = recommendation.candidate;
    const { downtimePerYear: solved, solver } = candidates.find((one: CandidateResult) => one.id === id);
    const design = `--spares ${nodes - 64} --repair-contract ${repairContract}`;
    const { downtimePerYear: simulated } = await ask(`run --gpus 512 --mtbf 1y ${design} --method monte-carlo`);
    expect(solver).toBe("markov");
    expect(solved.low).toBeLessThan(simulated.high);
    expect(solved.high).toBeGreaterThan(simulated.low);
  });

  test("charges nothing for slow repairs, warns of a rate without a repair time, and sizes within a budget", async () => {
    const usual = await ask("run job.yaml --spares 3 --runs 2");
    const slow = await ask("run job.yaml --spares 3 --mttr 9d --runs 2");
    expect(slow.cost.infrastructure).toBe(usual.cost.infrastructure);
    const warn = (mode) =>
      JSON.stringify(
        parseScenarioWithDesign({ gpus: 16, node: { failures: { gpu: mode } } }, {}).scenario.inputWarnings ?? [],
      );
    expect(warn({ mtbf: "1y" })).toContain("--mttr");
    expect(warn({ mtbf: "1y", mttr: "2d" })).toBe("[]");
    expect((await ask("capacity --gpus 256 --budget $2.8M/y")).recommendation.candidate.nodes).toBe(
      Math.floor(2.8e6 / (usual.cost.infrastructure / 35)),
    );
  });

  test("a job of the size of Llama 3 is interrupted as published clusters are, without a contract or a single rack", async () => {
    const result = await ask("run --gpus 16384");
    const { interruptionsPerDay, effectiveTime } = result.figures;
    expect(interruptionsPerDay.mean / 2.048).toBeGreaterThan(1.1);
    expect(interruptionsPerDay.mean / 2.048).toBeLessThan(6.5);
    expect(effectiveTime.mean).toBeGreaterThan(0.87);
    expect(JSON.stringify([result.cost, result.assessment.causes])).not.toMatch(/repair contract|"rack"/);
    expect(toShareOfAllTime(result.checkpoints, result).best.kept).toBeCloseTo(effectiveTime.mean, 12);
  });

  test.each(sampleCases(2, ["job.yaml", "--gpus 1024 --checkpoint 30m --checkpoint-takes 1m --restart-time 10m"]))(
    "all four jobs agree on %s",
    async (job) => {
      const { gpuJob, figures, nodes } = await ask(`run ${job} --runs 2`);
      expect((await ask(`capacity ${job} --runs 2`)).gpuJob).toEqual(gpuJob);
      const { recommendation, candidates } = await ask(`plan ${job}`);
      expect(recommendation.candidate.nodes).toBe(nodes);
      expect(recommendation.checkpointEvery).toBe(figures.checkpointEvery.mean);
      expect(
        candidates.find(({ id }: CandidateResult) => id === recommendation.candidate.id).gpuJob.usefulShare,
      ).toBeCloseTo(gpuJob.usefulShare, 3);
      const { stdout } = await run(`compare ${job} --spares ${[1, 0, -1].map((more) => gpuJob.spares + more)}`);
      expect(stdout).toMatch(new RegExp(`^→ ${gpuJob.spares} `, "m"));
    },
  );

  test("the flags set the checkpoints and the restart", async () => {
    const { figures, downtimeByPhase, outagesPerYear } = await ask(
      "run --gpus 8 --runs 2 --checkpoint-every 30m --checkpoint-takes 1m --restart-time 10m",
    );
    expect(figures.checkpointTime.mean / figures.effectiveTime.mean).toBeCloseTo(1 / 30, 6);
    expect(downtimeByPhase.restart.mean / outagesPerYear.mean).toBeCloseTo(600, 0);
  });
});

describe("inference", () => {
  test("a server fails in proportion to its GPUs, and loads its model before it serves", () => {
    const service = { demand: "150/s", capacityPerNode: "100/s" };
    const { spec, state } = parseScenarioWithDesign(
      { gpus: 12, host: "gpus=4", service, startTime: "10m" },
      {},
    ).scenario;
    expect([spec.nodes, spec.checkpoints, state]).toEqual([3, undefined, "stateless"]);
    expect(sumBy(spec.classes[0]!.modes, ({ life }) => YEAR / life.mean)).toBeCloseTo(1.53 / 2, 10);
    expect(spec.takeover.law.mean).toBeGreaterThan(600);
  });
});
