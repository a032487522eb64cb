import { formatPointEstimate } from "../../input/format/estimates.js";
import { flagAside, say } from "../../input/format/messages/message.js";
import { formatInteger, formatMoneyAmount, formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatInterval, formatRoughDuration } from "../../input/units/duration.js";
import { formatAvailability } from "../../input/units/fraction.js";
import { sumBy } from "../../kernel/collections.js";
import { complementEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import type {
  CapacityPlanResult,
  LoadSharingMode,
  NodeCountMilestone,
  ValueWithPresetBounds,
  ZoneLossHeadroomAnalysis,
} from "../../results/capacityResultSchema.js";
import type { PurchaseSize } from "../../results/purchaseSchema.js";
import { isWithinScope } from "../../scenario/environment/scope.js";
import { layOutConclusion } from "../answer/conclusion.js";
import { describeTargetsAtRisk } from "../answer/downtimeByScope.js";
import { describeLaterOrders } from "../answer/purchaseParts.js";
import { buildAssessedTargetTable, buildScopeTable } from "../assessment/assessmentText.js";
import { list, muted, paragraph, type Section, titledSection } from "../format/document.js";
import { createDocumentFormatter } from "../format/renderDocument.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { concludeCapacity, countNodes, formatLoad, formatNodes, isQuotedPurchase } from "./capacityConclusion.js";
import {
  buildBreakEvenColumn,
  buildOrdersSection,
  buildPriceColumn,
  buildTable,
  type Column,
  SIZE_DOWNTIME_COLUMN,
} from "./purchaseText.js";
import { createSizeCells } from "./sizeCells.js";

/** Formats a capacity plan in full: how many nodes and why, what to order when, and what a spare more or less would change. */
export const formatCapacityDetails = createDocumentFormatter((result: CapacityPlanResult): Section[] => {
  const { zoneLoss, spread, growth, notes, purchase, outOfReach, assessment } = result;
  const facts = flattenAndDropFalsy(
    outOfReach ? explainOutOfReach(result) : describeTargetsAtRisk(assessment),
    describeGrowth(result),
    describeCapacityCost(result),
    LOAD_SHARING_EXPLANATIONS[spread],
  );
  return [
    layOutConclusion({ conclusion: concludeCapacity(result) }),
    [paragraph(facts.join(" "))],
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

/** Builds the table of N+0, N+1, N+2…, with the cost of downtime at which each pays. */
export function buildSpareCountSection(result: CapacityPlanResult): Section {
  const { purchase, spread, zoneLoss } = result;
  if (!purchase || purchase.sizes.length < 2) return [];
  const { sizes, hosts, minimumHosts } = purchase;
  const { formatBusy, judge } = createSizeCells(result);
  const columns: (Column<PurchaseSize> | false)[] = [
    ["Size", ({ spares }) => `N+${spares}`],
    ["Nodes", (size) => formatInteger(size.hosts)],
    (purchase.isRented || sizes.some(({ price }) => price > 0)) && buildPriceColumn(purchase),
    spread === "shared" && [zoneLoss ? "Busy, a zone down" : "Busy, 1 down", formatBusy],
    SIZE_DOWNTIME_COLUMN,
    ["Target", (size) => judge(size).mark],
    buildBreakEvenColumn(purchase),
  ];
  const patching = sizes[0]!.maintenanceDowntimePerYear > 0 ? " Downtime includes patching, but not overload." : "";
  const legend = say`N is the ${formatNodes(minimumHosts)} that the load ${spread === "shared" ? "fills" : "is split over"}.${patching} A size pays if a minute of downtime costs more than shown${flagAside("--downtime-cost")}.`;
  const chosen = sizes.findIndex((size) => size.hosts === hosts);
  return [buildTable(sizes, columns, chosen), paragraph(muted(legend), { indent: 2 })];
}

/** Builds the table of today's size in each scope, with every target unless the availability is the only one. */
const buildCapacityScopeTable = ({ assessment, ...result }: CapacityPlanResult): Section => [
  ...buildScopeTable(assessment, {
    subject: formatNodes(countNodes(result)),
    own: "the design's failures",
    decides: "the size",
  }),
  buildAssessedTargetTable(assessment.targets.length > 1 ? assessment.targets : []),
];

/** Names the architecture and, unless a quote prices its nodes, what those that are needed now cost per year. */
export function describeCapacityCost({ architecture, assessment, purchase }: CapacityPlanResult): string {
  if (isQuotedPurchase(purchase)) return `The cluster is ${architecture}.`;
  const { annualCost, infrastructureCost, currency } = assessment;
  const total =
    annualCost > infrastructureCost ? `, or about ${formatRoughMoney(annualCost, currency)} with downtime` : "";
  return `The ${architecture} cluster costs ${formatMoneyAmount(infrastructureCost, currency)} a year${total}.`;
}

/** Says when more nodes are needed; undefined without growth. A result of an earlier release has no orders. */
export function describeGrowth({ purchase, steps, horizon }: CapacityPlanResult): string | undefined {
  if (purchase) return describeLaterOrders(purchase);
  return steps[1] && `You need ${formatInteger(steps.at(-1)!.nodes)} within ${formatInterval(horizon)}.`;
}

/** Says how much downtime spares do not prevent, and what to do about a target that no size meets. */
function explainOutOfReach(result: CapacityPlanResult): string[] {
  const { phase, nodesInZones } = result.outOfReach!;
  if (phase !== undefined) return ["Use hasim plan to compare other designs and settings."];
  const { scope: deciding, causes } = result.assessment;
  const added = sumBy(causes, ({ scope, downtimePerYear }) => (isWithinScope(scope, deciding) ? downtimePerYear : 0));
  return flattenAndDropFalsy(
    `Spares do not prevent ${formatRoughDuration(added)} of that downtime.`,
    nodesInZones === null && "Use hasim plan to compare other designs.",
    `For the cluster's own failures, ${formatNodes(countNodes(result))} would do (--scope cluster).`,
  );
}

const NO_GROWTH_NOTE = "The demand is assumed to be constant. Set --growth 25% to see when to add nodes.";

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
    formatLoad(step.demand),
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
