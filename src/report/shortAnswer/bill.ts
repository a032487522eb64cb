// The bill of an answer.

import { groupBy, sumBy } from "../../kernel/collections.js";
import type { BillLine } from "../../results/billLine.js";
import type { CostResult } from "../../results/runResult.js";
import type { ShortAnswer } from "../../results/shortAnswerSchema.js";
import { countPayingClusters } from "../../study/cost/siteCosts.js";
import { formatPurchaseLabel } from "../plan/planCosts.js";

/** A line of a bill, and whether its price is paid once. */
export type PricedLine = BillLine & { readonly isBought: boolean };

/** Gives a line the name for people. */
export const toPricedLine = (
  line: BillLine,
  isBought: boolean,
  label = formatPurchaseLabel(line.item),
): PricedLine => ({
  ...line,
  item: label,
  isBought,
});

/** Lists the lines of a cluster, or of identical clusters that share their sites. */
export const listClusterLines = (lines: CostResult["lines"], clusters = 1): PricedLine[] =>
  lines.map((line) => {
    const copies = countPayingClusters({ name: line.item }, clusters);
    const ofAll = { ...line, quantity: copies * line.quantity, costPerYear: copies * line.costPerYear };
    return toPricedLine(ofAll, line.isBought);
  });

/** Half a cent, which covers the rounding of sums. */
const TOLERANCE = 0.005;

/** Returns a bill that adds up to an annual cost, with one line for each item and price, and what is paid once. */
export function totalBill(lines: readonly PricedLine[], costPerYear: number): Pick<ShortAnswer, "bill" | "priceNow"> {
  const bill = [...groupBy(lines, ({ item, unitPrice }) => `${item} ${unitPrice}`).values()].map(
    (alike): BillLine => ({
      item: alike[0].item,
      kind: alike[0].kind,
      quantity: sumBy(alike, (line) => line.quantity),
      unitPrice: alike[0].unitPrice,
      costPerYear: sumBy(alike, (line) => line.costPerYear),
    }),
  );
  // A stack has costs that belong to no service, such as those of its sites.
  const rest = costPerYear - sumBy(bill, (line) => line.costPerYear);
  if (Math.abs(rest) > TOLERANCE)
    bill.push({ item: "other costs", kind: "other", quantity: 1, unitPrice: rest, costPerYear: rest });
  const priceNow = sumBy(lines, ({ isBought, quantity, unitPrice }) =>
    isBought ? Math.max(0, quantity) * unitPrice : 0,
  );
  return { bill, priceNow };
}
