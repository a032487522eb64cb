// @module-tag deep

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { capacity, check, planStack, ScenarioError, simulate, stack } from "../../src/index.js";
import { formatRunResultDetails } from "../../src/report/run/detailsText.js";
import { formatServiceStackDetails } from "../../src/report/serviceStackOutput.js";
import { toPublicJson } from "../../src/results/json.js";
import { runResultSchema } from "../../src/results/runResult.js";
import { stackResultSchema } from "../../src/results/serviceStackResult.js";
import { anyClusterScenario, anyStackScenario } from "./scenarioArbitraries.js";

const SHORT_RUN = { maxEvents: 1000, mttfEvents: 1000, exact: { maxStates: 300, insight: false } };
const STYLE = { color: false, width: 80 };

function findNaNs(value: unknown, path = ""): string[] {
  if (typeof value === "string") return /\b(NaN|undefined)\b|\[object /.test(value) ? [`${path}: ${value}`] : [];
  if (typeof value !== "object" || value === null) return Number.isNaN(value) ? [path] : [];
  return Object.entries(value).flatMap(([key, part]) => findNaNs(part, `${path}.${key}`));
}

/** A command may reject a valid scenario with a message, as `capacity` does for a stack without pools. */
function unlessRejected(command: () => object): object | undefined {
  try {
    return command();
  } catch (error) {
    if (error instanceof ScenarioError) return undefined;
    throw error;
  }
}

function evaluateStack(scenario: object): unknown[] {
  const result = stack(scenario, {}, SHORT_RUN);
  toPublicJson(stackResultSchema, result);
  const needs = { constraints: { keep: "all" } };
  return [
    result,
    formatServiceStackDetails(result, STYLE),
    unlessRejected(() => capacity(scenario)),
    unlessRejected(() => planStack({ ...scenario, needs })),
  ];
}

function evaluateCluster(scenario: object): unknown[] {
  const result = simulate(scenario, {}, SHORT_RUN);
  toPublicJson(runResultSchema, result);
  return [result, formatRunResultDetails(result, STYLE)];
}

describe.each([
  ["stack", anyStackScenario, evaluateStack],
  ["cluster", anyClusterScenario, evaluateCluster],
] as const)(
  "a generated %s is rejected with a message, or evaluated without an internal error or NaN",
  (_, any, evaluate) => {
    // Rejected scenarios do not count as runs, and fast-check gives up if there are too many.
    const property = fc.property(any, (scenario) => {
      fc.pre(check(scenario).length === 0);
      expect(findNaNs(evaluate(scenario))).toEqual([]);
    });
    it("in a random case", () => fc.assert(property, { numRuns: 1, maxSkipsPerRun: 20 }));
  },
);

describe("a pool in regions that name no zones, beside a managed service", () => {
  const create = (sites: object[], pool: object) => ({
    stack: {
      sites,
      pools: { k8s: pool },
      services: {
        web: { pool: "k8s", replicas: 2, dependsOn: ["db"] },
        db: { managed: "aws-rds-multi-az", in: ["east"] },
      },
    },
  });
  const region = (name: string) => ({ name, kind: "region" });
  const zoned = (name: string) => ({
    ...region(name),
    inside: [..."abc"].map((letter) => ({ name: `${name} zone ${letter}`, kind: "zone" })),
  });
  const evaluate = (scenario: object) => stack(scenario, {}, { method: "exact" }).unavailability;

  it.each([
    [["east"], 4, "east a, east b, east c"],
    [["east"], 2, "east a, east b"],
    [["east", "west"], 4, "east a, west a, east b, west b"],
  ])("in %j with %d hosts equals one in the zones %s", (regions, hosts, zones) => {
    const named = zones.split(", ").map((zone) => zone.replace(" ", " zone "));
    const spelledOut = create(regions.map(zoned), { hosts, in: named });
    // An unused zone of a region is valid only if something names the region.
    const backup = { availability: "100%", in: regions };
    const withBackup = ({ stack }: typeof spelledOut) => ({
      stack: { ...stack, services: { ...stack.services, backup } },
    });
    expect(evaluate(withBackup(create(regions.map(region), { hosts, in: regions })))).toEqual(
      evaluate(withBackup(spelledOut)),
    );
  });
});
