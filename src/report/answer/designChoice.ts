import { advice, flag, flagAside, type Message, say } from "../../input/format/messages/message.js";
import { formatInteger } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { ComparedDesign } from "../../results/comparisonRows.js";
import {
  areDowntimesPriced,
  areRankedByUsefulTime,
  createCostGetter,
  hasFailover,
  hasTargets,
  sortByName,
  survivesServer,
  survivesSiteLoss,
} from "../../results/comparisonRows.js";
import { isOneSided } from "../../results/detectorSchema.js";
import { getOverallVerdict } from "../../results/namedRunResults.js";
import { findLeastDown, relateDowntime } from "../../results/relateDowntime.js";
import { nameOwnFailures } from "../assessment/countedCauses.js";
import { describeCostRatio, describeDowntimeAndCost, describeTargets } from "../comparison/conclusion.js";
import { NO_BEST_TIMEOUT } from "../comparison/detectorText.js";
import { formatDecidingDowntime } from "../comparison/downtimeColumns.js";
import { describeFailingDesigns } from "../comparison/failingDesigns.js";
import { formatSiteTime } from "../comparison/recoveryLabels.js";
import { listShownDesigns } from "../comparison/shownDesigns.js";
import { describeCommonSplitBrain, qualifyBySplitBrain } from "../comparison/splitBrainText.js";
import { listTiedDesigns } from "../comparison/surprises.js";
import { describeWhatMoneyBuys } from "../comparison/whatMoneyBuys.js";
import { formatCauseLabel, formatWholePercent } from "../format/labels.js";
import { describeWiderScope, findAvailabilityTarget, qualifyPass } from "./downtimeByScope.js";

/** Says which design to take and why, what more money buys, and which designs keep the comparison from passing. */
export function describeChoice(comparison: StackComparisonResult, choice: ComparedDesign | undefined): Message[] {
  const listed = listShownDesigns(comparison);
  const designs = sortByName(listed);
  const failing = describeFailingDesigns(listed);
  const split = describeUnguardedDesigns(designs);
  const isOpen = isOneSided(comparison.purchases);
  if (!choice && isOpen) return flattenAndDropFalsy<Message>(describeTargets(designs), failing, NO_BEST_TIMEOUT);
  if (!choice)
    return flattenAndDropFalsy<Message>(
      describeTargets(designs),
      failing,
      lacksFailover(designs) && "No design fails over when a server fails.",
      describeDowntimeAndCost(comparison, designs),
      split ?? nameDesignsThatSplit(designs),
    );
  const getCost = createCostGetter(designs);
  const others = designs.filter(({ purchase }) => purchase !== choice.purchase);
  const open = others.filter(
    (design) => getOverallVerdict(design) === "inconclusive" && (!getCost || getCost(design) < getCost(choice)),
  );
  const { services } = comparison.unit;
  const passedOver = others.find(({ purchase }) => purchase.name === (comparison.passedOver ?? null));
  const reason = passedOver ? explainPassingOver(comparison, choice, passedOver) : explainChoice(designs, others);
  const rivals = others.filter(
    (design) => design !== passedOver && getOverallVerdict(design) !== "missed" && !isFalseCluster(design),
  );
  const tied = listTiedDesigns(
    choice,
    others.filter((design) => !hasTargets(designs) || getOverallVerdict(design) === "met"),
  );
  const gains = areRankedByUsefulTime(designs) ? [] : describeWhatMoneyBuys(choice, rivals, designs);
  return flattenAndDropFalsy<Message>(
    say`Take ${choice.name}: ${services > 1 ? `for ${formatInteger(services)} services, ` : ""}${reason}${qualifyPass(choice.assessment, nameOwnFailures([choice.source]))}${qualifyBySplitBrain(choice.purchase.splitBrain, passedOver?.name && choice.name)}.`,
    tied[0] && `The totals of ${joinWithAnd([choice, ...tied].map(({ name }) => name))} tie.`,
    isOpen && NO_BEST_TIMEOUT,
    choice.purchase.recovery?.serverDataLoss === null &&
      `${passedOver || tied[0] || isOpen ? choice.name : "It"} has no backup, so a failed disk loses all its data.`,
    split,
    hasTargets(designs) &&
      Boolean(choice.purchase.splitBrain?.lacks.length) &&
      "Safeguards can slow a failover, so check the targets again with them.",
    missesWithSiteOutages(choice) && describeMissWithSiteOutages(choice, others),
    describeSlowSurvival(choice),
    passedOver ? describeSharedCause(passedOver) : showsOwnSharedCause(choice) && describeSharedCause(choice),
    !hasTargets(designs) && describeDesignsThatStop(others),
    open.length > 0 && `${joinWithAnd(open.map(({ name }) => name))} may be enough, but the result is inconclusive.`,
    gains,
    gains.length === 0 && open.length === 0 && describeRival(comparison, choice, rivals),
    open.length === 0 && explainUselessServers(comparison, choice, rivals),
    failing,
  );
}

