import { formatInteger } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { formatAdjustedSetting } from "../../platforms/shared/settings/validation.js";
import type { ChaosExperimentResult, PlatformDrillResult } from "../../results/drillResult.js";
import { formatDesignName } from "../../results/namedRunResults.js";
import { buildExperimentDetailSections, buildSetupSection, buildSummaryRows } from "../drill/chaosExperimentText.js";
import { describeDrillConclusion } from "../drill/drillConclusion.js";
import { describePlatformFault } from "../drill/drillLabels.js";
import { buildComparisonTable, describeMeasuredErrors } from "../drill/measuredDrillText.js";
import { buildPolicySection, buildRemedySection } from "../drill/overloadText.js";
import {
  buildDrillRecoveryTimeRows,
  buildPlatformDrillDetailSections,
  buildTransientOrDiskFaultRows,
  describeAbsence,
  describeTrialsMissingMilestones,
} from "../drill/platformDrillText.js";
import { buildThresholdTable, summarizeThresholds } from "../drill/thresholdsText.js";
import { buildHeadedTable } from "../drill/timeTables.js";
import { list, paragraph, type Section, table, titledSection } from "../format/document.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { appendix, chart, columns, type ReportDocument } from "./reportDocument.js";
import {
  buildLimitsSection,
  createReportTitle,
  describeRelianceOnDefaults,
  listWarningSentences,
} from "./sharedReportParts.js";

/** Builds the report of a drill on a cluster or on a platform. */
export function buildDrillReport(result: ChaosExperimentResult | PlatformDrillResult): ReportDocument {
  const { title, firstPage, appendices } =
    "lanes" in result ? buildClusterContent(result) : buildPlatformContent(result);
  const { warnings = [], assumptions, trials } = result;
  const verdict = summarizeThresholds(result);
  const count = trials?.count ?? 1;
  const measured = "lanes" in result ? result.measured : undefined;
  const conclusion = measured ? `${describeMeasuredErrors(measured)}.` : describeDrillConclusion(result);
  return {
    kind: "Drill report",
    title,
    conclusion: { tone: verdict?.tone, sentences: [conclusion, ...(verdict ? [verdict] : [])] },
    firstPage: [
      ...firstPage,
      ...buildLimitsSection(
        measured
          ? `The thresholds judge the requests in ${measured.file}. The events and the prediction are simulated.`
          : `This drill was simulated (${count === 1 ? "one trial" : `${formatInteger(count)} trials`}). It does not replace a test on the real system.`,
        listWarningSentences(warnings),
        describeRelianceOnDefaults(assumptions),
      ),
    ],
    appendices: [appendix("Warnings", buildWarningsSection(warnings)), ...appendices],
  };
}

const buildThresholdsSection = (result: ChaosExperimentResult | PlatformDrillResult): Section =>
  titledSection("Thresholds", buildThresholdTable(result));

type DrillContent = Pick<ReportDocument, "title" | "firstPage" | "appendices">;

const buildClusterContent = (result: ChaosExperimentResult): DrillContent => ({
  title: createReportTitle(result.scenario, `Fault injection on the ${formatDesignName(result.experiment)} design`),
  firstPage: [
    columns(
      buildThresholdsSection(result),
      titledSection(
        "Impact",
        result.measured ? buildComparisonTable(result.measured) : table(buildSummaryRows(result)),
      ),
    ),
    ...titledSection("What would help", ...buildRemedySection(result)),
    ...buildPolicySection(result),
    chart("timeline"),
  ],
  appendices: [
    appendix("Events, results and assumptions", buildSetupSection(result), ...buildExperimentDetailSections(result)),
  ],
});

function buildPlatformContent(result: PlatformDrillResult): DrillContent {
  const { scenario, absences, settings, settingChanges } = result;
  const platform = formatPlatformName(result.platform);
  const fault = describePlatformFault(result);
  const settingRows = Object.entries(settings).flatMap(([name, value]) =>
    typeof value === "object" ? [] : [[name, String(value)]],
  );
  const setup = flattenAndDropFalsy(
    `The drill tests ${platform} when ${fault}.`,
    absences.map(describeAbsence),
    describeTrialsMissingMilestones(result),
  );
  return {
    title: createReportTitle(scenario, `How ${platform} recovers when ${fault}`),
    firstPage: [
      ...buildThresholdsSection(result),
      ...titledSection(
        "Recovery times",
        paragraph(setup.join(" ")),
        buildHeadedTable(buildDrillRecoveryTimeRows(result)),
        table(buildTransientOrDiskFaultRows(result)),
      ),
      chart("recovery"),
    ],
    appendices: [
      appendix(
        "Platform settings",
        table(settingRows, { header: ["Setting", "Value (times in seconds)"] }),
        titledSection(`Settings that ${platform} overrides`, list(settingChanges.map(formatAdjustedSetting))),
      ),
      appendix("Events, results and assumptions", ...buildPlatformDrillDetailSections(result)),
    ],
  };
}
