// The output of `compare --details`.

import {
  formatAvailabilityEstimate,
  formatDifferenceEstimate,
  formatDurationEstimate,
  formatYearlyRateEstimate,
} from "../../input/format/estimates.js";
import { type Message, say } from "../../input/format/messages/message.js";
import { formatInteger } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { includesStack } from "../../results/comparableResult.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { ComparedDesign } from "../../results/comparisonRows.js";
import { collectDistinctTexts, getServiceDowntime, type NamedRunResult } from "../../results/namedRunResults.js";
import { findHiddenDowntime, subtractDowntime } from "../../results/relateDowntime.js";
import { buildComparisonAnswer } from "../answer/comparisonAnswer.js";
import { layOutConclusion } from "../answer/conclusion.js";
import { captionScope } from "../assessment/assessmentText.js";
import {
  describeAtRiskDesigns,
  LARGEST_CAUSES_COLUMN,
  nameEnvironments,
  SCOPE_COLUMNS,
} from "../forecast/designComparison.js";
import { buildAssumptionList, describeEstimatedDefaults } from "../format/assumptionsAndProvenance.js";
import { type Block, list, muted, paragraph, type Section, table, titledSection } from "../format/document.js";
import { formatTargetLabel } from "../format/labels.js";
import { createDocumentFormatter } from "../format/renderDocument.js";
import {
  buildColumnTable,
  COMPARED_METRIC_COLUMNS,
  createNameColumn,
  P95_OUTAGE_COLUMN,
  type TableColumn,
  tabulate,
} from "../format/tableColumns.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { formatTotalCost } from "../run/costText.js";
import { buildSloSections } from "../sloSections.js";
import {
  buildDesignWarningsSection,
  describeCostScope,
  describeWorkload,
  formatPurchaseName,
  listObjectives,
  titleCosts,
} from "./comparedDesigns.js";
import { listShownDesigns, listShownPurchases, listShownResults } from "./shownDesigns.js";
import { buildCostOrderSection, buildSuitabilitySection } from "./suitability.js";
import {
  buildComparisonScopeSection,
  buildDesignTable,
  buildDesignVerdictsSection,
  buildServiceDifferenceSections,
  weighInfrastructure,
} from "./summaryText.js";

/** Formats the detailed output of `compare`: the conclusion, then every metric with its confidence interval. */
export const formatComparisonDetails = createDocumentFormatter<StackComparisonResult>((comparison) => [
  [
    ...layOutConclusion(buildComparisonAnswer(comparison)),
    ...weighInfrastructure(comparison).map((text) => paragraph(text)),
  ],
  [buildDesignTable(comparison)],
  buildDesignVerdictsSection(comparison),
  buildSuitabilitySection(comparison),
  buildComparisonScopeSection(comparison),
  ...buildComparisonDetailSections(comparison),
  ...buildSloSections(comparison),
  buildDesignWarningsSection(comparison),
  flattenAndDropFalsy(describeEstimatedDefaults(comparison.results.flatMap(({ assumptions }) => assumptions))).map(
    (text) => paragraph(text),
  ),
  buildIntervalLegend(),
]);

/** Builds the line that explains the numbers in parentheses. */
export const buildIntervalLegend = (): Section => [
  paragraph(muted("Ranges in parentheses are confidence intervals, or a solver's error.")),
];

