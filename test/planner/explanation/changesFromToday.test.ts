// @module-tag deep
import { describe, expect, it } from "vitest";
import { formatPlanDetails } from "../../../src/report/plan/planDetailsText.js";
import { buildPlanReport } from "../../../src/report/plan/planReport.js";
import { planResultSchema } from "../../../src/results/planResultSchema.js";
import { readFirstPage } from "../../report/html/reportHelpers.js";
import { cachedPlan } from "../planHelpers.js";

const SIMPLE = "state: stateless\nnode: {failures: {hardware: {mtbf: {exponential: 10y}}}}";
const PAIRS = "architectures: [active-passive], repairContracts: [next-business-day], maxNodes: 3";

const planPatroni = () =>
  cachedPlan(`platform: patroni
needs:
  today: {architecture: active-passive, nodes: 3, repairContract: four-hour}
  objectives: {rto: 33s}
  constraints: {architectures: [active-passive], repairContracts: [next-business-day, four-hour], maxNodes: 3}`);

describe("the changes from today", () => {
  it("name the server that goes, the old and new timeouts, and what gets worse", async () => {
    const plan = planResultSchema.parse(planPatroni());
    const { removed, settings, worse } = plan.recommendation!.changesFromToday!;
    expect(removed).toContainEqual({ key: "nodes", count: 1, text: "1 server" });
    expect(settings.map(({ key, before, after }) => [key, before, after])).toEqual(
      expect.arrayContaining([
        ["repairContract", "4-hour hardware support", "next-business-day hardware support"],
        ["platform.settings.ttl", "30s", "20s"],
        ["platform.settings.loopWait", "10s", "5s"],
        ["platform.settings.retryTimeout", "10s", "7s"],
      ]),
    );
    expect(worse.map(({ key }) => key)).toEqual(expect.arrayContaining(["repairTime", "falseFailovers"]));
    expect(worse.filter(({ key }) => key === "standbys" || key === "toleratedFailures")).toHaveLength(1);
    expect(worse.map(({ key }) => key)).not.toContain("cost");
    expect(await readFirstPage(buildPlanReport(planPatroni()))).toMatch(/Removed 1 server.*Patroni ttl: 30s → 20s/);
    expect(formatPlanDetails(planPatroni(), { color: false, width: 100 })).toContain("Changes from today");
  });

  it("name the server that is added, and its cost", () => {
    const plan = cachedPlan(
      `${SIMPLE}\nneeds: {today: {architecture: single}, objectives: {rto: 5min}, constraints: {${PAIRS}}}`,
    );
    const { added, removed, settings, worse } = plan.recommendation!.changesFromToday!;
    expect(added[0]).toMatchObject({ key: "nodes", count: 1 });
    expect(removed).toEqual([]);
    expect(settings[0]).toMatchObject({ key: "architecture", before: "single", after: "active-passive" });
    const recommended = plan.options[0]!;
    const today = plan.options.at(-1)!;
    expect(worse.at(-1)).toMatchObject({
      key: "cost",
      before: today.infrastructure,
      after: recommended.infrastructure,
    });
  });

  it("are empty if the current setup is recommended, and absent without one", () => {
    const needs = `objectives: {rto: 5min}, constraints: {${PAIRS}}`;
    const today = "today: {architecture: active-passive, nodes: 2, repairContract: next-business-day}";
    const nothing = { added: [], removed: [], settings: [], worse: [] };
    expect(cachedPlan(`${SIMPLE}\nneeds: {${today}, ${needs}}`).recommendation!.changesFromToday).toEqual(nothing);
    expect(cachedPlan(`${SIMPLE}\nneeds: {${needs}}`).recommendation).not.toHaveProperty("changesFromToday");
  });
});
