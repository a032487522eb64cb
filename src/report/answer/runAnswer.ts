import { REPLICAS } from "../../cluster/siteRecovery/replicaKind.js";
import { forTerminal, say } from "../../input/format/messages/message.js";
import { formatInteger, formatNumber, isNegligibleRate } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatInterval, formatRoughDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { isInformativeEstimate } from "../../metrics/metricDefinition.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import { isCluster } from "../../results/namedRunResults.js";
import type { RunResult } from "../../results/runResult.js";
import { mapScopes } from "../../scenario/environment/scope.js";
import { describeTargetVerdict } from "../assessment/assessmentText.js";
import { nameCountedCauses, nameOwnFailures } from "../assessment/countedCauses.js";
import { buildJobBill, describeJobOrder } from "../capacity/jobOrder.js";
import { getScenarioTitle } from "../charts/scenarioTitle.js";
import { dropWarningsCoveredByForecast, getServiceMetrics } from "../forecast/phrases.js";
import { describeEstimatedDefaults } from "../format/assumptionsAndProvenance.js";
import { type Inline, table } from "../format/document.js";
import { capitalize, formatCauseLabel, formatWholePercent } from "../format/labels.js";
import { POINT_FORMATTERS } from "../format/metricRows.js";
import {
  describeRecoveryOutcome,
  describeServerRecovery,
  findLimits,
  SERVER_FAILURE_TITLE,
} from "../format/recoveryPhrases.js";
import { describeGuessedLosses, describeRareFailure } from "../run/assumedRates.js";
import { describeSloVerdict, findEnclosure } from "../run/conclusion.js";
import { describeWorstDataLoss, losesNoData } from "../run/dataLossPhrases.js";
import { describeDataThreats } from "../run/dataThreatsText.js";
import { describeBadWeeks, describeGpuSpares, describeStalledJob, formatUsefulShare } from "../run/gpuJobPhrases.js";
import { describeDowntimeRange } from "../run/influentialDefaults.js";
import { buildHistorySections, describeFailedRequests } from "../run/keyFacts.js";
import { describeModeledDesign } from "../run/objectiveVerdictText.js";
import { namePlannedDowntime } from "../run/plannedDowntime.js";
import { buildStorageGroupsSection } from "../run/storageGroupsText.js";
import { describeWhatMattersMost } from "../run/whatMattersMostText.js";
import { buildWorkloadMetricRows } from "../run/workloadMetricRows.js";
import { buildSloSections } from "../sloSections.js";
import { type Answer, type Caveat, createAnswerFormatter, essential, optional } from "./answer.js";
import {
  buildCausesTable,
  describeWiderScope,
  findAvailabilityTarget,
  findWidestCountedScope,
  formatExpectedDowntime,
  isJudgedOnSimulatedDowntime,
  labelVerdict,
  nameAddedOutages,
  qualifyPass,
} from "./downtimeByScope.js";
import {
  describeMissedFailures,
  describeUncoveredFailures,
  describeUncoveredPlace,
  isServerOrSite,
} from "./failureCaveats.js";
import type { FactRow } from "./targetRows.js";
import { buildCostRow, listTargetRows } from "./targetRows.js";
import { listWarningCaveats } from "./warningCaveats.js";

