import { describe, expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";

const LOAD = "--demand 2000/s --capacity-per-node 1000/s --downtime-cost $50000/h";
const print = async (line: string) => (await runHasim(line.split(" "))).stdout;
const runJson = async (line: string) => JSON.parse(await print(`${line} --json`));

describe("the total for a load", () => {
  it.each(
    sampleCases(2, [
      "",
      ' --count-site-loss false --set slaCredit={"fee":"$900k/month","below":{"99.9%":"25%"}}',
      " --backup-every 1d --site-loss-every 200y --new-servers-in 9d",
    ]),
  )("is that of a run of its size, with%s", async (flags) => {
    const { answer, assessment } = await runJson(`capacity ${LOAD}${flags}`);
    const run = await runJson(
      `run --arch active-active --safeguards false --nodes ${answer.servers} --availability 99.9% ${LOAD}${flags}`,
    );
    expect(answer.totalPerYear).toBeCloseTo(assessment.annualCost, 2);
    expect(answer.totalPerYear / run.answer.totalPerYear).toBeCloseTo(1, 2);
  });

  it("chooses the same size however often the site is lost", async () => {
    const often = await runJson(`capacity ${LOAD} --max-utilization 100% --site-loss-every 10y`);
    const never = await runJson(`capacity ${LOAD} --max-utilization 100% --count-site-loss false`);
    expect(often.answer.servers).toBe(never.answer.servers);
    expect(often.answer.totalPerYear - never.answer.totalPerYear).toBeCloseTo(often.losses.siteLoss, 2);
  });
});
