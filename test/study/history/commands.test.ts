// @module-tag deep
import { expect, it } from "vitest";
import { fit as fitted } from "../../../src/index.js";
import { INCIDENT_CAUSE_PATTERNS } from "../../../src/study/history/incidentCausePatterns.js";
import { runHasim } from "../../cli/runCli.js";
import { readExampleFile } from "../../review/importHelpers.js";

const OUTAGES = readExampleFile("outages.csv");
const node = (repair: string) =>
  `node: {failures: {any: {mtbf: 50d, mttr: {exponential: ${repair}}, detection: immediate}}}`;
const server = (repair = "5min") => `architecture: single\nfailover: immediate\n${node(repair)}\n`;
const run = (text: string, scenario = server(), history = OUTAGES) =>
  runHasim(text.split(" "), { "s.yaml": scenario, "h.csv": history });
const compareHistory = async (scenario: string, history?: string) =>
  JSON.parse((await run("solve s.yaml --history h.csv --json", scenario, history)).stdout).history;
const listLeftOut = ({ leftOut }: { leftOut: { cause: string }[] }) => leftOut.map(({ cause }) => cause);

it("fit prints the library's result and draws its chart", async () => {
  const { stdout, files } = await run("fit h.csv --json --chart m.vl.json");
  expect(JSON.parse(stdout)).toEqual(fitted({ "h.csv": OUTAGES }));
  expect(files).toContain("m.vl.json");
  expect((await run("fit h.csv")).stdout).toContain(fitted(OUTAGES).scenario);
});

it("reports the causes that the model lacks, and whether chance explains the rest", async () => {
  const { code, stdout } = await run("solve s.yaml --history h.csv");
  expect(code).toBe(0);
  expect(stdout.replace(/\s+/g, " ")).toMatch(
    /does not agree.*more downtime than it predicts.*Model 3[67]m.*Deploys 3h 10m 3 of 10.*Without them.*agrees with the model/,
  );
});

it.each([
  ["within chance", server("40min"), "The model agrees with your outage history"],
  ["better", server("2d").replace("50d", "10d"), "you had less downtime than it predicts"],
])("says so if the history is %s", async (verdict, scenario, sentence) => {
  expect((await compareHistory(scenario)).had.verdict).toBe(verdict);
  expect((await run("solve s.yaml --history h.csv", scenario)).stdout.replace(/\s+/g, " ")).toContain(sentence);
});

it("lists every cause as missing from a bare cluster, but none that the model has", async () => {
  const text = [
    "cert",
    "deploy",
    "config",
    "DNS",
    "human error",
    "power",
    "network",
    "overload",
    "dependency",
    "in maintenance",
  ];
  const history = `date,minutes,cause\n${text.map((word, i) => `2024-${String(i + 1).padStart(2, "0")}-01,5,${word}`).join("\n")}`;
  expect(listLeftOut(await compareHistory(`architecture: active-passive\n${node("1h")}`, history))).toEqual(
    INCIDENT_CAUSE_PATTERNS.map(({ name }) => name),
  );
  expect(listLeftOut(await compareHistory(`${server()}disruptions: [{kind: release}]`))).toEqual(["certificates"]);
  expect(listLeftOut(await compareHistory(`stack: {services: {a: {architecture: single, ${node("1h")}}}}`))).toEqual([
    "deploys",
    "certificates",
  ]);
});

it("counts planned work if the model has some", async () => {
  expect(
    (
      await compareHistory(
        `${server()}maintenance: [{kind: patching, every: {exponential: 30d}, takes: {exponential: 10min}}]`,
      )
    ).had.outages,
  ).toBe(11);
});

it.each([
  ["run h.csv", 'try "hasim fit h.csv"'],
  ["check h.csv", 'try "hasim fit h.csv"'],
  ["import h.csv", 'try "hasim fit h.csv"'],
  ["run s.yaml --history h.csv --csv h.csv", "is an input file, and --csv would overwrite it"],
  ["run s.yaml --since 2024-01-01", "add --history"],
  ["fit s.yaml", "cannot be read as an outage history"],
  ["fit h.csv --since yesterday", '--since: "yesterday" is not a date'],
  ["fit h.csv --since 2025-01-01", "from 2024-01-09 to 2024-12-11"],
  ["fit h.csv --service web", 'has no service "web"'],
])("rejects %s", async (text, why) => {
  const { code, stdout, stderr } = await run(text);
  expect(stdout + stderr).toContain(why);
  expect(code).toBe(2);
});
