// @module-tag deep

import { describe, expect, it } from "vitest";
import { plan, solve } from "../../../src/index.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { formatPlanDetails } from "../../../src/report/plan/planDetailsText.js";
import type { PlanResult } from "../../../src/results/planResultSchema.js";
import {
  combineOutageUnavailability,
  listEnvironmentOutages,
} from "../../../src/study/environment/environmentOutages.js";
import { sampleCases } from "../../sampling.js";
import { parseValidScenario } from "../../scenario/fixtures.js";
import { expectRunToMatchPlan, findRecommendation } from "../recommendationHelpers.js";

const brief = (planned: PlanResult): string => formatPlanDetails(planned, { color: false, width: 80 });
const unwrap = (text: string): string => text.replaceAll(/\s+/g, " ");
const findChosen = ({ options }: PlanResult) => options[0]!;

/** A stateless service in a cloud, on one machine or two that share the load. */
const buildRequest = (needs: string, more = "", architectures = "single, active-active"): string => `prices: cloud
state: stateless
${more}
needs: {${needs}, constraints: {architectures: [${architectures}], maxNodes: 2, settings: false}}`;

const PRODUCTION = "scope: production";

describe("on preset failure data", () => {
  it.each(sampleCases(2, ["cloud", "own-hardware"]))(
    "no single machine in one place meets four nines with %s prices",
    (prices) => {
      const needs =
        "{objectives: {availability: 99.99%}, sites: {max: 1}, constraints: {maxNodes: 1, settings: false}}";
      expect(findRecommendation(`prices: ${prices}\nstate: stateless\nneeds: ${needs}`)).toBeNull();
    },
  );
});

describe("the environment is left out", () => {
  const own = "node: {failures: {hardware: {mtbf: 1y, mttr: 4h, detection: immediate}}}";

  it.each(
    sampleCases(2, [
      ["in the cluster scope", `${own}\nscope: cluster`],
      ["with environment: none", `${own}\nenvironment: none`],
    ]),
  )("%s, and the plan says what it would add", (_, more) => {
    const planned = plan(buildRequest("objectives: {availability: 99%}", more, "single"));
    expect(findChosen(planned).downtimePerYear.mean! / (4 * 3600)).toBeCloseTo(1, 2);
    const typical = listEnvironmentOutages(parseValidScenario("architecture: single\nstate: stateless\nprices: cloud"));
    expect(planned.environment!.downtimePerYear).toBeCloseTo(YEAR * combineOutageUnavailability(typical), 3);
    expect(unwrap(brief(planned))).toMatch(more.includes("scope") ? /Production ~\d+h/ : /all three scopes are equal/);
    expect(unwrap(formatPlanDetails(planned, { color: false, width: 80 }))).toMatch(
      /cluster only\. In production, a typical cloud environment would add .*\/year\./,
    );
    expect(planned.measures).toBeUndefined();
  });

  it("unless the request names it", () => {
    const recommended = findRecommendation(
      buildRequest("objectives: {availability: 99%}", `${own}\nenvironment: server-room`, "single"),
    )!;
    expect(recommended.downtimePerYear.mean).toBeGreaterThan(20 * 3600);
  });
});

describe("practices", () => {
  /** 12 bad releases a year, each taking 30 minutes to notice and 30 to roll back; no other external outages. */
  const RELEASES = "environment: none\nchanges: {deploys: 20/month, failureRate: 5%, rollback: 30min}";
  const requestAt = (price: string, more = ""): string =>
    buildRequest(`downtimeCost: ${price}${more}`, RELEASES, "single");

  it("are adopted in the combination with the lowest total cost", () => {
    // A canary stops 80%; a fast rollback takes 5 minutes; on-call staff notice within 5 minutes.
    const totals = [0, 1, 2, 3, 4, 5, 6, 7].map((bits) => {
      const [canary, rollback, onCall] = [1, 2, 4].map((bit) => (bits & bit) > 0);
      const minutes = 12 * (canary ? 0.2 : 1) * ((onCall ? 5 : 30) + (rollback ? 5 : 30));
      const practices = [canary && "canary", rollback && "fast-rollback", onCall && "on-call"].filter(Boolean);
      return { practices, minutes, cost: 6000 * Number(canary) + 4000 * Number(rollback) + 20_800 * Number(onCall) };
    });
    for (const price of [5, 20, 100, 1000]) {
      const best = totals.toSorted((a, b) => a.cost + price * a.minutes - (b.cost + price * b.minutes))[0]!;
      expect(findRecommendation(requestAt(`$${price}/min`))!.practices, `$${price}/min`).toEqual(best.practices);
    }
  });

  it("change at the reported break-even points, and stay within a budget", () => {
    const planned = plan(requestAt("$20/min"));
    const points = planned.recommendation!.wouldChangeIf.filter(({ input }) => input === "downtimeCost");
    expect(points.map(({ direction }) => direction)).toEqual(["above", "below"]);
    for (const { surelyAt, to } of points) expect(findRecommendation(requestAt(`$${surelyAt}/s`))!.id).toBe(to);
    const budget = Math.ceil(findChosen(planned).infrastructure);
    expect(findRecommendation(requestAt("$1000/min", `, budget: $${budget}/y`))!.practices).toEqual(["canary"]);
  });

  it("are not recommended again to a team that has them", () => {
    const team = "scope: production\nchanges: {rollout: canary, rollback: 2min}\npractices: [on-call]";
    const recommended = findRecommendation(buildRequest("downtimeCost: $10000/min", team, "single"))!;
    expect(recommended.practices).toEqual(["overload-protection", "dependency-fallbacks"]);
  });
});

describe("a run of the scenario that a plan writes", () => {
  it("reproduces its downtime, its escalating outage cost and its SLA credits", () => {
    const costs =
      "downtimeCost: {flat: $20/min, after: {1h: $60/min}}, slaCredit: {fee: $20k/month, below: {99.99%: 10%, 99.9%: 25%}}";
    const recommended = findRecommendation(buildRequest(costs, PRODUCTION, "single"))!;
    expect(recommended.practices!.length).toBeGreaterThan(0);
    const { cost } = expectRunToMatchPlan(recommended);
    expect(recommended.badYear!.total!.low).toBeLessThan(cost.total95!.high);
    expect(recommended.badYear!.total!.high).toBeGreaterThan(cost.total95!.low);
  });

  it("reproduces its downtime if the environment is calibrated to the team's own record", () => {
    const recommended = findRecommendation(
      buildRequest(
        "downtimeCost: $50/min",
        "environment: cloud\ncalibration: {outageRate: 3, outageDuration: 2}",
        "single",
      ),
    )!;
    expect(recommended.practices).toContain("canary");
    const solved = solve(recommended.out, {}, { exact: { insight: false } }).perService.downtimePerYear.mean!;
    expect(recommended.downtimePerYear.mean! / solved).toBeCloseTo(1, 2);
  });
});

describe("an RTO or RPO without a class", () => {
  it("cannot be made to cover everything", () => {
    expect(() => plan(buildRequest("objectives: {rto: 1h, covers: all}"))).toThrow(
      /needs\.objectives\.covers.*"cluster"/,
    );
  });
});
