// @module-tag deep

import { describe, expect, test } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { cachedPlan } from "../planHelpers.js";

const NEEDS = `needs:
  services: [{kind: stateful}]
  objectives: {rto: 48h, compliance: 95%}
  horizon: 3y
  data: {size: 1TB, restoreRate: 100MB/s}
  backup: {every: 12h, takes: 1h}
  constraints: {architectures: [backup-and-restore], repairContracts: [four-hour]}`;

describe("the listed defaults", () => {
  test("exclude what the needs specify", () => {
    const listed = cachedPlan(NEEDS).assumptions.map(({ what }) => what);
    for (const specified of [
      "horizon",
      "state",
      "objectives.compliance",
      "backup.every",
      "backup.takes",
      "backup.restore",
    ])
      expect(listed).not.toContain(specified);
    expect(listed).toContain("backup.declare");
  });

  test("exclude what a flag specifies: --years", () => {
    const by = (years: string | undefined) =>
      cachedPlan(
        "needs: {constraints: {architectures: [single], repairContracts: [four-hour]}}",
        years ? { horizon: years } : {},
      );
    expect(by(undefined).assumptions.map(({ what }) => what)).toContain("horizon");
    expect(by("3y").assumptions.map(({ what }) => what)).not.toContain("horizon");
  });
});

describe("if no design fits", () => {
  test("the obstacle names the constraint to drop", () => {
    const { obstacle } = cachedPlan("needs: {constraints: {architectures: [n+1]}}");
    expect(obstacle?.text).toMatch(/^No architecture fits\. The closest is n\+1: .* only one service\.$/);
    expect(obstacle?.relaxations[0]?.text).toMatch(/^Allow another architecture, and choose /);
    expect(obstacle?.relaxations[0]?.objective).toBe("constraints.architectures");
  });
});

test("plans with the canonical names of an architecture, a platform and a price list", () => {
  const overrides = { architecture: "raft", "platform.name": "zk", prices: "aws" };
  expect(
    parsePlanRequest({ text: "needs: {}", fileName: "s.yaml", catalog: loadPresetCatalog(), overrides }),
  ).toMatchObject({
    document: { architecture: "quorum", platform: { name: "zookeeper" }, prices: "cloud" },
  });
});

test("sizes a growing load for the scenario's horizon, or else for an assumed one", () => {
  const parse = (rest: string) => {
    const text = `needs: {services: [{demand: 1000/s, capacityPerNode: 1000/s, growth: 100%}]}\n${rest}`;
    const context = parsePlanRequest({ text, fileName: "s.yaml", catalog: loadPresetCatalog() });
    return "problems" in context
      ? context
      : [context.nodesPerService, context.assumed.map(({ warning }) => warning.code)];
  };
  expect(parse("horizon: 2.5y")).toEqual([Math.ceil(2 ** 2.5), []]);
  expect(parse("")).toEqual([2 ** 5, ["assumed-input"]]);
});
