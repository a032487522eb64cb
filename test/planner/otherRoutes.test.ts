// @module-tag deep

import { describe, expect, it } from "vitest";
import { capacity, plan, planStack, simulate, stack } from "../../src/index.js";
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
  it("buys practices in the production scope", () => {
    const needs = { downtimeCost: "$200/min", constraints: { ...UP_TO_A_PAIR, maxNodes: 1 } };
    expect(plan({ scope: "production", needs }).recommendation!.candidate.practices).toContain("canary");
  });

  it("counts the partitions that run does if fencing is waived", { tags: "release" }, () => {
    const { assessment, recommendation } = plan({
      needs: {
        objectives: { availability: "99.99%" },
        safeguards: { waive: ["fencing"] },
        survive: "none",
        constraints: UP_TO_A_PAIR,
      },
    });
    const run = simulate(recommendation!.scenario, {}, QUICK).assessment;
    const [planned, simulated] = [assessment!, run].map(
      ({ causes }) => causes.find(({ cause }) => cause === "partition")!.downtimePerYear,
    );
    expect(planned).toBeGreaterThan(600);
    expect(Math.abs(planned / simulated - 1)).toBeLessThan(0.25);
    expect(Math.abs(assessment!.downtimePerYear.infrastructure / run.downtimePerYear.infrastructure - 1)).toBeLessThan(
      0.15,
    );
  });

  it("agrees with run that today's bare server misses an RTO, and says what it adds to it", () => {
    const objectives = { rto: "48h" };
    const today = { architecture: "single", repairContract: "four-hour" };
    const describePlan = (more) =>
      unwrap(formatPlanDetails(plan({ needs: { objectives, today, constraints: UP_TO_A_PAIR, ...more } }), STYLE));
    const [text, bare] = [{}, { safeguards: { required: false } }].map(describePlan);
    expect(simulate({ ...today, objectives }, {}, QUICK).assessment.targets[0].verdict).toBe("missed");
    expect(bare).toContain("no replica or backup to recover from");
    expect(text).toMatch(/As stated, the current setup does not meet .* no replica or backup to recover from/);
    expect(text).toContain("Add RAID storage, a daily backup and an off-site backup copy.");
  });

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

  it("says that its RTO counts the environment in production, and meets it without", () => {
    const constraints = { ...UP_TO_A_PAIR, newPractices: false };
    const request = { ...ONE_SERVER, environment: "datacenter", objectives: { rto: "60s" }, needs: { constraints } };
    expect(unwrap(formatStackPlanAnswer(planStack(request), STYLE))).toMatch(/^No set .* use --covers cluster\./);
    expect(planStack(request, { "objectives.covers": "cluster" }).recommendation).not.toBeNull();
  });

  it("says why a server without a copy of its data misses an RPO", () => {
    const planned = planStack({ ...ONE_SERVER, needs: { objectives: { rpo: "0s" }, constraints: { keep: "all" } } });
    const { met, unmet } = planned.today.targets[0];
    expect(met).toBe(false);
    expect(formatStackPlanDetails(planned, { color: false, width: 200 })).toContain(unmet!.got);
    expect(formatStackPlanAnswer(planned, STYLE)).not.toContain("100%");
  });
});

describe("capacity", () => {
  it("buys the nodes that survive the loss of a zone", { tags: "release" }, () => {
    // Three zones are lost for 0.3 × 3.8 h = 68 minutes a year, and 99.99% allows 53. Two zones of five carry the load at 80%.
    const needs = {
      services: [{ demand: "4000/s", capacityPerNode: "500/s" }],
      objectives: { availability: "99.99%" },
    };
    const { steps, assessment } = capacity({ needs }, {}, { zones: 3 });
    expect([steps[0].nodes, assessment.scope, assessment.targets[0].verdict]).toEqual([15, "infrastructure", "met"]);
  });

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
