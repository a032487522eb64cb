import { wordMessage } from "../../input/format/messages/wordMessage.js";
import { formatInteger, formatMoneyAmount, formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { groupBy, sum, sumBy, unique } from "../../kernel/collections.js";
import { log } from "../../kernel/math/deterministicMath.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import { type ComparedDesign, hasTargets } from "../../results/comparisonRows.js";
import { getOverallVerdict } from "../../results/namedRunResults.js";
import { buildComparisonAnswer } from "../answer/comparisonAnswer.js";
import { formatServerCount } from "../comparison/comparedDesigns.js";
import { describeHiddenDowntime } from "../comparison/downtimeColumns.js";
import { explainHiddenMisses } from "../comparison/hiddenMisses.js";
import {
  buildOverviewGrid,
  nameTotalParts,
  type OverviewColumn,
  type OverviewGroup,
} from "../comparison/overviewGrid.js";
import { findRecommendedRow, listShownDesigns } from "../comparison/shownDesigns.js";
import { describePercentile } from "../format/recoveryPhrases.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { estimateTextWidth, wrapToPixels } from "./style/textWidth.js";
import { CHART_COLORS, PRIMARY_CHART_COLOR, toToneMark } from "./style/theme.js";
import { needsLogScale } from "./style/timeAxis.js";
import {
  type Chart,
  createBoxAndLineDiagram,
  createChartTitle,
  type DiagramShapes,
  drawFootnote,
  LABEL_LINE_HEIGHT,
  MAX_CHART_WIDTH,
  measureWidestLabel,
  SMALL_FONT_SIZE,
} from "./vegaLitePrimitives.js";

/** Sizes in pixels. */
const GAP = 3;
const GROUP_GAP = 8;
const PADDING = 4;
const BAR_HEIGHT = 9;
const MAX_NAME_WIDTH = 136;
const BAND_GAP = 16;

/** The most of a narrow chart's width that the names take. */
const MAX_NAME_SHARE = 0.36;

/** A bar that is split into parts takes this many shares of the spare width. */
const SPLIT_BAR_WEIGHT = 6;
const PART_COLORS = [PRIMARY_CHART_COLOR, CHART_COLORS[1], CHART_COLORS[5], CHART_COLORS[3]];

/** A column with its place. */
interface PlacedColumn extends OverviewColumn {
  readonly left: number;
  readonly right: number;
}

const wrap = (text: string, width: number, isBold = false): string[] =>
  wrapToPixels(text, width, SMALL_FONT_SIZE, isBold);

/** Lays lines out from `top` down. */
const stack = (lines: readonly string[], x: number, top: number) =>
  lines.map((text, i) => ({ text, x, y: top + (i + 0.5) * LABEL_LINE_HEIGHT }));

/** Returns the width that each column needs for the pieces into which `split` cuts its figures. */
const measureColumns = (groups: readonly OverviewGroup[], split = (text: string) => [text]): number[] =>
  groups.flatMap(({ title, columns }) => {
    const ofTitle = Math.max(...title.split(" ").map((word) => estimateTextWidth(word, SMALL_FONT_SIZE, true)));
    return columns.map((column) => {
      const texts = [...column.title.split(" "), ...column.cells.flatMap(({ text }) => split(text))];
      return Math.max(ofTitle / columns.length, measureWidestLabel(texts) + 2 * PADDING);
    });
  });

const splitAtWords = (text: string): string[] => text.split(/ (?=[a-z])/);

const sumGaps = (groups: readonly OverviewGroup[]): number =>
  sumBy(groups, ({ columns }) => GROUP_GAP + GAP * (columns.length - 1));

/** Distributes the groups over as few bands as fit a width. The bands stand below each other, each with a row for every design. */
function splitIntoBands(groups: readonly OverviewGroup[], width: number): OverviewGroup[][] {
  const bands: OverviewGroup[][] = [];
  for (const group of groups) {
    const longer = [...(bands.at(-1) ?? []), group];
    const fits = sum(measureColumns(longer, splitAtWords)) + sumGaps(longer) <= width;
    if (fits && bands.length > 0) bands.at(-1)!.push(group);
    else bands.push([group]);
  }
  return bands;
}

/** Gives each column the width of its figures, and an equal share of the rest. If they do not fit, they are wrapped. */
function placeColumns(groups: readonly OverviewGroup[], start: number, end: number): PlacedColumn[][] {
  const all = groups.flatMap(({ columns }) => columns);
  const room = end - start - sumGaps(groups);
  const whole = measureColumns(groups);
  const needs = sum(whole) <= room ? whole : measureColumns(groups, splitAtWords);
  const weights = all.map(({ cells }) => (cells.some(({ parts }) => parts) ? SPLIT_BAR_WEIGHT : 1));
  const spare = room - sum(needs);
  const widths = needs.map((need, i) => need + spare * (spare > 0 ? weights[i]! / sum(weights) : 1 / all.length));
  let right = start;
  return groups.map(({ columns }) =>
    columns.map((column, i) => {
      const left = right + (i === 0 ? GROUP_GAP : GAP);
      right = left + widths[all.indexOf(column)]!;
      return { ...column, left, right };
    }),
  );
}

/** Lists the values that a scale must show. */
const listScaled = (columns: readonly OverviewColumn[], scale: OverviewColumn["scale"]): number[] =>
  columns.flatMap((column) =>
    column.scale === scale ? [...column.cells, column.limit].flatMap((one) => one?.value || []) : [],
  );

const hasLogScale = (columns: readonly OverviewColumn[]): boolean => needsLogScale(listScaled(columns, "downtime"));

/** Returns a function from a value to its share of a column. A logarithmic scale starts below the smallest value. */
function createScale(columns: readonly OverviewColumn[], scale: OverviewColumn["scale"]): (value: number) => number {
  const values = listScaled(columns, scale);
  const start = Math.min(...values) / 4;
  const end = Math.max(...values);
  const isLog = scale === "downtime" && hasLogScale(columns);
  return (value) => (isLog ? log(value / start) / log(end / start) : value / end);
}

/** Draws the titles of the groups and of their columns from `top` down, and returns where they end. */
function drawHeader(
  groups: readonly OverviewGroup[],
  placed: readonly PlacedColumn[][],
  top: number,
): { shapes: DiagramShapes[]; bottom: number } {
  const spans = placed.map((columns) => ({ left: columns[0]!.left, right: columns.at(-1)!.right }));
  const titles = groups.map(({ title, columns: [first] }, i) => {
    const isLog = first!.scale === "downtime" && hasLogScale(placed.flat());
    return flattenAndDropFalsy(wrap(title, spans[i]!.right - spans[i]!.left, true), isLog && "(log scale)");
  });
  const ruleAt = top + LABEL_LINE_HEIGHT * Math.max(...titles.map(({ length }) => length)) + GAP;
  const columns = placed.flat();
  const subtitles = columns.map(({ title, target, limit, left, right }) =>
    flattenAndDropFalsy(
      title,
      target ? `target ${target}` : limit && `${limit.name} ${formatRoughDuration(limit.value)}`,
    ).flatMap((text) => wrap(text, right - left)),
  );
  const bottom = ruleAt + LABEL_LINE_HEIGHT * Math.max(...subtitles.map(({ length }) => length)) + 2 * GAP;
  const center = ({ left, right }: { readonly left: number; readonly right: number }): number => (left + right) / 2;
  return {
    bottom,
    shapes: [
      {
        labels: titles.flatMap((lines, i) =>
          stack(lines, center(spans[i]!), ruleAt - GAP - lines.length * LABEL_LINE_HEIGHT),
        ),
        mark: { fontWeight: "bold" },
      },
      {
        lines: spans.map(({ left, right }) => ({ from: [left, ruleAt], to: [right, ruleAt] })),
        mark: { style: "soft" },
      },
      {
        labels: subtitles.flatMap((lines, i) => stack(lines, center(columns[i]!), ruleAt + GAP)),
        mark: { style: "soft" },
      },
    ],
  };
}

/** Draws the cells of one design between `top` and `bottom`. */
function drawCells(columns: readonly PlacedColumn[], row: number, top: number, bottom: number) {
  return columns.map(({ cells, scale, limit, left, right }) => {
    const { text, tone, value = 0, parts = [value] } = cells[row]!;
    const lines = wrap(text, right - left);
    const middle = (top + bottom - (scale ? BAR_HEIGHT + GAP : 0)) / 2;
    const barTop = middle + (lines.length * LABEL_LINE_HEIGHT) / 2 + GAP / 2;
    const barLeft = left + PADDING;
    const locate = (amount: number): number =>
      barLeft + (amount > 0 ? createScale(columns, scale)(amount) : 0) * (right - PADDING - barLeft);
    return {
      tone,
      box: { left, right, top, bottom },
      bars: parts.map((part, i) => {
        const before = sum(parts.slice(0, i));
        return (
          part > 0 && { left: locate(before), right: locate(before + part), top: barTop, bottom: barTop + BAR_HEIGHT }
        );
      }),
      limit: limit && ({ from: [locate(limit.value), barTop - GAP], to: [locate(limit.value), bottom] } as const),
      labels: stack(lines, scale ? barLeft : (left + right) / 2, middle - (lines.length * LABEL_LINE_HEIGHT) / 2),
      isLeftAligned: scale !== undefined,
    };
  });
}

/** Names a design, after its verdict on all targets if it has any, or else after an arrow if it is recommended. */
function labelRow(design: ComparedDesign, isRecommended: boolean): string {
  const verdict = getOverallVerdict(design);
  const mark = verdict === "none" ? isRecommended && "→" : markVerdict(verdict).text;
  return mark ? `${mark} ${design.name}` : design.name;
}

/** Says what the colors and the figures mean, as far as the titles do not. */
function listNotes(designs: readonly ComparedDesign[]): string[] {
  const shares = unique(designs.flatMap(({ purchase }) => purchase.recovery?.share ?? []));
  const hasRecovery = designs.every(({ purchase }) => purchase.recovery);
  const [within, over] = hasTargets(designs) ? [", or within the target", ", or over the target"] : ["", ""];
  return flattenAndDropFalsy(
    hasRecovery && [
      `Green: protected${within}. Yellow: in part. Red: not protected${over}.`,
      describePercentile(...shares),
    ],
    describeHiddenDowntime(designs),
    explainHiddenMisses(designs, { server: hasRecovery, site: hasRecovery }),
  );
}

function describeScales({ unit }: StackComparisonResult, designs: readonly ComparedDesign[]): string {
  const work = unit.services > 1 ? ` for all ${formatInteger(unit.services)} services` : "";
  const load = unit.demand === undefined ? "" : ` at a peak of ${formatNumber(unit.demand)}/s`;
  const { cost } = designs[0]!.source;
  const perMinute = "perMinuteDown" in cost && cost.perMinuteDown;
  const price = perMinute ? `, at ${formatMoneyAmount(Math.round(60 * perMinute), cost.currency)} an hour down` : "";
  const losses = designs.some((design) => design.cost.total) ? `, with expected losses${price}` : "";
  return `Estimated costs${work}${load}${losses}.${work && " Downtime is per service."}`;
}

/** Draws the key to the parts of the totals that some design has, and counts its lines. */
function drawPartsKey(
  [costs]: readonly OverviewColumn[],
  start: number,
  width: number,
  lostPlace = "site",
): { shapes: DiagramShapes[]; lines: number } {
  let left = 0;
  let lines = 0;
  const shapes = nameTotalParts(lostPlace).flatMap((text, i): DiagramShapes[] => {
    if (!costs!.cells.some(({ parts }) => parts?.[i])) return [];
    if (lines === 0 || left + BAR_HEIGHT + PADDING + estimateTextWidth(text, SMALL_FONT_SIZE) > width) {
      left = 0;
      lines++;
    }
    const top = start + (lines - 1) * (LABEL_LINE_HEIGHT + GAP);
    const box = { left, right: left + BAR_HEIGHT, top, bottom: top + BAR_HEIGHT };
    left = box.right + PADDING + estimateTextWidth(text, SMALL_FONT_SIZE) + 2 * GROUP_GAP;
    return [
      { boxes: [box], mark: { color: PART_COLORS[i] } },
      { labels: [{ text, x: box.right + PADDING, y: top + BAR_HEIGHT / 2 }], mark: { align: "left" } },
    ];
  });
  return { shapes, lines };
}

/** What stands before the cells of a design. */
interface RowLabel {
  readonly name: readonly string[];
  readonly count: string;
  readonly isChosen: boolean;
}

/** Lays out the header and the rows of one band, from `start` down. */
function layOutBand(
  groups: readonly OverviewGroup[],
  labels: readonly RowLabel[],
  nameWidth: number,
  width: number,
  start: number,
) {
  const placed = placeColumns(groups, nameWidth, width);
  const columns = placed.flat();
  const header = drawHeader(groups, placed, start);
  const heights = labels.map(({ name }, row) => {
    const cellLines = columns.map(
      ({ cells, scale, left, right }) => wrap(cells[row]!.text, right - left).length + (scale ? 1 : 0),
    );
    return LABEL_LINE_HEIGHT * Math.max(name.length + 1, ...cellLines) + 2 * PADDING;
  });
  const rows = labels.map(({ name, count, isChosen }, row) => {
    const top = header.bottom + sumBy(heights.slice(0, row), (height) => height + GAP);
    const bottom = top + heights[row]!;
    const lines = stack([...name, count], PADDING, (top + bottom - (name.length + 1) * LABEL_LINE_HEIGHT) / 2);
    const cells = drawCells(columns, row, top, bottom);
    return { top, bottom, isChosen, name: lines.slice(0, -1), count: lines.at(-1)!, cells };
  });
  return { header, rows, bottom: rows.at(-1)!.bottom };
}

/**
 * Creates the main chart of a comparison: a row for each design, with its cost, what a failed server and a lost site do to
 * it, and its downtime. The cells carry the verdicts on the targets.
 * @param width in pixels. If it is less than on paper, the columns that do not fit continue below.
 */
export function createComparisonOverviewChart(comparison: StackComparisonResult, width = MAX_CHART_WIDTH): Chart {
  const designs = listShownDesigns(comparison);
  const chosen = findRecommendedRow(comparison);
  const maxNameWidth = Math.min(MAX_NAME_WIDTH, MAX_NAME_SHARE * width);
  const labels = designs.map(
    (design, i): RowLabel => ({
      name: wrap(labelRow(design, i === chosen), maxNameWidth, i === chosen),
      count: `${formatServerCount(design)} ${design.purchase.nodes > 1 ? "servers" : "server"}`,
      isChosen: i === chosen,
    }),
  );
  const nameWidth =
    PADDING +
    Math.max(
      measureWidestLabel(labels.map(({ count }) => count)),
      ...labels.flatMap(({ name, isChosen }) => name.map((line) => estimateTextWidth(line, SMALL_FONT_SIZE, isChosen))),
    );
  const groups = buildOverviewGrid(designs);
  const columns = groups.flatMap((group) => group.columns);
  const bands: ReturnType<typeof layOutBand>[] = [];
  for (const band of width < MAX_CHART_WIDTH ? splitIntoBands(groups, width - nameWidth) : [groups])
    bands.push(layOutBand(band, labels, nameWidth, width, bands.length > 0 ? bands.at(-1)!.bottom + BAND_GAP : 0));
  const rows = bands.flatMap((band) => band.rows);
  const cells = rows.flatMap((row) => row.cells);
  const recommended = rows.filter(({ isChosen }) => isChosen);
  const listTexts = (isLeft: boolean) =>
    cells.flatMap(({ labels, isLeftAligned }) => (isLeftAligned === isLeft ? labels : []));
  const key = drawPartsKey(
    columns,
    rows.at(-1)!.bottom + GROUP_GAP + GAP,
    width,
    designs[0]!.purchase.recovery?.disasterRecovery?.lostPlace,
  );
  const limit = columns.find((column) => column.limit)?.limit;
  const notes = flattenAndDropFalsy(limit && `The line marks the ${limit.name}.`, listNotes(designs));
  const footnote = drawFootnote(
    notes.join(" "),
    rows.at(-1)!.bottom + GAP + key.lines * (LABEL_LINE_HEIGHT + GAP),
    width,
  );
  const finding = wordMessage(
    buildComparisonAnswer(comparison).conclusion[0] ?? "Cost and availability of each design",
  );
  return {
    title: createChartTitle(finding.replace(/\.$/, ""), describeScales(comparison, designs)),
    ...createBoxAndLineDiagram(width, footnote.height, [
      footnote.shapes,
      ...bands.flatMap(({ header }) => header.shapes),
      ...[...groupBy(cells, ({ tone }) => tone)].flatMap(([tone, same]) =>
        tone ? { boxes: same.map(({ box }) => box), mark: toToneMark(tone) } : [],
      ),
      ...key.shapes,
      ...PART_COLORS.map((color, i) => ({ boxes: cells.flatMap(({ bars }) => bars[i] || []), mark: { color } })),
      { lines: cells.flatMap((cell) => cell.limit ?? []), mark: { style: "ink", strokeWidth: 1.5 } },
      {
        boxes: recommended.map(({ top, bottom }) => ({
          left: 0,
          right: width,
          top: top - 1,
          bottom: bottom + 1,
        })),
        mark: { style: "chosen" },
      },
      { labels: listTexts(false) },
      {
        labels: [...rows.flatMap((row) => (row.isChosen ? [] : row.name)), ...listTexts(true)],
        mark: { align: "left" },
      },
      { labels: recommended.flatMap(({ name }) => name), mark: { align: "left", fontWeight: "bold" } },
      { labels: rows.map(({ count }) => count), mark: { align: "left", style: "soft" } },
    ]),
  };
}
