import { YEAR } from "../../input/units/time.js";
import type { Purchase } from "../../results/plan.js";
import { itemsOf } from "../../study/cost.js";
import type { Candidate } from "../candidates/candidates.js";
import { labelPractice } from "../environment/practices.js";

/** Lists everything to buy for all copies of a candidate. */
export function purchasesFor({ scenario, design, copies, exposure }: Candidate): Purchase[] {
  const { practices = [], hours = [] } = exposure?.adopted ?? {};
  const staffHours = practices.map(
    (name, i): Purchase => ({
      what: `staffHour for ${labelPractice(name)}`,
      quantity: hours[i]!,
      each: scenario.prices.items.staffHour?.amount ?? 0,
      every: YEAR,
      perNode: false,
    }),
  );
  const items = itemsOf(scenario, design).map(({ name, quantity, price, lasts = YEAR }) => ({
    what: name,
    quantity: copies * quantity,
    each: price.amount,
    every: lasts,
    perNode: price.per === "node" && quantity === scenario.spec.nodes,
  }));
  return [...items, ...staffHours];
}
