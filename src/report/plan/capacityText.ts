import { formatPointEstimate } from "../../input/format/estimates.js";
import { formatInteger, formatMoneyAmount, formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatAvailability, formatPercent } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { complementEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { USUAL_SPREAD_DOMAIN_COUNT } from "../../planner/designs/choices/nodePlacement.js";
import type {
  CapacityPlanResult,
  LoadSharingMode,
  NodeCountMilestone,
  ValueWithPresetBounds,
  ZoneLossHeadroomAnalysis,
} from "../../results/capacityResultSchema.js";
import type { PurchasePlan, PurchaseSize } from "../../results/purchaseSchema.js";
import { isWithinScope } from "../../scenario/environment/scope.js";
import {
  buildAssessedTargetTable,
  buildScopeTable,
  describeTargetVerdict,
  findWiderScopeAtRisk,
} from "../assessment/assessmentText.js";
import {
  fail,
  headline,
  list,
  muted,
  paragraph,
  type Section,
  titledSection,
  verdictMark,
} from "../format/document.js";
import { formatCauseLabel, formatPhaseLabel } from "../format/labels.js";
import { createDocumentFormatter } from "../format/renderDocument.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { buildOrdersSection, buildTable, type Column, formatUtilization } from "./purchaseText.js";

/** Formats a capacity plan: how many nodes and why, what to order when, and what a spare more or less would change. */
export const formatCapacityPlan = createDocumentFormatter((result: CapacityPlanResult): Section[] => {
  const { zoneLoss, spread, growth, notes, purchase, outOfReach, assessment } = result;
  const verdict = formatCapacityHeadline(result);
  const reasons = flattenAndDropFalsy(
    explainOutOfReach(result),
    flattenAndDropFalsy(explainNodeCount(result), LOAD_SHARING_EXPLANATIONS[spread]).join(" "),
    describeCapacityCost(result),
    !outOfReach && findWiderScopeAtRisk(assessment) && describeTargetVerdict(assessment, "This size"),
  );
  return [
    [headline(outOfReach ? fail(verdict) : verdict), ...reasons.map((text) => paragraph(text))],
    buildCapacityScopeTable(result),
    buildSpareCountSection(result),
    purchase ? buildOrdersSection(purchase, "Nodes") : [],
    titledSection("If a zone is lost", list(zoneLoss?.launches ? describeZoneLossOptions(zoneLoss, result) : [])),
    buildWarningsSection(result.warnings ?? []),
    titledSection("Notes", list([...notes, ...(growth === 0 ? [NO_GROWTH_NOTE] : [])])),
  ];
});

/** A higher cost per minute stems from a saving too small to estimate. */
const MAX_BREAK_EVEN = 1e6;

/** Builds the table of N+0, N+1, N+2…, with the cost of downtime at which each pays. */
export function buildSpareCountSection({ purchase, spread, steps, capacityPerNode }: CapacityPlanResult): Section {
  if (!purchase || purchase.sizes.length < 2) return [];
  const { sizes, hosts, minimumHosts, currency } = purchase;
  const fullNodes = steps[0]!.demand / capacityPerNode!;
  const columns: (Column<PurchaseSize> | false)[] = [
    ["Size", ({ spares }) => `N+${spares}`],
    ["Nodes", (size) => formatInteger(size.hosts)],
    sizes.some(({ price }) => price > 0) && ["Price", ({ price }) => formatMoneyAmount(price, currency)],
    spread === "shared" && ["Busy, 1 down", (size) => formatUtilization(fullNodes / (size.hosts - 1))],
    ["Downtime/yr", ({ downtimePerYear }) => formatRoughDuration(downtimePerYear)],
    ["Target", ({ meetsTarget }) => verdictMark(meetsTarget)],
    [
      "Pays above",
      ({ paysAbovePerMinute: cost }) =>
        cost
          ? `${cost > MAX_BREAK_EVEN ? ">" : ""}${formatRoughMoney(Math.min(cost, MAX_BREAK_EVEN), currency)}/min`
          : "–",
    ],
  ];
  const patching = sizes[0]!.maintenanceDowntimePerYear > 0 ? " Downtime includes patching, but not overload." : "";
  const legend = `N is the ${formatNodes(minimumHosts)} that the load ${spread === "shared" ? "fills" : "is split over"}.${patching} A size pays if a minute of downtime costs more than shown (--downtime-cost).`;
  const chosen = sizes.findIndex((size) => size.hosts === hosts);
  return [buildTable(sizes, columns, chosen), paragraph(muted(legend), { indent: 2 })];
}

/** Builds the table of today's size in each scope, with every target unless the availability is the only one. */
const buildCapacityScopeTable = ({ assessment, steps }: CapacityPlanResult): Section => [
  ...buildScopeTable(assessment, {
    subject: formatNodes(steps[0]!.nodes),
    own: "the design's failures",
    decides: "the size",
  }),
  buildAssessedTargetTable(assessment.targets.length > 1 ? assessment.targets : []),
];

/** States what to buy now, and what the nodes that are needed now cost per year. */
export function describeCapacityCost({ assessment, purchase }: CapacityPlanResult): string {
  const { annualCost, infrastructureCost, currency } = assessment;
  const total =
    annualCost > infrastructureCost ? `, or about ${formatRoughMoney(annualCost, currency)} with downtime` : "";
  const isQuoted = purchase?.billOfMaterials.some(({ item }) => item === purchase.model);
  return flattenAndDropFalsy(
    purchase && describeFirstOrder(purchase),
    !isQuoted && `The cluster costs ${formatMoneyAmount(infrastructureCost, currency)} a year${total}.`,
  ).join(" ");
}

function describeFirstOrder({ orders: [first], hosts, ownedHosts, currency }: PurchasePlan): string | false {
  if (first?.arrivesAfter !== 0) return `Buy nothing now: you own ${formatNodes(ownedHosts)}.`;
  const early = first.totalHosts - Math.max(hosts, ownedHosts);
  const why = early > 0 ? `, ${formatInteger(early)} of them for the growth until a later order could arrive` : "";
  const count = `${formatInteger(first.hosts)}${ownedHosts > 0 ? " more" : ""}`;
  return first.cost > 0 && `Buy ${count} now for ${formatMoneyAmount(first.cost, currency)}${why}.`;
}

/** Names what keeps every size from meeting the target, and the placement that would meet it; undefined if one does. */
export function explainOutOfReach({
  outOfReach,
  assessment,
  availability,
  steps,
}: CapacityPlanResult): string | undefined {
  if (!outOfReach) return undefined;
  const { scope: deciding, causes, downtimePerYear } = assessment;
  if (outOfReach.phase !== undefined)
    return `The target allows ${formatRoughDuration((1 - availability) * YEAR)} of downtime a year, but the design's own failures cause ${formatRoughDuration(downtimePerYear.cluster)} that spares do not prevent, mostly in ${formatPhaseLabel(outOfReach.phase)}. Use hasim plan to compare other designs and settings.`;
  const counted = causes.filter(({ scope }) => isWithinScope(scope, deciding));
  const [allowed, added] = [(1 - availability) * YEAR, sumBy(counted, (cause) => cause.downtimePerYear)].map(
    formatRoughDuration,
  );
  const names = joinWithAnd(counted.slice(0, 2).map(({ cause }) => formatCauseLabel(cause)));
  const remedy =
    outOfReach.nodesInZones === null
      ? "Use hasim plan to compare other designs"
      : `${formatNodes(outOfReach.nodesInZones)} in ${USUAL_SPREAD_DOMAIN_COUNT} zones would meet it (--zones ${USUAL_SPREAD_DOMAIN_COUNT})`;
  return `The target allows ${allowed} of downtime a year, and the ${deciding} scope adds ${added} that spares do not prevent, mostly from ${names}. ${remedy}. For the cluster's own failures, ${formatNodes(steps[0]!.nodes)} would do (--scope cluster).`;
}

const NO_GROWTH_NOTE = "The demand is assumed to be constant. Set --growth 25% to see when to add nodes.";

/** Tolerance for a demand that exactly fills its nodes. */
const ROUNDING = 1 + 1e-9;

const formatNodes = (count: number): string => `${formatInteger(count)} ${count === 1 ? "node" : "nodes"}`;
const formatRate = (perSecond: number): string => `${formatNumber(perSecond, 4)}/s`;

/** Formats the sentence that says how many nodes are needed now, and when to add the next. */
export function formatCapacityHeadline({
  steps,
  architecture,
  availability,
  horizon,
  growth,
  outOfReach,
}: CapacityPlanResult): string {
  if (outOfReach)
    return `No number of nodes (${architecture}) reaches ${formatPercent(availability)} availability${outOfReach.phase ? "" : " as they are placed"}.`;
  const now = steps[0]!;
  const next = steps.find(({ nodes }) => nodes > now.nodes);
  const current = `You need ${formatNodes(now.nodes)} (${architecture}) for ${formatPercent(availability)} availability`;
  if (next)
    return `${current} now, and ${formatInteger(next.nodes)} ${next.date ? `by ${next.date}` : `in ${formatRoughDuration(next.after)}`}.`;
  return growth > 0 ? `${current}, now and for the next ${formatDuration(horizon)}.` : `${current}.`;
}

/** Explains today's node count: the nodes that carry the load, and the spares. */
export function explainNodeCount(result: CapacityPlanResult): string {
  const { steps, spread, capacityPerNode, minimumServed = 1, headroom } = result;
  const { demand, need, nodes, withoutZone } = steps[0]!;
  const spares = nodes - need;
  const share = minimumServed < 1 ? `${formatPercent(minimumServed)} of ` : "";
  const perNode = capacityPerNode === undefined ? "" : ` at ${formatRate(capacityPerNode)} per node`;
  const serving = `Serving ${share}a peak load of ${formatRate(demand)}${perNode}`;
  const fullNodes = (demand * minimumServed) / (capacityPerNode ?? Number.NaN);
  const isFull = result.growth > 0 && need > 1 && fullNodes <= (need - 1) * (headroom?.maxUtilization ?? 1) * ROUNDING;
  const count = isFull
    ? `${serving} would leave no room for growth on ${formatNodes(need - 1)}, so you need ${formatInteger(need)}`
    : `${serving} takes ${formatNodes(need)}`;
  const load = `${count}${describeUtilizationLimit(result)}.`;
  if (spares === 0) return `${load} There is no spare, so a failure or a reboot of any node is felt by users.`;
  if (spread === "own") return `${load} Each needs a cluster of ${formatNodes(nodes / need)} for failover.`;
  const survivesZone = withoutZone !== null && nodes >= withoutZone;
  const cover = survivesZone ? "a zone" : spares === 1 ? "a node" : `up to ${formatNodes(spares)}`;
  const survivors = survivesZone && spread === "shared" ? nodes - Math.ceil(nodes / result.zoneLoss!.zones) : need;
  const busy =
    fullNodes > 0
      ? `; the others are then ${formatPercent(fullNodes / survivors, 2)} busy${minimumServed < 1 ? " if the rest is refused" : ""}`
      : "";
  const limit =
    withoutZone !== null && !survivesZone
      ? ` Surviving the loss of the largest zone would take ${formatNodes(withoutZone)}.`
      : "";
  return `${load} You need ${formatInteger(spares)} more so that the load is still served with ${cover} down${result.purchase?.basis === "cost" ? ", which costs least with downtime" : ""}${busy}.${limit}`;
}

function describeUtilizationLimit({ headroom }: CapacityPlanResult): string {
  if (!headroom || headroom.maxUtilization * ROUNDING >= 1) return "";
  const why = headroom.setBy === "requests" ? ", above which a failure would cause a collapse" : " (--max-utilization)";
  return `, each at most ${formatPercent(headroom.maxUtilization, 2)} busy${why}`;
}

/** States the availability at the end of the horizon, as solved or simulated. */
export function describeFinalAvailability({ steps, unavailability }: CapacityPlanResult): string {
  const { nodes } = steps.at(-1)!;
  const availability = formatPointEstimate(complementEstimate(unavailability), formatAvailability);
  const subject = steps.length > 1 ? `With the final ${formatNodes(nodes)}` : `With ${formatNodes(nodes)}`;
  const bound =
    steps.length > 1 && steps[0]!.withoutZone === null
      ? " The ideal availability in the table assumes independent failures and instant failover."
      : "";
  return `${subject}, the expected availability is ${availability}.${bound}`;
}

/** Returns the table of capacity steps, header first. */
export function listCapacityGrowthRows(steps: readonly NodeCountMilestone[]): string[][] {
  const inZones = steps[0]!.withoutZone !== null;
  const rows = steps.map((step, i) => [
    i === 0 ? "now" : (step.date ?? `in ${formatRoughDuration(step.after)}`),
    formatRate(step.demand),
    ...[step.need, step.nodes - step.need, step.nodes, step.nodes - (steps[i - 1]?.nodes ?? 0)].map(formatInteger),
    // The ideal availability knows nothing of zones.
    inZones ? formatInteger(step.withoutZone!) : formatAvailability(1 - step.closedForm),
  ]);
  const last = inZones ? "To survive any zone" : "Ideal availability";
  return [["When", "Peak load", "For load", "Spares", "Nodes", "To buy", last], ...rows];
}

/** Formats a value computed from presets, with its range. */
const formatRange = ({ value, low, high }: ValueWithPresetBounds, format: (value: number) => string): string =>
  low === high ? format(value) : `${format(value)} (${format(low)} to ${format(high)})`;

/** Explains how the demand is sharded in each mode; null if all nodes serve all of it. */
export const LOAD_SHARING_EXPLANATIONS: Readonly<Record<LoadSharingMode, string | null>> = {
  shared: null,
  pooled:
    "The load is split into shards, one per node, and any spare can take over any shard. Availability is per shard.",
  own: "The load is split into shards, each with its own cluster. Availability is per shard.",
};

/** Describes the options for surviving a zone outage: headroom, or launching nodes. */
export function describeZoneLossOptions(
  loss: ZoneLossHeadroomAnalysis,
  { currency, steps }: CapacityPlanResult,
): string[] {
  const { zones, lossesPerYear, launches, shortPerYear, extraNodes, extraCost } = loss;
  const { nodes } = steps.at(-1)!;
  if (launches === 0)
    return [
      `With ${formatNodes(nodes)} in ${zones} zones, the remaining nodes carry the full load. No more are needed.`,
    ];
  const frequency = formatRange(lossesPerYear, (times) => formatNumber(times, 2));
  const [launched, refused] = [shortPerYear.launched, shortPerYear.refused].map((seconds) =>
    formatRange(seconds, formatRoughDuration),
  );
  return [
    `Keep headroom: add ${formatNodes(extraNodes)} (${formatInteger(nodes + extraNodes)} in total) for ${formatMoneyAmount(extraCost, currency)}/year. Any ${formatCountWithNoun(zones - 1, "zone")} of the ${zones} can then carry the full load.`,
    `Or launch ${formatNodes(launches)} on demand. Zone outages per year: ${frequency}. If every launch succeeds, the time per year without enough capacity is ${launched}. If the provider has no capacity until the zone is back, it is ${refused}.`,
  ];
}
