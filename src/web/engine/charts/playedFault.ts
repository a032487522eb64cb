// What Simulate has played, for its chart and its report.
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import type { ChartsByName } from "../../../report/charts/chartsByCommand.js";
import { createDrillTimelineChart } from "../../../report/charts/drill/timelineChart.js";
import { buildSetupSection, buildSummaryRows } from "../../../report/drill/chaosExperimentText.js";
import { heading, paragraph, strong, table } from "../../../report/format/document.js";
import { chart, printedAppendix, type ReportAppendix, type ReportBlock } from "../../../report/html/reportDocument.js";
import type { ExperimentPlayback } from "../experimentPlayback.js";
import { createOutageChart } from "./outageChart.js";

/** Creates the chart of a stack's outage and the timeline of the cluster on display. What was injected last comes first. */
export function createPlayedCharts({ application, hasCluster, result, setting }: ExperimentPlayback): ChartsByName {
  const charts = flattenAndDropFalsy(
    application?.outage && { name: "outage", drawn: createOutageChart(application.cards, application.outage) },
    hasCluster && { name: "timeline", drawn: createDrillTimelineChart(result) },
  );
  // Injecting an outage removes the faults of the cluster.
  const ordered = setting.faults?.length ? charts.toReversed() : charts;
  return new Map(ordered.map(({ name, drawn }) => [name, drawn]));
}

function describeOutage({ application }: ExperimentPlayback): ReportBlock[] {
  if (!application?.outage) return [];
  const { users, steps } = application.outage;
  return flattenAndDropFalsy<ReportBlock>(
    paragraph(strong(users.verdict)),
    users.risk !== "" && paragraph(users.risk),
    table(
      steps.map(({ at, text }) => [formatDuration(at), text]),
      { header: ["After", "What happens"] },
    ),
    chart("outage"),
  );
}

function describeTrial({ hasCluster, setting, outcome, result }: ExperimentPlayback): ReportBlock[] {
  if (!hasCluster) return [];
  return flattenAndDropFalsy<ReportBlock>(
    setting.service !== undefined && heading(`Failover of ${setting.service}`),
    paragraph(strong(outcome.text)),
    chart("timeline"),
    buildSetupSection(result),
    table(buildSummaryRows(result)),
    paragraph("This is a single trial. The yearly figures come from a separate simulation, without this fault."),
  );
}

/** Builds the part of a report that shows the charts of `createPlayedCharts`, with their outcome. */
export const buildPlayedAppendix = (play: ExperimentPlayback): ReportAppendix =>
  printedAppendix("The fault that was played", describeOutage(play), describeTrial(play));
