// @module-tag deep
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { planStack, stack } from "../../../src/index.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";
import { checkExpectedMetricValues } from "../../../src/study/verify/checkExpectations.js";
import { sampleCases } from "../../sampling.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

const folder = new URL("../../../scenarios/decisions/", import.meta.url);
const readText = (name: string) => readFileSync(new URL(name, folder), "utf8");
const stackPlans = readdirSync(folder).filter((name) =>
  ["needs", "stack"].every((key) => key in parse(readText(name))),
);

describe("a shipped plan for a stack is as expected, and a simulation of its scenario confirms the downtime", () => {
  it.each(sampleCases(20, stackPlans))("%s", (name) => {
    const parsed = parseScenario(readText(name), name, shippedCatalog);
    const plan = planStack(readText(name));
    const checks = "scenario" in parsed ? checkExpectedMetricValues(parsed.scenario.expect, plan, null) : [];
    expect(checks.length).toBeGreaterThan(0);
    expect(checks.filter(({ verdict }) => verdict !== "pass")).toEqual([]);

    const { scenario, downtimePerYear } = plan.recommendation!;
    const { low, high } = stack(scenario, {}, { method: "crude", level: 0.999, maxEvents: 300_000 }).downtimePerYear;
    expect(downtimePerYear).toBeGreaterThanOrEqual(low);
    expect(downtimePerYear).toBeLessThanOrEqual(high);
  });
});
