import { expect, test } from "vitest";
import { parseScenarioWithDesign } from "../../src/api/argumentValidation.js";
import { cannotAdvance } from "../../src/study/workload/gpuJob.js";
import { sampleCases } from "../sampling.js";
import { runHasim } from "./runCli.js";

const countCrews = (scenario: object): number => parseScenarioWithDesign(scenario, {}).scenario.spec.crews;

test("a stated MTBF keeps the repair crews of a GPU fleet", () => {
  const job = { gpus: 1536, mtbf: "5000h", mttr: "48h" };
  expect(countCrews(job)).toBe(Number.POSITIVE_INFINITY);
  expect(countCrews({ ...job, mttr: undefined })).toBe(Number.POSITIVE_INFINITY);
  expect(countCrews({ ...job, crews: 2 })).toBe(2);
  expect(countCrews({ architecture: "active-passive", mtbf: "5000h", mttr: "48h" })).toBe(1);
});

// 192 servers bring 192 × 48 / 5000 = 1.8 hours of repairs an hour, which one technician cannot do.
test.each(sampleCases(2, ["run", "plan"]))(
  "%s exits with 1 if the job cannot advance",
  { tags: "deep" },
  async (command) => {
    const args = `${command} --gpus 1536 --mtbf 5000h --mttr 48h`.split(" ");
    const stalled = await runHasim([...args, "--crews", "1"]);
    expect(stalled.stdout).toMatch(/^The job cannot advance/);
    if (command === "plan") expect(stalled.stdout).not.toMatch(/→|Choose whichever/);
    expect(stalled.code).toBe(1);
  },
);

test("a job cannot advance only if its useful time is known to be under 0.1%", () => {
  const shares = [0, 0.0009, 0.001, null];
  expect(shares.map((usefulShare) => cannotAdvance({ usefulShare }))).toEqual([true, true, false, false]);
});
