import pc from "picocolors";
import {
  type Block,
  code,
  type Inline,
  isEmptyBlock,
  muted,
  paragraph,
  type Section,
  type Span,
  type Tone,
  toSpans,
} from "./document.js";
import { layOutTable } from "./layOutTable.js";
import { renderMarkdownBlock } from "./renderMarkdown.js";
import { type Line, measureLine, wrapInline } from "./wrapInline.js";

/** Options for text output. */
export interface TerminalStyle {
  readonly color: boolean;
  /** The terminal width, in columns. */
  readonly width: number;
  /** Write Markdown, which has no color and no width. */
  readonly markdown?: boolean;
}

/** Renders sections for a terminal, wrapped to its width, or as Markdown. */
export function renderDocument(sections: readonly Section[], style: TerminalStyle): string {
  const filled = [...sections, sections.flat().some(hasSources) ? WHERE_SOURCES_ARE : []]
    .map((blocks) => blocks.filter((block) => !isEmptyBlock(block)).map(omitSources))
    .filter(({ length }) => length);
  const texts = style.markdown
    ? filled.flat().map(renderMarkdownBlock)
    : filled.map((blocks) =>
        blocks
          .flatMap((block) => layOutBlock(block, style.width))
          .map((line) => escapeLogCommand(paintLine(line, style.color)))
          .join("\n"),
      );
  return texts.length === 0 ? "" : `${texts.join("\n\n")}\n`;
}

/** Turns a function that builds the sections of a result into one that renders them. */
export const createDocumentFormatter =
  <T>(build: (result: T) => readonly Section[]) =>
  (result: T, style: TerminalStyle): string =>
    renderDocument(build(result), style);

const WHERE_SOURCES_ARE: Section = [
  paragraph([
    muted("Sources of the defaults: "),
    code("hasim models"),
    muted(", "),
    code("--json"),
    muted(" or "),
    code("--report"),
  ]),
];

const hasSources = (block: Block): boolean =>
  (block.kind === "list" ? block.items : block.kind === "table" ? block.rows.flat() : [])
    .flatMap(toSpans)
    .some(({ isSource }) => isSource);

function omitSources(block: Block): Block {
  const omit = (inline: Inline): Inline => toSpans(inline).filter(({ isSource }) => !isSource);
  if (block.kind === "list") return { ...block, items: block.items.map(omit) };
  return block.kind === "table" ? { ...block, rows: block.rows.map((row) => row.map(omit)) } : block;
}

/** The verdict of a headline is not moved further right than this, where the eye would miss it. */
const MAX_VERDICT_EDGE = 100;

function layOutBlock(block: Block, width: number): Line[] {
  switch (block.kind) {
    case "headline": {
      const lines = wrapInline(embolden(block.text), width);
      if (block.verdict === undefined) return lines;
      const verdict = wrapInline(block.verdict, width);
      const gap = Math.min(width, MAX_VERDICT_EDGE) - measureLine([...lines, ...verdict].flat());
      return gap >= 2 ? [[...lines[0]!, { text: " ".repeat(gap) }, ...verdict[0]!]] : [...lines, ...verdict];
    }
    case "heading":
      return wrapInline(embolden(block.text), width);
    case "paragraph":
      return wrapWithMargin(block.text, width, " ".repeat(block.indent), block.indent + block.hang);
    case "list":
      return block.items.flatMap((item) => wrapWithMargin(item, width, "  - ", 4));
    case "table":
      return layOutTable(block, width);
    case "preformatted":
      return block.draw(width).map((text) => [{ text }]);
  }
}

const embolden = (inline: Inline): Span[] => toSpans(inline).map((span) => ({ tone: "strong", ...span }));

const wrapWithMargin = (text: Inline, width: number, margin: string, laterIndent: number): Line[] =>
  wrapInline(text, width - margin.length, laterIndent - margin.length).map((line, i) => [
    { text: i === 0 ? margin : " ".repeat(laterIndent) },
    ...line,
  ]);

/** GitHub Actions obeys a line of a job's log that begins like `::error::`, as a name from the user's files may. */
const escapeLogCommand = (line: string): string => line.replace(/^\s*(?=::.*::)/, "$&\\");

const COLORS = pc.createColors(true);
const TONE_COLORS: Readonly<Record<Tone, (text: string) => string>> = {
  pass: COLORS.green,
  fail: COLORS.red,
  warning: COLORS.yellow,
  strong: COLORS.bold,
  muted: COLORS.dim,
  code: COLORS.cyan,
};

const paintLine = (line: Line, isColored: boolean): string =>
  line
    .map(({ text, tone }) => (isColored && tone && text.trim() !== "" ? TONE_COLORS[tone](text) : text))
    .join("")
    .trimEnd();
