import { formatMoneyAmount } from "../../../input/format/numbers.js";
import { formatDuration } from "../../../input/units/duration.js";
import { groupBy } from "../../../kernel/collections.js";
import type { DecisionMap, PlanResult } from "../../../results/planResultSchema.js";
import { getScenarioTitle } from "../scenarioTitle.js";
import { estimateTextWidth, wrapToPixels } from "../style/textWidth.js";
import {
  type Chart,
  createBoxAndLineDiagram,
  createChartTitle,
  type DiagramBox,
  type DiagramLine,
  type DiagramShapes,
  LABEL_LINE_HEIGHT,
  MAX_CHART_WIDTH,
  measureWidestLabel,
  SMALL_FONT_SIZE,
} from "../vegaLitePrimitives.js";
import { outlineDesign } from "./designOutline.js";
import { describeMapFinding } from "./mapFinding.js";
import { buildMapKey, findKeyEntry, type MapKeyEntry } from "./mapKey.js";
import { isSameCell, listRectangles, listRegions, type MapCell, type MapRegion } from "./mapRegions.js";

/** Sizes in pixels. The title of the cost axis is above the plot, and the RTO axis below it. */
const PLOT_TOP = 18;
const ROW_HEIGHT = 30;
const AXIS_HEIGHT = 40;
const LINE_HEIGHT = 18;
const PADDING = 2;
/** The distance of the key's text from the left edge, and from its costs. */
const KEY_INDENT = 26;

const NO_DESIGN = "No design meets the targets";
const GAP_MARK = "–";

/** A cell of the map or a sample in its key. It has no entry if no design meets the targets. */
interface Tile {
  readonly box: DiagramBox;
  readonly entry: MapKeyEntry | undefined;
}

/** Returns the pixels that a cell, or a rectangle of cells, covers. */
type Locate = (first: MapCell, last?: MapCell) => DiagramBox;

/** Creates the decision map: the design that wins at each RTO and downtime cost or RPO, in the color of its choice, and a key. */
export function createDecisionMapChart(
  map: DecisionMap,
  { scenario, currency }: Pick<PlanResult, "scenario" | "currency">,
): Chart {
  const rowLabels =
    map.rpos?.map(formatTarget) ?? map.downtimeCostsPerHour.map((cost) => formatMoneyAmount(cost, currency));
  const left = Math.max(...rowLabels.map((text) => estimateTextWidth(text, SMALL_FONT_SIZE, true))) + 10;
  const columnWidth = Math.floor((MAX_CHART_WIDTH - left) / map.rtos.length);
  const bottom = PLOT_TOP + ROW_HEIGHT * rowLabels.length;
  const locate: Locate = (first, last = first) => ({
    left: Math.floor(left) + columnWidth * first.column,
    right: Math.floor(left) + columnWidth * (last.column + 1),
    top: bottom - ROW_HEIGHT * (last.row + 1),
    bottom: bottom - ROW_HEIGHT * first.row,
  });
  const designs = map.designs.map(outlineDesign);
  const entries = buildMapKey(designs, currency);
  const grid = map.cells.map((winners) =>
    winners.map((winner) => (winner === null ? undefined : findKeyEntry(entries, designs[winner]))),
  );
  const tiles = grid.flatMap((winners, row) =>
    winners.map((entry, column) => ({ box: locate({ row, column }), entry })),
  );
  const regions = listRegions(grid);
  const key = drawKey(entries, map.cells.flat().includes(null), bottom + AXIS_HEIGHT);
  return {
    title: createChartTitle(
      describeMapFinding(map, currency),
      `Each area names the best design${map.downtimeCostsPerHour.some((cost) => cost > 0) ? ", counting expected losses" : " for its targets"}`,
      "Yours is framed",
      getScenarioTitle(scenario),
    ),
    ...createBoxAndLineDiagram(MAX_CHART_WIDTH, key.bottom, [
      ...drawTiles(tiles),
      {
        lines: regions.flatMap(({ cells }) => listBorders(cells, locate)),
        mark: { style: "onColour", strokeCap: "square" },
      },
      ...regions.map((region) => nameRegion(region, map.own, locate)),
      { boxes: [locate(map.own)], mark: { style: "frame" } },
      ...drawAxes(map, rowLabels, locate),
      ...key.shapes,
    ]),
  };
}

