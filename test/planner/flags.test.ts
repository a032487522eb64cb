// @module-tag deep
import { expect, test } from "vitest";
import { planRequirementsSchema } from "../../src/scenario/prices/planRequirementsSchema.js";
import { runHasim } from "../cli/runCli.js";

const QUICK = ["--architectures", "single,active-passive", "--repair-contracts", "four-hour", "--max-nodes", "2"];

test("the budget and constraints can be given as flags alone", async () => {
  const { stdout, code } = await runHasim(["plan", "--budget", "$6000/y", "--environment", "none", ...QUICK, "--json"]);
  expect(code).toBe(1);
  const plan = JSON.parse(stdout);
  expect(plan.candidates.map(({ id }: { id: string }) => id)).toEqual([
    "single/1/four-hour",
    "active-passive/2/four-hour",
  ]);
  expect(plan.obstacle.excludes).toEqual([{ objective: "budget", candidates: 2, inconclusive: 0 }]);
});

test("reports all invalid needs at once, each under its flag", async () => {
  const wrong = ["--budget", "soon", "--data-loss-cost", "1", "--data-size", "2", "--backup-takes", "3"];
  const { stderr, code } = await runHasim(["plan", ...wrong, "--max-nodes", "-1"]);
  expect(code).toBe(2);
  for (const flag of [...wrong.filter((word) => word.startsWith("--")), "--max-nodes"]) expect(stderr).toContain(flag);
  const unknown = await runHasim([
    "plan",
    "--architectures",
    "single,activ-passive",
    "--repair-contracts",
    "for-hours",
  ]);
  expect(unknown.code).toBe(2);
  expect(unknown.stderr).toMatch(/--architectures: .*"activ-passive".*"active-passive"/);
  expect(unknown.stderr).toMatch(/--repair-contracts: .*"for-hours".*"four-hour"/);
});

test("every scalar or list field of the needs has a flag", async () => {
  const { stdout } = await runHasim(["plan", "--help-all"]);
  const named = (name: string) => `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)} `;
  const { services, objectives, data, backup, sites, constraints, slaCredit, surviveRansomware, ...simple } =
    planRequirementsSchema.shape;
  const { max, third, ...ofSites } = sites.unwrap().shape;
  // The write rate plays no part in a plan.
  const ofData = ["--data-size ", "--restore-rate ", "--backup-every ", "--backup-takes "];
  const elsewhere = [...ofData, "--max-sites ", "--third-site ", "--keep-services ", "site,ransomware"];
  const blocks = [simple, ofSites, objectives.unwrap().shape, constraints.unwrap().shape];
  const fields = blocks.flatMap((block) => Object.keys(block));
  for (const flag of [...fields.map(named), ...elsewhere]) expect(stdout).toContain(flag);
});
