import { YEAR } from "../../input/units/timeConstants.js";
import { completeBillLine } from "../../results/billLine.js";
import type { BillOfMaterialsItem } from "../../results/planResultSchema.js";
import { listInfrastructureItems } from "../../study/cost/annualCost.js";
import { countPayingClusters } from "../../study/cost/siteCosts.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import { getPracticeLabel } from "../request/environment/operatingPractices.js";

/** Lists everything that all copies of a candidate need, and marks the servers that the user already has. */
export function listBillOfMaterials(
  { scenario, design, copies, outageProfile }: PlanCandidate,
  ownedServers = 0,
): BillOfMaterialsItem[] {
  const { practices = [], hours = [] } = outageProfile?.adopted ?? {};
  const staffHours = practices.map((name, i) => ({
    item: `staffHour for ${getPracticeLabel(name)}`,
    quantity: hours[i]!,
    unitPrice: scenario.prices.items.staffHour?.amount ?? 0,
    every: YEAR,
    perNode: false,
  }));
  const items = listInfrastructureItems(scenario, design).map(({ name, quantity, price, lifetime = YEAR }) => ({
    item: name,
    quantity: countPayingClusters({ name }, copies) * quantity,
    ...(price.size !== undefined && { size: price.size }),
    unitPrice: price.amount,
    every: lifetime,
    perNode: price.per === "node" && quantity === scenario.spec.nodes,
    ...(name === "server" && ownedServers > 0 && { owned: Math.min(ownedServers, copies * quantity) }),
  }));
  return [...items, ...staffHours].map(completeBillLine);
}
