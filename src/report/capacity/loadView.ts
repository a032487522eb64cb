import { formatPointEstimate } from "../../input/format/estimates.js";
import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { advice, flag, flagAside, type Message, say } from "../../input/format/messages/message.js";
import { restoreMessages } from "../../input/format/messages/storedMessages.js";
import { formatInteger, formatMoneyAmount, formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatInterval, formatRoughDuration } from "../../input/units/duration.js";
import { formatAvailability } from "../../input/units/fraction.js";
import { sumBy } from "../../kernel/collections.js";
import { complementEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { P99_ROW_NAME } from "../../objectives/latencyP99.js";
import { findUtilizationAfterLoss } from "../../planner/sizing/capacity/judgeHeadroom.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type {
  CapacityPlanResult,
  LoadSharingMode,
  NodeCountMilestone,
  ValueWithPresetBounds,
  ZoneLossHeadroomAnalysis,
} from "../../results/capacityResultSchema.js";
import { getPricedPlace } from "../../results/disasterRecoverySchema.js";
import type { PurchasePlan } from "../../results/purchaseSchema.js";
import { essential, optional } from "../answer/answer.js";
import { buildCausesTable, describeTargetsAtRisk, findAvailabilityTarget } from "../answer/downtimeByScope.js";
import { listTargetRows } from "../answer/targetRows.js";
import { SERVER_FAILURES } from "../assessment/countedCauses.js";
import { list, paragraph, type Section, table, titledSection, verdictMark } from "../format/document.js";
import { capitalize, formatCauseLabel } from "../format/labels.js";
import { chart } from "../html/reportDocument.js";
import { getAdviceTone } from "../html/sharedReportParts.js";
import { describeGuessedLosses } from "../run/assumedRates.js";
import { describeLatency } from "./latencyText.js";
import {
  concludeLoad,
  countNodes,
  formatLoad,
  formatNodes,
  isQuotedPurchase,
  listCountedCauses,
} from "./loadConclusion.js";
import { describeLastingOrder, describeObligations } from "./obligationText.js";
import { buildNearbySizesTable, buildQuotesTable, buildSizesSection, type SizeColumn } from "./purchaseTables.js";
import { buildTable, formatUtilization } from "./purchaseText.js";
import type { PurchaseView } from "./purchaseView.js";

/** Returns the view of the nodes for a load. Without a purchase and an assessment, it shows the steps alone. */
export function viewLoad(result: CapacityPlanResult): PurchaseView {
  const { purchase, assessment, outOfReach, zoneLoss, spread, warnings } = result;
  const notes = restoreMessages(
    result,
    result.notes.filter((note) => !warnings.some(({ text }) => text === note)),
  );
  const zoneOptions = zoneLoss ? describeZoneLossOptions(zoneLoss, result) : [];
  const availability = paragraph(describeFinalAvailability(result));
  const [header, ...rows] = listCapacityGrowthRows(result.steps);
  return {
    machine: "node",
    conclusion: concludeLoad(result),
    obligations: describeObligations([{ purchase }], "node"),
    findings: flattenAndDropFalsy(
      outOfReach ? explainOutOfReach(result) : describeGrowth(result),
      describeLatency(result),
      assessment && [...describeTargetsAtRisk(assessment), describeCapacityCost(result)],
      describeLossAssumptions(result),
      LOAD_SHARING_EXPLANATIONS[spread],
    ),
    groups: purchase ? [{ introduction: [], purchase, sizes: buildLoadSizes(result, purchase), chart: "demand" }] : [],
    sections: {
      "If a zone is lost": [list(zoneOptions)],
      Schedule: purchase ? [availability] : [table(rows, { header: header! }), availability],
    },
    downtime: { subject: formatNodes(countNodes(result)), own: SERVER_FAILURES },
    warnings,
    read: [],
    notes: flattenAndDropFalsy(
      Boolean(zoneLoss?.launches) &&
        "The time without enough capacity after a zone loss is calculated from defaults, not simulated.",
      notes,
      result.growth === 0 &&
        say`The demand is assumed to be constant.${advice` Set ${flag("--growth", "25%")} to see when to add nodes.`}`,
    ),
    answer: {
      tables: assessment ? buildAnswerTables(result) : [],
      risks: essential(describeLatency(result)),
      assumed: [
        ...essential(contrastWithPlan(result), notes, Boolean(zoneLoss?.launches) && zoneOptions[0]),
        ...optional(
          describeAssumedNode(result),
          LOAD_SHARING_EXPLANATIONS[spread],
          result.growth === 0 && "The load is assumed not to grow.",
        ),
      ],
    },
    paper: {
      question: "How many nodes do we need, and when?",
      tone: outOfReach ? "fail" : getAdviceTone(assessment),
      advisesOrder: !outOfReach,
      blocks: outOfReach ? buildRemainingCausesSection(assessment) : purchase ? [] : [chart("growth")],
      otherCharts: purchase ? ["growth"] : [],
    },
  };
}

