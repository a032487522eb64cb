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
import { findLowestDowntimeResult, getOverallVerdict } from "../../results/namedRunResults.js";
import { relateDowntime } from "../../results/relateDowntime.js";

/** Adds to a comparison the name of each design, and that of the one to take. */
export function withRecommendation(comparison: StackComparisonResult): StackComparisonResult {
  return {
    ...comparison,
    recommended: chooseDesign(comparison)?.name ?? null,
    purchases: listPurchases(comparison).map(({ name, purchase }) => ({ ...purchase, name })),
  };
}

/**
 * Chooses the cheapest design that meets its targets or, without any, the one with the lowest total cost. Downtime
 * without a price is worth a design that fails over. Undefined if none qualifies, or the costs do not compare.
 */
function chooseDesign(comparison: StackComparisonResult): ComparedDesign | undefined {
  const designs = sortByName(listComparedDesigns(comparison));
  const getCost = createCostGetter(designs);
  const findCheapest = (among: readonly ComparedDesign[]): ComparedDesign | undefined => {
    if (!getCost || among.length === 0) return undefined;
    const lowest = getCost(minBy(among, getCost));
    return breakTie(
      comparison,
      among.filter((design) => getCost(design) === lowest),
    );
  };
  if (hasTargets(designs)) {
    const met = designs.filter((design) => getOverallVerdict(design) === "met");
    return met.length === 1 ? met[0] : findCheapest(met);
  }
  if (areDowntimesPriced(designs)) return findCheapest(designs);
  return includesStack(designs) ? undefined : findCheapest(designs.filter(hasFailover));
}

/**
 * Of designs with the same cost, takes the one with the least downtime. Sampling error does not choose between
 * architectures: unless the difference is significant, the first in the alphabet wins.
 */
function breakTie(comparison: StackComparisonResult, tied: readonly ComparedDesign[]): ComparedDesign {
  const { best } = findLowestDowntimeResult(tied);
  const leaders = tied.filter((design) => design === best || relateDowntime(comparison, design, best) !== "more");
  const [first] = leaders.map(({ architecture }) => architecture).sort();
  return findLowestDowntimeResult(leaders.filter(({ architecture }) => architecture === first)).best;
}
