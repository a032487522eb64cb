import { formatMoneyAmount } from "../../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import { includesDr } from "../../../planner/designs/haDrChoice.js";
import type { DecisionMap } from "../../../results/planResultSchema.js";

/** Says where on a map HA and DR win. Each condition holds in all of its cells that have a recommendation. */
export function describeMapFinding(map: DecisionMap, currency: string): string {
  const { designs, rpos } = map;
  if (designs.length === 0) return "No RTO on this map lets an option meet your other requirements";
  if (rpos) return describeWhereRestoreWins(map, rpos);
  const choices = designs.map(({ choice }) => choice);
  const hasHa = choices.map((choice) => choice === "ha" || choice === "both");
  const hasDr = choices.map(includesDr);
  return flattenAndDropFalsy(
    `HA wins ${describeWhere(map, hasHa, currency)}`,
    hasDr.includes(true) && `DR wins ${describeWhere(map, hasDr, currency)}`,
  ).join(". ");
}

/** Says where the designs that are marked in `isMeant` win: "if the RTO is 1h or less". */
function describeWhere(
  { cells, rtos, downtimeCostsPerHour: costs }: DecisionMap,
  isMeant: readonly boolean[],
  currency: string,
): string {
  if (!isMeant.includes(true)) return "nowhere on this map";
  if (!isMeant.includes(false)) return "wherever your requirements can be met";
  const winAll = (part: DecisionMap["cells"]): boolean => {
    const winners = part.flat().filter((design) => design !== null);
    return winners.length > 0 && winners.every((design) => isMeant[design]);
  };
  const rto = rtos.findLast((_, column) => winAll(cells.map((row) => row.slice(0, column + 1))));
  const cost = costs.find((_, row) => winAll(cells.slice(row)));
  const conditions = flattenAndDropFalsy(
    typeof rto === "number" && `the RTO is ${formatDuration(rto)} or less`,
    cost !== undefined && `downtime costs ${formatMoneyAmount(cost, currency)}/h or more`,
  );
  return conditions.length > 0
    ? `if ${conditions.join(", or ")}`
    : "only at some combinations of RTO and downtime cost";
}

/** Says from which targets on a restore wins everywhere, so that no replica at another site is needed. */
function describeWhereRestoreWins({ designs, cells, rtos }: DecisionMap, rpos: readonly (number | null)[]): string {
  const restores = (design: number | null): boolean => design !== null && designs[design]!.recovery === "restore";
  const column = rtos.findIndex((_, from) => cells.at(-1)!.slice(from).every(restores));
  if (column < 0) return "Only a replica at another site meets the targets on this map";
  const row = rpos.findIndex((_, from) => cells.slice(from).every((one) => one.slice(column).every(restores)));
  const describe = (name: string, seconds: number | null) =>
    seconds === null ? `no ${name}` : `an ${name} of ${formatDuration(seconds)}`;
  return `A restore is enough from ${describe("RTO", rtos[column]!)} and ${describe("RPO", rpos[row]!)}`;
}
