import { estimateTextWidth, wrapToPixels } from "./style/textWidth.js";

/**
 * An unstyled Vega-Lite specification. Marks name their role (`style: "ink"`) rather than a color, and `style/theme.ts`
 * supplies the appearance.
 */
export type Chart = Readonly<Record<string, unknown>> & { readonly title: ChartTitle };

interface ChartTitle {
  readonly text: readonly string[];
  readonly subtitle?: readonly string[];
}

/** The maximum chart width, in pixels, at which a chart prints on a page without its text being scaled down. */
export const MAX_CHART_WIDTH = 680;

/** Font sizes, in pixels. */
export const SMALL_FONT_SIZE = 12;
export const LARGE_FONT_SIZE = 15;

/**
 * Creates a chart's title, which states its finding, and a subtitle of one line.
 * @param notes in order of importance. The first is wrapped if it is too long, and later ones that the line has no room for are left out.
 */
export function createChartTitle(finding: string, ...notes: readonly (string | false | undefined)[]): ChartTitle {
  const title = { text: wrapToPixels(finding, MAX_CHART_WIDTH, LARGE_FONT_SIZE, true) };
  const [first, ...others] = notes
    .flatMap((note) => (note ? note.trim().replaceAll(/\s+/g, " ") : []))
    .map((note) => (/[.?!]$/.test(note) ? note : `${note}.`));
  if (first === undefined) return title;
  const fits = (text: string): boolean => estimateTextWidth(text, SMALL_FONT_SIZE) <= MAX_CHART_WIDTH;
  const line = others.reduce((shown, note) => (fits(`${shown} ${note}`) ? `${shown} ${note}` : shown), first);
  return { ...title, subtitle: wrapToPixels(line, MAX_CHART_WIDTH, SMALL_FONT_SIZE) };
}

/** Creates a Vega-Lite layer from its data, mark and encoding. */
export const createVegaLiteLayer = (values: readonly object[], mark: string | object, encoding: object) => ({
  data: { values },
  mark,
  encoding,
});

/**
 * Creates the encoding for an axis with one row per name, in the order of `names`. An explicit sort would add nothing,
 * and makes Vega fail on a row named "constructor".
 */
export const createCategoryAxisEncoding = (names: readonly string[]) => ({
  field: "row",
  type: "nominal",
  scale: { domain: names },
  title: null,
});

interface Interval {
  readonly low: number;
  readonly high: number;
}

/** Creates a layer of error bars from `low` to `high`. */
export function createErrorBars(values: readonly Interval[], y: object, x: object) {
  return createVegaLiteLayer(
    values.filter(({ low, high }) => high > low),
    { type: "rule", style: "ink", strokeWidth: 1.5 },
    { y, x: { ...x, field: "low" }, x2: { field: "high" } },
  );
}

