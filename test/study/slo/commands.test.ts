// @module-tag deep
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { simulate } from "../../../src/index.js";
import { CHART_AND_REPORT_BUILDERS } from "../../../src/report/chartAndReportBuilders.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";
import { readExampleFile } from "../../review/importHelpers.js";
import { sampleCases } from "../../sampling.js";

const QUICK = ["--max-events", "4000", "--precision", "30%"];
const SERVER = `architecture: single
state: stateless
detection: immediate
failover: immediate
coverage: 100%
node: {failures: {hardware: {mtbf: 60d, mttr: {deterministic: 1h}}}}
`;
const files = { "s.yaml": SERVER, "sloth.yml": readExampleFile("sloth.yml") };

async function json(argv: readonly string[], given: Record<string, string> = files) {
  const { stdout, code, stderr } = await runHasim([...argv, ...QUICK, "--json"], given);
  expect(code, stderr).toBeLessThan(2);
  return { ...JSON.parse(stdout), code };
}

describe("run", () => {
  test("--slo changes no other number and no exit code, even if the SLO is mostly missed", async () => {
    const { slo, ...others } = await json(["run", "s.yaml", "--slo", "99.999%", "--window", "year"]);
    expect(slo.missProbability).toBeGreaterThan(0.5);
    expect(others).toEqual(await json(["run", "s.yaml"]));
  });

  test("the production metrics equal those of the same scenario with its environment named", async () => {
    const argv = ["run", "s.yaml", "--arch", "active-passive", "--slo", "99.9%", "--longer-than", "15min"];
    const { inProduction, missProbability } = (await json(argv)).slo;
    const modeled = (await json([...argv, "--environment", inProduction.environment])).slo;
    expect(modeled.inProduction).toBeUndefined();
    expect(inProduction.intervals).toEqual(modeled.intervals);
    expect(inProduction.missProbability).toBeGreaterThan(10 * missProbability);
  });

  test("flags override single keys of the scenario", async () => {
    const given = { "s.yaml": `${SERVER}environment: none\nslo: 99.9%\n` };
    const { slo } = await json(["run", "s.yaml", "--window", "month"], given);
    expect(slo).toMatchObject({ target: 0.999, window: 2_629_800, errorBudget: 2629.8 });
    expect(slo.inProduction).toBeUndefined();
  });

  test("the report has the SLO result as its verdict, and the metrics", () => {
    const result = simulate(`${SERVER}environment: none\nslo: 99%`, {}, { maxEvents: 4000, mttfEvents: 1000 });
    const { conclusion, appendices } = CHART_AND_REPORT_BUILDERS.result.report(result);
    expect(JSON.stringify(conclusion)).toMatch(/safe to promise/i);
    expect(JSON.stringify(appendices)).toMatch(/error budget 7h 12m.*Achievable SLO/);
  });

  test.each([
    [["--slo", "100%"], /--slo.*leaves no error budget/],
    [["--slo", "high"], /--slo.*"high"/],
    [["--slo", "99.9%", "--window", "30"], /--window.*has no unit.*30d/s],
    [["--slo", "99.9%", "--window", "5s"], /--window.*between 1 minute and 10 years/],
    [["--slo", "99.9%", "--longer-than", "soon"], /--longer-than.*"soon"/],
    [["--slo", "absent.yaml"], /absent.yaml: there is no such file/],
    [["--slo", "s.yaml"], /is not a Sloth, Pyrra or OpenSLO file/],
    [["--slo-name", "a"], /--slo-name.*pass the file with --slo/],
    [["--slo", "sloth.yml", "--slo-name", "checkout-under-300ms"], /measures latency, not availability/],
  ])("rejects %j", async (argv, message) => {
    const { code, stderr } = await runHasim(["run", "s.yaml", ...argv], files);
    expect([code, stderr]).toEqual([2, expect.stringMatching(message)]);
  });
});