function buildAnswerTables(result: CapacityPlanResult): Section[] {
  const { purchase, assessment, outOfReach } = result;
  const choices =
    !purchase || outOfReach
      ? []
      : purchase.quotes.length > 1
        ? buildQuotesTable(purchase, true)
        : buildNearbySizesTable(purchase, "node", buildBusyColumn(result, "a node"));
  const others = assessment.targets
    .filter((target) => target !== findAvailabilityTarget(assessment))
    .map((target) =>
      target.name === P99_ROW_NAME && target.verdict === "inconclusive" && result.latency?.requestTime === null
        ? { ...target, got: "unknown" }
        : target,
    );
  return [
    choices.length > 0 ? choices : [buildCausesTable(assessment, SERVER_FAILURES)],
    [table(listTargetRows(others))],
  ];
}

/** Builds the column of how busy the other nodes are after the loss of a node or, if the plan requires it, of a zone. */
const buildBusyColumn = (result: CapacityPlanResult, node: string): SizeColumn =>
  result.spread === "shared" && [
    `Busy, ${result.zoneLoss ? "a zone" : node} down`,
    (size) => {
      const utilization = findUtilizationAfterLoss(result, size);
      if (!Number.isFinite(utilization)) return "–";
      return [...(size.lacksHeadroom ? [verdictMark(false), " "] : []), formatUtilization(utilization)];
    },
  ];

function buildLoadSizes(result: CapacityPlanResult, purchase: PurchasePlan): Section {
  const { sizes, minimumHosts } = purchase;
  if (sizes.length < 2) return [];
  const patching = sizes[0]!.maintenanceDowntimePerYear > 0 ? " Downtime includes patching, but not overload." : "";
  const legend = `N is the ${formatNodes(minimumHosts)} that the load ${result.spread === "shared" ? "fills" : "is split over"}.${patching}`;
  return buildSizesSection(purchase, "node", legend, buildBusyColumn(result, "1"));
}

const contrastWithPlan = ({ nodesWithoutSpare: nodes }: CapacityPlanResult): string | false =>
  nodes !== undefined && `plan may take ${formatNodes(nodes)}: it requires no spare, and counts no patching.`;

function describeAssumedNode({ capacityPerNode, purchase, solver }: CapacityPlanResult): string | false {
  const isSimulated = solver === "monte-carlo" || solver === "rare-event";
  return (
    capacityPerNode !== undefined &&
    `This holds if a node really serves ${formatLoad(capacityPerNode)}. ${isQuotedPurchase(purchase) ? "Failure rates" : "Prices and failure rates"} are typical values${isSimulated ? ", and downtime is simulated" : ""}.`
  );
}