/** A named segment of a horizontal bar, with its start and end on the axis. */
export interface StackedBarSegment {
  readonly row: string;
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** Segments narrower than this many pixels are drawn without a separator. */
const THIN_SEGMENT_PX = 4;

/**
 * Creates the layers for segmented bars, labeling each segment that is wide enough. `scale` is the number of pixels per
 * axis unit. Without `color`, the bars are muted.
 */
export function createStackedBarLayers(
  values: readonly StackedBarSegment[],
  y: object,
  x: object,
  scale: number,
  color?: object,
) {
  const isThin = ({ from, to }: StackedBarSegment) => (to - from) * scale < THIN_SEGMENT_PX;
  const labeled = values.filter(
    ({ name, from, to }) => !name.includes("\n") && (to - from) * scale > estimateTextWidth(name, SMALL_FONT_SIZE) + 6,
  );
  const encoding = { y, x: { ...x, field: "from" }, x2: { field: "to" }, ...(color && { color }) };
  const quiet = color ? [] : ["quiet"];
  return [
    createVegaLiteLayer(
      values.filter((segment) => !isThin(segment)),
      { type: "bar", style: ["piece", ...quiet] },
      encoding,
    ),
    // Thin segments stay visible: they have no separator and are at least one pixel wide.
    createVegaLiteLayer(
      values.filter(isThin).map((segment) => ({ ...segment, to: Math.max(segment.to, segment.from + 1 / scale) })),
      { type: "bar", style: quiet },
      encoding,
    ),
    createVegaLiteLayer(
      labeled.map((segment) => ({ ...segment, middle: (segment.from + segment.to) / 2 })),
      { type: "text", style: color ? "onColour" : "soft" },
      { y, x: { ...x, field: "middle" }, text: { field: "name" } },
    ),
  ];
}

/** Creates a layer with one label per row, to the right of the plot. */
export function createChartRowLabelLayer(
  values: readonly { readonly row: string; readonly text: string }[],
  y: object,
  width: number,
) {
  return createVegaLiteLayer(
    values,
    { type: "text", align: "left" },
    { y, x: { value: width + 10 }, text: { field: "text" } },
  );
}

/** The distance between the lines of a wrapped label, in pixels. */
export const LABEL_LINE_HEIGHT = SMALL_FONT_SIZE + 2;

/** Wraps the name of a row or of a legend's entry to `width` pixels. The theme draws its lines below each other. */
export const wrapLabel = (name: string, width: number): string => wrapToPixels(name, width, SMALL_FONT_SIZE).join("\n");

/** Returns the height of a chart's rows: `step` pixels, or more if a wrapped name needs it. */
export const fitRowHeight = (names: readonly string[], step: number): { readonly step: number } => ({
  step: Math.max(step, ...names.map((name) => name.split("\n").length * LABEL_LINE_HEIGHT + 6)),
});

/** Returns the width of the widest line of `texts` in the small font, in pixels. */
export const measureWidestLabel = (texts: readonly string[]): number =>
  Math.ceil(
    Math.max(0, ...texts.flatMap((text) => text.split("\n")).map((line) => estimateTextWidth(line, SMALL_FONT_SIZE))),
  );

/** A rectangle in a diagram without axes. Coordinates are in pixels from the top left corner. */
export interface DiagramBox {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export type DiagramPoint = readonly [x: number, y: number];

export interface DiagramLine {
  readonly from: DiagramPoint;
  readonly to: DiagramPoint;
}

interface DiagramLabel {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

/** A group of diagram shapes of one kind. Later groups are drawn on top of earlier ones. */
export type DiagramShapes =
  | { readonly boxes: readonly DiagramBox[]; readonly mark: object }
  | { readonly lines: readonly DiagramLine[]; readonly mark: object }
  | { readonly paths: readonly (readonly DiagramPoint[])[]; readonly mark: object }
  | { readonly symbols: readonly Omit<DiagramLabel, "text">[]; readonly mark: object }
  | { readonly labels: readonly DiagramLabel[]; readonly mark?: object };

/** Creates a diagram of boxes, lines and labels at fixed pixel positions. */
export function createBoxAndLineDiagram(width: number, height: number, groups: readonly DiagramShapes[]) {
  const scaled = (field: string, domain: number[]) => ({
    field,
    type: "quantitative",
    axis: null,
    scale: { domain, nice: false },
  });
  const encoding = { x: scaled("x", [0, width]), y: scaled("y", [height, 0]) };
  const toLayer = (shapes: DiagramShapes) => {
    if ("labels" in shapes)
      return createVegaLiteLayer(
        shapes.labels,
        { type: "text", ...shapes.mark },
        { ...encoding, text: { field: "text" } },
      );
    if ("symbols" in shapes)
      return createVegaLiteLayer(shapes.symbols, { type: "point", filled: true, opacity: 1, ...shapes.mark }, encoding);
    if ("paths" in shapes)
      return createVegaLiteLayer(
        shapes.paths.flatMap((points, path) => points.map(([x, y], step) => ({ x, y, path, step }))),
        { type: "line", ...shapes.mark },
        { ...encoding, detail: { field: "path", type: "nominal" }, order: { field: "step", type: "quantitative" } },
      );
    const to = { ...encoding, x2: { field: "x2" }, y2: { field: "y2" } };
    if ("boxes" in shapes) {
      const values = shapes.boxes.map(({ left, top, right, bottom }) => ({ x: left, y: top, x2: right, y2: bottom }));
      return createVegaLiteLayer(values, { type: "rect", ...shapes.mark }, to);
    }
    const values = shapes.lines.map(({ from: [x, y], to: [x2, y2] }) => ({ x, y, x2, y2 }));
    return createVegaLiteLayer(values, { type: "rule", ...shapes.mark }, to);
  };
  return { width, height, layer: groups.map(toLayer).filter(({ data }) => data.values.length > 0) };
}

/** Lays out a note below a diagram, from `top` down, and returns the height of the whole. */
export function drawFootnote(
  note: string,
  top: number,
  width = MAX_CHART_WIDTH,
): { shapes: DiagramShapes; height: number } {
  const lines = wrapToPixels(note, width, SMALL_FONT_SIZE);
  const labels = lines.map((text, i) => ({ text, x: 0, y: top + (i + 1) * LABEL_LINE_HEIGHT }));
  const height = top + (lines.length > 0 ? lines.length + 0.5 : 0) * LABEL_LINE_HEIGHT;
  return { shapes: { labels, mark: { style: "soft", align: "left" } }, height };
}

/** The vertical axis of a chart with one row for each value, and the plot width that the row names and labels leave. */
export function computeChartRowLayout(values: readonly { readonly row: string; readonly text: string }[]) {
  const names = values.map(({ row }) => row);
  return {
    y: createCategoryAxisEncoding(names),
    width: MAX_CHART_WIDTH - measureWidestLabel(names) - measureWidestLabel(values.map(({ text }) => text)) - 50,
  };
}

/** A layer that prints the `text` of each value. */
export const createChartTextLayer = (values: readonly object[], mark: object, x: object, y: object) =>
  createVegaLiteLayer(values, { type: "text", ...mark }, { x, y, text: { field: "text" } });

/** The legend of a chart of lines, whose samples are long enough to show a dash pattern. */
export const LINE_LEGEND = { symbolSize: 600, symbolStrokeWidth: 2.5 };

/** Encodes a categorical field as color, shape or dash pattern. */
export const createCategoryStyleEncoding = (field: string, domain: readonly string[], range: readonly unknown[]) => ({
  field,
  type: "nominal",
  title: null,
  scale: { domain, range },
});
