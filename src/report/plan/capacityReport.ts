import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { CapacityPlanResult } from "../../results/capacityResultSchema.js";
import { list, paragraph, table, titledSection } from "../format/document.js";
import { appendix, chart, type ReportDocument } from "../html/reportDocument.js";
import {
  buildAdviceScopeSection,
  buildLimitsSection,
  buildMergedAssumptionSections,
  createReportTitle,
  describeAdviceLimit,
  describeRelianceOnDefaults,
  getAdviceTone,
} from "../html/sharedReportParts.js";
import {
  describeCapacityCost,
  describeFinalAvailability,
  describeZoneLossOptions,
  explainNodeCount,
  explainOutOfReach,
  formatCapacityHeadline,
  LOAD_SHARING_EXPLANATIONS,
  listCapacityGrowthRows,
} from "./capacityText.js";

/** A table with more steps is moved to the appendix. */
const MAX_FIRST_PAGE_STEPS = 8;

/** Builds the report of `capacity`. */
export function buildCapacityReport(result: CapacityPlanResult): ReportDocument {
  const { steps, assessment, outOfReach, zoneLoss, spread, notes, assumptions } = result;
  const [header, ...rows] = listCapacityGrowthRows(steps);
  const availability = flattenAndDropFalsy(describeFinalAvailability(result), LOAD_SHARING_EXPLANATIONS[spread]);
  const schedule = titledSection(
    "When to add nodes",
    table(rows, { header: header! }),
    paragraph(availability.join(" ")),
  );
  const isShort = steps.length <= MAX_FIRST_PAGE_STEPS;
  return {
    kind: "Capacity plan",
    title: createReportTitle(result.scenario, "How many nodes do we need, and when?"),
    conclusion: {
      tone: outOfReach ? "fail" : getAdviceTone(assessment),
      sentences: flattenAndDropFalsy(
        formatCapacityHeadline(result),
        explainOutOfReach(result),
        explainNodeCount(result),
        !outOfReach && describeAdviceLimit(assessment, "This size"),
        assessment && describeCapacityCost(result),
      ),
    },
    firstPage: [
      ...buildAdviceScopeSection(assessment, {
        subject: "Today's size",
        own: "the design's failures",
        decides: "the size",
      }),
      ...(isShort ? schedule : []),
      chart("growth"),
      ...buildLimitsSection(
        describeRelianceOnDefaults(assumptions),
        Boolean(zoneLoss?.launches) &&
          "The time without enough capacity after a zone loss is calculated from defaults, not simulated.",
        notes,
      ),
    ],
    appendices: [
      appendix("If a zone is lost", zoneLoss ? [list(describeZoneLossOptions(zoneLoss, result))] : []),
      appendix("Schedule", isShort ? [] : schedule),
      appendix("Assumptions", titledSection("Notes", list(notes)), buildMergedAssumptionSections([result])),
    ],
  };
}
