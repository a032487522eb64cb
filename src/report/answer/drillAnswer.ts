import { formatInteger } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatJudgedDuration, formatRoughDuration } from "../../input/units/duration.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { formatAdjustedSetting } from "../../platforms/shared/settings/validation.js";
import type { ChaosExperimentResult, PlatformDrillResult } from "../../results/drillResult.js";
import { getDrillVerdict } from "../../results/drillResult.js";
import { getScenarioTitle } from "../charts/scenarioTitle.js";
import { listDrillThresholds } from "../drill/auditHistoryAndJunitRecords.js";
import { buildSummaryRows, describeScheduledFault, listUnresolvedFaults } from "../drill/chaosExperimentText.js";
import { describeDrillConclusion } from "../drill/drillConclusion.js";
import { buildComparisonTable, describeMeasuredLog, describeMeasuredVerdict } from "../drill/measuredDrillText.js";
import { buildRemedySection, describePolicies } from "../drill/overloadText.js";
import {
  buildPhaseBarSection,
  buildTransientOrDiskFaultRows,
  describeAbsence,
  describePlatformDrill,
  describeTrialsMissingMilestones,
  hasGeneratedTitle,
} from "../drill/platformDrillText.js";
import { buildThresholdTable } from "../drill/thresholdsText.js";
import { getFiniteSeconds } from "../drill/timeTables.js";
import { fail, pass, type Span, table, warning } from "../format/document.js";
import { type Answer, type Caveat, createAnswerFormatter, essential, optional } from "./answer.js";
import { listWarningCaveats } from "./warningCaveats.js";

type DrillResult = ChaosExperimentResult | PlatformDrillResult;

/** Builds the answer of `drill`. */
export const buildDrillAnswer = (result: DrillResult): Answer =>
  "lanes" in result ? buildExperimentAnswer(result) : buildPlatformAnswer(result);

export const formatDrillAnswer = createAnswerFormatter(buildDrillAnswer);

function labelThresholds(result: DrillResult): Span | undefined {
  const verdicts = listDrillThresholds(result).map(getDrillVerdict);
  if (verdicts.length === 0) return undefined;
  return verdicts.includes("missed")
    ? fail("FAIL")
    : verdicts.includes("inconclusive")
      ? warning("INCONCLUSIVE")
      : pass("PASS");
}

/** Gives the RTO that a drill would pass, if it misses its own. */
function describeMissedRto({ failureTable = [] }: DrillResult): Caveat[] {
  const times = failureTable.flatMap(({ rto, recoveryTime }) =>
    rto?.verdict === "missed" ? [recoveryTime ?? Number.POSITIVE_INFINITY] : [],
  );
  const longest = Math.max(...times);
  return optional(
    Number.isFinite(longest) &&
      `Allowing for the sampling error, an RTO of ${formatJudgedDuration(longest)} would pass.`,
  );
}

function buildPlatformAnswer(result: PlatformDrillResult): Answer {
  const { platform, absences, settingChanges, warnings = [] } = result;
  const name = formatPlatformName(platform);
  return {
    title: hasGeneratedTitle(result) ? undefined : result.scenario,
    verdict: labelThresholds(result),
    conclusion: [
      [`${describePlatformDrill(result)}.`, ...absences.map(describeAbsence)].join(" "),
      describeDrillConclusion(result),
    ],
    tables: [
      [buildThresholdTable(result)],
      buildPhaseBarSection(result),
      [table(buildTransientOrDiskFaultRows(result))],
    ],
    caveats: [
      ...describeMissedRto(result),
      ...essential(
        describeTrialsMissingMilestones(result),
        settingChanges.map((change) => `${name}: ${formatAdjustedSetting(change)}`),
      ),
      ...listWarningCaveats(warnings),
      ...optional(
        `The times are simulated, with ${name}'s defaults for unstated settings. Confirm them with a real drill.`,
      ),
    ],
  };
}

/** The most faults that an answer lists. */
const MAX_FAULTS = 2;

function buildExperimentAnswer(result: ChaosExperimentResult): Answer {
  const { measured, experiment, warnings = [] } = result;
  const common = { title: getScenarioTitle(result.scenario), verdict: labelThresholds(result) };
  const assumed = describePolicies(result) ?? "The times are simulated. Confirm them with a real drill.";
  if (measured)
    return {
      ...common,
      conclusion: [describeMeasuredVerdict(result, measured)],
      tables: [[buildThresholdTable(result)], [buildComparisonTable(measured)]],
      caveats: [...essential(describeMeasuredLog(measured)), ...listWarningCaveats(warnings), ...optional(assumed)],
    };
  const faults = experiment.faults.map(describeScheduledFault);
  const rows = [
    ...(faults.length > 0 ? [[faults.length > 1 ? "Faults" : "Fault", listFaults(faults)]] : []),
    ...buildSummaryRows(result),
  ];
  return {
    ...common,
    conclusion: flattenAndDropFalsy(describeRecoveryOverTrials(result), describeDrillConclusion(result)),
    tables: [[buildThresholdTable(result)], [table(rows)], buildRemedySection(result)],
    caveats: [
      ...describeMissedRto(result),
      ...essential(listUnresolvedFaults(result)),
      ...listWarningCaveats(warnings),
      ...optional(assumed),
    ],
  };
}

/** Says how long the recovery from a single fault takes, if it was tried often. Under a load, the errors matter more. */
function describeRecoveryOverTrials({
  experiment,
  trials,
  overload,
  timeToRecover,
  notRecovered,
}: ChaosExperimentResult): string | undefined {
  if (experiment.faults.length > 1 || !trials || overload || !timeToRecover || notRecovered > 0) return undefined;
  const [p50, p95] = [timeToRecover.p50, timeToRecover.p95].map(getFiniteSeconds);
  if (!p50 || !p95) return undefined;
  return `The service is back within ${formatRoughDuration(p50)} in half of the trials, and within ${formatRoughDuration(p95)} in 95%.`;
}

const listFaults = (faults: readonly string[]): string =>
  `${faults.slice(0, MAX_FAULTS).join("; ")}${faults.length > MAX_FAULTS ? `; and ${formatInteger(faults.length - MAX_FAULTS)} more` : ""}`;
