// The papers for a training job on GPUs. Each keeps the conclusion and the engineers' appendices of its command's
// usual report, and prints two pages about spares, checkpoints and useful time in place of those about downtime.

import { type Message, toTypedText } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import type { PurchasePlan } from "../../results/purchaseSchema.js";
import type { RunResult } from "../../results/runResult.js";
import { buildComparisonAnswer } from "../answer/comparisonAnswer.js";
import { groupForReport } from "../answer/conclusion.js";
import { buildJobBill } from "../capacity/jobOrder.js";
import { mergeWarnings } from "../comparison/comparedDesigns.js";
import { findRecommendedRow, listShownDesigns } from "../comparison/shownDesigns.js";
import { buildDesignVerdictsSection } from "../comparison/summaryText.js";
import { dropWarningsCoveredByForecast } from "../forecast/phrases.js";
import { list, paragraph, table, titledSection } from "../format/document.js";
import { listOtherWarnings } from "../format/uncheckedRequirements.js";
import { chart, printedAppendix, type ReportBlock, type ReportDocument } from "../html/reportDocument.js";
import { buildReportTargets } from "../html/runResultReport.js";
import {
  buildLimitsSection,
  COSTS_NOTE,
  createReportTitle,
  describeRelianceOnDefaults,
  listWarningSentences,
} from "../html/sharedReportParts.js";
import { describeOfferedOptions } from "../plan/alternativesText.js";
import { buildChangesFromTodaySection } from "../plan/changesFromTodayText.js";
import { buildCostSection } from "../plan/costGroups.js";
import { describeExposure } from "../plan/paperFindings.js";
import { buildInputsParagraph } from "../plan/planInputs.js";
import { describeConstraintRelaxations, describeWaivers } from "../plan/safeguardsText.js";
import { describeDataThreats } from "../run/dataThreatsText.js";
import { describeBadWeeks, formatMachines } from "../run/gpuJobPhrases.js";
import { buildWorkloadMetricRows } from "../run/workloadMetricRows.js";
import {
  buildJobFigures,
  buildJobInputsParagraph,
  buildJobOptionsSection,
  JOB_LIMITS,
  JOB_TERMS,
} from "./gpuJobSections.js";
import {
  hasCheapestUsefulTime,
  hasStatedDowntimeCost,
  type JobOption,
  listComparedJobs,
  selectPlannedJobs,
} from "./jobOptions.js";

/** Replaces the printed pages of a report. An order adds its bill. */
const replacePages = (
  usual: ReportDocument,
  title: string,
  firstPage: readonly ReportBlock[],
  secondPage: ReportDocument["appendices"][number],
  purchase?: PurchasePlan,
): ReportDocument => ({
  ...usual,
  title,
  keepsTypeSize: false,
  firstPage: [JOB_TERMS, ...firstPage],
  appendices: [
    secondPage,
    ...(purchase ? [printedAppendix("Bill of materials", buildJobBill(purchase))] : []),
    ...usual.appendices.filter(({ isPrinted }) => !isPrinted),
  ],
});

const listJobLimits = (job: JobOption["job"], assumptions: RunResult["assumptions"]): string[] =>
  flattenAndDropFalsy(describeBadWeeks(job), JOB_LIMITS, COSTS_NOTE, describeRelianceOnDefaults(assumptions));

/** Turns the report of `run` into one about useful time, if its result is that of a job on GPUs. */
export function adaptRunReportToGpuJob(usual: ReportDocument, result: RunResult): ReportDocument {
  const { gpuJob: job, cost, figures, checkpoints, assumptions } = result;
  if (!job) return usual;
  const { currency } = cost;
  return replacePages(
    { ...usual, kind: "Training report" },
    createReportTitle(result.scenario, `How much of the time on ${formatMachines(job.gpus, "GPU")} is useful?`),
    [
      buildJobFigures({ job, currency, costPerYear: cost.infrastructure, checkpoints }, figures.checkpointEvery?.mean),
      buildJobInputsParagraph(job, currency, assumptions),
      ...buildReportTargets(result),
      chart("useful"),
      ...buildLimitsSection(
        listWarningSentences(dropWarningsCoveredByForecast(result)),
        listJobLimits(job, assumptions),
      ),
    ],
    printedAppendix("Interruptions and checkpoints", table(buildWorkloadMetricRows(result)), chart("checkpoints")),
    result.purchase,
  );
}

/** With more options, their table leaves the first page no room for their chart. */
const MAX_OPTIONS_WITH_CHART = 8;

