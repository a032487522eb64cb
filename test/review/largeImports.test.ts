// @module-tag deep

import { expect, it } from "vitest";
import { stackScenario } from "../../bench/sizes.js";
import { kubernetesManifests } from "../../bench/stackInputs.js";
import { parseScenarioYaml } from "../../src/scenario/parseYamlWithinLimits.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

it("import writes far less per service than the 4,000 characters that a scenario may have", async () => {
  const { stdout } = await runHasim(["import", "all.yaml"], { "all.yaml": kubernetesManifests(20, 2, 6) });
  expect(stdout.match(/pool: Kubernetes nodes/g)).toHaveLength(20);
  expect(stdout.length / 20).toBeLessThan(2_000);
});

it("a scenario may exceed 1 MiB by 4,000 characters for each service", () => {
  const listProblems = (characters: number) => {
    const text = stackScenario(400, () => []).replaceAll("}\n", `} # ${"x".repeat(characters)}\n`);
    return parseScenarioYaml(text, "x.yaml").problems.map(({ message }) => message);
  };
  expect(listProblems(3_900)).toEqual([]);
  expect(listProblems(7_000)).toEqual([expect.stringContaining("larger than 1 MiB plus 4000 characters per service")]);
});

it.each(sampleCases(2, ["import", "run"]))(
  "%s refuses too many Deployments before it reaches a syntax error",
  async (command) => {
    const { code, stderr } = await runHasim([command, "all.yaml"], {
      "all.yaml": `${kubernetesManifests(2001, 1, 0)}[`,
    });
    expect(code).toBe(2);
    expect(stderr).toContain("describes 2001 services, but the limit is 2000; pass one application or namespace");
  },
);
