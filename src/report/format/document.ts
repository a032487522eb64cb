import { type Message, type TypedText, toTypedText } from "../../input/format/messages/message.js";

/** What a piece of text means. A terminal shows it as a color, and Markdown as emphasis. */
export type Tone = "pass" | "fail" | "warning" | "strong" | "muted" | "code";

export interface Span extends TypedText {
  readonly tone?: Tone;
  /** Says where a default comes from. Only an HTML report has room for that. */
  readonly isSource?: true;
}

/** A run of text, parts of which may have a tone. It is plain text: renderers escape it. */
export type Inline = string | Span | readonly (string | Span)[];

export interface TableBlock {
  readonly kind: "table";
  /** Absent for a table of labels and values. */
  readonly header?: readonly Inline[];
  readonly rows: readonly (readonly Inline[])[];
  /** The index of the row that is marked with an arrow, such as the recommended option. */
  readonly highlight?: number;
  /** The indentation in a terminal. Default: 2. */
  readonly indent?: number;
  /** The columns whose cells may break at their comma, if that keeps the table in one piece or makes it shorter. */
  readonly stackable?: readonly number[];
}

/** A unit of layout. A formatter builds blocks, and `renderDocument` fits them to a terminal or writes Markdown. */
export type Block =
  | { readonly kind: "headline"; readonly text: Inline; readonly verdict?: Inline }
  | { readonly kind: "heading"; readonly text: Inline }
  | { readonly kind: "paragraph"; readonly text: Inline; readonly indent: number; readonly hang: number }
  | { readonly kind: "list"; readonly items: readonly Inline[] }
  | TableBlock
  | { readonly kind: "preformatted"; readonly draw: (width: number) => readonly string[] };

/** Blocks that belong together. Sections are separated by a blank line, and empty ones are omitted. */
export type Section = readonly Block[];

const withTone =
  (tone: Tone) =>
  (text: Message): Span => ({ ...toTypedText(text), tone });

export const pass = withTone("pass");
export const fail = withTone("fail");
export const warning = withTone("warning");
export const strong = withTone("strong");
export const muted = withTone("muted");
/** Marks a command, flag or setting that users may copy. A terminal does not wrap it if it fits on a line. */
export const code = withTone("code");

/** Marks the source of a default, in a list or a table. A terminal and Markdown leave it out. */
export const cite = (text: Message): Span => ({ ...muted(text), isSource: true });

/** Returns the symbol of a verdict: ✓ if it is met, ✗ if it is missed, and ? if it is inconclusive (null). */
export const verdictMark = (isMet: boolean | null): Span =>
  isMet === null ? warning("?") : isMet ? pass("✓") : fail("✗");

/** Creates the first line of an output. A terminal shows `verdict` at the right edge, or on the next line. */
export const headline = (text: Inline, verdict?: Inline): Block => ({
  kind: "headline",
  text,
  ...(verdict && { verdict }),
});

export const heading = (text: Inline): Block => ({ kind: "heading", text });

/** Creates wrapped text. In a terminal, every line is indented by `indent`, and all but the first by `hang` more. */
export const paragraph = (text: Inline, { indent = 0, hang = 0 } = {}): Block => ({
  kind: "paragraph",
  text,
  indent,
  hang,
});

export const list = (items: readonly Inline[]): Block => ({ kind: "list", items });

/** Creates a table. Under a `header`, columns of numbers are aligned to the right. */
export const table = (rows: TableBlock["rows"], options: Omit<TableBlock, "kind" | "rows"> = {}): Block => ({
  kind: "table",
  rows,
  ...options,
});

/** Creates a drawing in a fixed-width font. `draw` must return lines of at most `width` columns. */
export const preformatted = (draw: (width: number) => readonly string[]): Block => ({ kind: "preformatted", draw });

/** Creates a section with a heading, or an empty section if the blocks have no content. */
export const titledSection = (title: Inline, ...blocks: readonly Block[]): Section =>
  blocks.every(isEmptyBlock) ? [] : [heading(title), ...blocks];

export const isEmptyBlock = (block: Block): boolean =>
  (block.kind === "list" && block.items.length === 0) || (block.kind === "table" && block.rows.length === 0);

export const toSpans = (inline: Inline): Span[] =>
  [inline].flat().map((part) => (typeof part === "string" ? { text: part } : part));

/** Returns the text without its tones. */
export const toPlainText = (inline: Inline): string =>
  toSpans(inline)
    .map(({ text }) => text)
    .join("");

const NUMERIC_CELL = /^[<>~+−]?[$€£¥₹]?\d[\d,.]*(e-\d+)?(%|×|[a-zµ]{1,2}( \d+[ms])?| [A-Z]{3})?(\/\w+)?$/;

/** Whether a column holds numbers: most of its cells that are not blank or a dash are a number with its unit. */
export function isNumericColumn(rows: TableBlock["rows"], column: number): boolean {
  const cells = rows.map((row) => toPlainText(row[column] ?? "")).filter((cell) => !/^–?$/.test(cell));
  return column > 0 && cells.length > 0 && 2 * cells.filter((cell) => NUMERIC_CELL.test(cell)).length >= cells.length;
}
