// @module-tag deep

import { readFileSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseScenarioWithDesign } from "../../src/api/argumentValidation.js";
import { check, compare, drill, plan, simulate, stack } from "../../src/index.js";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import { PLATFORM_REGISTRY } from "../../src/platforms/registry.js";
import { runRareEventPilot } from "../../src/solvers/rareEvent/pilotRun.js";
import { simulateChaosExperiment } from "../../src/study/drill/simulateExperiment.js";
import { sampleCases } from "../sampling.js";
import { ANY_DISTRIBUTIONS, randomCluster } from "../solvers/randomClusters.js";
import { expectSameWhenIsolated } from "./isolatedPool.js";

const file = (name: string) => readFileSync(`scenarios/${name}.yaml`, "utf8");
const SHORT = { precision: 0.001, maxEvents: 90_000, mttfEvents: 60_000 };

describe("results are byte-identical when tasks run remotely, for", () => {
  const clusters = fc
    .sample(randomCluster(ANY_DISTRIBUTIONS, 3, ["patroni", "kubernetes"]), { seed: 30, numRuns: 60 })
    .filter((text) => check(text).length === 0)
    // If the system is rarely healthy, even the shortest rare-event run takes minutes.
    .filter(
      (text) =>
        runRareEventPilot(parseScenarioWithDesign(text, {}).design.model, deriveRngKeyFromSeed("1"), 500)
          .eventsPerExcursion < 10,
    );

  it.each([
    ["crude", ["replications", "first outages"], SHORT],
    ["accelerated", ["accelerated replications"], { ...SHORT, replications: 170 }],
  ] as const)("random clusters, %s", { tags: "release" }, async (method, tasks, options) => {
    const taskNames: string[] = [];
    for (const text of clusters.slice(0, 3))
      taskNames.push(...(await expectSameWhenIsolated(() => simulate(text, {}, { ...options, method }))));
    expect(taskNames).toEqual(expect.arrayContaining([...tasks]));
  });

  it("a run with downtime costs that reaches its precision in the middle of a block", async () => {
    const run = () => simulate(file("bench/problem-b"), { downtimeCost: "$50/min" }, { method: "crude" });
    expect(await expectSameWhenIsolated(run)).toContain("replications");
  });

  it("a comparison", async () => {
    const designs = ["single", "backup-and-restore", "n+1"].map((architecture) => ({ architecture }));
    expect(await expectSameWhenIsolated(() => compare(designs, {}, SHORT))).toContain("contender");
  });

  it.each(sampleCases(2, ["auto", "crude"] as const))("a stack, %s", async (method) => {
    expect(
      await expectSameWhenIsolated(() => stack(file("stack/web-and-database-tiers"), {}, { ...SHORT, method })),
    ).toContain("service");
  });

  it("a stack whose services share sites", { tags: "release" }, async () => {
    const run = () => stack(file("stack/shop-in-three-zones"), {}, { ...SHORT, maxEvents: 150_000 });
    expect(await expectSameWhenIsolated(run)).toContain("strikes");
  });

  it("a plan", async () => {
    const needs = {
      downtimeCost: "$500/min",
      constraints: { architectures: ["single", "active-passive"], maxNodes: 2 },
    };
    const taskNames = await expectSameWhenIsolated(() => plan({ environment: "none", needs }));
    expect([...taskNames]).toEqual(expect.arrayContaining(["episodes", "flip", "levers", "replications"]));
  });

  it("a plan with an RTO", { tags: "release" }, async () => {
    const needs = { objectives: { rto: "60s" }, constraints: { architectures: ["active-passive"], maxNodes: 2 } };
    const taskNames = await expectSameWhenIsolated(() => plan({ environment: "none", needs }));
    expect([...taskNames]).toEqual(expect.arrayContaining(["recoveries", "fine recoveries"]));
  });

  it("a plan with exponential times", async () => {
    const node = { failures: { machine: { mtbf: "1y", mttr: { exponential: "1h" }, crew: false } } };
    const needs = { constraints: { architectures: ["single"] } };
    const request = { environment: "none", detection: "immediate", failover: "immediate", node, needs };
    expect(await expectSameWhenIsolated(() => plan(request))).toContain("chain");
  });

  it("a plan with an environment and practices", { tags: "release" }, async () => {
    const needs = {
      downtimeCost: "$100/min",
      constraints: { architectures: ["single"], repairContracts: ["four-hour"] },
    };
    expect(await expectSameWhenIsolated(() => plan({ state: "stateless", needs }))).toContain("flip");
  });

  it("a plan whose candidates are simulated and then re-examined", { tags: "release" }, async () => {
    const needs = {
      objectives: { rto: { region: "2h" } },
      constraints: { architectures: ["active-passive", "warm-standby"], maxNodes: 2 },
    };
    expect(await expectSameWhenIsolated(() => plan({ environment: "none", needs }))).toContain("years");
  });

  it.each(Object.entries(PLATFORM_REGISTRY))("drills of %s", { tags: "release" }, async (platform, { faults }) => {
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
