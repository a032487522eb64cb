import { formatPointEstimate } from "../../input/format/estimates.js";
import { formatInteger, formatMoneyAmount, formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatInterval, formatRoughDuration } from "../../input/units/duration.js";
import { formatAvailability, formatPercent } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { complementEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { USUAL_SPREAD_DOMAIN_COUNT } from "../../planner/designs/choices/nodePlacement.js";
import { minNodesToSurviveZoneLoss } from "../../planner/designs/kOutOfN.js";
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
import {
  buildOrdersSection,
  buildPriceColumn,
  buildTable,
  type Column,
  describeHostsForGrowth,
  formatUtilization,
  getChosenSize,
} from "./purchaseText.js";

/** Formats a capacity plan in full: how many nodes and why, what to order when, and what a spare more or less would change. */
export const formatCapacityDetails = createDocumentFormatter((result: CapacityPlanResult): Section[] => {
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
    titledSection(
      "Notes",
      list([
        ...notes.filter((note) => !result.warnings?.some(({ text }) => text === note)),
        ...(growth === 0 ? [NO_GROWTH_NOTE] : []),
      ]),
    ),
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
    (purchase.isRented || sizes.some(({ price }) => price > 0)) && buildPriceColumn(purchase),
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

/** Returns the size that a plan recommends. A result of an earlier release has only its steps. */
const countNodes = ({ purchase, steps }: Pick<CapacityPlanResult, "purchase" | "steps">): number =>
  purchase?.hosts ?? steps[0]!.nodes;

/** Builds the table of today's size in each scope, with every target unless the availability is the only one. */
const buildCapacityScopeTable = ({ assessment, ...result }: CapacityPlanResult): Section => [
  ...buildScopeTable(assessment, {
    subject: formatNodes(countNodes(result)),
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

function describeFirstOrder(purchase: PurchasePlan): string | false {
  const { orders, ownedHosts, currency, isRented, model, billOfMaterials } = purchase;
  const [first] = orders;
  if (isRented)
    return (
      billOfMaterials.some(({ item }) => item === model) &&
      `They cost ${formatMoneyAmount(getChosenSize(purchase).costPerYear, currency)} a year.`
    );
  if (first?.arrivesAfter !== 0) return `Buy nothing now: you own ${formatNodes(ownedHosts)}.`;
  const count = `${formatInteger(first.hosts)}${ownedHosts > 0 ? " more" : ""}`;
  return first.cost > 0 && `Buy ${count} now for ${formatMoneyAmount(first.cost, currency)}.`;
}

/** Names what keeps every size from meeting the target, and the placement that would meet it; undefined if one does. */
function explainOutOfReach({
  outOfReach,
  assessment,
  availability,
  ...result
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
  return `The target allows ${allowed} of downtime a year, and the ${deciding} scope adds ${added} that spares do not prevent, mostly from ${names}. ${remedy}. For the cluster's own failures, ${formatNodes(countNodes(result))} would do (--scope cluster).`;
}

const NO_GROWTH_NOTE = "The demand is assumed to be constant. Set --growth 25% to see when to add nodes.";

/** Tolerance for a demand that exactly fills its nodes. */
export const ROUNDING = 1 + 1e-9;

const formatNodes = (count: number): string => `${formatInteger(count)} ${count === 1 ? "node" : "nodes"}`;
const formatRate = (perSecond: number): string => `${formatNumber(perSecond, 4)}/s`;

/** Formats the sentence that says how many nodes are needed now. */
export function formatCapacityHeadline(result: CapacityPlanResult): string {
  const { steps, architecture, availability, horizon, growth, outOfReach } = result;
  if (outOfReach)
    return `No number of nodes (${architecture}) reaches ${formatPercent(availability)} availability${outOfReach.phase ? "" : " as they are placed"}.`;
  const nodes = countNodes(result);
  const current = `You need ${formatNodes(nodes)} (${architecture}) for ${formatPercent(availability)} availability`;
  if (steps.at(-1)!.nodes > nodes)
    return `${current} now, and ${formatInteger(steps.at(-1)!.nodes)} within ${formatInterval(horizon)}.`;
  return growth > 0 ? `${current}, now and for the next ${formatDuration(horizon)}.` : `${current}.`;
}

/** Explains today's node count: the nodes that carry the load, the spares, and those for growth. */
export function explainNodeCount(result: CapacityPlanResult, namesFlag = true): string {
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
  const perNode = capacityPerNode === undefined ? "" : ` at ${formatRate(capacityPerNode)} per node`;
  const ceiling = describeUtilizationLimit(result, namesFlag);
  const load = `Serving ${share}a peak load of ${formatRate(demand)}${perNode} takes ${formatNodes(serving)}${ceiling && spread !== "shared" ? `, each ${ceiling}` : ""}.`;
  const forGrowth = purchase && describeHostsForGrowth(purchase);
  const growth = forGrowth ? ` Another ${forGrowth}.` : "";
  if (spares === 0) return `${load} There is no spare, so a failure or a reboot of any node is felt by users.${growth}`;
  if (spread === "own") return `${load} Each needs a cluster of ${formatNodes(nodes / serving)} for failover.${growth}`;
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
  return `${load} You need ${formatInteger(spares)} more, so that${cover} ${purpose}${purchase?.basis === "cost" ? ". That costs least with downtime" : ""}.${growth}${limit}`;
}

function describeUtilizationLimit({ headroom }: CapacityPlanResult, namesFlag: boolean): string {
  if (!headroom || headroom.maxUtilization * ROUNDING >= 1) return "";
  const why =
    headroom.setBy === "requests"
      ? ", above which a failure would cause a collapse"
      : namesFlag
        ? " (--max-utilization)"
        : "";
  return `at most ${formatPercent(headroom.maxUtilization, 2)} busy${why}`;
}

/** States the availability at the end of the horizon, as solved or simulated. */
export function describeFinalAvailability({ steps, unavailability, purchase }: CapacityPlanResult): string {
  const { nodes } = steps.at(-1)!;
  const availability = formatPointEstimate(complementEstimate(unavailability), formatAvailability);
  const subject = steps.length > 1 ? `With the final ${formatNodes(nodes)}` : `With ${formatNodes(nodes)}`;
  const bound =
    !purchase && steps.length > 1 && steps[0]!.withoutZone === null
      ? " The ideal availability in the table assumes independent failures and instant failover."
      : "";
  return `${subject}, the expected availability is ${availability}${purchase ? " before patching" : ""}.${bound}`;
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
