// @module-tag deep

import { describe, expect, test } from "vitest";
import { plan } from "../../../src/index.js";
import { describeBreakEvenInFull } from "../../../src/report/plan/decision.js";
import type { BreakEvenPoint } from "../../../src/results/planResultSchema.js";
import { cachedPlan, chooseCandidate, type PlanChoice } from "../planHelpers.js";
import { findRecommendation } from "../recommendationHelpers.js";

// Requests with few candidates, since each is planned many times. Some specify their own failure rate.
const requests: Readonly<Record<string, string>> = {
  "one minute, with a downtime cost":
    "needs: {objectives: {rto: 60s}, downtimeCost: $200/min, constraints: {repairContracts: [next-business-day, four-hour], architectures: [backup-and-restore, active-passive], maxNodes: 2}}",
  "two days, with a very low downtime cost":
    "mttr: {exponential: 8h}\ncrews: 1\nnode: {failures: {hardware: {mtbf: 1y}}}\nneeds: {objectives: {rto: 48h, rpo: 26h}, downtimeCost: $20/h, constraints: {architectures: [backup-and-restore, active-passive]}}",
  "five services, two minutes":
    "coverage: 99.5%\nmttr: {exponential: 8h}\ncrews: 1\nnode: {failures: {hardware: {mtbf: 1y}}}\nneeds: {services: [{count: 5}], objectives: {rto: 2min}, constraints: {architectures: [backup-and-restore, n+1], maxNodes: 6}}",
};

/** Plans again with the input of a break-even point set to `value`. */
function replanAt(text: string, { input }: BreakEvenPoint, value: number): PlanChoice {
  const overrides: Record<string, string> =
    input === "rto" ? { "objectives.rto": `${value.toFixed(6)}s` } : { downtimeCost: `$${value.toFixed(9)}/s` };
  return chooseCandidate(text, overrides);
}

const recommendedId = (plan: PlanChoice) => plan.recommendation?.candidate.id ?? null;

describe.each(Object.entries(requests))("%s", (_, text) => {
  const plan = cachedPlan(text);
  const points = plan.recommendation?.wouldChangeIf ?? [];

  test("has break-even points, including a shorter RTO", () => {
    expect(points.map(({ input, direction }) => `${input} ${direction}`)).toContain("rto below");
  });

  test.each(points)(
    "$input $direction $value: replanning on both sides gives the reported recommendations",
    { tags: "release" },

    (flip) => {
      const { value, surelyAt, direction, to } = flip;
      if (value === null || surelyAt === null) throw new Error("a stated objective has a value");
      const [inside, beyond] = direction === "below" ? [1, 1 / 1.01] : [1 / 1.01, 1.01];
      expect(recommendedId(replanAt(text, flip, value * inside))).toBe(recommendedId(plan));
      expect(recommendedId(replanAt(text, flip, surelyAt))).toBe(to);
      // The text says so if the two are further apart than "about" allows.
      const further = direction === "below" ? value / surelyAt : surelyAt / value;
      expect(describeBreakEvenInFull(flip).includes("inconclusive")).toBe(further > 1.03);
      if (further <= 1.03) expect(recommendedId(replanAt(text, flip, value * beyond))).toBe(to);
    },
  );
});

test("prints a low price to within 1%, in the period that the request used", () => {
  const plan = cachedPlan(
    "mttr: {exponential: 48h}\ncrews: 1\nnode: {failures: {hardware: {mtbf: 10d}}}\nneeds: {downtimeCost: $2000/h, constraints: {architectures: [single, active-passive], maxNodes: 2}}",
  );
  const flip = plan.recommendation?.wouldChangeIf.find(({ input }) => input === "downtimeCost");
  const [, amount = ""] = /\$([\d,.]+) an hour/.exec(flip?.text ?? "") ?? [];
  expect((flip?.value ?? 1) * 3600).toBeLessThan(100);
  const printed = Number(amount.replace(",", "")) / 3600;
  expect(printed / (flip?.value ?? 0)).toBeGreaterThan(0.99);
  expect(printed / (flip?.value ?? 0)).toBeLessThan(1.01);
});

test("the nearest relaxation is feasible, and a slightly smaller one is not", { tags: "release" }, () => {
  const text = `${requests["one minute, with a downtime cost"]}`;
  const at = (rto: string) => chooseCandidate(text, { "objectives.rto": rto });
  const [relaxation] = cachedPlan(text, { "objectives.rto": "20s" }).obstacle?.relaxations ?? [];
  expect(relaxation?.objective).toBe("rto");
  expect(recommendedId(at(`${relaxation?.value}s`))).toBe(relaxation?.to);
  expect(recommendedId(at(`${(relaxation?.value ?? 0) / 1.03}s`))).toBeNull();
});

test.each([
  ["100000h", true],
  ["100000000h", false],
])(
  "reports no break-even point at which an hour costs more than a thousand years of servers: MTBF %s",
  { tags: "release" },
  (life, isNamed) => {
    // The second server costs $9560 a year more and saves an hour per failure: $109,000 an hour, or a thousand times as
    // much.
    const { recommendation } = cachedPlan(`state: stateless
node: {failures: {hardware: {mtbf: {exponential: ${life}}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 1h}
crews: unlimited
needs: {constraints: {architectures: [single, active-passive], maxNodes: 2}}`);
    const inputs = recommendation!.wouldChangeIf.map(({ input }) => input);
    expect(inputs.includes("downtimeCost")).toBe(isNamed);
  },
);

test("break-even points at the defaults hold among all designs and settings, not only those on the shortlist", {
  tags: "release",
}, () => {
  const chooseAt = (rto: number, cost: number) =>
    findRecommendation(`needs: {objectives: {rto: ${rto}s, rpo: 30m}, downtimeCost: $${cost}/s, sites: {max: 1}}`).id;
  const { candidate, wouldChangeIf } = plan(
    "needs: {objectives: {rto: 6h, rpo: 30m}, downtimeCost: $2/s, sites: {max: 1}}",
  ).recommendation;
  const [cost, rto] = ["downtimeCost", "rto"].map((name) =>
    wouldChangeIf.find(({ input, direction }) => input === name && direction === "above"),
  );
  expect([0.99, 1.01].map((factor) => chooseAt(21_600, factor * cost.value))).toEqual([candidate.id, cost.to]);
  expect([0.98 * rto.value, rto.surelyAt].map((seconds) => chooseAt(seconds, 2))).toEqual([candidate.id, rto.to]);
  expect(rto.to).toMatch(/^backup-and-restore/);
});
