import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { readPlanRequirementFlags } from "../../src/cli/flags/planRequirementFlags.js";
import { readScenarioOverrides } from "../../src/cli/flags/scenarioFlags.js";
import { catchInputProblems, extractInputProblems } from "../../src/input/diagnostics/inputError.js";
import { listArgumentsForDefault } from "../../src/scenario/argumentsForDefault.js";
import { resolveOverridePath } from "../../src/scenario/commandLineOverrides.js";
import { computeDisplayedMetrics } from "../../src/web/engine/availabilityMetrics.js";
import { answerInventoryPurchase } from "../../src/web/engine/jobs/buy.js";
import { judgeService } from "../../src/web/engine/jobs/decide.js";
import { readOverrides } from "../../src/web/engine/jobs/readOverrides.js";
import { readTables } from "../../src/web/engine/jobs/readTables.js";
import { answerSiteRecovery } from "../../src/web/engine/jobs/recoverSite.js";
import { writeStatedDefaults } from "../../src/web/engine/statedDefaults.js";
import { listNamedDefaults, withStatedDefaults } from "../../src/web/forms/defaultFields.js";
import { describeProblem, type Form, isProblemOf, toArguments } from "../../src/web/forms/field.js";
import { SERVICE_EXAMPLE, SERVICE_FIELDS } from "../../src/web/forms/jobFields.js";
import { separateSiteTargets } from "../../src/web/forms/siteTargets.js";
import { EXAMPLE_TIERS, omitExampleTiers, sortTierNames, toTierRow } from "../../src/web/forms/tierRows.js";
import { runHasim } from "../cli/runCli.js";

const VMS = "Name,vCPUs,Memory (GB),Disk (GB)\nledger,4,16,100\n";
const readVms = () => readTables([{ name: "vms.csv", kind: "subject", bytes: Buffer.from(VMS) }], ["inventory"]);

/** Checks that a form with one flag sets what the command does, and returns that flag and its value. */
function expectReadAsFlag(form: Form): string[] {
  const fields = withStatedDefaults(SERVICE_FIELDS, form);
  const args = toArguments(fields, form);
  const flags = { [args[0].slice(2)]: args[1] };
  const resolve = (overrides: Form) =>
    Object.entries(overrides).map(([path, text]) => [resolveOverridePath(path), text]);
  expect(resolve(readOverrides(fields, form))).toEqual(
    resolve({ ...readScenarioOverrides(flags), ...readPlanRequirementFlags(flags) }),
  );
  return args;
}

it.each([
  [{ rto: "node=10m,site=8h" }, "--rto node=10m,site=8h"],
  [{ rto: "10m", "site-rto": "8h" }, "--rto node=10m,site=8h"],
  [{ rto: "node=10m,site=8h", "site-rto": "1h" }, "--rto node=10m,site=8h"],
  [{ rto: "{node: 10m}" }, "--rto {node: 10m}"],
  [{ rto: "{node: 10m}", "site-rto": "8h" }, "--rto node=10m,site=8h"],
  [{ "site-rpo": "1h" }, "--rpo site=1h"],
  [{ rpo: "node=0s,corruption=1d,site=1h" }, "--rpo node=0s,corruption=1d,site=1h"],
  [{ today: "active-passive/2/four-hour" }, "--today active-passive/2/four-hour"],
  [{ "server-price": "$22k" }, "--server-price $22k"],
  [{ "server-price": "$2.10/h" }, "--server-price $2.10/h"],
])("reads %j as %s", (form, command) => {
  for (const one of [form, separateSiteTargets(form)]) expect(expectReadAsFlag(one).join(" ")).toBe(command);
});

