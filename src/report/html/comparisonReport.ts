import { say, toText } from "../../input/format/messages/message.js";
import { formatInteger } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { includesStack } from "../../results/comparableResult.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { ComparedDesign } from "../../results/comparisonRows.js";
import { collectDistinctTexts, type NamedRunResult } from "../../results/namedRunResults.js";
import { buildComparisonAnswer } from "../answer/comparisonAnswer.js";
import { groupForReport } from "../answer/conclusion.js";
import { summarizeAssessment } from "../assessment/assessmentText.js";
import { describeCostScope, listLeadingColumns, mergeWarnings } from "../comparison/comparedDesigns.js";
import { buildComparisonDetailSections, buildIntervalLegend } from "../comparison/detailsText.js";
import {
  findRecommendedRow,
  listShownDesigns,
  listShownResults,
  nameArchitecture,
} from "../comparison/shownDesigns.js";
import { buildSuitabilitySection } from "../comparison/suitability.js";
import {
  buildComparisonScopeSection,
  buildDesignVerdictsSection,
  weighInfrastructure,
} from "../comparison/summaryText.js";
import { describeMetricScope } from "../forecast/designComparison.js";
import { dropWarningsCoveredByForecast } from "../forecast/phrases.js";
import { type Block, heading, list, type Section, type Tone, titledSection, toPlainText } from "../format/document.js";
import { buildColumnTable, createNameColumn } from "../format/tableColumns.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { formatWorstDataLossCell } from "../run/dataLossPhrases.js";
import { buildSloSections } from "../sloSections.js";
import { explainDowntimeColumns, listDowntimeColumns } from "./downtimeTables.js";
import { appendix, chart, printedAppendix, type ReportDocument } from "./reportDocument.js";
import {
  buildLimitsSection,
  buildMergedAssumptionSections,
  COSTS_NOTE,
  createReportTitle,
  describeRelianceOnDefaults,
  listWarningSentences,
} from "./sharedReportParts.js";

/** With more designs, the title counts them instead of naming them. */
const MAX_NAMED_DESIGNS = 4;
/** With more designs, the table leaves the first page no room for the chart. */
const MAX_DESIGNS_WITH_CHART = 4;

/** Builds the report of `compare`. */
export function buildComparisonReport(comparison: StackComparisonResult): ReportDocument {
  const results = listShownResults(comparison);
  const clusters = results.flatMap(({ name, source }) => ("services" in source ? [] : [{ ...source, name }]));
  const hasRoomForChart = results.length <= MAX_DESIGNS_WITH_CHART;
  return {
    kind: "Design comparison",
    title: createTitle(results),
    conclusion: {
      tone: getBestVerdictTone(results),
      sentences: groupForReport(buildComparisonAnswer(comparison).conclusion, weighInfrastructure(comparison)),
    },
    firstPage: [
      heading("Designs compared"),
      buildDesignTable(comparison),
      ...buildDesignVerdictsSection(comparison),
      ...buildSuitabilitySection(comparison),
      ...buildNotes(comparison),
      ...(hasRoomForChart ? [chart("overview")] : []),
      ...buildLimitsSection(
        listWarningSentences(
          mergeWarnings(comparison, dropWarningsCoveredByForecast),
          results.map(({ name }) => name),
        ),
        describeRelianceOnDefaults(results.flatMap(({ assumptions }) => assumptions)),
      ),
    ],
    appendices: [
      appendix("Service level objective", ...buildSloSections(comparison)),
      printedAppendix(
        "Charts",
        [...(hasRoomForChart ? [] : ["overview"]), "failures", "downtime", "cost", "forecast"].map(chart),
      ),
      appendix(
        "Results",
        buildWarningsSection(mergeWarnings(comparison)),
        buildIntervalLegend(),
        buildComparisonScopeSection(comparison),
        ...buildComparisonDetailSections(comparison),
        titledSection(
          "Data loss",
          buildColumnTable(clusters, [createNameColumn("Design"), ["Worst case", formatWorstDataLossCell]]),
        ),
      ),
      appendix("Assumptions", buildMergedAssumptionSections(results)),
    ],
  };
}

function buildDesignTable(comparison: StackComparisonResult): Block {
  const designs = listShownDesigns(comparison);
  const highlight = findRecommendedRow(comparison);
  return buildColumnTable<ComparedDesign>(designs, [...listLeadingColumns(designs), ...listDowntimeColumns(designs)], {
    highlight,
  });
}

/** Builds the notes on the table: those of the terminal, but with the report's own on its columns and costs. */
function buildNotes(comparison: StackComparisonResult): Section {
  const designs = listShownDesigns(comparison);
  const isPerService = comparison.unit.services > 1;
  const replaced = [describeMetricScope(designs, isPerService), toText(describeCostScope(designs))];
  const shared = buildComparisonScopeSection(comparison).flatMap((block) => (block.kind === "list" ? block.items : []));
  return [
    list([
      ...shared.filter((note) => !replaced.includes(toPlainText(note))),
      ...explainDowntimeColumns(designs, isPerService),
      say`${COSTS_NOTE} ${describeCostScope(designs)}`,
    ]),
  ];
}

/** Returns the title that all designs share, or else names their architectures. */
function createTitle(results: readonly NamedRunResult[]): string {
  const [scenario, ...others] = collectDistinctTexts(results, (result) => result.scenario);
  const architectures = collectDistinctTexts(results, nameArchitecture);
  const isNamed =
    !includesStack(results) && architectures.length === results.length && results.length <= MAX_NAMED_DESIGNS;
  return createReportTitle(
    others.length === 0 ? scenario! : "",
    `Availability and cost of ${isNamed ? `the ${joinWithAnd(architectures)}` : formatInteger(results.length)} designs`,
  );
}

/** Returns the tone of the best verdict among several results, or undefined if they have no targets. */
export function getBestVerdictTone(results: readonly NamedRunResult[]): Tone | undefined {
  const tones = results.map(({ assessment }) => summarizeAssessment(assessment).tone);
  return (["pass", "warning", "fail"] as const).find((tone) => tones.includes(tone));
}