interface TextLine {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly isBold?: boolean;
}

const drawText = (lines: readonly TextLine[], align = "center"): DiagramShapes[] =>
  [...groupBy(lines, ({ isBold = false }) => isBold).values()].map((labels) => ({
    labels,
    mark: { align, fontWeight: labels[0]!.isBold ? "bold" : "normal" },
  }));

const getCenter = ({ left, right, top, bottom }: DiagramBox) => ({ x: (left + right) / 2, y: (top + bottom) / 2 });

const drawTiles = (tiles: readonly Tile[]): DiagramShapes[] =>
  [...groupBy(tiles, ({ entry }) => entry?.color)].flatMap(([color, same]) =>
    color ? { boxes: same.map(({ box }) => box), mark: { color, stroke: "#ffffff", strokeOpacity: 0.3 } } : [],
  );

/** Lists the sides of a region's cells that no other of its cells touches. */
function listBorders(cells: readonly MapCell[], locate: Locate): DiagramLine[] {
  return cells.flatMap(({ row, column }) => {
    const { left, right, top, bottom } = locate({ row, column });
    const sides: readonly (DiagramLine & { readonly beyond: MapCell })[] = [
      { from: [left, top], to: [right, top], beyond: { row: row + 1, column } },
      { from: [left, bottom], to: [right, bottom], beyond: { row: row - 1, column } },
      { from: [left, top], to: [left, bottom], beyond: { row, column: column - 1 } },
      { from: [right, top], to: [right, bottom], beyond: { row, column: column + 1 } },
    ];
    return sides.filter(({ beyond }) => !cells.some((cell) => isSameCell(cell, beyond)));
  });
}

/** Lists the names of a region, the fullest first. The last fits any cell. */
const listNames = (entry: MapKeyEntry | undefined): string[] =>
  entry
    ? [`${entry.number}. ${entry.choice}: ${entry.outline}`, `${entry.number}. ${entry.choice}`, entry.number]
    : [NO_DESIGN, "No design", GAP_MARK];

/** Writes the fullest name that fits into a region, and keeps it clear of the framed cell if the region has another. */
function nameRegion(
  { winner, cells }: MapRegion<MapKeyEntry | undefined>,
  own: MapCell,
  locate: Locate,
): DiagramShapes {
  const free = cells.length > 1 ? cells.filter((cell) => !isSameCell(cell, own)) : cells;
  const boxes = listRectangles(free).map(({ first, last }) => locate(first, last));
  const mark = { style: winner ? "onColour" : "soft" };
  for (const name of listNames(winner))
    for (const box of boxes) {
      const width = box.right - box.left - 4 * PADDING;
      const lines = wrapToPixels(name, width, SMALL_FONT_SIZE);
      const breaksWord = measureWidestLabel(name.split(" ")) > width;
      if (breaksWord || lines.length * LABEL_LINE_HEIGHT > box.bottom - box.top) continue;
      const { x, y } = getCenter(box);
      return {
        labels: lines.map((text, i) => ({ text, x, y: y + LABEL_LINE_HEIGHT * (i - (lines.length - 1) / 2) })),
        mark,
      };
    }
  return { labels: [], mark };
}

const formatTarget = (seconds: number | null): string => (seconds === null ? "none" : formatDuration(seconds));

