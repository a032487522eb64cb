// Draws the charts and reports of the command. Only the worker that has `chartLibraries.ts` can run these.
import { escapeControlCharsDeep } from "../../../input/diagnostics/escapeControlChars.js";
import { getChartAndReportBuilders } from "../../../report/chartAndReportBuilders.js";
import { renderChartSvg } from "../../../report/charts/style/svg.js";
import type { ChartTheme } from "../../../report/charts/style/theme.js";
import type { Chart } from "../../../report/charts/vegaLitePrimitives.js";
import { code, paragraph, preformatted } from "../../../report/format/document.js";
import { appendix, folded } from "../../../report/html/reportDocument.js";
import { renderReportHtml } from "../../../report/html/reportHtml.js";
import { omitUnreadText } from "../../../scenario/omitUnreadText.js";
import { formatCommand } from "../../formatCommand.js";
import type { KindedResult, Reproduction } from "../jobs/jobAnswer.js";
import { fitChart } from "./fitChart.js";

/** Returns the chart of that name, or else the main one. */
function findChart({ kind, result }: KindedResult, name?: string): Chart | undefined {
  const charts = getChartAndReportBuilders(kind).charts(escapeControlCharsDeep(result));
  return charts.get(name ?? "") ?? [...charts.values()][0];
}

/** A chart for the page, which shows its title as text. */
export interface DrawnChart {
  readonly title: string;
  readonly subtitle: string;
  readonly svg: string;
}

/** Draws a result's chart for a width in pixels. Returns null if it has none. */
export async function drawChart(
  source: KindedResult,
  name: string | undefined,
  width: number,
  theme: ChartTheme,
): Promise<DrawnChart | null> {
  const chart = findChart(source, name);
  if (!chart) return null;
  const bare = { ...fitChart(chart, width), title: { text: [], fontSize: 0, offset: 0 }, background: "transparent" };
  const { text, subtitle = [] } = chart.title;
  return { title: text.join(" "), subtitle: subtitle.join(" "), svg: await renderChartSvg(bare, theme) };
}

/** Writes the file of `--chart`. Returns null if the result has no chart. */
export async function writeChart(source: KindedResult, name?: string): Promise<string | null> {
  const chart = findChart(source, name);
  return chart ? renderChartSvg(chart) : null;
}

/** Writes the file of `--report`. */
export function writeReport({ kind, result }: KindedResult, { command, files }: Reproduction): Promise<string> {
  const builders = getChartAndReportBuilders(kind);
  const escaped = escapeControlCharsDeep(result);
  const report = builders.report(escaped);
  const lines = (text: string) => preformatted(() => escapeControlCharsDeep(text.trimEnd().split("\n")));
  const input = appendix(
    "How to reproduce this report",
    paragraph(["Run ", code(formatCommand(command)), "."]),
    files.map(({ name, text }) => folded(name, lines(name.endsWith(".yaml") ? omitUnreadText(text) : text))),
  );
  return renderReportHtml({ ...report, appendices: [...report.appendices, input] }, builders.reportCharts(escaped));
}