/** Turns the report of `compare` into one about useful time, if all its designs are jobs on GPUs. */
export function adaptComparisonToGpuJobs(usual: ReportDocument, comparison: StackComparisonResult): ReportDocument {
  const options = listComparedJobs(comparison);
  if (!options[0]) return usual;
  const designs = listShownDesigns(comparison);
  const { gpuJob, figures, assumptions } = designs[Math.max(0, findRecommendedRow(comparison))]!.source as RunResult;
  const shown = options.find(({ job }) => job === gpuJob)!;
  const { job, currency, name } = shown;
  const sizes = options.map((one) => one.job.gpus);
  const titles = designs.map(({ scenario }) => scenario);
  const subject = unique(sizes).length > 1 ? "GPUs" : formatMachines(job.gpus, "GPU");
  const hasSameInputs = unique(options.map((one) => JSON.stringify([one.job.gpus, one.job.inputs]))).length === 1;
  const hasRoomForChart = options.length <= MAX_OPTIONS_WITH_CHART;
  return replacePages(
    {
      ...usual,
      conclusion: { ...usual.conclusion, sentences: groupForReport(buildComparisonAnswer(comparison).conclusion) },
    },
    createReportTitle(
      unique(titles).length > 1 ? "" : titles[0]!,
      `Spares and useful time of a training job on ${subject}`,
    ),
    [
      ...(shown.isChosen ? [buildJobFigures(shown, figures.checkpointEvery?.mean)] : []),
      buildJobInputsParagraph(job, currency, assumptions, hasSameInputs ? undefined : `The job of "${name}"`),
      ...buildJobOptionsSection(options),
      ...buildDesignVerdictsSection(comparison),
      ...(hasRoomForChart ? [chart("useful")] : []),
    ],
    printedAppendix(
      "Checkpoints and limits",
      hasRoomForChart ? [] : chart("useful"),
      chart("checkpoints"),
      buildLimitsSection(
        listWarningSentences(mergeWarnings(comparison, dropWarningsCoveredByForecast)),
        listJobLimits(job, assumptions),
      ),
    ),
  );
}

/** Repeats the targets and the prices of downtime that the user gave, if there are any. */
function buildRequirements(plan: PlanResult): ReportBlock[] {
  const { asked, comparison } = plan;
  if (hasStatedDowntimeCost(plan)) return [buildInputsParagraph(asked, true)];
  const stated = { ...asked, downtimeCost: undefined, needs: { ...Object(asked.needs), downtimeCost: undefined } };
  return comparison?.targets[0] ? [buildInputsParagraph(stated, false)] : [];
}

/** Says why the recommendation wins. */
function listReasons(plan: PlanResult): Message[] {
  const { recommendation, comparison } = plan;
  if (hasStatedDowntimeCost(plan) || !hasCheapestUsefulTime(plan))
    return (recommendation?.because ?? []).map(toTypedText);
  return [
    `Of all options${comparison?.targets[0] ? " that meet your targets" : ""}, it has the lowest price of a useful GPU-hour. That price is the cost per year, spares included, divided by the useful hours of all GPUs.`,
  ];
}

/** Turns the decision paper of `plan` into one about spares and checkpoints, if the plan is for a job on GPUs. */
export function adaptPlanReportToGpuJob(usual: ReportDocument, plan: PlanResult): ReportDocument {
  const options = selectPlannedJobs(plan);
  if (!options[0]) return usual;
  const { recommendation, currency, assumptions } = plan;
  const chosen = options.find(({ isChosen }) => isChosen);
  const { job } = chosen ?? options[0];
  return replacePages(
    usual,
    createReportTitle(
      plan.scenario,
      `Which spares and checkpoints does a job on ${formatMachines(job.gpus, "GPU")} need?`,
    ),
    [
      ...(chosen ? [buildJobFigures(chosen, recommendation!.checkpointEvery)] : []),
      buildJobInputsParagraph(job, currency, assumptions),
      ...buildRequirements(plan),
      ...buildJobOptionsSection(options),
      ...titledSection("Why this option", ...listReasons(plan).map((text) => paragraph(text))),
      ...titledSection("What would change the decision", list(describeConstraintRelaxations(plan.obstacle))),
      chart("useful"),
    ],
    printedAppendix(
      "Costs, checkpoints and limits",
      buildChangesFromTodaySection(plan),
      recommendation ? buildCostSection(recommendation, currency) : [],
      titledSection("Other options", list(describeOfferedOptions(plan, true))),
      chart("checkpoints"),
      buildLimitsSection(
        flattenAndDropFalsy(
          describeWaivers(recommendation),
          describeDataThreats(plan.backupProtection?.threats),
          describeExposure(plan, []),
        ),
        listWarningSentences([...listOtherWarnings(plan), ...(recommendation?.warnings ?? [])]),
        listJobLimits(job, assumptions),
      ),
    ),
    plan.purchase,
  );
}
