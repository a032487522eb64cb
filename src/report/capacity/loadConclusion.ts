import { advice, flag, flagAside, type Message, say } from "../../input/format/messages/message.js";
import { formatInteger, formatMoneyAmount, formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { USUAL_SPREAD_DOMAIN_COUNT } from "../../planner/designs/choices/nodePlacement.js";
import { minNodesToSurviveZoneLoss } from "../../planner/designs/kOutOfN.js";
import { ZONE_QUORUM_ROW_NAME } from "../../planner/sizing/capacity/judgeZoneQuorum.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { CapacityPlanResult } from "../../results/capacityResultSchema.js";
import type { PurchasePlan } from "../../results/purchaseSchema.js";
import { isWithinScope } from "../../scenario/environment/scope.js";
import { findAvailabilityTarget, formatAllowedDowntime } from "../answer/downtimeByScope.js";
import { labelTargets } from "../assessment/assessmentText.js";
import { capitalize, formatCauseLabel, formatPhaseLabel } from "../format/labels.js";
import { explainUnmetLatency } from "./latencyText.js";
import { describeHostsForGrowth, describeUnmetBudget, formatQuoteName, getChosenSize } from "./purchaseText.js";

/** States how many nodes a load needs and why. The answer, the details and the report open with it. */
export const concludeLoad = (result: CapacityPlanResult): Message[] =>
  flattenAndDropFalsy(
    explainUnmetLatency(result),
    explainLostQuorum(result),
    result.outOfReach ? explainUnreachableTarget(result) : describeOrder(result),
    !result.outOfReach && describeUnmetBudget(result.budget),
    explainNodeCount(result),
  );

const missesZoneQuorum = ({ assessment }: CapacityPlanResult): boolean =>
  assessment?.targets.some(({ name, verdict }) => name === ZONE_QUORUM_ROW_NAME && verdict === "missed") ?? false;

/** Says that the nodes have the capacity to outlast a zone, but not the votes. */
function explainLostQuorum(result: CapacityPlanResult): Message | undefined {
  if (!missesZoneQuorum(result)) return undefined;
  return result.zoneLoss!.zones < USUAL_SPREAD_DOMAIN_COUNT
    ? say`In two zones, no number of nodes keeps a quorum whichever zone is lost. Use a third zone${flagAside("--zones", USUAL_SPREAD_DOMAIN_COUNT)}.`
    : `These ${formatNodes(countNodes(result))} lose their quorum with a zone.`;
}

export const isQuotedPurchase = (purchase: PurchasePlan | undefined): boolean =>
  purchase?.billOfMaterials.some(({ item }) => item === purchase.model) ?? false;

/** Says how many nodes to buy or rent now, and for how much. */
function describeOrder(result: CapacityPlanResult): string {
  const { purchase, steps, assessment, availability } = result;
  const nodes = formatCountWithNoun(purchase?.hosts ?? steps[0]!.nodes, "node");
  if (!assessment) return `You need ${nodes} for ${formatPercent(availability)}.`;
  if (missesZoneQuorum(result)) return `The load alone would need ${nodes}.`;
  const { currency } = purchase ?? assessment;
  const target = findAvailabilityTarget(assessment);
  const need = `You need ${nodes}${target ? ` for ${labelTargets([target])}` : ""}`;
  const isQuoted = isQuotedPurchase(purchase);
  const yearly = `about ${formatRoughMoney(purchase && isQuoted ? getChosenSize(purchase).costPerYear : assessment.infrastructureCost, isQuoted ? currency : assessment.currency)} a year`;
  if (!purchase || purchase.isRented) return `${need}: ${yearly}.`;
  const [first] = purchase.orders;
  if (first?.arrivesAfter !== 0) return `${need}, and own ${formatInteger(purchase.ownedHosts)}: buy nothing now.`;
  const what = purchase.ownedHosts > 0 ? `${formatInteger(first.hosts)} more` : first.hosts === 1 ? "it" : "them";
  const model = purchase.quotes.length > 1 ? ` ("${formatQuoteName(purchase.model, purchase.vendor)}")` : "";
  if (first.cost === 0) return `${need}: ${yearly}.`;
  const price = isQuoted ? formatMoneyAmount(first.cost, currency) : `about ${formatRoughMoney(first.cost, currency)}`;
  return `${need}: buy ${what} now${model} for ${price}.`;
}

/** Lists the causes of downtime beyond the servers that count toward the target, largest first. */
export const listCountedCauses = ({ causes, scope }: Assessment): Assessment["causes"] =>
  causes.filter((cause) => isWithinScope(cause.scope, scope));

/** Names what keeps every size from meeting the target, and what would. */
function explainUnreachableTarget({ outOfReach, assessment, availability, steps }: CapacityPlanResult): Message[] {
  const { scope, downtimePerYear } = assessment;
  const counted = listCountedCauses(assessment);
  const { phase, nodesInZones } = outOfReach!;
  const names = joinWithAnd(counted.slice(0, 2).map(({ cause }) => formatCauseLabel(cause)));
  const cause =
    phase === undefined
      ? `${capitalize(names)} rule out`
      : `The time for ${formatPhaseLabel(phase)} after a failure rules out`;
  const downtime = formatRoughDuration(phase === undefined ? downtimePerYear[scope] : downtimePerYear.cluster);
  const expected = `expect ${downtime} of downtime a year${phase === undefined ? "" : ` with ${formatInteger(steps[0]!.nodes)}`}, where it allows ${formatAllowedDowntime(availability)}`;
  if (nodesInZones === null) return [`${cause} ${formatPercent(availability)} with any number of nodes: ${expected}.`];
  return [
    say`You need ${formatNodes(nodesInZones)} in ${USUAL_SPREAD_DOMAIN_COUNT} zones for ${formatPercent(availability)}.${advice` To get their order, add ${flag("--zones", `${USUAL_SPREAD_DOMAIN_COUNT}`)}.`}`,
    `In one place, ${names} rule out that target, however many nodes you buy: ${expected}.`,
  ];
}

/** Returns the size that a plan recommends: that of its purchase, or else of its first step. */
export const countNodes = ({ purchase, steps }: Pick<CapacityPlanResult, "purchase" | "steps">): number =>
  purchase?.hosts ?? steps[0]!.nodes;

/** Tolerance for a demand that exactly fills its nodes. */
const ROUNDING = 1 + 1e-9;

export const formatNodes = (count: number): string => `${formatInteger(count)} ${count === 1 ? "node" : "nodes"}`;

export const formatLoad = (perSecond: number): string => `${formatNumber(perSecond, 4)}/s`;

/** Explains today's node count: the nodes that carry the load, the spares, and those for growth. */
function explainNodeCount(result: CapacityPlanResult): string {
  const { steps, spread, capacityPerNode, minimumServed = 1, purchase } = result;
  const { demand } = steps[0]!;
  const nodes = countNodes(result) - (purchase?.hostsForGrowth ?? 0);
  const serving = purchase?.minimumHosts ?? steps[0]!.need;
  // The first step already counts a node that is needed tomorrow.
  const withHeadroom = (demand * minimumServed) / (capacityPerNode! * (result.headroom?.maxUtilization ?? 1));
  const need = Math.max(serving, Math.min(steps[0]!.need, Math.ceil(withHeadroom / ROUNDING) || serving));
  const zones = result.zoneLoss?.zones;
  const withoutZone = zones ? minNodesToSurviveZoneLoss(need, zones) : null;
  const spares = nodes - serving;
  const share = minimumServed < 1 ? `${formatPercent(minimumServed)} of ` : "";
  const perNode = capacityPerNode === undefined ? "" : ` at ${formatLoad(capacityPerNode)} per node`;
  const ceiling = describeUtilizationLimit(result);
  const load = `Serving ${share}a peak load of ${formatLoad(demand)}${perNode} takes ${formatNodes(serving)}${ceiling && spread !== "shared" ? `, each ${ceiling}` : ""}.`;
  const forGrowth = purchase && describeHostsForGrowth(purchase);
  const growth = forGrowth ? ` Another ${forGrowth}.` : "";
  if (spares === 0) return `${load} There is no spare, so a failure or a reboot of any node is felt by users.${growth}`;
  if (result.latency?.decidesSize)
    return `${load} You need ${formatInteger(spares)} more, to keep the p99 latency within ${formatDuration(result.latency.target!)}.${growth}`;
  if (spread === "own") return `${load} Each needs a cluster of ${formatNodes(nodes / serving)} for failover.${growth}`;
  const smaller = purchase?.sizes.findLast(({ hosts }) => hosts < nodes);
  if (smaller?.lacksQuorum && !smaller.lacksHeadroom && !missesZoneQuorum(result))
    return `${load} You need ${formatInteger(spares)} more, so that a failure leaves enough for the quorum and the copies of the platform.${growth}`;
  if (purchase?.basis === "waived" && nodes > need)
    return `${load} The smallest ${result.architecture} cluster for that has ${formatNodes(nodes)}.${growth}`;
  const survivesZone = withoutZone !== null && nodes >= withoutZone;
  const lost = nodes - need;
  const cover = survivesZone
    ? " with a zone down"
    : lost === 0
      ? ""
      : ` with ${lost === 1 ? "a node" : `up to ${formatNodes(lost)}`} down`;
  const purpose = ceiling && spread === "shared" ? `the others are ${ceiling}` : "the load is still served";
  const limit =
    withoutZone !== null && !survivesZone
      ? ` Surviving the loss of the largest zone would take ${formatNodes(withoutZone)}.`
      : "";
  const subject = result.outOfReach?.nodesInZones ? "In one place, you would need" : "You need";
  return `${load} ${subject} ${formatInteger(spares)} more, so that${cover} ${purpose}${purchase?.basis === "cost" ? ". That costs least with downtime" : ""}.${growth}${limit}`;
}

function describeUtilizationLimit({ headroom }: CapacityPlanResult): string {
  if (!headroom || headroom.maxUtilization * ROUNDING >= 1) return "";
  const why = headroom.setBy === "requests" ? ", above which a failure would cause a collapse" : "";
  return `at most ${formatPercent(headroom.maxUtilization, 2)} busy${why}`;
}
