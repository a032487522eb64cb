import { formatDuration } from "../../../input/units/duration.js";
import { drawLabels, LARGE, layer } from "../chart.js";
import { textWidth } from "../style/textWidth.js";
import { COLOURS } from "../style/theme.js";

/** The time range, size and axis unit shared by all panels of a drill's timeline chart. */
export interface Window {
  readonly from: number;
  readonly to: number;
  readonly width: number;
  /** The width reserved for row labels to the left of the plot, in pixels. */
  readonly names: number;
  readonly unit: { readonly name: string; readonly seconds: number };
  /** The periods in which two nodes accepted writes at once. */
  readonly rivals: readonly { readonly from: number; readonly to: number }[];
}

/** Creates the time axis encoding of a timeline panel. Only the last panel shows the labels and title. */
export const timeOf = ({ from, to, unit }: Window, isLast: boolean) => ({
  type: "quantitative",
  title: isLast ? `${unit.name} from the start` : null,
  scale: { domain: [from / unit.seconds, to / unit.seconds], nice: false },
  axis: isLast ? {} : { labels: false, ticks: false, domain: false },
});

/**
 * The state name for a node that writes during split brain. It is drawn in `SPLIT_BRAIN_COLOR`, which nothing else
 * uses.
 */
export const RIVALS = "one of two writers";
export const ALARM = COLOURS[2];

const drawnRivals = ({ rivals, unit, from, to }: Window) =>
  rivals.map((one) => ({ from: Math.max(from, one.from) / unit.seconds, to: Math.min(to, one.to) / unit.seconds }));

/** Creates full-height lines at the start and end of each split brain. */
export function rivalry(window: Window, x: object) {
  const values = drawnRivals(window);
  const edge = (field: string) =>
    layer(values, { type: "rule", style: "alarm", strokeWidth: 3 }, { x: { ...x, field } });
  return [edge("from"), edge("to")];
}

/** Creates a prominent label above a panel that gives the total duration of split brain. */
export function rivalryTold(window: Window, x: object) {
  const { rivals, from, to, width, unit } = window;
  if (rivals.length === 0) return [];
  const text = `TWO WRITERS AT ONCE, ${formatDuration(rivals.reduce((sum, one) => sum + one.to - one.from, 0))}`;
  const values = drawnRivals(window);
  const middle = (values[0]!.from + values.at(-1)!.to) / 2;
  // Keeps the label inside the panel.
  const half = (textWidth(text, LARGE, true) / 2 / width) * ((to - from) / unit.seconds);
  const at = Math.min(to / unit.seconds - half, Math.max(from / unit.seconds + half, middle));
  return [
    drawLabels(
      [{ at, text }],
      { style: "alarm", fontSize: LARGE, fontWeight: "bold", baseline: "bottom", dy: -4 },
      { ...x, field: "at" },
      { value: 0 },
    ),
  ];
}
