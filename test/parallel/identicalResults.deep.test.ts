// @module-tag deep

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parseScenarioWithDesign } from "../../src/api/argumentValidation.js";
import { compare, drill, plan, simulate, stack } from "../../src/index.js";
import { PLATFORM_REGISTRY } from "../../src/platforms/registry.js";
import { simulateChaosExperiment } from "../../src/study/drill/simulateExperiment.js";
import { sampleCases } from "../sampling.js";
import { expectSameWhenIsolated } from "./isolatedPool.js";

const file = (name: string) => readFileSync(`scenarios/${name}.yaml`, "utf8");
const SHORT = { precision: 0.001, maxEvents: 90_000, mttfEvents: 60_000 };

describe("results are byte-identical when tasks run remotely, for", () => {
  it("a rare-event run", async () => {
    const run = () => simulate({ architecture: "active-passive" }, {}, { method: "accelerated", replications: 170 });
    expect(await expectSameWhenIsolated(run)).toContain("accelerated replications");
  });

  it("a pair whose first outage comes after the horizon", async () => {
    const instant = { detection: "immediate", failover: "immediate", coverage: "100%", environment: "none" };
    const pair = { ...instant, architecture: "active-passive", mtbf: "1y", mttr: "10d", horizon: "1y" };
    const run = () => simulate(pair, {}, { ...SHORT, method: "crude", replications: 200 });
    expect(await expectSameWhenIsolated(run)).toContain("first outages");
  });

  it("a comparison", async () => {
    const designs = ["single", "active-passive"].map((architecture) => ({ architecture }));
    expect(await expectSameWhenIsolated(() => compare(designs, {}, SHORT))).toContain("contender");
  });

  it.each(sampleCases(2, ["auto", "crude"] as const))("a stack, %s", async (method) => {
    expect(
      await expectSameWhenIsolated(() => stack(file("stack/web-and-database-tiers"), {}, { ...SHORT, method })),
    ).toContain("service");
  });

  const PLANS = [
    [{ downtimeCost: "$500/min" }, ["single", "active-passive"], ["episodes", "flip", "levers", "replications"]],
    [{ objectives: { rto: "60s" } }, ["active-passive"], ["recoveries", "fine recoveries"]],
    [{ objectives: { rto: { region: "2h" } } }, ["active-passive", "warm-standby"], ["years"]],
  ] as const;

  it.each(sampleCases(3, PLANS))("a plan for %j", async (targets, architectures, tasks) => {
    const needs = { ...targets, constraints: { architectures, maxNodes: 2 } };
    const taskNames = await expectSameWhenIsolated(() => plan({ environment: "none", needs }));
    expect([...taskNames]).toEqual(expect.arrayContaining([...tasks]));
  });

  it("a plan with exponential times", async () => {
    const node = { failures: { machine: { mtbf: "1y", mttr: { exponential: "1h" }, crew: false } } };
    const needs = { constraints: { architectures: ["single"] } };
    const request = { environment: "none", detection: "immediate", failover: "immediate", node, needs };
    expect(await expectSameWhenIsolated(() => plan(request))).toContain("chain");
  });

  it.each(sampleCases(16, Object.entries(PLATFORM_REGISTRY)))("drills of %s", async (platform, { faults }) => {
    for (const fault of faults)
      expect(await expectSameWhenIsolated(() => drill({ drill: { platform, fault, trials: 45 } }))).toContain("trials");
  });

  it("an experiment", async () => {
    const { scenario, design } = parseScenarioWithDesign(file("drills/node-shutdown"), { "experiment.trials": "50" });
    expect(
      await expectSameWhenIsolated(() => simulateChaosExperiment(scenario, design, scenario.experiment!)),
    ).toContain("playings");
  });
});
