import { minBy } from "../../kernel/collections.js";
import { includesStack } from "../../results/comparableResult.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { ComparedDesign } from "../../results/comparisonRows.js";
import {
  areDowntimesPriced,
  createCostGetter,
  hasFailover,
  hasTargets,
  listComparedDesigns,
  listPurchases,
  sortByName,
} from "../../results/comparisonRows.js";
import { getOverallVerdict } from "../../results/namedRunResults.js";

/** Adds to a comparison the name of each design, and that of the one to take. */
export function withRecommendation(comparison: StackComparisonResult): StackComparisonResult {
  return {
    ...comparison,
    recommended: chooseDesign(sortByName(listComparedDesigns(comparison)))?.name ?? null,
    purchases: listPurchases(comparison).map(({ name, purchase }) => ({ ...purchase, name })),
  };
}

/**
 * Chooses the cheapest design that meets its targets or, without any, the one with the lowest total cost. Downtime
 * without a price is worth a design that fails over. Undefined if none qualifies, or the costs do not compare.
 */
function chooseDesign(designs: readonly ComparedDesign[]): ComparedDesign | undefined {
  const getCost = createCostGetter(designs);
  const findCheapest = (among: readonly ComparedDesign[]): ComparedDesign | undefined =>
    getCost && among.length > 0 ? minBy(among, getCost) : undefined;
  if (hasTargets(designs)) {
    const met = designs.filter((design) => getOverallVerdict(design) === "met");
    return met.length === 1 ? met[0] : findCheapest(met);
  }
  if (areDowntimesPriced(designs)) return findCheapest(designs);
  return includesStack(designs) ? undefined : findCheapest(designs.filter(hasFailover));
}
