// Draws the charts and reports of the command. Only the worker that has `chartLibraries.ts` can run these.
import { escapeControlCharsDeep } from "../../../input/diagnostics/escapeControlChars.js";
import { getChartAndReportBuilders } from "../../../report/chartAndReportBuilders.js";
import type { ChartsByName } from "../../../report/charts/chartsByCommand.js";
import { renderChartSvg } from "../../../report/charts/style/svg.js";
import type { ChartTheme } from "../../../report/charts/style/theme.js";
import { code, paragraph, preformatted } from "../../../report/format/document.js";
import { appendix, folded } from "../../../report/html/reportDocument.js";
import { renderReportHtml } from "../../../report/html/reportHtml.js";
import { omitUnreadText } from "../../../scenario/omitUnreadText.js";
import { formatCommand } from "../../formatCommand.js";
import type { ExperimentPlayback } from "../experimentPlayback.js";
import type { KindedResult, Reproduction } from "../jobs/jobAnswer.js";
import { fitChart } from "./fitChart.js";
import { buildPlayedAppendix, createPlayedCharts } from "./playedFault.js";

const DRILL_FILE = "drill.yaml";

const createCharts = ({ kind, result }: KindedResult): ChartsByName => getChartAndReportBuilders(kind).charts(result);

/** A chart for the page, which shows its title as text. */
export interface DrawnChart {
  readonly title: string;
  readonly subtitle: string;
  readonly svg: string;
}

/** Draws the chart of that name, or without a name the main one, for a width in pixels. Returns null if the result has none. */
export async function drawChart(
  source: KindedResult,
  name: string | undefined,
  width: number,
  theme: ChartTheme,
): Promise<DrawnChart | null> {
  const escaped = escapeControlCharsDeep(source);
  const found = [...createCharts(escaped)].find(([other]) => other === (name ?? other));
  if (!found) return null;
  const [foundName, chart] = found;
  const bare = {
    ...fitChart(escaped, foundName, chart, width),
    title: { text: [], fontSize: 0, offset: 0 },
    background: "transparent",
  };
  const { text, subtitle = [] } = chart.title;
  return { title: text.join(" "), subtitle: subtitle.join(" "), svg: await renderChartSvg(bare, theme) };
}

/** Writes the file of `--chart`, with the chart of that name or else the main one. Returns null if the result has no chart. */
export async function writeChart(source: KindedResult, name?: string): Promise<string | null> {
  const charts = createCharts(escapeControlCharsDeep(source));
  const chart = charts.get(name ?? "") ?? [...charts.values()][0];
  return chart ? renderChartSvg(chart) : null;
}

/**
 * Writes the chart of the fault that was played: for a cluster, the file of `drill --chart`. Returns null for a stack into which
 * nothing was injected.
 */
export async function writePlayedChart(play: ExperimentPlayback): Promise<string | null> {
  const { application, setting } = play;
  if (application && !application.outage && !setting.faults?.length) return null;
  const [chart] = createPlayedCharts(escapeControlCharsDeep(play)).values();
  return chart ? renderChartSvg(chart) : null;
}

/** Writes the file of `--report`, and adds the fault of a playback to it. */
export function writeReport(
  { kind, result }: KindedResult,
  { command, files }: Reproduction,
  playback?: ExperimentPlayback,
): Promise<string> {
  const builders = getChartAndReportBuilders(kind);
  const escaped = escapeControlCharsDeep(result);
  const play = playback && escapeControlCharsDeep(playback);
  const report = builders.report(escaped);
  const lines = (text: string) => preformatted(() => escapeControlCharsDeep(text.trimEnd().split("\n")));
  const quote = (name: string, text: string) =>
    folded(name, lines(name.endsWith(".yaml") ? omitUnreadText(text) : text));
  const input = appendix(
    "How to reproduce this report",
    paragraph(["Run ", code(formatCommand(command)), "."]),
    files.map(({ name, text }) => quote(name, text)),
    playback?.hasCluster
      ? [
          paragraph(["For the timeline of the fault, run ", code(formatCommand(["drill", DRILL_FILE])), "."]),
          quote(DRILL_FILE, playback.drill),
        ]
      : [],
  );
  return renderReportHtml(
    { ...report, appendices: [...(play ? [buildPlayedAppendix(play)] : []), ...report.appendices, input] },
    new Map([...builders.reportCharts(escaped), ...(play ? createPlayedCharts(play) : [])]),
  );
}