/** Builds the answer of `run` and `solve` for one cluster. */
export function buildRunAnswer(result: RunResult): Answer {
  const { scenario, assessment } = result;
  const showsDowntime = !isJob(result) || findAvailabilityTarget(assessment) !== undefined;
  return {
    title: getScenarioTitle(scenario),
    verdict: labelVerdict(assessment),
    conclusion: flattenAndDropFalsy(
      describeStalledJob(result.gpuJob),
      describeVerdict(assessment, "The cluster", nameOwnFailures([result])),
      describeSloVerdict(result),
      describeJobOrder(result.purchase),
      result.gpuJob && describeGpuSpares(result.gpuJob, result.unavailability),
      `${isCluster(result) ? describeModeledDesign(result) : capitalize(result.understood)}: ${isJob(result) ? describeUsefulTime(result) : describeDowntime(result)}.`,
      assessment.targets.length === 0 && !isJob(result) && describeOutageLengths(result),
      !isJob(result) && describeMainCause(result),
      describeGuessedLosses([result]),
    ),
    tables: [
      showsDowntime ? [buildCausesTable(assessment, nameClusterFailures(result), describePlacement(result))] : [],
      buildJobBill(result.purchase),
      [table(listFactRows(result))],
      buildStorageGroupsSection(result),
      ...buildSloSections(result),
      ...buildHistorySections(result),
    ],
    caveats: [
      ...describeMissedFailures(
        result.failureTable,
        (row, name) => isServerOrSite(row) && (name === "rto" || row.perYear === null || row.dataLoss === null),
      ),
      ...describeUncoveredFailures(result.failureTable),
      ...essential(describeUncoveredPlace([result], result.disasterRecovery?.lostPlace)),
      ...essential(describeDataThreats(result.dataThreats)),
      ...describeWiderScope(assessment).filter(({ isEssential }) => isEssential),
      ...listWarningCaveats(dropWarningsCoveredByForecast(result)),
      ...essential(
        describeBadWeeks(result.gpuJob),
        result.gpuJob &&
          result.objectives.some(({ verdict }) => verdict === "missed") &&
          say`${forTerminal("hasim plan", "A plan")} chooses spares and checkpoints for your targets.`,
      ),
      ...essential(
        describeRareFailure(result.assumptions, result.serverFailure?.recoveryTime, result.perService.downtimePerYear),
      ),
      ...describeDefaults(result, showsDowntime ? describeDowntimeRange(result) : undefined),
      ...optional(isJudgedOnSimulatedDowntime(result) && "Downtime is simulated."),
    ],
  };
}

export const formatRunAnswer = createAnswerFormatter(buildRunAnswer);

/** States whether the targets are met in the scope that decides, and what that counts if a wider one differs. */
export function describeVerdict(assessment: Assessment, subject: string, own: string): string | undefined {
  const here = assessment.targets.map((target) => ({ ...target, verdicts: mapScopes(() => target.verdict) }));
  return describeTargetVerdict({ ...assessment, targets: here }, subject)?.replace(
    /\.$/,
    () => `${qualifyPass(assessment, own)}.`,
  );
}

const isJob = ({ figures }: RunResult): boolean => "effectiveTime" in figures;

export const nameClusterFailures = (result: RunResult): string =>
  nameCountedCauses([result.assessment], "cluster", nameOwnFailures([result]));

function describePlacement({ assessment, nodes, layout }: RunResult): string {
  const enclosure = !layout && nodes > 1 && findEnclosure(assessment);
  return enclosure ? `in one ${enclosure}` : "";
}

const describeUsefulTime = ({ figures: { effectiveTime } }: RunResult): string =>
  effectiveTime?.mean == null
    ? "the simulation was too short to say how much of the time is useful"
    : `the job spends ${formatUsefulShare(effectiveTime.mean)} of its time on useful training`;

/** Says, as a clause, how much downtime to expect in the scope that decides, and what that counts. */
function describeDowntime(result: RunResult): string {
  const { assessment, perService } = result;
  const { scope } = assessment;
  if (perService.unavailability.mean === 1) return "in the long run the service goes down and never recovers";
  if (assessment.intervals[scope].high === 0) return "the service is never down in this model";
  const downtime = formatExpectedDowntime(assessment, scope);
  if (assessment.downtimePerYear[scope] === 0)
    return `no outage was observed${assessment.intervals[scope].high < YEAR ? `, so expect ${downtime} of downtime a year` : ""}`;
  const victim = perService.services > 1 ? `each of ${formatInteger(perService.services)} services` : "the service";
  const counted = findWidestCountedScope(assessment);
  return counted
    ? `${nameAddedOutages(assessment, counted)}, ${victim} is down ${downtime} a year`
    : `${nameClusterFailures(result)} take ${victim} down for ${downtime} a year`;
}

/** A cause with more than this share of the downtime makes most of it, whatever the sampling error. */
const MAIN_SHARE = 0.6;

