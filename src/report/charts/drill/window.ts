import { formatDuration } from "../../../input/units/duration.js";
import { drawLabels, LARGE, layer } from "../chart.js";
import { textWidth } from "../style/textWidth.js";
import { COLOURS } from "../style/theme.js";

/** What the panels of a drill share: the stretch of time that is drawn, in the unit of its axis. */
export interface Window {
  readonly from: number;
  readonly to: number;
  readonly width: number;
  /** Room to the left of the plot, where the names of the rows are. */
  readonly names: number;
  readonly unit: { readonly name: string; readonly seconds: number };
  /** When two wrote at once. */
  readonly rivals: readonly { readonly from: number; readonly to: number }[];
}

/** Time along a panel; only the last one of several tells it. */
export const timeOf = ({ from, to, unit }: Window, isLast: boolean) => ({
  type: "quantitative",
  title: isLast ? `${unit.name} from the start` : null,
  scale: { domain: [from / unit.seconds, to / unit.seconds], nice: false },
  axis: isLast ? {} : { labels: false, ticks: false, domain: false },
});

/** Two writers at once, in one word and one colour that nothing else has. */
export const RIVALS = "one of two writers";
export const ALARM = COLOURS[2];

const drawnRivals = ({ rivals, unit, from, to }: Window) =>
  rivals.map((one) => ({ from: Math.max(from, one.from) / unit.seconds, to: Math.min(to, one.to) / unit.seconds }));

/** When two writers begin and end to write at once, over the whole height of a panel. */
export function rivalry(window: Window, x: object) {
  const values = drawnRivals(window);
  const edge = (field: string) =>
    layer(values, { type: "rule", style: "alarm", strokeWidth: 3 }, { x: { ...x, field } });
  return [edge("from"), edge("to")];
}

/** The same in words, above the panel: the loudest there are. */
export function rivalryTold(window: Window, x: object) {
  const { rivals, from, to, width, unit } = window;
  if (rivals.length === 0) return [];
  const text = `TWO WRITERS AT ONCE, ${formatDuration(rivals.reduce((sum, one) => sum + one.to - one.from, 0))}`;
  const values = drawnRivals(window);
  const middle = (values[0]!.from + values.at(-1)!.to) / 2;
  // The words stay within the panel.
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
