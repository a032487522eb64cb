// @module-tag deep
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { charts, draw, report } from "../../src/index.js";
import { upgradeStoredResult } from "../../src/jobs/upgradeStoredResult.js";
import { assessmentSchema } from "../../src/results/assessmentSchema.js";
import type { RunResult } from "../../src/results/runResult.js";

const RELEASED = join(import.meta.dirname, "../released");

/** Reads the results that a release stored, each with its command. */
const readResults = (release: string) =>
  readFileSync(join(RELEASED, release, "results.jsonl"), "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
const readPlan = (release: string, file: string) => [
  file,
  JSON.parse(readFileSync(join(RELEASED, release, "files", file), "utf8")),
];

describe.each(["0.1.0", "0.2.0", "0.3.0"])("the results that %s stored", (release) => {
  const stored = readResults(release);
  const plans = ["plan.json", ...(release === "0.3.0" ? ["stack-plan.json"] : [])].map((file) =>
    readPlan(release, file),
  );

  it("get an assessment with their own downtime, cost and verdicts", () => {
    const results = stored
      .map(([, result]) => upgradeStoredResult(result))
      .flatMap(
        (result) =>
          result.results ??
          result.points?.map((point: { result: RunResult }) => point.result) ??
          (result.steps ? [] : result),
      );
    expect(results.length).toBeGreaterThanOrEqual(5);
    for (const { assessment, perService, downtimePerYear, cost, objectives, forecast } of results as RunResult[]) {
      expect(assessmentSchema.safeParse(assessment).error).toBeUndefined();
      const { scope, downtimePerYear: down, annualCost, targets } = assessment;
      expect(scope).toBe(forecast?.isModeled ? "production" : "cluster");
      expect(down[scope]).toBe((perService?.downtimePerYear ?? downtimePerYear).mean);
      expect(down.cluster).toBeLessThanOrEqual(down.infrastructure);
      expect(down.infrastructure).toBeLessThanOrEqual(down.production);
      expect(down.production / (forecast?.perService.downtimePerYear.mean ?? down.cluster)).toBeCloseTo(1, 2);
      expect(annualCost).toBeCloseTo(cost.total?.mean ?? cost.infrastructure, 6);
      expect(targets.map(({ verdict }) => verdict)).toEqual(objectives.map(({ verdict }) => verdict));
      for (const { name } of forecast?.atRisk ?? [])
        expect(targets.find((target) => target.name === name)!.verdicts).toMatchObject({
          cluster: "met",
          production: "missed",
        });
    }
  });

  it.each([...stored, ...plans])("open as a report and as charts: %s", async (_, result) => {
    const [main] = Object.values(charts(result));
    for (const page of [await report(result), (await draw(main)).svg]) {
      expect(page).toContain("<svg");
      expect(page).not.toMatch(/\b(undefined|NaN)\b/);
    }
  });
});
