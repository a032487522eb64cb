import { renderHtmlBlocks } from "../../../src/report/html/renderHtmlBlocks.js";
import type { ReportDocument } from "../../../src/report/html/reportDocument.js";
import { renderReportHtml } from "../../../src/report/html/reportHtml.js";

/** Renders a report without its charts. */
export const renderWithoutCharts = (report: ReportDocument): Promise<string> =>
  renderReportHtml(report, new Map(), { version: "0.0.0", command: "hasim", files: [] });

const ENTITIES: Readonly<Record<string, string>> = { lt: "<", gt: ">", quot: '"', amp: "&" };

/** Returns the text of HTML, with single spaces between its cells and blocks. */
const stripTags = (html: string): string =>
  html
    .replace(/<\/?(span|strong|code)\b[^>]*>/g, "")
    .replace(/<[^>]+>/g, " ")
    .replace(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)))
    .replace(/&(lt|gt|quot|amp);/g, (_, name) => ENTITIES[name]!)
    .replace(/\s+/g, " ")
    .trim();

/** Returns the text of a report's first page. */
export const readFirstPage = async (report: ReportDocument): Promise<string> =>
  stripTags(/<section id="summary"[^>]*>.*?<\/section>/s.exec(await renderWithoutCharts(report))![0]);

/** Returns the text of a report's appendices. */
export const readAppendices = ({ appendices }: ReportDocument): string =>
  stripTags(
    renderHtmlBlocks(
      appendices.flatMap(({ blocks }) => blocks),
      { figures: new Map(), headingTag: "h3" },
    ),
  );

/** Returns the text that is printed: all but the style sheet and the appendices for engineers. */
export const readPrintedText = (html: string): string => stripTags(/<main>.*?(?=<details>|<\/main>)/s.exec(html)![0]);

/** Matches what only a user of hasim understands: a flag, a command, a scenario key or the name of a scope. */
export const INSIDER_WORDS = /--[a-z]|hasim (run|plan|compare|capacity|drill|sweep)\b|\bneeds\.[a-z]|\bscopes?\b/;
