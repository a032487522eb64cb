import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { readPlanRequirementFlags } from "../../src/cli/flags/planRequirementFlags.js";
import { readScenarioOverrides } from "../../src/cli/flags/scenarioFlags.js";
import { catchInputProblems, extractInputProblems } from "../../src/input/diagnostics/inputError.js";
import { listArgumentsForDefault } from "../../src/scenario/argumentsForDefault.js";
import { writeQuestion } from "../../src/scenario/question/writeQuestion.js";
import { computeDisplayedMetrics } from "../../src/web/engine/availabilityMetrics.js";
import { judgeService } from "../../src/web/engine/jobs/decide.js";
import { showQuestion } from "../../src/web/engine/question/showQuestion.js";
import { writeStatedDefaults } from "../../src/web/engine/statedDefaults.js";
import { listNamedDefaults, withStatedDefaults } from "../../src/web/forms/defaultFields.js";
import { EXAMPLES_OF_VIEWS } from "../../src/web/forms/examples.js";
import { EXAMPLE_TIERS } from "../../src/web/forms/exampleTables.js";
import { describeProblem, type Form, isProblemOf } from "../../src/web/forms/field.js";
import { FIELDS_OF_VIEWS } from "../../src/web/forms/jobFields.js";
import { omitExampleTiers, sortTierNames, toRow } from "../../src/web/forms/tierCells.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { askPage, fillView } from "./askPage.js";

const VMS = { "vms.csv": "Name,vCPUs,Memory (GB),Disk (GB)\nledger,4,16,100\n" };
const SERVICE_EXAMPLE = EXAMPLES_OF_VIEWS.service.values;

/** Checks that a form writes what a flag saves. A target for the site also switches its loss on. */
function expectWrittenAsFlag(form: Form, [flag, value]: readonly string[]): void {
  const flags = { [flag.slice(2)]: value, ...(value.includes("site=") && { survive: "site" }) };
  const overrides = { ...readScenarioOverrides(flags), ...readPlanRequirementFlags(flags) };
  const keys = { "plan.subject": "service" };
  expect(parse(fillView("service", form)), flag).toEqual(
    parse(writeQuestion({ overrides, keys, isForPlanning: true }, loadPresetCatalog())),
  );
}

it.each([
  [{ rto: "node=10m,site=8h" }, "--rto node=10m,site=8h"],
  [{ rto: "10m", "site-rto": "8h" }, "--rto node=10m,site=8h"],
  [{ rto: "node=10m,site=8h", "site-rto": "1h" }, "--rto node=10m,site=8h"],
  [{ rto: "{node: 10m}" }, "--rto node=10m"],
  [{ rto: "{node: 10m}", "site-rto": "8h" }, "--rto node=10m,site=8h"],
  [{ "site-rpo": "1h" }, "--rpo site=1h"],
  [{ rpo: "node=0s,corruption=1d,site=1h" }, "--rpo node=0s,corruption=1d,site=1h"],
  [{ today: "active-passive/2/four-hour" }, "--today active-passive/2/four-hour"],
  [{ "server-price": "$22k" }, "--server-price $22k"],
  [{ "server-price": "$2.10/h" }, "--server-price $2.10/h"],
])("reads %j as %s", (form, command) => {
  expectWrittenAsFlag(form, command.split(" "));
  const question = fillView("service", form);
  expect(fillView("service", showQuestion(question, "decide").form, question)).toBe(question);
});

describe("a default that an answer names", () => {
  it("has a field that sets what the command's arguments do, and is shown afterwards", { tags: "deep" }, () => {
    // No answer names a table of sizes.
    const presets = [...loadPresetCatalog().presets.values()]
      .filter(({ id }) => !id.startsWith("sizes."))
      .map(({ id, value }) => ({ what: id, preset: id, value }));
    const keys = ["repair", "detection", "takeover", "coverage", "prices.server"];
    for (const one of [...sampleCases(12, presets), ...keys.map((what) => ({ what, preset: "", value: 1 }))]) {
      const setWith = listArgumentsForDefault(one, one.value, true);
      const [field] = listNamedDefaults([{ setWith }]);
      const form = { [field.name]: field.hint.replace("such as ", "") };
      expectWrittenAsFlag(form, setWith);
      const question = fillView("service", form);
      if (!/\[/.test(setWith[1])) expect.soft(showQuestion(question, "decide").form, question).not.toEqual({});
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
    const text = await (async () => fillView("service", form))().catch(extractInputProblems);
    // A value that cannot be written stays in its field, and one that can is shown under the name of its key.
    if (typeof text !== "string") return expect(text[0].file).toBe(`--${name}`);
    const shown = showQuestion(text, "decide").form;
    const { problems } = catchInputProblems(() => judgeService(text));
    const blamed = withStatedDefaults(FIELDS_OF_VIEWS.service, shown).filter((field) =>
      isProblemOf(field, problems[0]),
    );
    expect(
      blamed.map((field) => shown[field.name]),
      JSON.stringify([text, problems]),
    ).toEqual(["nonsense"]);
  });

  it.each(
    sampleCases(2, ["architecture: active-passive\n", "stack: {services: {db: {architecture: active-passive}}}\n"]),
  )("is written into the scenario %j", { tags: "deep" }, async (text) => {
    const written = writeStatedDefaults(text, { "restart-time": "2m", "reboot-time": "20m" });
    const run = async (scenario: string, ...flags: string[]) =>
      JSON.parse((await runHasim(["run", "a.yaml", "--json", ...flags], { "a.yaml": scenario })).stdout).assessment;
    expect(await run(written)).toEqual(await run(text, "--restart-time", "2m", "--reboot-time", "20m"));
  });
});

it("shows the same expected losses above the table as in it", () => {
  const scenario =
    "architecture: single\nrecovery: {strategy: pilot-light, place: cloud}\ndowntimeCost: $2000/h\nenvironment: datacenter\nneeds: {survive: site}\n";
  const { losses, assessment } = computeDisplayedMetrics(scenario, { method: "crude", maxEvents: 20_000 });
  expect(losses.mean).toBeCloseTo(assessment.annualCost - assessment.infrastructureCost);
});

it.each([{}, { cores: "32" }, { price: "$9k" }])("asks for the host of a list of VMs, given %j", async (form) => {
  const [problem] = await askPage("inventory", form, VMS).catch(extractInputProblems);
  expect(problem.message).toMatch(/vms\.csv .*quotes.*Memory of a host/);
});

it("keeps only the user's own tiers among the example's", () => {
  const [header, core] = EXAMPLE_TIERS;
  const cells = [header, core.with(2, "2h"), toRow(header, "Shop", "shop-*", "1h", "", "", "Core")];
  expect(omitExampleTiers(cells)).toEqual([header, toRow(header, "Shop", "shop-*", "1h")]);
});

it.each(["Gold Silver Bronze", "T1 T2 T10", "Critical ERP Non-critical Archive"])(
  "suggests the tiers %s in that order",
  (names) => expect(sortTierNames(names.split(" ").reverse()).join(" ")).toBe(names),
);

it("corrects a mistyped design without naming a command", () => {
  const { problems } = catchInputProblems(() =>
    judgeService(fillView("service", { rto: "4h", today: "active-pasive/2" })),
  );
  expect(describeProblem(problems[0], [])).toMatch(/^unknown architecture "active-pasive"; try "active-passive"/);
});