/** Names the architecture and, unless a quote prices its nodes, what those that are needed now cost per year. */
function describeCapacityCost({ architecture, assessment, purchase }: CapacityPlanResult): string {
  if (isQuotedPurchase(purchase)) return `The cluster is ${architecture}.`;
  const { annualCost, infrastructureCost, currency } = assessment;
  const total =
    annualCost > infrastructureCost ? `, or about ${formatRoughMoney(annualCost, currency)} with downtime` : "";
  return `The ${architecture} cluster costs ${formatMoneyAmount(infrastructureCost, currency)} a year${total}.`;
}

/** Says what the total with downtime rests on. A quoted purchase shows no such total. */
function describeLossAssumptions({ losses, disasterRecovery, purchase, currency }: CapacityPlanResult): Message[] {
  if (!losses || isQuotedPurchase(purchase)) return [];
  const { siteLoss, lacksBackup } = losses;
  const flags = advice` (see ${flag("--backup-every")}, or ${flag("--state", "stateless")})`;
  const sentences = flattenAndDropFalsy<Message>(
    lacksBackup &&
      Boolean(siteLoss) &&
      say`Of that total, ${formatRoughMoney(siteLoss!, currency)} is for a lost ${getPricedPlace(disasterRecovery!)}, because the nodes are taken to hold data that has no backup elsewhere${flags}.`,
    describeGuessedLosses([{ cost: losses, disasterRecovery }]),
  );
  return sentences.length > 0 ? [joinMessages(sentences, " ")] : [];
}

/** Says what growth means if no later order does. Without a purchase, it names the last step. */
function describeGrowth({ purchase, steps, horizon }: CapacityPlanResult): string | undefined {
  if (purchase) return describeLastingOrder(purchase);
  return steps[1] && `You need ${formatInteger(steps.at(-1)!.nodes)} within ${formatInterval(horizon)}.`;
}

/** Says how much downtime spares do not prevent, and what to do about a target that no size meets. */
function explainOutOfReach(result: CapacityPlanResult): Message[] {
  const { phase, nodesInZones } = result.outOfReach!;
  const causes = listCountedCauses(result.assessment);
  const remedy =
    phase === undefined && causes[0]?.scope === "production"
      ? "Make changes safer, for example with canary releases and faster rollbacks, or lower the target."
      : "Choose another design, or lower the target.";
  const added = sumBy(causes, ({ downtimePerYear }) => downtimePerYear);
  return flattenAndDropFalsy(
    phase === undefined &&
      say`Spares do not prevent ${formatRoughDuration(added)} of that downtime.${advice` For the cluster's own failures, ${formatNodes(countNodes(result))} would do${flagAside("--scope", "cluster")}.`}`,
    nodesInZones === null && say`${remedy}${advice` Use hasim plan to compare other designs and settings.`}`,
  );
}

const buildRemainingCausesSection = (assessment: Assessment): Section =>
  titledSection(
    "Downtime that spares do not prevent",
    buildTable(listCountedCauses(assessment), [
      ["Cause", ({ cause }) => capitalize(formatCauseLabel(cause))],
      ["Downtime per year", ({ downtimePerYear }) => formatRoughDuration(downtimePerYear)],
    ]),
  );

/** States the availability at the end of the horizon, as solved or simulated. */
function describeFinalAvailability({ steps, unavailability, purchase }: CapacityPlanResult): string {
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
function listCapacityGrowthRows(steps: readonly NodeCountMilestone[]): string[][] {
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
const LOAD_SHARING_EXPLANATIONS: Readonly<Record<LoadSharingMode, string | null>> = {
  shared: null,
  pooled:
    "The load is split into shards, one per node, and any spare can take over any shard. Availability is per shard.",
  own: "The load is split into shards, each with its own cluster. Availability is per shard.",
};

/** Describes the options for surviving a zone outage: headroom, or launching nodes. */
function describeZoneLossOptions(loss: ZoneLossHeadroomAnalysis, { currency, steps }: CapacityPlanResult): string[] {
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
