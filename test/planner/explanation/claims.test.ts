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
  test("if nothing is known to be feasible, the obstacle separates excluded from inconclusive candidates", () => {
    // The estimates lie just below the target, so none is a last resort.
    const { obstacle, candidates } = at("56.2s");
    const [rto] = obstacle?.excludes ?? [];
    expect(rto?.inconclusive).toBe(candidates.filter(({ verdict }) => verdict === "inconclusive").length);
    expect(rto?.inconclusive).toBeGreaterThan(0);
    expect(formatDetails(at("56.2s"))).toMatch(/^No option is known to meet the requirements\./);
    expect(formatDetails(at("56.2s"))).toContain(`inconclusive for ${rto?.inconclusive} `);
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
