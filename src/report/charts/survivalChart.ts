import { groupBy } from "../../kernel/collections.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import type { SurvivalResult } from "../../results/survivalResult.js";
import { listShownDesigns } from "../comparison/shownDesigns.js";
import type { SurvivalGrid } from "../comparison/survivalGrid.js";
import { buildSurvivalGrid, type SurvivalCell } from "../comparison/survivalGrid.js";
import { buildFaultTableGrid } from "../drill/faultTableGrid.js";
import { wrapToPixels } from "./style/textWidth.js";
import { toToneMark } from "./style/theme.js";
import {
  type Chart,
  createBoxAndLineDiagram,
  createChartTitle,
  type DiagramBox,
  drawFootnote,
  MAX_CHART_WIDTH,
  measureWidestLabel,
  SMALL_FONT_SIZE,
} from "./vegaLitePrimitives.js";

const LINE_HEIGHT = 15;
const GAP = 3;
/** Further designs continue below. */
const MAX_COLUMNS = 7;
/** With more columns than this, the names of the faults are wrapped to leave them room. */
const MAX_WIDE_COLUMNS = 5;
const NARROW_MARGIN = 92;

/** Creates the picture of what each design survives. Undefined unless the comparison has that for two. */
export function createSurvivalChart(comparison: StackComparisonResult): Chart | undefined {
  const designs = listShownDesigns(comparison).filter(({ purchase }) => purchase.survival);
  if (designs.length < 2) return undefined;
  const grid = buildSurvivalGrid(
    designs.map(({ name, nodes, purchase }) => ({
      name,
      nodes,
      splitBrain: purchase.splitBrain,
      serverTime: purchase.recovery?.serverFailure?.recoveryTime,
      survival: purchase.survival!,
    })),
  );
  return drawGrid(grid);
}

/** Creates the picture of the table of `drill --fault all`. */
export const createFaultTableChart = (result: SurvivalResult): Chart => drawGrid(buildFaultTableGrid(result));

function drawGrid({ finding, note, footnote, names, rows }: SurvivalGrid<Omit<SurvivalCell, "row">>): Chart {
  const columns = Math.ceil(names.length / Math.ceil(names.length / MAX_COLUMNS));
  const wrapLabel = (label: string): string[] =>
    columns > MAX_WIDE_COLUMNS ? wrapToPixels(label, NARROW_MARGIN, SMALL_FONT_SIZE) : [label];
  const margin = measureWidestLabel(rows.flatMap(({ label }) => wrapLabel(label))) + 2 * GAP;
  const width = (MAX_CHART_WIDTH - margin) / columns;
  type Label = { x: number; y: number; text: string };
  const labels: Label[] = [];
  const texts: Label[] = [];
  const boxes: (DiagramBox & Pick<SurvivalCell, "tone">)[] = [];
  const splitFigures = (figures: string): string[] =>
    measureWidestLabel([figures]) > width - 2 * GAP ? figures.split(", ") : [figures];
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
      const height = writeRow(cells.map((cell) => (cell ? [cell.outcome, ...splitFigures(cell.figures)] : ["–"])));
      const lines = wrapLabel(row.label);
      labels.push(
        ...lines.map((text, i) => ({ x: 0, y: top + height / 2 + (i - (lines.length - 1) / 2) * LINE_HEIGHT, text })),
      );
      for (const [column, cell] of cells.entries()) {
        const left = margin + column * width + GAP / 2;
        if (cell) boxes.push({ left, right: left + width - GAP, top, bottom: top + height, tone: cell.tone });
      }
      top += height + GAP;
    }
  }
  const below = drawFootnote(footnote ?? "", top);
  return {
    title: createChartTitle(finding, note),
    ...createBoxAndLineDiagram(MAX_CHART_WIDTH, below.height, [
      below.shapes,
      ...[...groupBy(boxes, ({ tone }) => tone)].map(([tone, same]) => ({
        boxes: same,
        mark: toToneMark(tone),
      })),

      { labels, mark: { align: "left" } },
      { labels: texts },
    ]),
  };
}
