import { expect, test } from "vitest";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

const evaluatePair = (platform: string, kind: string, replication: object, architecture = "active-passive") =>
  evaluateLongRun(
    JSON.stringify({
      architecture,
      nodes: 2,
      platform,
      replication,
      sites: ["east", "west"].map((name) => ({ name, kind, nodes: 1 })),
      objectives: { availability: "95%" },
    }),
  );

test.each([
  ["rds", "region", { mode: "sync" }, undefined, false],
  ["rds", "zone", { mode: "sync" }, undefined, true],
  ["rds", "region", { mode: "async" }, "warm-standby", true],
  ["sql-server", "site", { mode: "async" }, undefined, false],
  ["windows", "site", { mode: "sync", distance: "2000km" }, undefined, false],
])("a pair on %s in two of kind %s with %j (%s) passes only if it exists", (platform, kind, copy, design, exists) => {
  const { warnings, assessment } = evaluatePair(platform, kind, copy, design);
  expect(warnings.some(({ code }) => code === "beyond-platform")).toBe(!exists);
  expect(new Set(Object.values(assessment.targets[0]!.verdicts))).toEqual(new Set([exists ? "met" : "inconclusive"]));
});
