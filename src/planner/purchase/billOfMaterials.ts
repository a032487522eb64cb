import { YEAR } from "../../input/units/timeConstants.js";
import type { BillOfMaterialsItem } from "../../results/planResultSchema.js";
import { listInfrastructureItems } from "../../study/annualCost.js";
import type { PlanCandidate } from "../candidates/generateCandidates.js";
import { getPracticeLabel } from "../environment/operatingPractices.js";

/** Lists everything to buy for all copies of a candidate. */
export function listBillOfMaterials({ scenario, design, copies, outageProfile }: PlanCandidate): BillOfMaterialsItem[] {
  const { practices = [], hours = [] } = outageProfile?.adopted ?? {};
  const staffHours = practices.map(
    (name, i): BillOfMaterialsItem => ({
      what: `staffHour for ${getPracticeLabel(name)}`,
      quantity: hours[i]!,
      each: scenario.prices.items.staffHour?.amount ?? 0,
      every: YEAR,
      perNode: false,
    }),
  );
  const items = listInfrastructureItems(scenario, design).map(({ name, quantity, price, lifetime = YEAR }) => ({
    what: name,
    quantity: copies * quantity,
    each: price.amount,
    every: lifetime,
    perNode: price.per === "node" && quantity === scenario.spec.nodes,
  }));
  return [...items, ...staffHours];
}
