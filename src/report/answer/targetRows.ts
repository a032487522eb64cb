import { formatRoughMoney } from "../../input/format/numbers.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { Inline } from "../format/document.js";
import { describeCostSplit } from "../format/recoveryPhrases.js";
import { formatServiceTargetLabel, markVerdict, nameByLostPlace } from "../format/verdictBlocks.js";

/** A row of an answer's table of facts: a label and a value. */
export type FactRow = readonly [label: Inline, value: Inline];

/** Lists a row for each of these targets, such as "✗ RTO 30s" and "met in 53% of node failures; target 90%". */
export const listTargetRows = (targets: Assessment["targets"]): FactRow[] =>
  targets.map(({ name, asked, got, limit, share, verdict, service, lostPlace }) => [
    [
      markVerdict(verdict),
      ` ${formatServiceTargetLabel(nameByLostPlace({ name, lostPlace }), service)}${limit ? ` ${limit}` : ""}`,
    ],
    limit && !share ? got : `${got}; target ${share ?? asked}`,
  ]);

/** Builds the row of the annual cost, rounded, with the expected losses if they have a price. */
export function buildCostRow({ annualCost, infrastructureCost, currency }: Assessment, staff = 0): FactRow {
  const money = (amount: number): string => formatRoughMoney(amount, currency);
  const losses = annualCost - infrastructureCost;
  return [
    "Cost",
    `about ${money(infrastructureCost)} a year${staff > 0 ? ` (${describeCostSplit(infrastructureCost, staff, currency)})` : ""}${losses >= 1 ? `, plus ${money(losses)} of expected losses` : ""}`,
  ];
}
