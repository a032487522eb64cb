// @module-tag deep

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { planResultSchema } from "../../../src/results/planResultSchema.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";

const CONSTRAINTS = "constraints: {architectures: [backup-and-restore, active-passive]}";
const SHOP = `title: <b>R&D shop\nscope: cluster\nneeds: {objectives: {rto: 2d}, ${CONSTRAINTS}}`;
const COVERS_ALL = `needs: {objectives: {covers: all}, ${CONSTRAINTS}}`;

async function runPlan(text: string, flags: string) {
  const folder = createTempFolder();
  const outcome = await runHasim(["plan", "x.yaml", "--json", ...flags.split(" ")], { "x.yaml": text }, folder);
  return { ...outcome, read: (file: string) => readFileSync(join(folder, file), "utf8") };
}

describe("the map of hasim plan", () => {
  it.each(
    sampleCases(2, [
      ["--draw map --chart", "map.svg"],
      ["--report", "plan.html"],
    ]),
  )("is written by %s, with the title as text", async (flags, file) => {
    const { code, stdout, read } = await runPlan(SHOP, `${flags} ${file}`);
    expect(code).toBe(0);
    expect(planResultSchema.shape.map.parse(JSON.parse(stdout).map).designs.length).toBeGreaterThan(1);
    expect(read(file)).toContain("Yours is framed");
    expect(read(file)).toContain("&lt;b&gt;R&amp;D");
    expect(read(file)).not.toContain("<b>R");
  });

  it.each([
    ["a stack", "stack: {services: {db: {architecture: single}}}\nneeds: {}"],
    ["a training job", readFileSync("scenarios/decisions/training-job-four-servers.yaml", "utf8")],
    ["covers: all", COVERS_ALL],
  ])("is refused for %s", async (reason, text) => {
    expect(await runPlan(text, "--draw map --chart map.svg")).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(reason),
      files: ["x.yaml"],
    });
  });
});
