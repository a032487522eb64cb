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
  type DiagramShapes,
  MAX_CHART_WIDTH,
  measureWidestLabel,
  SMALL_FONT_SIZE,
} from "../vegaLitePrimitives.js";
import { outlineDesign } from "./designOutline.js";
import { describeMapFinding } from "./mapFinding.js";
import { buildMapKey, findKeyEntry, type MapKeyEntry } from "./mapKey.js";

/** Sizes in pixels. The title of the cost axis is above the plot, and the RTO axis below it. */
const [PLOT_TOP, ROW_HEIGHT, AXIS_HEIGHT, LINE_HEIGHT, PADDING] = [18, 19, 40, 18, 2];
/** The distance of the key's text from the left edge, and from its costs. */
const KEY_INDENT = 26;

type MapCell = DecisionMap["own"];

/** A cell of the map or a sample in its key. It has no entry if no design meets the targets. */
interface Tile {
  readonly box: DiagramBox;
  readonly entry: MapKeyEntry | undefined;
  readonly isOwn?: boolean;
}

/** Returns the pixels that a cell, or a rectangle of cells, covers. */
type Locate = (first: MapCell, last?: MapCell) => DiagramBox;

/** Creates the decision map: the number of the design that wins at each RTO and downtime cost or RPO, and a key. */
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
  const tiles = map.cells.flatMap((winners, row) =>
    winners.map(
      (winner, column): Tile => ({
        box: locate({ row, column }),
        entry: winner === null ? undefined : findKeyEntry(entries, designs[winner]),
        isOwn: row === map.own.row && column === map.own.column,
      }),
    ),
  );
  const key = drawKey(map.cells.flat().includes(null) ? [...entries, undefined] : entries, bottom + AXIS_HEIGHT);
  return {
    title: createChartTitle(
      describeMapFinding(map, currency),
      `Each cell shows the best design for its targets${map.downtimeCostsPerHour.some((cost) => cost > 0) ? ", counting the cost of downtime" : ""}`,
      "Yours is framed",
      getScenarioTitle(scenario),
    ),
    ...createBoxAndLineDiagram(MAX_CHART_WIDTH, key.bottom, [
      ...drawTiles(tiles),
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

const drawTiles = (tiles: readonly Tile[]): DiagramShapes[] => [
  ...[...groupBy(tiles, ({ entry }) => entry?.color)].map(([color, same]) => ({
    boxes: same.map(({ box }) => ({ ...box, right: box.right - 1, bottom: box.bottom - 1 })),
    mark: { ...(color ? { color } : { style: "quiet" }), opacity: 0.45, cornerRadius: 2 },
  })),
  ...drawText(
    tiles.map(({ box, entry, isOwn = false }) => ({ ...getCenter(box), text: entry?.number ?? "–", isBold: isOwn })),
  ),
];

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

/** Draws the key from `top` down: a sample, the name and the cost of each entry. */
function drawKey(
  entries: readonly (MapKeyEntry | undefined)[],
  top: number,
): { shapes: DiagramShapes[]; bottom: number } {
  const textWidth = MAX_CHART_WIDTH - KEY_INDENT;
  let bottom = top;
  const addLines = (words: string, width = textWidth): TextLine[] =>
    wrapToPixels(words, width, SMALL_FONT_SIZE).map((text) => {
      bottom += LINE_HEIGHT;
      return { text, x: KEY_INDENT, y: bottom - LINE_HEIGHT / 2 };
    });
  const header = addLines(entries[0] ? "Cost a year, without downtime" : "");
  const rows = entries.map((entry) => {
    const box = { left: 0, right: LINE_HEIGHT, top: bottom, bottom: bottom + LINE_HEIGHT };
    const name = entry ? `${entry.strategy}: ${entry.outline}${entry.variant}` : "No design meets the targets";
    const costs = entry ? [{ text: entry.cost, x: MAX_CHART_WIDTH, y: getCenter(box).y }] : [];
    const names = addLines(name, textWidth - KEY_INDENT - measureWidestLabel(costs.map(({ text }) => text)));
    return { box, entry, costs, names, cautions: addLines(entry?.caution ?? "") };
  });
  const hasVariants = entries.some((entry) => entry && entry.designs.length > 1);
  const note = hasVariants
    ? header.map((line) => ({ ...line, x: 0, text: "Support, backups and procedures vary within a color." }))
    : [];
  const shapes = [
    ...drawTiles(rows),
    ...drawText(
      rows.flatMap(({ names }) => names),
      "left",
    ),
    ...drawText(
      rows.flatMap(({ costs }) => costs),
      "right",
    ),
    { labels: [...note, ...rows.flatMap(({ cautions }) => cautions)], mark: { style: "soft", align: "left" } },
    { labels: header.map((line) => ({ ...line, x: MAX_CHART_WIDTH })), mark: { style: "soft", align: "right" } },
  ];
  return { shapes, bottom };
}
