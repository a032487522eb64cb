// @module-tag deep

import { describe, expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";

const run = (command, files = {}) => runHasim(command.split(" "), files);

const PLAN = "plan --architectures active-passive";

describe("the current setup meets the requirements only if run passes it as stated", () => {
  it.each(
    sampleCases(2, [
      ["active-passive", "--rto 2m", false],
      ["active-passive", "--rto 2m,network=any", true],
    ]),
  )("%s %s", async (architecture, flags, passes) => {
    expect((await run(`run --arch ${architecture} --safeguards false ${flags}`)).code).toBe(passes ? 0 : 1);
    const { currentSetup } = JSON.parse((await run(`${PLAN} --today ${architecture} ${flags} --json`)).stdout);
    expect(currentSetup.verdict === "met").toBe(passes);
  });
});

it("is inconclusive if a requirement was not checked", async () => {
  const { stdout } = await run(`${PLAN} --today active-passive/2 --rto 2m,network=any --max-utilization 50% --json`);
  expect(JSON.parse(stdout).currentSetup.verdict).toBe("inconclusive");
});
