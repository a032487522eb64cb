import {
  type Block,
  type Inline,
  isEmptyBlock,
  isNumericColumn,
  type Span,
  type TableBlock,
  toPlainText,
  toSpans,
} from "../format/document.js";
import { escapeXml } from "../format/escapeXml.js";
import type { DesignDiagram, KeyFigure, ReportBlock } from "./reportDocument.js";

/** The number of fixed-width characters that fit across a printed page. */
const PREFORMATTED_WIDTH = 96;

/** A list with more items is set in two columns of smaller type. */
const MAX_REGULAR_ITEMS = 12;

/** What blocks need from the page that they are on. */
interface BlockContext {
  /** The HTML of each chart, by name. */
  readonly figures: ReadonlyMap<string, string>;
  readonly headingTag: "h2" | "h3";
}

/** Renders blocks as HTML. All text is escaped. */
export const renderHtmlBlocks = (blocks: readonly ReportBlock[], context: BlockContext): string =>
  blocks
    .map((block) => renderBlock(block, context))
    .filter((html) => html !== "")
    .join("\n");

function renderBlock(block: ReportBlock, context: BlockContext): string {
  switch (block.kind) {
    case "chart":
      return context.figures.get(block.name) ?? "";
    case "figures":
      return `<dl class="figures">${block.figures.map(renderKeyFigure).join("")}</dl>`;
    case "columns":
      return `<div class="columns">${block.columns.map((blocks) => `<div>${renderHtmlBlocks(blocks, context)}</div>`).join("\n")}</div>`;
    case "drawing":
      return block.html;
    case "folded": {
      const html = renderHtmlBlocks(block.blocks, context);
      return html && `<details><summary>${escapeXml(block.title)}</summary>\n${html}\n</details>`;
    }
    case "diagram":
      return renderDiagram(block);
    default:
      return isEmptyBlock(block) ? "" : renderTextBlock(block, context.headingTag);
  }
}

function renderTextBlock(block: Block, headingTag: string): string {
  switch (block.kind) {
    case "headline":
      return `<p><strong>${renderHtmlInline(block.text)}</strong> ${renderHtmlInline(block.verdict ?? "")}</p>`;
    case "heading":
      return `<${headingTag}>${renderHtmlInline(block.text)}</${headingTag}>`;
    case "paragraph":
      return `<p>${renderHtmlInline(block.text)}</p>`;
    case "list":
      return `<ul${block.items.length > MAX_REGULAR_ITEMS ? ' class="long"' : ""}>\n${block.items.map((item) => `<li>${renderHtmlInline(item)}</li>`).join("\n")}\n</ul>`;
    case "table":
      return renderTable(block);
    case "preformatted":
      return `<pre>${block.draw(PREFORMATTED_WIDTH).map(escapeXml).join("\n")}</pre>`;
  }
}

export const renderHtmlInline = (inline: Inline): string => toSpans(inline).map(renderSpan).join("");

/** Screen readers get a word for each symbol of a verdict. */
const MARK_NAMES: ReadonlyMap<string, string> = new Map([
  ["✓", "met"],
  ["✗", "missed"],
  ["?", "inconclusive"],
]);

function renderSpan({ text, tone }: Span): string {
  const html = text.split("\n").map(escapeXml).join("<br>");
  if (tone === undefined) return html;
  if (tone === "strong" || tone === "code") return `<${tone}>${html}</${tone}>`;
  const mark = MARK_NAMES.get(text);
  return mark
    ? `<span class="mark ${tone}" role="img" aria-label="${mark}">${html}</span>`
    : `<span class="${tone}">${html}</span>`;
}

function renderTable({ header, rows, highlight }: TableBlock): string {
  const width = rows.reduce((max, row) => Math.max(max, row.length), header?.length ?? 0);
  const classes = Array.from({ length: width }, (_, column) => {
    if (header === undefined) return "";
    if (isNumericColumn(rows, column)) return ' class="number"';
    return rows.every((row) => /^[✓✗?–]$/.test(toPlainText(row[column] ?? ""))) ? ' class="marks"' : "";
  });
  const renderRow = (row: readonly Inline[], isHeader: boolean) =>
    classes.map((attribute, column) => {
      const cell = row[column] ?? "";
      const text = toPlainText(cell);
      const html = renderHtmlInline(cell);
      if (text === "" || (!isHeader && column > 0)) return `<td${attribute}>${html}</td>`;
      // A row label that begins with a space is a part of the row above.
      const own = !isHeader && text.startsWith(" ") ? ' class="part"' : attribute;
      return `<th scope="${isHeader ? "col" : "row"}"${own}>${html}</th>`;
    });
  return [
    `<div class="table" tabindex="0"><table${width > MAX_REGULAR_COLUMNS ? ' class="wide"' : ""}>`,
    ...(header ? [`<thead><tr>${renderRow(header, true).join("")}</tr></thead>`] : []),
    "<tbody>",
    ...rows.map((row, i) => `<tr${i === highlight ? ' class="chosen"' : ""}>${renderRow(row, false).join("")}</tr>`),
    "</tbody></table></div>",
  ].join("\n");
}

/** A table with more columns is set in smaller type. */
const MAX_REGULAR_COLUMNS = 7;

const renderKeyFigure = ({ label, value, note }: KeyFigure): string =>
  `<div><dt>${escapeXml(label)}</dt><dd><strong>${escapeXml(value)}</strong>${note ? ` ${escapeXml(note)}` : ""}</dd></div>`;

function renderDiagram({ clients, sites, link, supporting }: DesignDiagram): string {
  const box = (className: string, text: string) => `<span class="${className}">${escapeXml(text)}</span>`;
  const renderSite = ({ name, nodes }: DesignDiagram["sites"][number]) =>
    `<div class="site">${box("name", name)}<div>${nodes.map(({ label, isActive }) => box(isActive ? "node active" : "node", label)).join(" ")}</div></div>`;
  return [
    '<div class="diagram" role="group" aria-label="Diagram of the design">',
    box("clients", clients),
    `<div class="sites">${sites.map(renderSite).join("\n")}</div>`,
    ...(link ? [box("link", link)] : []),
    ...(supporting.length > 0
      ? [`<div class="supporting">${supporting.map((text) => box("node", text)).join(" ")}</div>`]
      : []),
    "</div>",
  ].join("\n");
}