const judgeAvailabilityWithSiteOutages = ({ assessment }: ComparedDesign) =>
  findAvailabilityTarget(assessment)?.verdicts.infrastructure;

/** Whether a design meets its availability target only without the outages of the network, the racks and the site. */
export const missesWithSiteOutages = (design: ComparedDesign): boolean =>
  design.assessment.scope === "cluster" && judgeAvailabilityWithSiteOutages(design) === "missed";

/** Says that the choice misses its availability target with those outages, and which designs meet it then. */
function describeMissWithSiteOutages(choice: ComparedDesign, others: readonly ComparedDesign[]): Message {
  const meeting = others.filter((design) => judgeAvailabilityWithSiteOutages(design) === "met").map(({ name }) => name);
  const rest = meeting.length > 0 ? `${joinWithAnd(meeting)} would meet it` : "No design clearly meets it then";
  return say`${describeWiderScope(choice.assessment, choice.name)[0]!} ${rest}${flagAside("--scope", "infrastructure")}.`;
}

/** Says that the choice counts as surviving its site only because no RTO limits the wait for new servers. */
function describeSlowSurvival(choice: ComparedDesign): Message | undefined {
  if (survivesSiteLoss(choice) || !choice.objectives.some(({ name }) => name === "survive")) return undefined;
  return say`Without an RTO, its rebuild in ${formatSiteTime(choice)} counts as surviving${advice`. To limit that time, use ${flag("--rto", "site=8h")}`}.`;
}

function nameDesignsThatSplit(designs: readonly ComparedDesign[]): string | undefined {
  const names = designs.filter(({ purchase }) => purchase.splitBrain).map(({ name }) => name);
  return names.length > 0 ? `${joinWithAnd(names)} can have split brain.` : undefined;
}

const lacksFailover = (designs: readonly ComparedDesign[]): boolean =>
  designs.every((design) => design.purchase.recovery?.serverOutcome && !survivesServer(design));

/** Whether a design has several nodes, and still stops with one of them. */
const isFalseCluster = ({ nodes, purchase }: ComparedDesign): boolean =>
  nodes > 1 && purchase.recovery?.serverOutcome === "stops";

function describeDesignsThatStop(designs: readonly ComparedDesign[]): string | undefined {
  const names = designs.filter(isFalseCluster).map(({ name }) => name);
  return names.length > 0
    ? `${joinWithAnd(names)} ${names.length > 1 ? "stop" : "stops"} when a server fails.`
    : undefined;
}

/** Says that no design has a quorum or fencing, if that is so. */
export function describeUnguardedDesigns(designs: readonly ComparedDesign[]): string | undefined {
  const common = describeCommonSplitBrain(
    designs.map(({ nodes, purchase }) => ({ nodes, splitBrain: purchase.splitBrain })),
  );
  const isLeftOut = designs.some(({ purchase }) => purchase.splitBrain?.isCounted === false);
  return common && `${common}${isLeftOut ? ", which the figures omit" : ""}.`;
}

