import { formatMoneyAmount } from "../../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import type { DecisionMap } from "../../../results/planResultSchema.js";

/** Says where on a map high availability wins. Each condition holds in all of its cells that have a recommendation. */
export function describeMapFinding(
  { designs, cells, rtos, downtimeCostsPerHour: costs }: DecisionMap,
  currency: string,
): string {
  const isHa = designs.map(({ strategy }) => strategy === "ha" || strategy === "ha+dr");
  if (designs.length === 0) return "No RTO on this map lets an option meet your other requirements";
  if (!isHa.includes(true)) return "High availability wins nowhere on this map";
  if (designs.length === 1) return "One high-availability design wins wherever your requirements can be met";
  if (!isHa.includes(false)) return "High availability wins wherever your requirements can be met";
  const isAllHa = (part: DecisionMap["cells"]): boolean => {
    const winners = part.flat().filter((design) => design !== null);
    return winners.length > 0 && winners.every((design) => isHa[design]);
  };
  const rto = rtos.findLast((_, column) => isAllHa(cells.map((row) => row.slice(0, column + 1))));
  const cost = costs.find((_, row) => isAllHa(cells.slice(row)));
  const conditions = flattenAndDropFalsy(
    typeof rto === "number" && `the RTO is ${formatDuration(rto)} or less`,
    cost !== undefined && `downtime costs ${formatMoneyAmount(cost, currency)}/h or more`,
  );
  return conditions.length > 0
    ? `HA wins if ${conditions.join(", or ")}`
    : "High availability wins only at some combinations of RTO and downtime cost";
}
