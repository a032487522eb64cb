import { expect, it } from "vitest";
import { check, solve, stack } from "../../../src/index.js";
import { sampleCases } from "../../sampling.js";

const QUICK = { maxEvents: 20_000, mttfEvents: 1 } as const;

it.each(sampleCases(2, [3, 5]))(
  "requests sent to a dead one of %i nodes cost money until it is detected",
  { tags: "deep" },
  (nodes) => {
    // Each node fails twice a year and loses its 1/n of the requests for 90 s, which makes 3 minutes of all requests.
    const web = {
      architecture: "active-active",
      state: "stateless",
      nodes,
      service: { demand: "100/s", capacityPerNode: "100/s" },
      node: { failures: { crash: { mtbf: "0.5y", mttr: { exponential: "10min" }, crew: false } } },
      detection: { exponential: "90s" },
      coverage: "100%",
    };
    const common = { environment: "none", downtimeCost: "$200/min" };
    for (const result of [
      solve({ ...common, ...web }),
      stack({ ...common, stack: { services: { web } } }, {}, QUICK),
    ]) {
      expect(result.downtimePerYear.mean ?? 0).toBeLessThan(1);
      expect(result.cost.outage!.mean! / 600).toBeCloseTo(1, 2);
      expect((result.assessment.annualCost - result.cost.infrastructure) / 600).toBeCloseTo(1, 2);
    }
  },
);

const withOtherCosts = (costs: string) =>
  `stack: {otherCosts: {${costs}}, services: {db: {availability: 99.9%, price: $1000/y}}}`;

it("stack.otherCosts adds to the annual cost, and a negative one is a discount", () => {
  const { cost, assessment, services } = stack(withOtherCosts("support: $100/month, rebate: -$500/y"), {}, QUICK);
  expect(cost.infrastructure).toBeCloseTo(1000 + 1200 - 500, 6);
  expect(assessment.annualCost).toBe(cost.infrastructure);
  expect(services.db!.cost!.infrastructure).toBeCloseTo(1000, 6);
});

it.each(["$100", "--$5/y", "soon"])("stack.otherCosts rejects %s", (amount) => {
  expect(check(withOtherCosts(`support: ${amount}`))).toMatchObject([{ path: "stack.otherCosts.support" }]);
});
