import { describe, expect, it } from "vitest";
import { listBillOfMaterials } from "../../../src/planner/advice/billOfMaterials.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { extractPlanRequirements } from "../../../src/planner/request/planRequirements.js";
import { countOwnedServers, resolveCurrentDeployment } from "../../../src/planner/search/currentDeployment.js";
import { parseValidScenario, shippedCatalog } from "../../scenario/fixtures.js";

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