describe("an SLO file", () => {
  const withConfig = { ...files, "patroni.yml": readExampleFile("patroni.yml") };
  test.each(
    sampleCases(5, [
      [["run", "s.yaml", "--slo", "sloth.yml"]],
      [["run", "s.yaml", "sloth.yml"]],
      [["solve", "sloth.yml", "s.yaml"]],
      [["run", "sloth.yml", "--arch", "single", "--years", "1"]],
      [["run", "sloth.yml", "patroni.yml", "--method", "monte-carlo", "--years", "1"]],
    ]),
  )("gives the target in %j", async (argv) => {
    const { slo } = await json([...argv, "--environment", "none"], withConfig);
    expect(slo).toMatchObject({ target: 0.999, errorBudget: 2592 });
  });

  test("is not a cluster by itself, but check accepts it", async () => {
    expect(await runHasim(["run", "sloth.yml"], files)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("--arch"),
    });
    const checked = await runHasim(["check", "s.yaml", "sloth.yml"], files);
    expect(checked).toMatchObject({ code: 0, stdout: expect.stringContaining("checkout-availability, 99.9%") });
  });

  test.each([
    ["99.9", 0, true],
    ["99.999", 1, false],
  ])("of %s%% is the target when check reads it beside a config file", async (objective, code, isMet) => {
    const given = {
      "slo.yml": `version: prometheus/v1\nservice: db\nslos: [{name: up, objective: ${objective}}]\n`,
      "db.tf": 'resource "aws_db_instance" "db" {\n  multi_az = true\n  backup_retention_period = 7\n}\n',
    };
    const checked = await runHasim(["check", "slo.yml", "db.tf", "--json"], given);
    expect(JSON.parse(checked.stdout).review.endToEnd.targets).toMatchObject([{ objective: "availability", isMet }]);
    expect(checked.code).toBe(code);
  });

  test("is written into the scenario by import", async () => {
    const { stdout } = await runHasim(["import", "patroni.yml", "sloth.yml"], withConfig);
    expect(stdout).toMatch(/^slo:\n {2}target: 99.9%/m);
  });

  test("is never overwritten", async () => {
    const { code, stderr } = await runHasim(["plan", "sloth.yml", "--out", "sloth.yml"], files);
    expect([code, stderr]).toEqual([2, expect.stringContaining("sloth.yml")]);
  });
});

test("a stack also has production metrics, in which its environment burns the budget", async () => {
  const stack = "stack: {services: {shop: {dependsOn: [payments]}, payments: {availability: 99.999%}}}\n";
  const { slo } = await json(["solve", "s.yaml", "--slo", "99.9%"], { "s.yaml": stack });
  const modeled = await json(["solve", "s.yaml", "--slo", "99.9%", "--environment", "datacenter"], { "s.yaml": stack });
  expect(slo.burn.map(({ cause }: { cause: string }) => cause)).toEqual(["payments"]);
  expect(slo.inProduction.burn[0].cause).toBe("release");
  expect(slo.inProduction.missProbability).toBe(modeled.slo.missProbability);
});

test("compare reports the SLO metrics of each design", async () => {
  const argv = ["compare", "s.yaml", "sloth.yml", "--arch", "single,active-passive", "--environment", "none"];
  const [single, pair] = (await json(argv)).results;
  expect(single.slo.promisable).toBeLessThan(pair.slo.promisable);
  expect((await runHasim([...argv, ...QUICK], files)).stdout).toMatch(
    /Design +Chance of a miss +Achievable SLO\n +single +[\d.]+%/,
  );
});

test("a sweep over deploys shows how often a team may release", async () => {
  // Every deploy that fails misses the SLO, so 5% of windows are reached at 5.2 deploys a month.
  const scenario = `architecture: single
environment: none
node: {failures: {hardware: {mtbf: 1000y}}}
changes: {failureRate: 1%, rollback: {deterministic: 1h}}
slo: 99.9%
`;
  const folder = createTempFolder();
  const argv = ["sweep", "s.yaml", "--vary", "changes.deploys=8/month,1/month,4/month", "--csv", "s.csv"];
  const { stdout, code } = await runHasim([...argv, "--max-events", "40000"], { "s.yaml": scenario }, folder);
  expect(code).toBe(0);
  expect(stdout.replace(/\s+/g, " ")).toMatch(
    /You can deploy up to 4\/month and meet 99.9% in 95% of windows\. At 8\/month, the SLO is missed in [78](\.\d)?% of windows\./,
  );
  const [header, first] = readFileSync(join(folder, "s.csv"), "utf8")
    .split("\n")
    .map((line) => line.split(","));
  const cell = (name: string) => Number(first![header!.indexOf(name)]);
  const error = (cell("slo.missProbability.high") - cell("slo.missProbability.low")) / 4;
  expect(Math.abs(cell("slo.missProbability") - (1 - Math.exp((-0.08 * 30) / 30.4375)))).toBeLessThan(4 * error);
  expect(cell("slo.errorBudget")).toBe(2592);
});
