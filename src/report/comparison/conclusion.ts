// What a comparison concludes if it recommends no design.

import { formatInteger, formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { minBy } from "../../kernel/collections.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { ComparedDesign } from "../../results/comparisonRows.js";
import { areDowntimesPriced, createCostGetter } from "../../results/comparisonRows.js";
import { getOverallVerdict } from "../../results/namedRunResults.js";
import type { DowntimeRelation } from "../../results/relateDowntime.js";
import { findLeastDown, NEGLIGIBLE_SHARE, relateDowntime } from "../../results/relateDowntime.js";
import type { DowntimeScope } from "../../scenario/environment/scope.js";
import { qualifyPass } from "../answer/downtimeByScope.js";
import { findWiderScopeAtRisk } from "../assessment/assessmentText.js";
import { nameOwnFailures } from "../assessment/countedCauses.js";
import { formatWholePercent } from "../format/labels.js";
import { formatDecidingDowntime } from "./downtimeColumns.js";
import { describeServiceDifferences } from "./serviceDifferences.js";

/** Opens a sentence with the scope of all designs, if that adds the environment. */
function introduceScope(designs: readonly ComparedDesign[]): string {
  const isIn = (wanted: DowntimeScope) =>
    designs.every(({ assessment: { scope, environment } }) => scope === wanted && environment !== "none");
  return isIn("production") ? "In production, " : isIn("infrastructure") ? "With the infrastructure, " : "";
}

const listNames = (designs: readonly ComparedDesign[]): string => joinWithAnd(designs.map(({ name }) => name));

/** Says which designs meet their targets. */
export function describeTargets(designs: readonly ComparedDesign[]): string[] {
  if (designs.every(({ objectives }) => objectives.length === 0)) return [];
  const met = designs.filter((design) => getOverallVerdict(design) === "met");
  const atRisk = met.find(({ assessment }) => findWiderScopeAtRisk(assessment));
  const plural = designs.some(({ objectives }) => objectives.length > 1) ? "s" : "";
  const targets = `the target${plural}${atRisk ? qualifyPass(atRisk.assessment, nameOwnFailures([atRisk.source])) : ""}`;
  const open = designs.filter((design) => getOverallVerdict(design) === "inconclusive");
  // If only some designs have targets, the sentence on the failing ones says all.
  if (met.length === 0 && open.length === 0 && designs.some(({ objectives }) => objectives.length === 0)) return [];
  if (met.length === 0 && open.length === 0) return [`No design meets ${targets}.`];
  if (met.length === 0)
    return [`No design clearly meets ${targets}: the result is inconclusive for ${listNames(open)}.`];
  if (met.length === 1 && designs.every((design) => design === met[0] || getOverallVerdict(design) === "missed"))
    return [`Only ${met[0]!.name} meets ${targets}.`];
  return [`${listNames(met)} ${met.length > 1 ? "meet" : "meets"} ${targets}.`];
}

/**
 * Describes the cheapest of the designs with the least downtime against its closest rival: another of those if there is
 * one, otherwise the design with the next lowest downtime. A cheaper design that a reader would pick comes first.
 */
export function describeDowntimeAndCost(
  comparison: StackComparisonResult,
  designs: readonly ComparedDesign[],
): string[] {
  if (designs.length < 2) return [];
  const getCost = createCostGetter(designs);
  const findCheapest = (among: readonly ComparedDesign[]) => (getCost ? minBy(among, getCost) : among[0]!);
  const best = findLeastDown(designs);
  const leaders = designs.filter((design) => design === best || relateDowntime(comparison, design, best) !== "more");
  const subject = findCheapest(leaders);
  const rival =
    subject === best && leaders.length === 1
      ? findLeastDown(designs.filter((design) => design !== best))
      : subject === best
        ? findCheapest(leaders.filter((design) => design !== best))
        : best;
  const relation = leaders.length === 1 ? "less" : relateDowntime(comparison, subject, rival);
  const { services } = comparison.unit;
  const isPriced = areDowntimesPriced(designs);
  const scope = `${services > 1 ? ` for ${formatInteger(services)} services` : ""}${isPriced ? ", including downtime cost" : ""}`;
  const contrast = (one: ComparedDesign, how: DowntimeRelation, other: ComparedDesign): string =>
    `${describeRelation(how, one, other)}${getCost ? ` and costs ${describeCostRatio(getCost(one), getCost(other))}${scope}` : ""}.`;
  const cheapest = isPriced && getCost ? minBy(designs, getCost) : subject;
  const isCheaperThan = (named: ComparedDesign) => getCost !== undefined && getCost(cheapest) < getCost(named);
  // Of two designs, the sentence that contrasts them already says which is cheaper.
  const comesFirst = designs.length > 2 && isCheaperThan(subject);
  const [first, ...rest] = flattenAndDropFalsy(
    comesFirst && `${cheapest.name} has the lowest total cost.`,
    comesFirst &&
      isCheaperThan(rival) &&
      `It ${contrast(cheapest, relateDowntime(comparison, cheapest, rival), rival)}`,
    `${subject.name} ${contrast(subject, relation, rival)}`,
    describeServiceDifferences(rival, subject),
  );
  return [introduceScope(designs) + first, ...rest];
}

function describeRelation(relation: DowntimeRelation, subject: ComparedDesign, rival: ComparedDesign): string {
  if (relation === "unclear") return `shows no significant difference in downtime from ${rival.name}`;
  const [own, other] = [subject, rival].map(formatDecidingDowntime);
  if (relation === "matches" || own === other) return `matches ${rival.name} on downtime`;
  return `has ${relation} downtime than ${rival.name} (${own} vs ${other} a year)`;
}

/** Compares two costs as a reader would, from the three digits that are shown: "37% less", "2.4 times as much". */
export function describeCostRatio(cost: number, other: number): string {
  if (cost === other) return "the same";
  if (other === 0) return "more";
  const ratio = Number(cost.toPrecision(3)) / Number(other.toPrecision(3));
  if (Math.abs(ratio - 1) < NEGLIGIBLE_SHARE) return "about the same";
  if (ratio >= 2) return `${formatNumber(ratio, 2)} times as much`;
  return `${formatWholePercent(Math.abs(ratio - 1))} ${ratio < 1 ? "less" : "more"}`;
}
