// @module-tag deep

import { describe, expect, it } from "vitest";
import { capacity, plan, planStack, stack } from "../../src/index.js";
import { formatPlanAnswer } from "../../src/report/answer/planAnswer.js";
import { formatStackPlanAnswer } from "../../src/report/answer/stackPlanAnswer.js";
import { formatPlanDetails } from "../../src/report/plan/planDetailsText.js";
import { formatStackPlanDetails } from "../../src/report/stackPlan/stackPlanText.js";
import { sampleCases } from "../sampling.js";

const STYLE = { color: false, width: 80 };
const QUICK = { maxEvents: 60_000, mttfEvents: 1000, exact: { insight: false } };
const ONE_SERVER = { stack: { services: { db: { architecture: "single" } } } };
const UP_TO_A_PAIR = {
  architectures: ["single", "active-passive"],
  maxNodes: 2,
  repairContracts: ["four-hour"],
  settings: false,
};
const unwrap = (text: string): string => text.replaceAll(/\s+/g, " ");

describe("the plans for one server as a cluster and as a stack", () => {
  it.each(
    sampleCases(3, [
      ["99.99%", { objectives: { availability: "99.99%" } }, 2],
      ["an RTO and a downtime cost", { objectives: { rto: "60s" }, downtimeCost: "$200/min" }, 2],
      ["an RPO", { objectives: { rpo: "0s" } }, 1],
    ]),
  )("buy the same pair and no practice for %s, in under 40 lines", (_, targets, racks) => {
    // A stack's plan searches no places of recovery unasked.
    const needs = { ...targets, survive: "none", constraints: UP_TO_A_PAIR };
    const alone = plan({ needs });
    const inStack = planStack({ ...ONE_SERVER, needs });
    expect(alone.recommendation!.candidate).toMatchObject({ nodes: 2, practices: [] });
    expect(alone.recommendation!.candidate.settings).toBe(racks === 2 ? "in 2 racks" : null);
    expect(inStack.changes.filter(({ recommended }) => recommended).map(({ name }) => name)).toEqual([
      `db: 2-node active-passive${racks === 2 ? " in 2 racks" : ""}`,
    ]);
    expect(inStack.today.meetsTargets).toBe(false);
    const first = alone.assessment!;
    const second = inStack.assessment!;
    expect([first.scope, second.scope]).toEqual(["infrastructure", "infrastructure"]);
    // Only a cluster's plan prices the storage of its safeguards: a terabyte on each node.
    expect(second.infrastructureCost + 2 * 80).toBeCloseTo(first.infrastructureCost, 6);
    expect(second.downtimePerYear.infrastructure / first.downtimePerYear.infrastructure).toBeCloseTo(1, 1);
    for (const text of [formatPlanDetails(alone, STYLE), formatStackPlanDetails(inStack, STYLE)]) {
      expect(text).toMatch(/^(Use HA|Recommendation): .*2-node active-passive/);
      expect(text).toContain("Not bought, but would help in production");
    }
    for (const text of [formatPlanAnswer(alone, STYLE), formatStackPlanAnswer(inStack, STYLE)])
      expect(text.trimEnd().split("\n").length).toBeLessThan(40);
  });
});

describe("a plan for a cluster", () => {
  it("keeps the nodes of a training job that a file describes", () => {
    const needs = { constraints: { maxNodes: 9, repairContracts: ["four-hour"], settings: false } };
    const { candidate } = plan({ architecture: "training", nodes: 8, needs }).recommendation!;
    expect(candidate.architecture).toBe("training");
    expect(candidate.nodes).toBeGreaterThanOrEqual(8);
  });
});

describe("a plan for a stack", () => {
  it("writes the price of an upgrade into its scenario", () => {
    const today = { stack: { services: { db: { architecture: "single", mtbf: "1y", mttr: "4h" } } } };
    const upgrades = [{ name: "fast repair", price: "$16k/y", change: { db: { mttr: "3min" } } }];
    const needs = { downtimeCost: "$200/min", constraints: { keep: "all" }, upgrades };
    const { scenario, infrastructure } = planStack({ ...today, needs }).recommendation!;
    const [before, after] = [today, scenario].map((input) => stack(input, {}, QUICK).assessment.infrastructureCost);
    expect([after, infrastructure]).toEqual([before + 16_000, before + 16_000]);
  });

  it("is inconclusive, as run is, if three drills are to show 95% compliance", () => {
    const scenario = {
      environment: "none",
      objectives: { rto: "60s", compliance: "95%" },
      stack: { services: { pay: { availability: "99.999%", outage: { empirical: ["20s", "30s", "40s"] } } } },
    };
    const planned = planStack(scenario);
    expect(stack(scenario, {}, QUICK).assessment.targets[0].verdict).toBe("inconclusive");
    expect(planned.recommendation).toBeNull();
    expect(planned.today.targets).toMatchObject([{ met: false, unmet: { isInconclusive: true } }]);
    expect(unwrap(formatStackPlanAnswer(planned, STYLE))).toMatch(
      /^No set of changes is known to meet the target\. The result is inconclusive .* \? .*only 3 drills/,
    );
  });
});

describe("capacity", () => {
  it("misses a pool's target for degraded time, as run does", () => {
    const scenario = {
      objectives: { degraded: "0.001%" },
      stack: {
        pools: { vm: { hosts: 4, memory: "512GB", platform: "vsphere" } },
        services: { guest: { pool: "vm", replicas: 4, memory: "32GB" } },
      },
    };
    for (const { assessment } of [capacity(scenario), stack(scenario, {}, QUICK)])
      expect(assessment.targets).toMatchObject([{ name: "degraded", verdict: "missed" }]);
  });
});
