// @module-tag deep

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { RunResult } from "../../src/results/runResult.js";
import { evaluateScenarioText } from "../scenario/evaluateScenario.js";
import { includeVariedDefaults, runHasim } from "./runCli.js";

const AGING = "architecture: single\nnodes: 1\nnode: {failures: {hardware: {mtbf: {weibull: {mean: 1y, shape: 2}}}}}";
const FILES = {
  "aging.yaml": AGING,
  "plain.yaml": "architecture: single\nnodes: 1",
  "stack.yaml": "stack:\n  services: {db: {availability: 99.9%}}",
};

async function run(command: string) {
  const { stdout, stderr, code } = await runHasim([...command.split(" "), "--method", "episodes", "--json"], FILES);
  expect(code, stderr).toBe(0);
  return { result: JSON.parse(stdout), stdout, stderr };
}

const hasFallenBack = ({ warnings }: RunResult) => warnings.some(({ code }) => code === "episodes-not-used");

describe("--method episodes", () => {
  describe("with other plausible defaults", () => {
    includeVariedDefaults();

    it("samples nothing, and warns of the flags of other methods", async () => {
      const { result } = await run("run plain.yaml");
      const other = await run("run plain.yaml --seed 2 --runs 9 --max-states 9");
      expect(result).toMatchObject({
        solver: "episodes",
        replications: 0,
        choice: { asked: "episodes" },
      });
      expect(other.result.downtimePerYear).toEqual(result.downtimePerYear);
      expect(other.result.defaultsThatMatter).toEqual(result.defaultsThatMatter);
      expect(other.stderr).toContain("--runs has no effect");
      expect(other.stderr).toContain("--max-states has no effect");
    });
  });

  it("falls back only for the designs of a comparison that it refuses", async () => {
    const results: RunResult[] = (await run("compare plain.yaml aging.yaml")).result.results;
    expect(results.map(({ solver }) => solver)).toEqual(["episodes", "monte-carlo"]);
    expect(results.map(hasFallenBack)).toEqual([false, true]);
  });

  it("falls back for a stack", async () => {
    expect(hasFallenBack((await run("run stack.yaml")).result)).toBe(true);
  });
});

describe("--method auto", () => {
  const pair = readFileSync("test/solvers/episodes/pair-in-two-sites.yaml", "utf8");

  it("prefers episodes to a long rare-event simulation, keeps its other metrics, and can be replayed", () => {
    const result = evaluateScenarioText(pair);
    expect(result.solver).toBe("episodes");
    const listUnknown = (of: RunResult) => Object.entries(of).flatMap(([key, value]) => (value === null ? [key] : []));
    const sampled = evaluateScenarioText(pair, { method: "accelerated", precision: 0.1 });
    expect(listUnknown(result)).toEqual(listUnknown({ ...sampled, effectiveSampleSize: null }));
    expect(evaluateScenarioText(pair, { replications: result.replications })).toEqual(result);
  });

  it("samples if episodes cannot reach the precision, or decide the RTO", () => {
    const strict = `${pair}objectives: {rto: 1h, compliance: 99.9%}`;
    expect(evaluateScenarioText(pair, { precision: 0.01, maxEvents: 1e5 }).solver).not.toBe("episodes");
    expect(evaluateScenarioText(strict, { maxEvents: 1e5 }).solver).not.toBe("episodes");
  });
});
