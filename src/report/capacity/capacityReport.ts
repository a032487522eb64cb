import { restoreMessages } from "../../input/format/messages/storedMessages.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { roundEstimatedCost } from "../../planner/advice/explanation/roundedTotals.js";
import type { CapacityPlanResult } from "../../results/capacityResultSchema.js";
import { isWithinScope } from "../../scenario/environment/scope.js";
import { groupForReport } from "../answer/conclusion.js";
import { describeTargetsAtRisk } from "../answer/downtimeByScope.js";
import { SERVER_FAILURES } from "../assessment/countedCauses.js";
import { list, paragraph, table, titledSection } from "../format/document.js";
import { buildDowntimeSection } from "../html/downtimeTables.js";
import { appendix, chart, type ReportDocument } from "../html/reportDocument.js";
import {
  buildLimitsSection,
  buildMergedAssumptionSections,
  createReportTitle,
  describeRelianceOnDefaults,
  getAdviceTone,
  listWarningSentences,
} from "../html/sharedReportParts.js";
import { concludeCapacity } from "./capacityConclusion.js";
import {
  buildSpareCountSection,
  describeCapacityCost,
  describeFinalAvailability,
  describeGrowth,
  describeZoneLossOptions,
  LOAD_SHARING_EXPLANATIONS,
  listCapacityGrowthRows,
} from "./capacityText.js";
import { buildRemainingCausesSection } from "./outOfReachReport.js";
import { layOutPurchase, PURCHASE_COSTS_NOTE, roundPurchaseEstimates } from "./purchaseReport.js";
import { buildOrdersSection } from "./purchaseText.js";

/** A table with more steps is moved to the appendix. */
const MAX_FIRST_PAGE_STEPS = 8;

/** Builds the report of `capacity`. */
export function buildCapacityReport(exact: CapacityPlanResult): ReportDocument {
  const result = roundEstimates(exact);
  const { steps, assessment, outOfReach, zoneLoss, spread, notes, assumptions, purchase } = result;
  const [header, ...rows] = listCapacityGrowthRows(steps);
  const availability = flattenAndDropFalsy(describeFinalAvailability(result), LOAD_SHARING_EXPLANATIONS[spread]);
  const schedule = titledSection(
    "When to add nodes",
    table(rows, { header: header! }),
    paragraph(availability.join(" ")),
  );
  // The orders take the place of the steps, except in a result that an earlier release stored.
  const isShort = !purchase && !outOfReach && steps.length <= MAX_FIRST_PAGE_STEPS;
  const order =
    purchase && !outOfReach
      ? layOutPurchase(purchase, buildOrdersSection(purchase, "Nodes"), buildSpareCountSection(result))
      : undefined;
  return {
    isOnePage: Boolean(order),
    kind: "Capacity plan",
    title: createReportTitle(result.scenario, "How many nodes do we need, and when?"),
    conclusion: {
      tone: outOfReach ? "fail" : getAdviceTone(assessment),
      sentences: groupForReport(
        concludeCapacity(exact),
        outOfReach ? describeRemedy(result) : describeGrowth(result),
        assessment && [...describeTargetsAtRisk(assessment), describeCapacityCost(result)],
      ),
    },
    firstPage: [
      ...(outOfReach ? buildRemainingCausesSection(result) : (order?.page ?? [])),
      ...buildDowntimeSection(assessment, {
        title: `Downtime with ${formatCountWithNoun(purchase?.hosts ?? steps[0]!.nodes, "node")}`,
        own: SERVER_FAILURES,
        decides: outOfReach ? "the verdict" : "the size",
      }),
      ...(isShort ? schedule : []),
      ...(order || outOfReach ? [] : [chart("growth")]),
      ...buildLimitsSection(
        listWarningSentences(result.warnings ?? []),
        flattenAndDropFalsy(PURCHASE_COSTS_NOTE, describeRelianceOnDefaults(assumptions)).join(" "),
        Boolean(zoneLoss?.launches) &&
          "The time without enough capacity after a zone loss is calculated from defaults, not simulated.",
        restoreMessages(result, notes),
      ),
    ],
    appendices: [
      ...(order?.appendices ?? []),
      appendix("If a zone is lost", zoneLoss ? [list(describeZoneLossOptions(zoneLoss, result))] : []),
      appendix(
        "Schedule",
        order ? paragraph(availability.join(" ")) : isShort ? [] : schedule,
        order || outOfReach ? chart("growth") : [],
      ),
      appendix(
        "Assumptions",
        titledSection("Notes", list([...listWarningSentences(result.warnings ?? []), ...notes])),
        buildMergedAssumptionSections([result]),
      ),
    ],
  };
}

/** Says what to do about a target that is out of reach, unless the conclusion names a placement that meets it. */
function describeRemedy({ outOfReach, assessment: { causes, scope } }: CapacityPlanResult): string | undefined {
  if (outOfReach!.nodesInZones !== null) return undefined;
  const largest = causes.find((cause) => isWithinScope(cause.scope, scope));
  return outOfReach!.phase === undefined && largest?.scope === "production"
    ? "Make changes safer, for example with canary releases and faster rollbacks, or lower the target."
    : "Choose another design, or lower the target.";
}

/** A result that an earlier release stored has neither a purchase nor an assessment. */
function roundEstimates(result: CapacityPlanResult): CapacityPlanResult {
  const { purchase, assessment } = result;
  return {
    ...result,
    ...(purchase && { purchase: roundPurchaseEstimates(purchase) }),
    ...(assessment && {
      assessment: {
        ...assessment,
        annualCost: roundEstimatedCost(assessment.annualCost),
        infrastructureCost: roundEstimatedCost(assessment.infrastructureCost),
      },
    }),
  };
}