function explainPassingOver(comparison: StackComparisonResult, choice: ComparedDesign, other: ComparedDesign): string {
  const [own, theirs] = [choice, other].map(({ purchase }) => purchase.cost.infrastructure);
  return theirs > own
    ? `${other.name} costs ${describeCostRatio(theirs, own)} to run, and ${relateDowntime(comparison, other, choice) === "more" ? "is down longer" : "does not measurably cut downtime"}`
    : `it measurably cuts downtime, and ${other.name} does not`;
}

/** In a wider scope, the answer says anyway what all designs share. */
const showsOwnSharedCause = (choice: ComparedDesign): boolean =>
  hasFailover(choice) && choice.assessment.scope === "cluster" && choice.purchase.sharedCause !== undefined;

/** Writes that wait for a replica follow the failure of one server, so they are no shared cause. */
const describeSharedCause = ({ name, purchase: { sharedCause } }: ComparedDesign): string | undefined =>
  sharedCause && sharedCause.cause !== "replication"
    ? `In ${name}, ${formatWholePercent(sharedCause.share)} of the downtime has a cause that its servers share: ${formatCauseLabel(sharedCause.cause)}.`
    : undefined;

function explainChoice(designs: readonly ComparedDesign[], others: readonly ComparedDesign[]): string {
  if (areRankedByUsefulTime(designs))
    return `${hasTargets(designs) ? "of those that meet the targets, " : ""}its useful GPU time costs least`;
  const targets = designs.some(({ objectives }) => objectives.length > 1) ? "the targets" : "the target";
  if (hasTargets(designs))
    return others.every((design) => getOverallVerdict(design) === "missed")
      ? `it is the only design that meets ${targets}`
      : `it is the cheapest design that meets ${targets}`;
  if (areDowntimesPriced(designs)) return "it has the lowest total cost, with downtime";
  const needsOperator = others.some((design) => survivesServer(design) && !hasFailover(design));
  return `it is the ${others.some(hasFailover) ? "cheapest" : "only"} design that fails over${needsOperator ? " by itself" : ""}`;
}

/** Names the design with the least downtime if that is clearly less than the choice's, or else the next best. */
function describeRival(
  comparison: StackComparisonResult,
  choice: ComparedDesign,
  others: readonly ComparedDesign[],
): string | undefined {
  const getCost = createCostGetter([choice, ...others]);
  if (!getCost || others.length === 0) return undefined;
  const rival = findLeastDown(others);
  const [theirs, own] = [rival, choice].map(formatDecidingDowntime);
  const found = relateDowntime(comparison, rival, choice);
  const relation = theirs === own && found !== "unclear" ? "matches" : found;
  const cost = `costs ${describeCostRatio(getCost(rival), getCost(choice))}`;
  const isDearer = getCost(rival) > getCost(choice);
  if (relation === "less")
    return `${rival.name} cuts downtime from ${own} to ${theirs} a year, ${isDearer ? "but" : "and"} ${cost}.`;
  const contrast =
    relation === "more"
      ? `${isDearer ? "and" : "but"} is down ${theirs} a year instead of ${own}`
      : relation === "matches"
        ? "for about the same downtime"
        : "with no significant difference in downtime";
  return `${rival.name} ${cost}, ${contrast}.`;
}

/** Names the cause that keeps the best of the other designs from cutting downtime, although it has more servers. */
function explainUselessServers(
  comparison: StackComparisonResult,
  choice: ComparedDesign,
  others: readonly ComparedDesign[],
): string | undefined {
  if (others.length === 0 || comparison.passedOver !== undefined || showsOwnSharedCause(choice)) return undefined;
  const rival = findLeastDown(others);
  const isUseless =
    rival.purchase.nodes > choice.purchase.nodes && relateDowntime(comparison, rival, choice) !== "less";
  return isUseless ? describeSharedCause(rival) : undefined;
}
