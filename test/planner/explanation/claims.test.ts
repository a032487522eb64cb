// @module-tag deep
import { describe, expect, test } from "vitest";
import { formatAchievedCompliance } from "../../../src/objectives/formatRtoRpoCompliance.js";
import { formatPlanDetails } from "../../../src/report/plan/planDetailsText.js";
import { cachedPlan } from "../planHelpers.js";

const MINUTE =
  "needs: {downtimeCost: $200/min, constraints: {repairContracts: [next-business-day, four-hour], architectures: [backup-and-restore, active-passive], maxNodes: 2, settings: false}}";
const at = (rto: string, nodes = 2, more = {}) =>
  cachedPlan(MINUTE.replace("maxNodes: 2", `maxNodes: ${nodes}`), { "objectives.rto": rto, ...more });
const formatDetails = (plan: ReturnType<typeof cachedPlan>) => formatPlanDetails(plan, { color: false, width: 100 });

describe("statements about the candidates that lost", () => {
  test("the recommended cluster with faster repair is feasible too", { tags: "deep" }, () => {
    const plan = at("60s");
    expect(plan.recommendation?.candidate.id).toBe("active-passive/2/next-business-day");
    const faster = plan.candidates.find(({ id }) => id === "active-passive/2/four-hour");
    expect(faster).toMatchObject({ verdict: "met", rto: "met" });
    expect(formatDetails(plan)).not.toContain("No other option");
  });

  test("at every RTO each loser is feasible, infeasible or inconclusive, and the reasons agree", {
    tags: "release",
  }, () => {
    const seen = new Set<string>();
    for (const [rto, nodes, more] of [
      ["55s", 2],
      ["56.2s", 2],
      ["57s", 3],
      // With frequent failures, the repair contracts differ enough for only some to be inconclusive.
      ["57.6s", 3, { mtbf: "0.5y" }],
      ["60s", 2],
      ["60s", 3],
    ] as const) {
      const { candidates, recommendation } = at(rto, nodes, more);
      const isUnclear = ({ verdict, why }) =>
        verdict === "inconclusive" && why.some((text) => text.includes("inconclusive"));
      for (const one of candidates) {
        expect(one.verdict === "inconclusive").toBe(one.rto === "inconclusive");
        // Only a close call is recommended without being sure to meet the targets.
        if (!recommendation?.closeCall) expect(isUnclear(one)).toBe(one.verdict === "inconclusive");
      }
      const unclear = candidates.filter(isUnclear).length;
      if (!recommendation) continue;
      const reasons = recommendation.reasons.join("\n");
      expect(reasons.includes("The result is inconclusive")).toBe(unclear > 0);
      if (unclear > 0) expect(reasons).not.toMatch(/No other option meets/);
      seen.add(unclear > 0 ? "unclear" : "clear");
    }
    expect([...seen].sort()).toEqual(["clear", "unclear"]);
  });

  test("if nothing is known to be feasible, the obstacle separates excluded from inconclusive candidates", {
    tags: "deep",
  }, () => {
    // The estimates lie just below the target, so none is a last resort.
    const { obstacle, candidates } = at("56.2s");
    const [rto] = obstacle?.excludes ?? [];
    expect(rto?.inconclusive).toBe(candidates.filter(({ verdict }) => verdict === "inconclusive").length);
    expect(rto?.inconclusive).toBeGreaterThan(0);
    expect(formatDetails(at("56.2s"))).toMatch(/^No option is known to meet the requirements\./);
    expect(formatDetails(at("56.2s"))).toContain(`inconclusive for ${rto?.inconclusive} `);
  });

  test("a target that the way out meets with a protected backup does not rule out every option", () => {
    const { obstacle, candidates } = cachedPlan(
      "needs: {survive: [site, ransomware], objectives: {rto: {site: 4h, ransomware: 14d}, rpo: 15min}, constraints: {maxNodes: 2}}",
    );
    const excluded = Object.fromEntries(obstacle!.excludes.map(({ objective, candidates }) => [objective, candidates]));
    expect(obstacle!.relaxations.map(({ objective, after }) => [objective, after])).toEqual([["rpo", undefined]]);
    expect(excluded.rpo).toBe(candidates.length);
    expect(excluded.rto).toBeLessThan(candidates.length);
  });
});

describe("compliance percentages", () => {
  test.each([
    [1, 0.998, 1, "in at least 99.8% of incidents"],
    [1, 0.97, 1, "in at least 97% of incidents"],
    [0.99999, 0.981, 1, "in 99.999% of incidents"],
    [0.92, 0.884, 0.95, "in 92% of incidents (99% CI 88% to 95%)"],
    [0.896, 0.894, 0.898, "in 89.6% of incidents"],
  ])("%f, from %f to %f, against a target of 90%%", (mean, low, high, text) => {
    expect(formatAchievedCompliance({ mean, low, high, level: 0.99 }, 0.9)).toBe(text);
  });

  test("a plan never says 100%, whatever compliance is required", { tags: "release" }, () => {
    const result = cachedPlan(MINUTE, { "objectives.rto": "48h", "objectives.compliance": "99.99%" });
    expect(formatDetails(result)).not.toMatch(/\b100% of incidents/);
    expect(result.candidates[0]?.why[0]).toMatch(/inconclusive.* at least 99\.9\d% of incidents .*99\.99% required/);
    expect(formatDetails(at("60s"))).not.toMatch(/\b100% of incidents/);
  });
});

test("the recommended candidate's warnings come after the headline and before the reasons", {
  tags: "deep",
}, () => {
  const plan = cachedPlan(MINUTE, { "objectives.rto": "20min", detection: "25min" });
  expect(plan.candidates[0]?.warnings.map(({ code }) => code)).toContain("detection-exceeds-rto");
  const certain = at("60s");
  expect(certain.recommendation?.warnings.map(({ code }) => code)).toContain("no-common-cause");
  const lines = formatDetails(certain).split("\n");
  const warning = lines.findIndex((line) => /^Warning: .*five nines/.test(line));
  expect(warning).toBeGreaterThan(0);
  expect(lines.indexOf("Why")).toBeGreaterThan(warning);
});

test("a cluster that needs all its servers is not called highly available", () => {
  const choice = (perNode: number) =>
    cachedPlan(`needs:
  services: [{kind: stateless, demand: 3000/s, capacityPerNode: ${perNode}/s, maxUtilization: 100%}]
  objectives: {availability: 99%}
  constraints: {architectures: [active-active], repairContracts: [four-hour], maxNodes: 3}`).recommendation?.choice;
  expect(choice(1000)).toBe("neither");
  expect(choice(3000)).toBe("ha");
});