/** Builds the sections of `compare --details` that follow the conclusion, each with a heading. */
export function buildComparisonDetailSections(comparison: StackComparisonResult): Section[] {
  const results = listShownResults(comparison);
  const byDesign = (...columns: TableColumn<NamedRunResult>[]): Block =>
    buildColumnTable(results, [createNameColumn("Design"), ...columns]);
  const note = (text: Message): Block => paragraph(text, { indent: 2 });
  const platformDefaults = results.flatMap(({ assumptions }) =>
    assumptions.filter(({ what }) => what.startsWith("platform.")),
  );
  const hasStack = includesStack(results);
  const scope = hasStack ? "end to end" : "per service";
  return [
    titledSection("Designs", table(results.map(({ name, understood }) => [name, understood]))),
    titledSection("Targets", buildObjectivesTable(comparison), ...describeAtRiskDesigns(results).map(note)),
    titledSection(
      `Downtime ${scope}`,
      byDesign(
        ["Availability", ({ perService }) => formatAvailabilityEstimate(perService.unavailability)],
        ["Downtime/yr", (result) => formatDurationEstimate(getServiceDowntime(result))],
      ),
      ...flattenAndDropFalsy(captionScope(results.map(({ assessment }) => assessment))).map((text) => note(`${text}.`)),
    ),
    !results.some(({ forecast }) => forecast)
      ? []
      : titledSection(
          `Downtime/year ${scope}, by scope`,
          byDesign(...SCOPE_COLUMNS),
          byDesign(LARGEST_CAUSES_COLUMN),
          note(`The wider scopes assume a typical ${nameEnvironments(results)} (--environment).`),
        ),
    titledSection(
      `Outages ${scope}`,
      byDesign(
        ["Outages", ({ perService }) => formatYearlyRateEstimate(perService.outagesPerYear)],
        P95_OUTAGE_COLUMN,
        ...COMPARED_METRIC_COLUMNS,
        ["Outages over the RTO", ({ rto }) => (rto ? formatYearlyRateEstimate(rto.violationsPerYear) : "")],
      ),
    ),
    titledSection(`Difference from ${results[0]!.name}, ${scope}`, toTable(buildDifferenceRows(comparison))),
    ...buildServiceDifferenceSections(comparison),
    titledSection(
      comparison.unit.services > 1 ? `All ${formatInteger(comparison.unit.services)} services` : "Servers and cost",
      toTable(buildCombinedRows(comparison)),
      note(say`${hasStack ? "" : `${describeWorkload(comparison)}. `}${describeCostScope(results)}`),
    ),
    buildCostOrderSection(comparison),
    titledSection(
      "Platform defaults used",
      buildAssumptionList([...new Map(platformDefaults.map((one) => [`${one.what} ${one.value}`, one])).values()]),
    ),
    titledSection(
      "Notes",
      list(collectDistinctTexts(results, ({ notes }) => notes).filter((text) => text.startsWith("Platform "))),
    ),
  ];
}

const toTable = ([header = [], ...rows]: readonly string[][]): Block => table(rows, { header });

const buildObjectivesTable = (comparison: StackComparisonResult): Block =>
  buildColumnTable(listObjectives(comparison), [
    ["Design", ({ design }) => design],
    [
      "",
      ({ verdict, name, service }) => [
        markVerdict(verdict),
        ` ${formatTargetLabel(name)}${service === undefined ? "" : ` of ${service}`}`,
      ],
    ],
    ["Target", ({ asked }) => asked],
    ["Result", ({ got }) => got],
  ]);

/** Builds a header and one row per design with its paired difference from the first design. */
function buildDifferenceRows(comparison: StackComparisonResult): string[][] {
  const [first, ...others] = listShownDesigns(comparison);
  const hides = (design: ComparedDesign): boolean => [design, first!].some((one) => findHiddenDowntime(one) > 0);
  return tabulate(
    comparison.differences.map((difference, i) => ({
      ...difference,
      ...(hides(others[i]!) && { downtimePerYear: subtractDowntime(comparison, others[i]!, first!) }),
      name: others[i]!.name,
    })),
    createNameColumn("Design"),
    ["Downtime/yr", ({ downtimePerYear }) => formatDifferenceEstimate(downtimePerYear, formatDurationEstimate)],
    ["Outages", ({ outagesPerYear }) => formatDifferenceEstimate(outagesPerYear, formatYearlyRateEstimate)],
  );
}

/** Builds a header and one row per purchase with its nodes, its cost and the downtime of its services together. */
function buildCombinedRows(comparison: StackComparisonResult): string[][] {
  const { services } = comparison.unit;
  const rows = tabulate(
    listShownPurchases(comparison),
    ["Design", formatPurchaseName],
    ["Servers", ({ purchase }) => formatInteger(purchase.nodes)],
    [titleCosts(listShownDesigns(comparison)), ({ purchase }) => formatTotalCost(purchase.cost)],
    ["Services", ({ purchase }) => `${purchase.services} of ${services}`],
    ["Any service down", ({ purchase }) => formatDurationEstimate(purchase.allUp.downtimePerYear, "/year")],
    ["Outages", ({ purchase }) => formatYearlyRateEstimate(purchase.allUp.outagesPerYear)],
  );
  // With one service, the last columns would repeat its own metrics.
  return services > 1 ? rows : rows.map((row) => row.slice(0, 3));
}