describe("a default that an answer names", () => {
  it("has a field that sets what the command's arguments do, whichever it is", () => {
    const presets = [...loadPresetCatalog().presets.values()].map(({ id, value }) => ({ what: id, preset: id, value }));
    const keys = ["repair", "detection", "takeover", "coverage", "prices.server"];
    for (const one of [...presets, ...keys.map((what) => ({ what, preset: "", value: 1 }))]) {
      const setWith = listArgumentsForDefault(one, one.value, true);
      const [field] = listNamedDefaults([{ setWith }]);
      expect(expectReadAsFlag({ [field.name]: field.hint.replace("such as ", "") })[1]).toBe(setWith[1]);
    }
  });

  it.each([
    "set:recovery.declare.mean",
    "set:failures.os.life",
    "set:failover.mean",
    "failover-success",
    "reboot-time",
  ])("shows a bad value at its field: %s", async (name) => {
    const form = { ...SERVICE_EXAMPLE, [name]: "nonsense" };
    const problems = await (async () => judgeService({ form }))().catch(extractInputProblems);
    const blamed = withStatedDefaults(SERVICE_FIELDS, form).filter((field) => isProblemOf(field, problems[0]));
    expect(blamed, JSON.stringify(problems)).toMatchObject([{ name }]);
  });

  it("changes a service's verdict", { tags: ["deep", "release"] }, () => {
    const judge = (declare: string) =>
      judgeService({ form: { ...SERVICE_EXAMPLE, "set:recovery.declare.mean": declare } }).chosen;
    expect(judge("10m").downtimePerYear).toBeLessThan(judge("").downtimePerYear);
  });

  it("changes the recovery from ransomware", { tags: ["deep", "release"] }, async () => {
    const answer = async (contain: string) =>
      answerSiteRecovery({ survive: "ransomware", "set:ransomware.contain": contain }, [], await readVms(), {});
    const usual = await answer("");
    const slow = await answer("60d");
    expect(slow.command).toEqual([...usual.command, "--set", "ransomware.contain=60d"]);
    expect(slow.tables).not.toBe(usual.tables);
  });

  it.each(["architecture: active-passive\n", "stack: {services: {db: {architecture: active-passive}}}\n"])(
    "is written into the scenario %j",
    { tags: ["deep", "release"] },
    async (text) => {
      const written = writeStatedDefaults(text, { "restart-time": "2m", "reboot-time": "20m" });
      const run = async (scenario: string, ...flags: string[]) =>
        JSON.parse((await runHasim(["run", "a.yaml", "--json", ...flags], { "a.yaml": scenario })).stdout).assessment;
      expect(await run(written)).toEqual(await run(text, "--restart-time", "2m", "--reboot-time", "20m"));
    },
  );
});

it("shows the same expected losses above the table as in it", () => {
  const scenario =
    "architecture: single\nrecovery: {strategy: pilot-light, place: cloud}\ndowntimeCost: $2000/h\nenvironment: datacenter\nneeds: {survive: site}\n";
  const { losses, assessment } = computeDisplayedMetrics(scenario, { method: "crude", maxEvents: 20_000 });
  expect(losses.mean).toBeCloseTo(assessment.annualCost - assessment.infrastructureCost);
});

it.each([{}, { cores: "32" }, { price: "$9k" }])("asks for the host of a list of VMs, given %j", async (form) => {
  const question = { form, tables: await readVms(), names: { subject: ["vms.csv"] }, cluster: "", model: "typed" };
  const [problem] = await (async () => answerInventoryPurchase(question))().catch(extractInputProblems);
  expect(problem.message).toMatch(/vms\.csv .*quotes.*Memory of a host/);
});

it("keeps only the user's own tiers among the example's", () => {
  const rows = [{ ...EXAMPLE_TIERS[0], rto: "2h" }, toTierRow("Shop", "shop-*", "1h", "", "", "Core")];
  expect(omitExampleTiers(rows)).toEqual([toTierRow("Shop", "shop-*", "1h")]);
});

it.each(["Gold Silver Bronze", "T1 T2 T10", "Critical ERP Non-critical Archive"])(
  "suggests the tiers %s in that order",
  (names) => expect(sortTierNames(names.split(" ").reverse()).join(" ")).toBe(names),
);

it("corrects a mistyped design without naming a command", () => {
  const { problems } = catchInputProblems(() => judgeService({ form: { rto: "4h", today: "active-pasive/2" } }));
  expect(describeProblem(problems[0], [])).toMatch(/^unknown architecture "active-pasive"; try "active-passive"/);
});
