import type { ChartsByName } from "../charts/chartsByCommand.js";
import { renderChartFigures } from "../charts/style/htmlPage.js";
import { code, paragraph, preformatted } from "../format/document.js";
import { layOutReport } from "./layOutReport.js";
import { appendix, folded, type ReportAppendix, type ReportDocument, type ReportProvenance } from "./reportDocument.js";

/** Renders a report as a self-contained HTML page, for light and dark screens and for print. */
export async function renderReportHtml(
  report: ReportDocument,
  charts: ChartsByName,
  provenance?: ReportProvenance,
): Promise<string> {
  const figures = new Map<string, string>();
  for (const [name, chart] of charts) {
    const text = report.chartTitles?.[name];
    const titled = text === undefined ? chart : { ...chart, title: { ...chart.title, text: [text] } };
    figures.set(name, await renderChartFigures(new Map([[name, titled]])));
  }
  const appendices = [...report.appendices, ...(provenance ? [buildProvenanceAppendix(provenance)] : [])];
  return layOutReport({ ...report, appendices }, figures);
}

const buildProvenanceAppendix = ({ version, command, files }: ReportProvenance): ReportAppendix =>
  appendix(
    "How to reproduce this report",
    paragraph(`Run this command with hasim ${version}:`),
    preformatted(() => [command]),
    files.flatMap(({ name, sha256, text }) => [
      paragraph([code(name), " (SHA-256 ", code(sha256), ")"]),
      folded(
        name,
        preformatted(() => text.trimEnd().split("\n")),
      ),
    ]),
  );
