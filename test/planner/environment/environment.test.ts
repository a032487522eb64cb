// @module-tag deep
import { describe, expect, it } from "vitest";
import { plan, simulate, solve } from "../../../src/index.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { formatPlanDetails } from "../../../src/report/plan/planDetailsText.js";
import { buildPlanReport } from "../../../src/report/plan/planReport.js";
import { formatRecommendedScenario } from "../../../src/report/plan/recommendedScenario.js";
import type { PlanResult } from "../../../src/results/planResultSchema.js";
import {
  combineOutageUnavailability,
  listEnvironmentOutages,
} from "../../../src/study/environment/environmentOutages.js";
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
  it.each(["cloud", "own-hardware"])("no single machine in one place meets four nines with %s prices", (prices) => {
    const needs = "{objectives: {availability: 99.99%}, sites: {max: 1}, constraints: {maxNodes: 1, settings: false}}";
    expect(findRecommendation(`prices: ${prices}\nstate: stateless\nneeds: ${needs}`)).toBeNull();
  });

  it("99.99% in production takes practices and a second region, which costs less than on-call, and the text, JSON and report say so", () => {
    const planned = plan(
      buildRequest("objectives: {availability: 99.99%}, downtimeCost: $100/min, survive: none", PRODUCTION),
    );
    const { candidate, scenario: exported } = planned.recommendation!;
    expect(candidate).toMatchObject({ nodes: 2, settings: "in 2 regions" });
    expect(candidate.practices).not.toContain("on-call");
    expect(exported).toMatchObject({ environment: "cloud", changes: { rollout: "canary" } });
    expect(planned.environment).toMatchObject({ name: "cloud", isIncluded: true, isSpecified: false });
    expect(planned.measures!.rows.find(({ measure }) => measure === "spread")!.isChosen).toBe(true);
    for (const text of [unwrap(brief(planned)), JSON.stringify(buildPlanReport(planned))]) {
      expect(text).toContain("a typical cloud");
      expect(text).toContain("faster rollback");
    }
    expect(brief(planned)).not.toContain("…");
    expect(
      Math.max(
        ...brief(planned)
          .split("\n")
          .map(({ length }) => length),
      ),
    ).toBeLessThanOrEqual(80);
  });

  it("99.999% is unattainable, and the availability that the plan suggests instead is feasible", {
    tags: "deep",
  }, () => {
    const { recommendation, obstacle } = plan(buildRequest("objectives: {availability: 99.999%}", PRODUCTION));
    expect(recommendation).toBeNull();
    expect(obstacle!.text).toMatch(/the environment alone causes at least .*dependency outages \([\d.]+%\)/);
    const { value, to } = obstacle!.relaxations[0]!;
    expect(findRecommendation(buildRequest(`objectives: {availability: ${value - 1e-10}}`, PRODUCTION))!.id).toBe(to);
  });
});

describe("the environment is left out", () => {
  const own = "node: {failures: {hardware: {mtbf: 1y, mttr: 4h, detection: immediate}}}";

  it.each([
    ["in the cluster scope", `${own}\nscope: cluster`],
    ["with environment: none", `${own}\nenvironment: none`],
  ])("%s, and the plan says what it would add", (_, more) => {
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

  it("are compared with another node in one sentence", () => {
    const { measures } = plan(buildRequest("downtimeCost: $100/min", RELEASES));
    expect(measures!.conclusion).toMatch(/^Canary releases save more downtime than a second node/);
  });
});

describe("a run of the scenario that a plan writes", () => {
  it("reproduces its downtime, its escalating outage cost and its SLA credits", { tags: "deep" }, () => {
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

  it("meets its RTO, which covers the cluster alone", { tags: ["deep", "release"] }, () => {
    const planned = plan(buildRequest("objectives: {rto: 2min}", "", "active-active"));
    const { objectives } = simulate(
      formatRecommendedScenario(planned)!,
      {},
      { maxEvents: 80_000, exact: { insight: false } },
    );
    expect(objectives.map(({ verdict }) => verdict)).toEqual(["met"]);
  });
});

describe("an RTO or RPO without a class", () => {
  it("lists what it does not cover, at the cost that a plan for that class finds", {
    tags: ["deep", "release"],
  }, () => {
    const request = (rto: string): string =>
      buildRequest(`objectives: {rto: ${rto}}`, "environment: datacenter", "active-active").replace(
        "prices: cloud",
        "repairContract: four-hour",
      );
    const planned = plan(request("3min"));
    expect(planned.notCovered!.map((entry) => entry.class)).toEqual(["region", "release"]);
    const [site, release] = planned.notCovered!;
    const covering = findRecommendation(request("{node: 3min, site: 3min}"))!;
    expect(site!.extraCostPerYear).toBeCloseTo(covering.infrastructure - findChosen(planned).infrastructure, 6);
    expect(site!.extraCostPerYear).toBeGreaterThan(0);
    expect(release).toMatchObject({ extraCostPerYear: null, isEstimate: true });
    expect(unwrap(brief(planned))).toMatch(
      /Not covered .*site loss \(about \$19,800\/year to cover\).* and bad releases/,
    );
    expect(unwrap(formatPlanDetails(planned, { color: false, width: 80 }))).toContain("No option covers bad releases.");
    expect(JSON.stringify(buildPlanReport(planned))).toContain(site!.text);
  });

  it("prices corruption by the backup that meets the RPO", () => {
    const request = (rpo: string): string =>
      `environment: none\nneeds: {objectives: {rpo: ${rpo}}, constraints: {architectures: [active-passive], maxNodes: 2, repairContracts: [four-hour]}}`;
    const planned = plan(request("1h"));
    const { extraCostPerYear } = planned.notCovered!.find((entry) => entry.class === "corruption")!;
    const covering = findRecommendation(request("{node: 1h, corruption: 1h}"))!;
    expect(extraCostPerYear).toBeCloseTo(covering.infrastructure - findChosen(planned).infrastructure, 6);
  });

  it("cannot be made to cover everything", () => {
    expect(() => plan(buildRequest("objectives: {rto: 1h, covers: all}"))).toThrow(
      /needs\.objectives\.covers.*"cluster"/,
    );
  });
});
