import { groupBy } from "../../kernel/collections.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import { tieOnDowntime } from "../../results/relateDowntime.js";
import { listShownDesigns } from "../comparison/shownDesigns.js";
import { buildSurvivalGrid, type SurvivalCell } from "../comparison/survivalGrid.js";
import { wrapToPixels } from "./style/textWidth.js";
import { CHART_COLORS } from "./style/theme.js";
import {
  type Chart,
  createBoxAndLineDiagram,
  createChartTitle,
  type DiagramBox,
  MAX_CHART_WIDTH,
  measureWidestLabel,
  SMALL_FONT_SIZE,
} from "./vegaLitePrimitives.js";

const COLORS: Readonly<Record<SurvivalCell["tone"], string>> = {
  good: CHART_COLORS[9],
  busy: CHART_COLORS[0],
  doubt: CHART_COLORS[4],
  bad: CHART_COLORS[2],
  idle: CHART_COLORS[8],
};

const LINE_HEIGHT = 15;
const GAP = 3;
/** Further designs continue below. */
const MAX_COLUMNS = 4;

/** Creates the picture of what each design survives. Undefined unless the comparison has that for two. */
export function createSurvivalChart(comparison: StackComparisonResult): Chart | undefined {
  const designs = listShownDesigns(comparison).filter(({ purchase }) => purchase.survival);
  if (designs.length < 2) return undefined;
  const { finding, note, names, rows } = buildSurvivalGrid(
    designs.map(({ name, purchase }) => ({ name, survival: purchase.survival! })),
    (i, j) => tieOnDowntime(comparison, designs[i]!, designs[j]!),
  );
  const margin = measureWidestLabel(rows.map(({ label }) => label)) + 2 * GAP;
  const columns = Math.ceil(names.length / Math.ceil(names.length / MAX_COLUMNS));
  const width = (MAX_CHART_WIDTH - margin) / columns;
  type Label = { x: number; y: number; text: string };
  const [labels, texts]: [Label[], Label[]] = [[], []];
  const boxes: (DiagramBox & Pick<SurvivalCell, "tone">)[] = [];
  let top = 0;
  /** Centers the lines of each column in a new row, and returns its height. */
  const writeRow = (cells: readonly (readonly string[])[]): number => {
    const wrapped = cells.map((lines) =>
      lines.filter(Boolean).flatMap((line) => wrapToPixels(line, width - 2 * GAP, SMALL_FONT_SIZE, false, width)),
    );
    const height = LINE_HEIGHT * Math.max(2, ...wrapped.map(({ length }) => length)) + 2 * GAP;
    for (const [column, lines] of wrapped.entries())
      for (const [i, line] of lines.entries())
        texts.push({
          x: margin + (column + 0.5) * width,
          y: top + height / 2 + (i - (lines.length - 1) / 2) * LINE_HEIGHT,
          text: line,
        });
    return height;
  };
  for (let first = 0; first < names.length; first += columns) {
    top += writeRow(names.slice(first, first + columns).map((name) => [name]));
    for (const row of rows) {
      const cells = row.cells.slice(first, first + columns);
      if (!cells.some(Boolean)) continue;
      const height = writeRow(cells.map((cell) => (cell ? [cell.outcome, cell.figures] : ["–"])));
      labels.push({ x: 0, y: top + height / 2, text: row.label });
      for (const [column, cell] of cells.entries()) {
        const left = margin + column * width + GAP / 2;
        if (cell) boxes.push({ left, right: left + width - GAP, top, bottom: top + height, tone: cell.tone });
      }
      top += height + GAP;
    }
  }
  return {
    title: createChartTitle(finding, note),
    ...createBoxAndLineDiagram(MAX_CHART_WIDTH, top, [
      ...[...groupBy(boxes, ({ tone }) => tone)].map(([tone, same]) => ({
        boxes: same,
        mark: { color: COLORS[tone], opacity: tone === "bad" ? 0.45 : 0.28, cornerRadius: GAP },
      })),

      { labels, mark: { align: "left" } },
      { labels: texts },
    ]),
  };
}
