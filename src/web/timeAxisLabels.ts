import { formatDuration } from "../input/units/duration.js";
import type { PlaybackTimeScale } from "./playbackTimeScale.js";

/** A label of the timeline's axis. Positions are fractions of the axis's width. */
export interface TimeAxisLabel {
  readonly text: string;
  /** The position of its tick; undefined if it gives the length of a compressed wait. */
  readonly at: number | undefined;
  readonly left: number;
  readonly right: number;
}

/** A generous width of one character. */
const CHARACTER_EM = 0.62;
/** The least space between two labels. */
const GAP_EM = 0.7;

/**
 * Chooses as many labels as fit side by side on an axis `widthEm` wide. The scale is not linear, so the ticks are at
 * events. After the start, `keyMoments` come first in their order, then other events, then the lengths of long waits.
 */
export function chooseTimeAxisLabels(
  scale: PlaybackTimeScale,
  keyMoments: readonly number[],
  widthEm: number,
): TimeAxisLabel[] {
  const labels: TimeAxisLabel[] = [];
  const gap = GAP_EM / widthEm;
  const locate = (moment: number) => scale.toPosition(moment) / scale.length;
  const add = (text: string, middle: number, at?: number) => {
    const width = (text.length * CHARACTER_EM) / widthEm;
    const left = Math.max(0, Math.min(1 - width, middle - width / 2));
    const right = left + width;
    const isRepeated = (other: TimeAxisLabel) => at !== undefined && other.text === text;
    if (
      width < 1 &&
      !labels.some((other) => isRepeated(other) || (left < other.right + gap && other.left < right + gap))
    )
      labels.push({ text, at, left, right });
  };
  for (const moment of [0, ...keyMoments, ...scale.moments])
    if (moment <= scale.end) add(formatDuration(Math.round(10 * moment) / 10), locate(moment), locate(moment));
  for (const { from, to } of scale.jumps())
    add(`» ${formatDuration(Math.round(to - from))}`, (locate(from) + locate(to)) / 2);
  return labels;
}
