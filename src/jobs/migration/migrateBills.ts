// Before 0.9.0, the lines of a bill had three shapes.

import { type BillLine, classifyItem, completeBillLine, completeSummedLine } from "../../results/billLine.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import type { CostResult } from "../../results/runResult.js";

type CostLine = CostResult["lines"][number];

/** Migrates the costs of a cluster, a service or a pool. A stored line has only an annual cost, so it becomes a running cost. */
export const migrateCostLines = <Cost extends Pick<CostResult, "lines">>(cost: Cost): Cost => ({
  ...cost,
  lines: cost.lines.map((line: CostLine & { readonly what?: string; readonly perYear?: number }): CostLine => {
    if (line.item !== undefined) return line;
    const [, count = "1", item = ""] = /^(?:([\d.e+-]+) × )?(.*)$/s.exec(line.what!)!;
    const quantity = Number(count);
    const costPerYear = line.perYear!;
    const unitPrice = quantity && costPerYear / quantity;
    return { ...line, item, kind: classifyItem(item, false), quantity, unitPrice, costPerYear, isBought: false };
  }),
});

/** Migrates the purchases that the plan for a cluster or for a stack recommends. */
export const migratePurchases = <Line extends BillLine & { readonly every: number }>(lines: readonly Line[]): Line[] =>
  lines.map((line: Line & { readonly what?: string; readonly each?: number }) =>
    line.item === undefined ? completeBillLine({ ...line, item: line.what!, unitPrice: line.each! }) : line,
  );

export const migrateRecoveryPurchases = (lines: SiteRecovery["purchases"]): SiteRecovery["purchases"] =>
  lines.map(completeSummedLine);
