import { describe, expect, it } from "vitest";
import { HOUR, YEAR } from "../../../src/input/units/timeConstants.js";
import { formatServiceStackDetails } from "../../../src/report/serviceStackOutput.js";
import { meetsTargets } from "../../../src/results/assessmentSchema.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { createStackEstimator } from "../../../src/study/stack/estimateStack.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { parseStackQuery } from "./parseStack.js";

const run = (text: string) =>
  evaluateStack(parseStackQuery(text), { ...DEFAULT_RUN_OPTIONS, level: 0.999, mttfEvents: 1, maxEvents: 200_000 });

describe("a portfolio of applications", () => {
  const result = run(`
environment: none
stack:
  services:
    sso: {availability: 99.9%, outage: {exponential: 1h}}
    erp: {dependsOn: [sso], objectives: {availability: 99.8%, rto: 1h}, downtimeCost: $900/h}
    wiki: {availability: 99%, count: 20, dependsOn: [sso], objectives: {availability: 98%}, downtimeCost: $10/h, price: $50/y}
`);
  const hours = YEAR / HOUR;

  it("is judged by the targets of each application", () => {
    expect(result.objectives.map(({ service, name, verdict }) => [service, name, verdict])).toEqual([
      ["erp", "availability", "met"],
      ["erp", "rto", "missed"],
      ["wiki", "availability", "met"],
    ]);
    expect(meetsTargets(result.assessment)).toBe(false);
    expect(result.services.erp!.rto!.kept.mean).toBeCloseTo(1 - Math.exp(-1), 9);
  });

  it("lists copies once, with the downtime of one and the costs of all", () => {
    const { count, availability, cost } = result.services.wiki!;
    const wiki = 20 * 10 * hours * (1 - 0.99 * 0.999);
    expect([count, result.seen]).toEqual([20, ["erp", "wiki"]]);
    expect(availability.mean).toBeCloseTo(0.99 * 0.999, 12);
    expect(cost!.infrastructure).toBeCloseTo(1000, 6);
    expect(cost!.outage!.mean).toBeCloseTo(wiki, 6);
    expect(result.cost.outage!.mean).toBeCloseTo(wiki + 900 * hours * 0.001, 6);
  });

  it("is not described by the time that all of it is up", () => {
    const text = formatServiceStackDetails(result, { color: false, width: 80 }).replace(/\s+/g, " ");
    expect(text).toContain("erp misses its RTO target; wiki meets its own.");
    expect(text).toContain("wiki ×20");
    expect(text).not.toMatch(/end-to-end/i);
  });
});

it("does not change the stack's downtime by setting a target for a service that another recovers from", () => {
  const solve = (target: string) =>
    evaluateStack(
      parseStackQuery(
        `environment: cloud\nstack: {services: {app: {dependsOn: [db], recoveryTime: 1h}, db: {availability: 99.9%${target}}}}`,
      ),
      { ...DEFAULT_RUN_OPTIONS, method: "exact" },
    );
  const targeted = solve(", objectives: {availability: 99%}");
  expect(targeted.unavailability).toEqual(solve("").unavailability);
  expect(targeted.warnings.map(({ code }) => code)).toContain("target-without-environment");
});

it("prices the long outages of a service at their higher rate", () => {
  const { services } = run(`
environment: none
stack:
  services:
    a: {availability: 99%, outage: {exponential: 1h}, downtimeCost: {flat: $1/h, after: {1h: $11/h}}}
    b: {availability: 90%}
`);
  const expected = ((0.01 * YEAR) / HOUR) * (1 + 10 * Math.exp(-1));
  expect(services.a!.cost!.outage!.low).toBeLessThan(expected);
  expect(services.a!.cost!.outage!.high).toBeGreaterThan(expected);
});

it.each([
  ["30min", "missed"],
  ["2d", "met"],
])("judges an RPO of %s by the service's own daily backup", { tags: "deep" }, (rpo, verdict) => {
  const text = `environment: none\nstack: {services: {db: {architecture: single, backup: {every: 24h}, objectives: {rpo: ${rpo}}}}}`;
  expect(run(text).objectives).toMatchObject([{ service: "db", name: "rpo", verdict }]);
  const query = parseStackQuery(text);
  const [check] = createStackEstimator()(query).getService(0).judge(query.stack.members[0]!.objectives!).targets;
  expect(check!.result >= check!.required).toBe(verdict === "met");
});