function drawAxes(map: DecisionMap, rowLabels: readonly string[], locate: Locate): DiagramShapes[] {
  const { rtos, rtoOf, rpos, rpoOf, lostPlace, own } = map;
  const describeScope = (of: DecisionMap["rtoOf"] | undefined): string => {
    if (!of) return lostPlace ? `, for a failed server and a lost ${lostPlace}` : "";
    return lostPlace && (of === "zone" || of === "region") ? ` for a lost ${lostPlace}` : ` for ${of} failures`;
  };
  const rowTitle = rpos ? `Recovery point objective (RPO)${describeScope(rpoOf)}` : "Cost of an hour of downtime";
  const lowestRow = locate({ row: 0, column: 0 }, { row: 0, column: rtos.length - 1 });
  const { left, bottom } = lowestRow;
  const times = rtos.map((seconds, column) => ({
    x: getCenter(locate({ row: 0, column })).x,
    y: bottom + 12,
    text: formatTarget(seconds),
    isBold: column === own.column,
  }));
  const ownTime = times[own.column]!;
  const isClear = ({ x, text }: TextLine): boolean =>
    2 * (Math.abs(x - ownTime.x) - PADDING) >
    measureWidestLabel([text]) + estimateTextWidth(ownTime.text, SMALL_FONT_SIZE, true);
  const rtoTitle = `Recovery time objective (RTO)${describeScope(rtoOf)}`;
  return [
    ...drawText([ownTime, ...times.filter(isClear)]),
    ...drawText(
      rowLabels.map((text, row) => ({
        text,
        x: left - 8,
        y: getCenter(locate({ row, column: 0 })).y,
        isBold: row === own.row,
      })),
      "right",
    ),
    { labels: [{ x: getCenter(lowestRow).x, y: bottom + 30, text: rtoTitle }], mark: { style: "soft" } },
    { labels: [{ x: 0, y: 6, text: rowTitle }], mark: { style: "soft", align: "left" } },
  ];
}

/** Draws the key from `top` down: a sample, the name and the cost of each entry, and the mark of cells without a design. */
function drawKey(
  entries: readonly MapKeyEntry[],
  hasGaps: boolean,
  top: number,
): { shapes: DiagramShapes[]; bottom: number } {
  const textWidth = MAX_CHART_WIDTH - KEY_INDENT;
  let bottom = top;
  const addLines = (words: string, width = textWidth): TextLine[] =>
    wrapToPixels(words, width, SMALL_FONT_SIZE).map((text) => {
      bottom += LINE_HEIGHT;
      return { text, x: KEY_INDENT, y: bottom - LINE_HEIGHT / 2 };
    });
  const header = addLines(entries.length > 0 ? "Cost a year, without losses" : "");
  const rows = entries.map((entry) => {
    const box = { left: 0, right: LINE_HEIGHT, top: bottom, bottom: bottom + LINE_HEIGHT };
    const name = `${entry.choice}: ${entry.outline}${entry.variant}`;
    const costs = [{ text: entry.cost, x: MAX_CHART_WIDTH, y: getCenter(box).y }];
    const names = addLines(name, textWidth - KEY_INDENT - measureWidestLabel(costs.map(({ text }) => text)));
    return { box, entry, costs, names, cautions: addLines(entry.caution) };
  });
  const gaps = addLines(hasGaps ? NO_DESIGN : "").flatMap((line) => [line, { ...line, x: 6, text: GAP_MARK }]);
  const hasVariants = entries.some((entry) => entry.designs.length > 1);
  const note = hasVariants
    ? header.map((line) => ({ ...line, x: 0, text: "Support, backups and procedures vary within an area." }))
    : [];
  const shapes = [
    ...drawTiles(rows),
    { labels: rows.map(({ box, entry }) => ({ ...getCenter(box), text: entry.number })), mark: { style: "onColour" } },
    ...drawText(
      rows.flatMap(({ names }) => names),
      "left",
    ),
    ...drawText(
      rows.flatMap(({ costs }) => costs),
      "right",
    ),
    { labels: [...note, ...gaps, ...rows.flatMap(({ cautions }) => cautions)], mark: { style: "soft", align: "left" } },
    { labels: header.map((line) => ({ ...line, x: MAX_CHART_WIDTH })), mark: { style: "soft", align: "right" } },
  ];
  return { shapes, bottom };
}
