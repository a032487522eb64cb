// @module-tag deep

import { describe, expect, test } from "vitest";
import { describeBreakEvenInFull } from "../../../src/report/plan/decision.js";
import type { BreakEvenPoint } from "../../../src/results/planResultSchema.js";
import { sampleCases } from "../../sampling.js";
import { cachedPlan, chooseCandidate, type PlanChoice } from "../planHelpers.js";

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

describe.each(sampleCases(3, Object.entries(requests)))("%s", (_, text) => {
  const plan = cachedPlan(text);
  const points = plan.recommendation?.wouldChangeIf ?? [];

  test.each(points)(
    "$input $direction $value: replanning on both sides gives the reported recommendations",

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

test.each([
  ["100000h", true],
  ["100000000h", false],
])(
  "reports no break-even point at which an hour costs more than a thousand years of servers: MTBF %s",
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
