import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { roundEstimatedCost } from "../../planner/advice/explanation/roundedTotals.js";
import type { RunResult } from "../../results/runResult.js";
import { groupForReport } from "../answer/conclusion.js";
import { describeTargetsAtRisk } from "../answer/downtimeByScope.js";
import { buildRunAnswer } from "../answer/runAnswer.js";
import { formatScopeAvailability, formatScopeDowntime } from "../assessment/assessmentText.js";
import { describeResultCauses, nameCountedCauses, nameOwnFailures } from "../assessment/countedCauses.js";
import {
  dropWarningsCoveredByForecast,
  type ForecastableResult,
  formatForecastRange,
  formatPerServiceSuffix,
} from "../forecast/phrases.js";
import { muted, paragraph, type Section, type Tone, table, titledSection } from "../format/document.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { getHeadlineVerdict } from "../run/conclusion.js";
import { describeAnnualCost } from "../run/costText.js";
import { describeWorstDataLoss } from "../run/dataLossPhrases.js";
import { describeTotalDataLossRisk } from "../run/dataThreatsText.js";
import { buildRunAppendixSections } from "../run/detailsText.js";
import { describeDowntimeRange } from "../run/influentialDefaults.js";
import { describeOutages } from "../run/keyFacts.js";
import { buildTargetsSection, describeModeledDesign, nameDesign } from "../run/objectiveVerdictText.js";
import { describeWhatMattersMost } from "../run/whatMattersMostText.js";
import { buildWorkloadMetricRows } from "../run/workloadMetricRows.js";
import { buildSloSections } from "../sloSections.js";
import { buildDowntimeSection } from "./downtimeTables.js";
import {
  appendix,
  chart,
  type KeyFigure,
  keyFigures,
  printedAppendix,
  type ReportBlock,
  type ReportDocument,
} from "./reportDocument.js";
import {
  buildLimitsSection,
  COSTS_NOTE,
  createReportTitle,
  describeRelianceOnDefaults,
  listWarningSentences,
} from "./sharedReportParts.js";

/** Builds the report of `run` and `solve` for one cluster. */
export function buildRunResultReport(result: RunResult): ReportDocument {
  const { assessment, forecast, cost } = result;
  const mainChart = forecast && assessment.scope === "production" ? "forecast" : "causes";
  const facts = [
    ["Outages", describeOutages(result)],
    ...buildWorkloadMetricRows(result),
    ["Data loss", describeWorstDataLoss(result)],
    [
      "Total annual cost",
      cost.total && describeAnnualCost({ ...cost, infrastructure: roundEstimatedCost(cost.infrastructure) }),
    ],
  ] as const;
  const design = table([
    ["Design", describeModeledDesign(result)],
    ...facts.flatMap(([label, value]) => (value ? [[label, value]] : [])),
  ]);
  const otherCharts = ["causes", "forecast", "outages", "years", "layout", "failover", "checkpoints", "levers"];
  return {
    kind: "Availability report",
    title: createReportTitle(result.scenario, `Availability of the ${nameDesign(result)} design`),
    conclusion: {
      tone: getVerdictTone(result),
      sentences: groupForReport(
        buildRunAnswer(result).conclusion,
        describeTargetsAtRisk(assessment),
        describeTotalDataLossRisk(result.dataThreats),
      ),
    },
    firstPage: [
      buildKeyFigures(result),
      ...buildReportScopeTable(result),
      ...buildReportTargets(result),
      chart(mainChart),
      ...buildResultLimits(
        result,
        flattenAndDropFalsy(
          describeDowntimeRange(result),
          result.whatMattersMost && describeWhatMattersMost(result.whatMattersMost),
        ),
      ),
    ],
    appendices: [
      printedAppendix("Design and outages", buildCountedNote(result), [design]),
      printedAppendix("Charts", otherCharts.filter((name) => name !== mainChart).map(chart)),
      appendix("Service level objective", ...buildSloSections(result)),
      appendix("Results and assumptions", buildWarningsSection(result.warnings), ...buildRunAppendixSections(result)),
    ],
  };
}

/** Returns the tone of a result's verdict. A target that is met but at risk in production is a warning. */
export const getVerdictTone = (result: ForecastableResult): Tone | undefined => getHeadlineVerdict(result).tone;

/** Builds the availability, the downtime and the cost in the scope that decides. */
export function buildKeyFigures(result: ForecastableResult): ReportBlock {
  const { assessment } = result;
  const { scope, environment, annualCost, infrastructureCost, currency } = assessment;
  const note = flattenAndDropFalsy(
    environment !== "none" && nameCountedCauses([assessment], scope, nameOwnFailures([result])),
    formatPerServiceSuffix(result).trim(),
  ).join(", ");
  const losses = annualCost - infrastructureCost;
  return keyFigures(
    flattenAndDropFalsy<KeyFigure>(
      { label: "Availability", value: formatScopeAvailability(assessment, scope), note },
      { label: "Downtime per year", value: formatScopeDowntime(assessment, scope), note },
      infrastructureCost > 0 && {
        label: "Estimated annual cost",
        value: formatRoughMoney(infrastructureCost, currency),
        note: losses >= 1 ? `plus ${formatRoughMoney(losses, currency)} of expected losses` : "without outages",
      },
    ),
  );
}

/** Builds the table of scopes, unless they are equal, in which case the key figures say it all. */
export const buildReportScopeTable = (result: ForecastableResult): Section =>
  buildDowntimeSection(result.assessment, {
    title: `Downtime${formatPerServiceSuffix(result)}`,
    own: nameOwnFailures([result]),
    decides: "the verdicts and the other figures",
    range: result.forecast && formatForecastRange(result.forecast),
  });

/** Builds the verdict on each target, under a heading that names no scope. */
export const buildReportTargets = (result: ForecastableResult): Section =>
  titledSection("Targets", ...buildTargetsSection(result).filter(({ kind }) => kind !== "heading"));

const buildCountedNote = (result: RunResult): Section =>
  flattenAndDropFalsy(describeResultCauses([result])).map((text) => paragraph(muted(`${text}.`)));

const MAX_OMISSIONS = 3;

/** Names the first few things that are not modeled. A stack's are lists of services, too long for one sentence. */
function describeOmissions(result: ForecastableResult): string | undefined {
  const { assessment, notModelled } = result;
  if (notModelled.length === 0) return undefined;
  if ("services" in result) return "Some kinds of failure are not modeled. An appendix lists them for each service.";
  const more = notModelled.length - MAX_OMISSIONS;
  const shown = more > 1 ? [...notModelled.slice(0, MAX_OMISSIONS), `${more} more (see the appendices)`] : notModelled;
  const isNarrowed = assessment.scope === "cluster" && assessment.environment !== "none";
  return `Not modeled${isNarrowed ? " in the marked row" : ""}: ${joinWithAnd(shown)}.`;
}

/** Builds the limits of a result: its warnings, its defaults and what it leaves out. */
export function buildResultLimits(
  result: ForecastableResult,
  influentialDefaults: readonly string[] = [],
): readonly ReportBlock[] {
  const { assumptions, assessment } = result;
  return buildLimitsSection(
    listWarningSentences(
      dropWarningsCoveredByForecast(result),
      "services" in result ? Object.keys(result.services) : [],
    ),
    flattenAndDropFalsy(
      assessment.infrastructureCost > 0 && COSTS_NOTE,
      describeRelianceOnDefaults(assumptions),
      influentialDefaults,
    ).join(" "),
    describeOmissions(result),
  );
}
