// @module-tag deep

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { sum } from "../../../src/kernel/collections.js";
import { divideJobTime, selectPlannedJobs } from "../../../src/report/gpuJob/jobOptions.js";
import { createTempFolder, includeVariedDefaults, runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { INSIDER_WORDS, readPrintedText } from "./reportHelpers.js";

includeVariedDefaults();

const JOB = "--gpus 256 --host gpus=8,price=$290k";

async function print(command: string) {
  const [report, chart] = ["r.html", "c.svg"].map((name) => join(createTempFolder(), name)) as [string, string];
  const { stdout, stderr, code } = await runHasim([
    ...command.split(" "),
    "--json",
    "--report",
    report,
    "--chart",
    chart,
  ]);
  expect(code, stderr).toBeLessThan(2);
  return {
    result: JSON.parse(stdout),
    paper: readPrintedText(readFileSync(report, "utf8")),
    chart: readFileSync(chart, "utf8"),
  };
}

it.each(
  sampleCases(5, [
    "plan",
    "run --runs 2",
    "capacity --runs 2",
    "compare --runs 2 --spares 0,2,4",
    "capacity --budget $3.05M/y",
  ]),
)("the paper and the chart of %s are about the spares, checkpoints and useful time of a job", async (command) => {
  const { paper, chart } = await print(`${command} ${JOB}`);
  for (const text of [paper, chart])
    expect(text).toMatch(/With 2 spares, 9\d\.\d% of the time is useful, at \$1\.\d\d per useful GPU-hour/);
  for (const input of ["256 GPUs on 32 servers", "costs $290,000.", "for 20s (default)", "Checkpoint interval"])
    expect(paper).toContain(input);
  expect(paper).not.toMatch(/No redundancy|high availability|downtime cost \$?\d|with downtime/i);
  expect(paper).not.toMatch(INSIDER_WORDS);
});

it("marks every option as missed if none is within the budget, and divides all the time of each", async () => {
  const { result, paper } = await print(`plan ${JOB} --budget $1M/y`);
  const options = selectPlannedJobs(result);
  expect(options.length).toBeGreaterThan(0);
  for (const option of options) {
    expect([option.verdict, option.isChosen]).toEqual(["missed", false]);
    expect(sum(Object.values(divideJobTime(option)!))).toBeCloseTo(1, 12);
  }
  expect(paper).not.toContain("Why this option");
});
