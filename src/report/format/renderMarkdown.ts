import { range } from "../../kernel/collections.js";
import { type Block, type Inline, isNumericColumn, type Span, type TableBlock, toSpans } from "./document.js";

/** The width of drawings in a code block. */
const DRAWING_WIDTH = 80;

/** Renders one block as GitHub Flavored Markdown. All text is escaped, so users' names never become markup. */
export function renderMarkdownBlock(block: Block): string {
  switch (block.kind) {
    case "headline":
      return `### ${renderInline(block.text)}${block.verdict ? `\n\n${renderInline(block.verdict)}` : ""}`;
    case "heading":
      return `#### ${renderInline(block.text)}`;
    case "paragraph":
      return escapeLineStart(renderInline(block.text));
    case "list":
      return block.items.map((item) => `- ${escapeLineStart(renderInline(item))}`).join("\n");
    case "table":
      return renderTable(block);
    case "preformatted": {
      const text = block.draw(DRAWING_WIDTH).join("\n");
      const fence = chooseFence(text, 3);
      return `${fence}text\n${text}\n${fence}`;
    }
  }
}

function renderTable({ header, rows, highlight }: TableBlock): string {
  const columns = range(rows.reduce((max, row) => Math.max(max, row.length), 0));
  const renderRow = (row: readonly Inline[], mark = ""): string =>
    `| ${mark}${columns.map((i) => renderInline(row[i] ?? "", true)).join(" | ")} |`;
  return [
    renderRow(header ?? []),
    `|${columns.map((i) => (header && isNumericColumn(rows, i) ? "--:|" : "---|")).join("")}`,
    ...rows.map((row, i) => renderRow(row, i === highlight ? "→ " : "")),
  ].join("\n");
}

const renderInline = (inline: Inline, isInTable = false): string =>
  toSpans(inline)
    .map((span) => renderSpan(span, isInTable))
    .join("")
    .trim();

function renderSpan({ text, tone }: Span, isInTable: boolean): string {
  const [, before, core = "", after] = /^( ?)(.*?)( ?)$/s.exec(text.replace(/\s+/g, " "))!;
  if (core === "") return before!;
  if (tone === "code") {
    const fence = chooseFence(core, 1);
    const padding = core.includes("`") ? " " : "";
    return `${before}${fence}${padding}${isInTable ? core.replaceAll("|", "\\|") : core}${padding}${fence}${after}`;
  }
  const stars = tone === "strong" || tone === "fail" ? "**" : "";
  return `${before}${stars}${escapeText(core)}${stars}${after}`;
}

/**
 * Escapes markup, addresses that GitHub would link, and the dollar signs that it reads as math. A zero-width space after "@" keeps a name from
 * notifying somebody.
 */
const escapeText = (text: string): string =>
  text
    .replace(/[\\`*[\]<|~$#]|&(?=#?\w+;)|(?<![a-z\d])_|_(?![a-z\d])|:(?=\/\/)|(?<=\bwww)\./gi, "\\$&")
    .replace(/(?<!\w)@(?=\w)/g, "@&#8203;");

/** Escapes what would start a list, a quotation or a rule at the beginning of a line. */
const escapeLineStart = (text: string): string =>
  text.replace(/^[-+>=]/, "\\$&").replace(/^(\d+)([.)])(?= |$)/, "$1\\$2");

/** Returns a run of at least `min` backticks that is longer than any in `text`. */
const chooseFence = (text: string, min: number): string =>
  "`".repeat((text.match(/`+/g) ?? []).reduce((length, run) => Math.max(length, run.length + 1), min));