function describeMainCause({ downtimeTerms: terms = [] }: RunResult): string | false {
  const share =
    terms.length > 1 ? terms[0]!.downtimePerYear / sumBy(terms, ({ downtimePerYear }) => downtimePerYear) : 0;
  return share > MAIN_SHARE && `Main cause: ${formatCauseLabel(terms[0]!.cause)} (${formatWholePercent(share)}).`;
}

/** A lower rate is given as the time between outages. */
const RARE_OUTAGES_PER_YEAR = 0.95;

/** Says how often a service is down, for how long at a time, and if no data is lost. */
function describeOutageLengths(result: RunResult): string | undefined {
  const { outagesPerYear, downtimePerYear, unavailability } = getServiceMetrics(result);
  const perYear = outagesPerYear.mean;
  if (!perYear || isNegligibleRate(perYear) || unavailability.mean === 1) return undefined;
  const frequency =
    perYear < RARE_OUTAGES_PER_YEAR
      ? `an outage every ${formatInterval(Number((1 / perYear).toPrecision(2)) * YEAR)}`
      : `${formatNumber(perYear, 2)} outage${formatNumber(perYear, 2) === "1" ? "" : "s"} a year`;
  const p95 = result.outageDuration?.p95.mean;
  const mean = (downtimePerYear.mean ?? 0) / perYear;
  const length = p95
    ? `; 95% end within ${formatRoughDuration(p95)}`
    : mean > 0
      ? `, of ${formatRoughDuration(mean)} on average`
      : "";
  const safety = losesNoData(result) ? (p95 ? ", and lose no data" : ", with no data lost") : "";
  return `That is ${frequency}${length}${safety}.`;
}

const isServerRtoOpen = ({ rto, failureTable }: RunResult): boolean =>
  failureTable?.some((row) => ["application", "node"].includes(row.cause) && row.rto?.verdict === "inconclusive") ??
  rto?.verdict === "inconclusive";

function listFactRows(result: RunResult): FactRow[] {
  const { assessment, planned, disasterRecovery: recovery } = result;
  const rows: (readonly [string, Inline | false | undefined])[] = [
    // The first row of a job is its conclusion.
    ...buildWorkloadMetricRows(result).slice(isJob(result) ? 1 : 0),
    [
      namePlannedDowntime(result),
      isInformativeEstimate(planned) && `${POINT_FORMATTERS.secondsPerYear(planned)} of planned downtime`,
    ],
    [
      SERVER_FAILURE_TITLE,
      result.serverFailure &&
        describeServerRecovery(result.serverFailure, findLimits(result, "node")) +
          (isServerRtoOpen(result) ? ", uncertain" : ""),
    ],
    ["Failed requests", describeFailedRequests(result)],
    ["Data loss", describeWorstDataLoss(result)],
    ...(recovery
      ? [
          [
            `${capitalize(recovery.lostPlace)} lost`,
            describeRecoveryOutcome(recovery, recovery.share, findLimits(result, recovery.lostPlace)) +
              (recovery.replica ? `, with ${REPLICAS[recovery.replica].name}` : ""),
          ] as const,
        ]
      : []),
  ];
  return [
    ...listTargetRows(assessment.targets.filter((target) => target !== findAvailabilityTarget(assessment))),
    ...rows.filter((row): row is readonly [string, Inline] => Boolean(row[1])),
    buildCostRow(assessment, recovery && result.cost.staff),
  ];
}

/** Names the input that matters most, and gives the range that the defaults leave, or else says that there are some. */
export function describeDefaults(
  {
    assumptions,
    assessment,
    whatMattersMost: found,
  }: Pick<RunResult, "assumptions" | "assessment" | "whatMattersMost">,
  range?: string,
): Caveat[] {
  const typical = !range && describeEstimatedDefaults(assumptions) && TYPICAL_VALUES;
  if (!found) return [...essential(range), ...optional(typical)];
  const text = flattenAndDropFalsy(assessment.targets.length === 0 && typical, describeWhatMattersMost(found)).join(
    " ",
  );
  return [
    ...essential(range),
    { text, isEssential: assessment.targets.length > 0, setWith: found.alternative?.setWith },
  ];
}

export const TYPICAL_VALUES = "Unstated rates and prices are typical values.";
