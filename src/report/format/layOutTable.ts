import { range, sum } from "../../kernel/collections.js";
import { type Inline, isNumericColumn, type Span, strong, type TableBlock, toPlainText, toSpans } from "./document.js";
import { type Line, measureLine, wrapInline } from "./wrapInline.js";

const GAP = 2;
/** Text is not wrapped to fewer columns than this. The table is split instead. */
const MIN_TEXT_WIDTH = 18;

interface Column {
  readonly index: number;
  /** The width at which nothing wraps. */
  readonly fullWidth: number;
  readonly minWidth: number;
  readonly isNumeric: boolean;
  readonly isStacked: boolean;
}

/**
 * Lays out a table in `width` terminal columns without cutting anything. If it is too wide, the widest cells wrap. If
 * that is not enough, it is split into several tables that each repeat the first column.
 */
export function layOutTable(table: TableBlock, width: number): Line[] {
  const free = width - (table.indent ?? 2);
  const layOut = (groups: readonly Column[][]): Line[] =>
    groups.flatMap((columns, i) => [...(i > 0 ? [[]] : []), ...layOutColumns(table, columns, free)]);
  const groups = groupColumns(table, free, []);
  const stacked = table.stackable && groupColumns(table, free, table.stackable);
  if (stacked?.length !== 1) return layOut(groups);
  const plain = layOut(groups);
  const narrow = layOut(stacked);
  return groups.length > 1 || narrow.length < plain.length ? narrow : plain;
}

/** Divides the columns into as few tables as fit, each of which begins with the first column. */
function groupColumns(table: TableBlock, free: number, stacked: readonly number[]): Column[][] {
  const count = table.rows.reduce((max, row) => Math.max(max, row.length), 0);
  const [first, ...others] = range(count)
    .map((index) => measureColumn(table, index, stacked.includes(index)))
    .filter(({ index }) => table.rows.some((row) => toPlainText(row[index] ?? "") !== ""));
  if (!first) return [];
  const groups = [[first]];
  for (const column of others) {
    const group = groups.at(-1)!;
    const needed = sum([...group, column].map(({ minWidth }) => minWidth + GAP)) - GAP;
    if (needed <= free || group.length === 1) group.push(column);
    else groups.push([first, column]);
  }
  return groups;
}

/** Splits a cell after each comma. */
function splitAtCommas(cell: Inline): Inline[] {
  const parts: Span[][] = [[]];
  for (const span of toSpans(cell))
    for (const [i, text] of span.text.split(/(?<=,) /).entries()) {
      if (i > 0) parts.push([]);
      parts.at(-1)!.push({ ...span, text });
    }
  return parts;
}

function measureColumn({ header, rows }: TableBlock, index: number, isStacked: boolean): Column {
  const widest = (cells: readonly Inline[], width: number): number =>
    cells.reduce((max: number, cell) => Math.max(max, ...wrapInline(cell, width).map(measureLine)), 0);
  const cells = rows.map((row) => row[index] ?? "").flatMap((cell) => (isStacked ? splitAtCommas(cell) : [cell]));
  const title = [header?.[index] ?? ""];
  const cellWidth = widest(cells, Number.POSITIVE_INFINITY);
  // The title of a stacked column takes two lines too.
  const titleWidth = isStacked ? Math.max(cellWidth, toPlainText(title[0]!).length / 2 + 1) : Number.POSITIVE_INFINITY;
  return {
    index,
    fullWidth: Math.max(cellWidth, widest(title, titleWidth)),
    minWidth: Math.max(Math.min(cellWidth, MIN_TEXT_WIDTH), widest(cells, MIN_TEXT_WIDTH), widest(title, 1)),
    isNumeric: header !== undefined && !isStacked && isNumericColumn(rows, index),
    isStacked,
  };
}

/** Narrows the widest column that can still be narrowed, until the columns fit. */
function fitWidths(columns: readonly Column[], free: number): number[] {
  const widths = columns.map(({ fullWidth, minWidth }) => Math.max(minWidth, Math.min(fullWidth, free)));
  for (let excess = sum(widths) + GAP * (widths.length - 1) - free; excess > 0; excess--) {
    const narrowable = widths.map((width, i) => (width > columns[i]!.minWidth ? width : 0));
    const widest = Math.max(...narrowable);
    if (widest === 0) break;
    widths[narrowable.lastIndexOf(widest)]!--;
  }
  return widths;
}

function layOutColumns(table: TableBlock, columns: readonly Column[], free: number): Line[] {
  const { header, rows, highlight, indent = 2 } = table;
  const widths = fitWidths(columns, free);
  const spaces = (count: number): Span => ({ text: " ".repeat(Math.max(0, count)) });
  const layOutRow = (row: readonly Inline[], margin: Span, isHeader = false): Line[] => {
    const cells = columns.map(({ index, isStacked }, i) =>
      (isStacked ? splitAtCommas(row[index] ?? "") : [row[index] ?? ""]).flatMap((part) =>
        wrapInline(part, widths[i]!),
      ),
    );
    const height = Math.max(...cells.map((lines) => lines.length));
    return range(height).map((y) => [
      y === 0 ? margin : spaces(indent),
      ...cells.flatMap((lines, i) => {
        // A wrapped title sits directly above its column.
        const line = lines[isHeader ? y - height + lines.length : y] ?? [];
        const padding = spaces(widths[i]! - measureLine(line));
        const spans = isHeader ? line.map(({ text }) => strong(text)) : line;
        return columns[i]!.isNumeric ? [padding, ...spans, spaces(GAP)] : [...spans, padding, spaces(GAP)];
      }),
    ]);
  };
  return [
    ...(header ? layOutRow(header, spaces(indent), true) : []),
    ...rows.flatMap((row, i) => layOutRow(row, i === highlight ? strong("→".padEnd(indent)) : spaces(indent))),
  ];
}
