import { formatInteger } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { ComparedDesign } from "../../results/comparisonRows.js";
import {
  areDowntimesPriced,
  createCostGetter,
  hasFailover,
  hasTargets,
  listComparedDesigns,
  sortByName,
} from "../../results/comparisonRows.js";
import { findLowestDowntimeResult, getOverallVerdict, getServiceDowntime } from "../../results/namedRunResults.js";
import { relateDowntime } from "../../results/relateDowntime.js";
import { nameOwnFailures } from "../assessment/countedCauses.js";
import { describeCostRatio, describeDowntimeAndCost, describeTargets } from "../comparison/conclusion.js";
import { POINT_FORMATTERS } from "../format/metricRows.js";
import { qualifyPass } from "./downtimeByScope.js";

/** Says which design to take and why, and then what its closest rival offers. */
export function describeChoice(comparison: StackComparisonResult, choice: ComparedDesign | undefined): string[] {
  const designs = sortByName(listComparedDesigns(comparison));
  if (!choice)
    return flattenAndDropFalsy(describeTargets(designs, undefined), describeDowntimeAndCost(comparison, designs));
  const getCost = createCostGetter(designs);
  const others = designs.filter(({ purchase }) => purchase !== choice.purchase);
  const open = others.filter(
    (design) => getOverallVerdict(design) === "undecided" && (!getCost || getCost(design) < getCost(choice)),
  );
  const { services } = comparison.unit;
  return flattenAndDropFalsy(
    `Take ${choice.name}: ${services > 1 ? `for ${formatInteger(services)} services, ` : ""}${explainChoice(designs, others)}${qualifyPass(choice.assessment, nameOwnFailures([choice.source]))}.`,
    choice.purchase.recovery?.serverDataLoss === null && "It has no backup, so a failed disk loses all its data.",
    open.length > 0
      ? `${joinWithAnd(open.map(({ name }) => name))} may be enough, but the result is inconclusive.`
      : describeRival(comparison, choice, others),
  );
}

function explainChoice(designs: readonly ComparedDesign[], others: readonly ComparedDesign[]): string {
  const targets = designs.some(({ objectives }) => objectives.length > 1) ? "the targets" : "the target";
  if (hasTargets(designs))
    return others.every((design) => getOverallVerdict(design) === "missed")
      ? `it is the only design that meets ${targets}`
      : `it is the cheapest design that meets ${targets}`;
  if (areDowntimesPriced(designs)) return "it has the lowest total cost, with downtime";
  return `it is the ${others.some(hasFailover) ? "cheapest" : "only"} design that fails over`;
}

/** Names the design with the least downtime if that is clearly less than the choice's, or else the next best. */
function describeRival(
  comparison: StackComparisonResult,
  choice: ComparedDesign,
  others: readonly ComparedDesign[],
): string | undefined {
  const getCost = createCostGetter([choice, ...others]);
  if (!getCost || others.length === 0) return undefined;
  const rival = findLowestDowntimeResult(others).best;
  const relation = relateDowntime(comparison, rival, choice);
  const [theirs, own] = [rival, choice].map((design) => POINT_FORMATTERS.seconds(getServiceDowntime(design)));
  const cost = `costs ${describeCostRatio(getCost(rival), getCost(choice))}`;
  const isDearer = getCost(rival) > getCost(choice);
  if (relation === "less")
    return `${rival.name} cuts downtime from ${own} to ${theirs} a year, ${isDearer ? "but" : "and"} ${cost}.`;
  if (relation === "more")
    return `${rival.name} ${cost}, ${isDearer ? "and" : "but"} is down ${theirs} a year instead of ${own}.`;
  return `${rival.name} ${cost}, ${relation === "matches" ? "for about the same downtime" : "with no significant difference in downtime"}.`;
}
