import { linesWithin, textWidth } from "./style/textWidth.js";

/**
 * An unstyled Vega-Lite specification. Marks name their role (`style: "ink"`) rather than a color, and `style/theme.ts`
 * supplies the appearance.
 */
export type Chart = Readonly<Record<string, unknown>> & { readonly title: Title };

interface Title {
  readonly text: readonly string[];
  readonly subtitle?: readonly string[];
}

/** The maximum chart width, in pixels, at which a chart prints on a page without its text being scaled down. */
export const WIDTH = 680;

/** Font sizes, in pixels. */
export const SMALL = 12;
export const LARGE = 15;

/** Creates a chart title and optional subtitle, each wrapped to the chart width. */
export function titled(text: string, subtitle?: string): Title {
  const title = { text: linesWithin(text, WIDTH, LARGE, true) };
  return subtitle === undefined ? title : { ...title, subtitle: linesWithin(subtitle, WIDTH, SMALL) };
}

/** Creates a Vega-Lite layer from its data, mark and encoding. */
export const layer = (values: readonly object[], mark: string | object, encoding: object) => ({
  data: { values },
  mark,
  encoding,
});

/**
 * Creates the encoding for an axis with one row per name, in the order of `names`. An explicit sort would add nothing,
 * and makes Vega fail on a row named "constructor".
 */
export const rows = (names: readonly string[]) => ({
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
export function intervals(values: readonly Interval[], y: object, x: object) {
  return layer(
    values.filter(({ low, high }) => high > low),
    { type: "rule", style: "ink", strokeWidth: 1.5 },
    { y, x: { ...x, field: "low" }, x2: { field: "high" } },
  );
}

/** A named segment of a horizontal bar, with its start and end on the axis. */
export interface Piece {
  readonly row: string;
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** Segments narrower than this many pixels are drawn without a separator. */
const THIN = 4;

/**
 * Creates the layers for segmented bars, labeling each segment that is wide enough. `scale` is the number of pixels per
 * axis unit. Without `color`, the bars are muted.
 */
export function pieces(values: readonly Piece[], y: object, x: object, scale: number, colour?: object) {
  const isThin = ({ from, to }: Piece) => (to - from) * scale < THIN;
  const named = values.filter(({ name, from, to }) => (to - from) * scale > textWidth(name, SMALL) + 6);
  const encoding = { y, x: { ...x, field: "from" }, x2: { field: "to" }, ...(colour && { color: colour }) };
  const quiet = colour ? [] : ["quiet"];
  return [
    layer(
      values.filter((piece) => !isThin(piece)),
      { type: "bar", style: ["piece", ...quiet] },
      encoding,
    ),
    // Thin segments stay visible: they have no separator and are at least one pixel wide.
    layer(
      values.filter(isThin).map((piece) => ({ ...piece, to: Math.max(piece.to, piece.from + 1 / scale) })),
      { type: "bar", style: quiet },
      encoding,
    ),
    layer(
      named.map((piece) => ({ ...piece, middle: (piece.from + piece.to) / 2 })),
      { type: "text", style: colour ? "onColour" : "soft" },
      { y, x: { ...x, field: "middle" }, text: { field: "name" } },
    ),
  ];
}

/** Creates a layer with one label per row, to the right of the plot. */
export function words(values: readonly { readonly row: string; readonly text: string }[], y: object, width: number) {
  return layer(values, { type: "text", align: "left" }, { y, x: { value: width + 10 }, text: { field: "text" } });
}

/** Returns the width of the widest of `texts` in the small font, in pixels. */
export const roomFor = (texts: readonly string[]): number =>
  Math.ceil(Math.max(0, ...texts.map((text) => textWidth(text, SMALL))));

/** A rectangle in a diagram without axes. Coordinates are in pixels from the top left corner. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export interface Line {
  readonly from: readonly [number, number];
  readonly to: readonly [number, number];
}

interface Words {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

/** A group of diagram shapes of one kind. Later groups are drawn on top of earlier ones. */
export type Parts =
  | { readonly boxes: readonly Box[]; readonly mark: object }
  | { readonly lines: readonly Line[]; readonly mark: object }
  | { readonly words: readonly Words[]; readonly mark?: object };

/** Creates a diagram of boxes, lines and labels at fixed pixel positions. */
export function drawing(width: number, height: number, parts: readonly Parts[]) {
  const scaled = (field: string, domain: number[]) => ({
    field,
    type: "quantitative",
    axis: null,
    scale: { domain, nice: false },
  });
  const encoding = { x: scaled("x", [0, width]), y: scaled("y", [height, 0]) };
  const layerOf = (part: Parts) => {
    if ("words" in part)
      return layer(part.words, { type: "text", ...part.mark }, { ...encoding, text: { field: "text" } });
    const to = { ...encoding, x2: { field: "x2" }, y2: { field: "y2" } };
    if ("boxes" in part) {
      const values = part.boxes.map(({ left, top, right, bottom }) => ({ x: left, y: top, x2: right, y2: bottom }));
      return layer(values, { type: "rect", ...part.mark }, to);
    }
    const values = part.lines.map(({ from: [x, y], to: [x2, y2] }) => ({ x, y, x2, y2 }));
    return layer(values, { type: "rule", ...part.mark }, to);
  };
  return { width, height, layer: parts.map(layerOf).filter(({ data }) => data.values.length > 0) };
}

/** The vertical axis of a chart with one row for each value, and the plot width that the row names and labels leave. */
export function layOutRows(values: readonly { readonly row: string; readonly text: string }[]) {
  const names = values.map(({ row }) => row);
  return { y: rows(names), width: WIDTH - roomFor(names) - roomFor(values.map(({ text }) => text)) - 50 };
}

/** A layer that prints the `text` of each value. */
export const drawLabels = (values: readonly object[], mark: object, x: object, y: object) =>
  layer(values, { type: "text", ...mark }, { x, y, text: { field: "text" } });

/** Encodes a categorical field as colour, shape or dash pattern. */
export const encodeCategory = (field: string, domain: readonly string[], range: readonly unknown[]) => ({
  field,
  type: "nominal",
  title: null,
  scale: { domain, range },
});
