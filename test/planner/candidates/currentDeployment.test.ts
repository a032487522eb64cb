import { describe, expect, it, test } from "vitest";
import { listBillOfMaterials } from "../../../src/planner/advice/billOfMaterials.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { extractPlanRequirements } from "../../../src/planner/request/planRequirements.js";
import { countOwnedServers, resolveCurrentDeployment } from "../../../src/planner/search/currentDeployment.js";
import { parseValidScenario, shippedCatalog } from "../../scenario/fixtures.js";
import { cachedPlan } from "../planHelpers.js";

function resolveToday(text: string) {
  const context = parsePlanRequest({ text, fileName: "s.yaml", catalog: shippedCatalog });
  const current = resolveCurrentDeployment(context, extractPlanRequirements(context));
  return { current, owned: countOwnedServers(context) };
}

describe("the current deployment", () => {
  it.each(["", "prices: cloud,", "mttr: 8h,"])("has the contract that run assumes: %s", (fields) => {
    const { current } = resolveToday(`{${fields} needs: {today: {architecture: single}}}`);
    expect(current.candidate.scenario.repairPrices).toEqual(
      parseValidScenario(`{${fields} architecture: single}`).repairPrices,
    );
  });

  it("owns its servers, unless they are rented", () => {
    const { current, owned } = resolveToday("needs: {today: {architecture: active-passive}}");
    const threeNodes = current.nearby.find(({ nodes }) => nodes === 3);
    expect(listBillOfMaterials(threeNodes, owned).filter((item) => item.owned)).toMatchObject([
      { item: "server", quantity: 3, owned: 2 },
    ]);
    expect(resolveToday("{prices: cloud, needs: {today: {architecture: active-passive}}}").owned).toBe(0);
  });
});

test.each([
  ["in 2 regions, copy that lags", "in 2 sites, copy that lags"],
  ["in 1 region", null],
  ["in 1 region, the backup at another place", null],
])(
  "the settings %s, as 0.4.0 printed them, still name the current setup",
  { tags: ["deep", "release"] },
  (settings, expected) => {
    const today = { architecture: "active-passive", nodes: 2, settings };
    const needs = { objectives: { rto: { region: "4h" } }, constraints: { maxNodes: 2 }, today };
    const { options } = cachedPlan(JSON.stringify({ needs }));
    expect(options.find(({ is }) => is.includes("today")).settings).toBe(expected);
  },
);
