import { escapeXml } from "../format/escapeXml.js";
import { renderHtmlPage } from "../format/renderHtmlPage.js";
import { omitAdvice, omitInlineAdvice } from "./omitAdvice.js";
import { renderHtmlBlocks, renderHtmlInline } from "./renderHtmlBlocks.js";
import type { ReportAppendix, ReportDocument } from "./reportDocument.js";
import { FULL_SIZE_PRINT_CSS, REPORT_CSS } from "./reportStyle.js";

/** A title with more characters is set in smaller type, to leave the first page its room. */
const LONG_TITLE_LENGTH = 100;
/** A one-page report with more characters of HTML, without its charts, is printed in still smaller type. */
const CROWDED_PAGE_LENGTH = 5300;

const FOLDED_NOTE =
  "The HTML file of this report has further appendices for engineers. They are printed only if they are opened.";

/**
 * Lays out a report as a self-contained HTML page. It does not depend on Vega, so the web page can use it.
 * @param figures the HTML of each chart, by name.
 */
export function layOutReport(
  { kind, title, conclusion, firstPage, appendices, isOnePage, keepsTypeSize }: ReportDocument,
  figures: ReadonlyMap<string, string>,
): string {
  const sentences = conclusion.sentences.map((text) => `<p>${renderHtmlInline(omitInlineAdvice(text))}</p>`);
  const isCrowded =
    isOnePage && renderHtmlBlocks(firstPage, { figures: new Map(), headingTag: "h2" }).length > CROWDED_PAGE_LENGTH;
  const summary = [
    `<section id="summary"${isOnePage ? ` class="alone${isCrowded ? " crowded" : ""}"` : ""}>`,
    `<p class="kind">${escapeXml(kind)}</p>`,
    `<h1${title.length > LONG_TITLE_LENGTH ? ' class="long"' : ""}>${escapeXml(title)}</h1>`,
    `<div class="conclusion is-${conclusion.tone ?? "neutral"}">${sentences.join("\n")}</div>`,
    renderHtmlBlocks(omitAdvice(firstPage), { figures, headingTag: "h2" }),
    "</section>",
  ];
  const css = keepsTypeSize ? REPORT_CSS + FULL_SIZE_PRINT_CSS : REPORT_CSS;
  return renderHtmlPage(title, [...summary, ...renderAppendices(appendices, figures)].join("\n"), css);
}

/** Renders the printed appendices, and then those for engineers. */
function renderAppendices(appendices: readonly ReportAppendix[], figures: ReadonlyMap<string, string>): string[] {
  const rendered = appendices
    .toSorted((a, b) => Number(!a.isPrinted) - Number(!b.isPrinted))
    .map(({ title, blocks, isPrinted }) => {
      const shown = isPrinted ? omitAdvice(blocks) : blocks;
      return { title, isPrinted, html: renderHtmlBlocks(shown, { figures, headingTag: "h3" }) };
    })
    .filter(({ html }) => html !== "");
  const firstFolded = rendered.findIndex(({ isPrinted }) => !isPrinted);
  return rendered.map(({ title, isPrinted, html }, i) => {
    const heading = `<h2>Appendix ${String.fromCharCode(65 + i)}. ${escapeXml(title)}</h2>`;
    if (isPrinted) return `<section>\n${heading}\n${html}\n</section>`;
    const note = i === firstFolded ? `<p class="folded">${FOLDED_NOTE}</p>\n` : "";
    return `${note}<details><summary>${heading}</summary>\n<section>\n${html}\n</section></details>`;
  });
}
