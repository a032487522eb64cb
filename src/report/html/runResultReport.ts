import { formatMoneyAmount } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { RunResult } from "../../results/runResult.js";
import {
  describeForecastRange,
  dropWarningsCoveredByForecast,
  type ForecastableResult,
  formatClusterOnlyDowntime,
  formatDowntimeAsAvailability,
  formatOpsEnvironmentName,
  formatPerServiceSuffix,
  formatProductionDowntime,
  getResultSubjectNoun,
  getServiceMetrics,
} from "../forecast/phrases.js";
import { withScope } from "../forecast/terminalText.js";
import { type Tone, table, titledSection } from "../format/document.js";
import { formatDesignName } from "../format/labels.js";
import { POINT_FORMATTERS } from "../format/metricRows.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { getHeadlineVerdict, listRunConclusions } from "../run/conclusion.js";
import { describeAnnualCost } from "../run/costText.js";
import { describeWorstDataLoss } from "../run/dataLossPhrases.js";
import { buildRunAppendixSections } from "../run/detailsText.js";
import { describeInfluentialDefault } from "../run/influentialDefaults.js";
import { buildTargetsSection, describeModeledDesign } from "../run/objectiveVerdictText.js";
import { describeOutages } from "../run/summaryText.js";
import { buildWorkloadMetricRows } from "../run/workloadMetricRows.js";
import { buildSloSections } from "../sloSections.js";
import { appendix, chart, keyFigures, type ReportBlock, type ReportDocument } from "./reportDocument.js";
import {
  buildLimitsSection,
  createReportTitle,
  describeRelianceOnDefaults,
  listWarningSentences,
} from "./sharedReportParts.js";

/** Builds the report of `run` and `solve` for one cluster. */
export function buildRunResultReport(result: RunResult): ReportDocument {
  const { forecast, cost } = result;
  const mainChart = forecast ? "forecast" : "causes";
  const facts = [
    ["Outages", describeOutages(result)],
    ...buildWorkloadMetricRows(result),
    ["Data loss", describeWorstDataLoss(result)],
    ["Total annual cost", cost.total && describeAnnualCost(cost)],
  ] as const;
  const otherCharts = ["causes", "outages", "years", "layout", "failover", "checkpoints", "levers"];
  return {
    kind: "Availability report",
    title: createReportTitle(result.scenario, `Availability of the ${formatDesignName(result)} design`),
    conclusion: { tone: getVerdictTone(result), sentences: listRunConclusions(result) },
    firstPage: [
      buildKeyFigures(result),
      ...buildTargetsSection(result),
      ...titledSection(
        withScope("Design and outages", result),
        table([
          ["Design", describeModeledDesign(result)],
          ...facts.flatMap(([label, value]) => (value ? [[label, value]] : [])),
        ]),
      ),
      chart(mainChart),
      ...buildResultLimits(result, result.defaultsThatMatter.slice(0, 1).map(describeMostInfluentialDefault)),
    ],
    appendices: [
      appendix("Service level objective", ...buildSloSections(result)),
      appendix("Charts", otherCharts.filter((name) => name !== mainChart).map(chart)),
      appendix("Results and assumptions", buildWarningsSection(result.warnings), ...buildRunAppendixSections(result)),
    ],
  };
}

function describeMostInfluentialDefault(influential: RunResult["defaultsThatMatter"][number]): string {
  const [name, effect] = describeInfluentialDefault(influential);
  return `This default matters most: ${name} (${effect}).`;
}

/** Returns the tone of a result's verdict. A target that is met but at risk in production is a warning. */
export const getVerdictTone = (result: ForecastableResult): Tone | undefined => getHeadlineVerdict(result).tone;

/** Builds the availability, the downtime with and without the environment, and the cost. */
export function buildKeyFigures(result: ForecastableResult): ReportBlock {
  const { forecast, cost } = result;
  const { unavailability, downtimePerYear } = getServiceMetrics(result);
  const per = formatPerServiceSuffix(result);
  const downtime = forecast
    ? [
        {
          label: "Availability",
          value: formatDowntimeAsAvailability(forecast.perService.downtimePerYear.mean),
          note: `in production${per}`,
        },
        { label: "Downtime/year", value: formatProductionDowntime(forecast), note: `in production${per}` },
        {
          label: "Downtime/year",
          value: formatClusterOnlyDowntime(forecast, downtimePerYear),
          note: `${getResultSubjectNoun(result)} only${per && `,${per}`}`,
        },
      ]
    : [
        { label: "Availability", value: POINT_FORMATTERS.upTime(unavailability), note: per.trim() },
        { label: "Downtime/year", value: POINT_FORMATTERS.seconds(downtimePerYear), note: per.trim() },
      ];
  const price = {
    label: "Annual cost",
    value: formatMoneyAmount(cost.infrastructure, cost.currency),
    note: "infrastructure",
  };
  return keyFigures([...downtime, ...(cost.infrastructure > 0 ? [price] : [])]);
}

const MAX_OMISSIONS = 3;

/** Names the first few things that are not modeled. A stack's are lists of services, too long for one sentence. */
function describeOmissions(result: ForecastableResult): string | undefined {
  const { forecast, notModelled } = result;
  if (notModelled.length === 0) return undefined;
  if ("services" in result) return "Some kinds of failure are not modeled. The appendix lists them for each service.";
  const more = notModelled.length - MAX_OMISSIONS;
  const shown = more > 1 ? [...notModelled.slice(0, MAX_OMISSIONS), `${more} more (see the appendix)`] : notModelled;
  return `Not modeled${forecast?.isModeled === false ? " in the cluster-only results" : ""}: ${joinWithAnd(shown)}.`;
}

/** Builds the limits of a result: its warnings, the range of its forecast, its defaults and what it leaves out. */
export function buildResultLimits(
  result: ForecastableResult,
  influentialDefaults: readonly string[] = [],
): readonly ReportBlock[] {
  const { forecast, assumptions } = result;
  return buildLimitsSection(
    listWarningSentences(dropWarningsCoveredByForecast(result)),
    forecast &&
      `The production forecast is for a typical ${formatOpsEnvironmentName(forecast)} environment. ${describeForecastRange(forecast)}`,
    flattenAndDropFalsy(describeRelianceOnDefaults(assumptions), influentialDefaults).join(" "),
    describeOmissions(result),
  );
}
