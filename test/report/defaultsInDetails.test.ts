// @module-tag deep
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { escapeXml } from "../../src/report/format/escapeXml.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";

const MAIN_JOB = ["run", "--arch", "n+1", "--nodes", "6"];

test("--details lists each default on one line, and the JSON and the report have its source", async () => {
  const folder = createTempFolder();
  const { stdout } = await runHasim([...MAIN_JOB, "--details", "--report", "report.html"], {}, folder);
  const result = JSON.parse((await runHasim([...MAIN_JOB, "--json"])).stdout);
  const defaults = [...result.assumptions, ...result.forecast.assumptions];
  const lines = stdout
    .split("\n\n")
    .filter((section) => section.startsWith("Defaults used"))
    .flatMap((section) => section.split("\n").slice(1));
  expect(defaults.length).toBeGreaterThan(40);
  expect(lines).toHaveLength(defaults.length);

  const report = readFileSync(join(folder, "report.html"), "utf8");
  for (const [i, { value, source }] of defaults.entries()) {
    expect(lines[i]).toContain(`: ${value} (`);
    expect(stdout.replace(/\s+/g, " ")).not.toContain(source);
    expect(report).toContain(escapeXml(source));
  }
  expect(stdout).toContain("Sources of the defaults: hasim models, --json or --report");
});
