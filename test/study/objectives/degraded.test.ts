// @module-tag deep
import { describe, expect, test } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { compareDesigns } from "../../../src/study/compare/compareDesigns.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { cachedPlan } from "../../planner/planHelpers.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/** Each node is down for 1 h after 99 h, independently of the others. */
const NODES =
  "node: {failures: {hardware: {mtbf: 99h, mttr: {exponential: 1h}, detection: immediate}}}\ncrews: unlimited\n" +
  "failover: immediate\ncoverage: 100%\nstate: stateless\n";
/** Two nodes carry the demand, and one is enough to be up. */
const LOAD = "demand: 3000/s, capacityPerNode: 1500/s, minimum: 50%";
const DOWN = 0.01;

/** The fraction of time in which exactly one of `nodes` is up: n·a·(1 − a)ⁿ⁻¹. */
const oneUp = (nodes: number): number => nodes * (1 - DOWN) * DOWN ** (nodes - 1);

const design = (nodes: number, degraded: string) => {
  const text = `${NODES}architecture: active-active\nnodes: ${nodes}\nservice: {${LOAD}}\nobjectives: {degraded: ${degraded}}`;
  const resolved = buildDesignFromScenario(parseValidScenario(text));
  if ("validationErrors" in resolved) throw new Error("does not fit");
  return resolved;
};
const solved = (nodes: number, degraded: string) => {
  const { scenario, design: model } = design(nodes, degraded);
  return evaluateDesign(scenario, model, { ...DEFAULT_RUN_OPTIONS, method: "exact" });
};

/** Formats a fraction of time as hours per month. */
const hours = (share: number): string => `${(share * YEAR) / 12 / 3600}h/month`;

describe("the degraded-time objective", () => {
  test("the metric matches the closed form, and the verdict changes there", () => {
    expect(solved(3, "1h/month").degraded.mean).toBeCloseTo(oneUp(3), 12);
    const verdict = (max: number) => solved(3, hours(max)).objectives.map(({ name, verdict }) => [name, verdict]);
    expect(verdict(1.001 * oneUp(3))).toEqual([["degraded", "met"]]);
    expect(verdict(0.999 * oneUp(3))).toEqual([["degraded", "missed"]]);
  });

  test("a simulation is inconclusive if its confidence interval contains the limit", () => {
    const { scenario, design: model } = design(3, hours(oneUp(3)));
    const few = evaluateDesign(scenario, model, { ...DEFAULT_RUN_OPTIONS, method: "crude", replications: 5 });
    expect(few.degraded.low).toBeLessThan(oneUp(3));
    expect(few.objectives).toMatchObject([{ name: "degraded", verdict: "inconclusive" }]);
  });

  test("a comparison judges each design", () => {
    const queries = [2, 3].map((nodes) => design(nodes, hours(2 * oneUp(3))));
    const { results } = compareDesigns(queries, { ...DEFAULT_RUN_OPTIONS, replications: 50 });
    expect(results.map(({ objectives }) => objectives[0]?.verdict)).toEqual(["missed", "met"]);
  });
});

describe("a plan", () => {
  const needs = (degraded: string) =>
    `${NODES}needs: {services: [{kind: stateless, ${LOAD}, maxUtilization: 100%}], objectives: {degraded: ${degraded}}, constraints: {architectures: [active-active], maxNodes: 3}}`;

  test("recommends as many nodes as the limit requires", () => {
    const nodesFor = (max: number) => cachedPlan(needs(hours(max))).recommendation?.candidate.nodes;
    expect(nodesFor(1.001 * oneUp(2))).toBe(2);
    expect(nodesFor(0.999 * oneUp(2))).toBe(3);
  });

  test("says how much degraded time to allow if nothing meets the limit", () => {
    const { obstacle, candidates } = cachedPlan(needs(hours(0.5 * oneUp(3))));
    const [nearest] = obstacle?.relaxations ?? [];
    expect(nearest).toMatchObject({ objective: "degraded", to: expect.stringContaining("active-active/3") });
    // A suggested limit has a margin of 1%.
    expect(nearest?.value).toBeCloseTo(1.01 * oneUp(3), 12);
    expect(candidates.every(({ why }) => why[0]?.startsWith("it runs degraded for"))).toBe(true);
  });
});
