/**
 * The advance widths of the characters from space to tilde, in thousandths of the font size. Source: the hmtx table of
 * DejaVu Sans 2.37.
 */
const ADVANCES = [
  318, 401, 460, 838, 636, 950, 780, 275, 390, 390, 500, 838, 318, 361, 318, 337, 636, 636, 636, 636, 636, 636, 636,
  636, 636, 636, 337, 337, 838, 838, 838, 531, 1000, 684, 686, 698, 770, 632, 575, 775, 752, 295, 295, 656, 557, 863,
  748, 787, 603, 787, 695, 635, 611, 732, 684, 989, 685, 611, 685, 390, 337, 390, 838, 500, 500, 613, 635, 550, 635,
  615, 352, 635, 634, 278, 278, 579, 278, 974, 634, 612, 635, 635, 411, 521, 392, 634, 592, 818, 592, 592, 525, 636,
  337, 636, 838,
];
/** The advance width assumed for any other character. Few letters are wider. */
const DEFAULT_ADVANCE = 838;
/** The average ratio of bold to regular character width. */
const BOLD_FACTOR = 1.13;

/**
 * Estimates the width of `text` in the chart font, in pixels. It uses a table of character widths, because no font is
 * available to measure.
 */
export function estimateTextWidth(text: string, size: number, isBold = false): number {
  let width = 0;
  for (const char of text) width += ADVANCES[char.codePointAt(0)! - 32] ?? DEFAULT_ADVANCE;
  return (width * size * (isBold ? BOLD_FACTOR : 1)) / 1000;
}

/** Wraps `text` at spaces into lines at most `width` pixels wide. */
export function wrapToPixels(text: string, width: number, size: number, isBold = false): string[] {
  const lines: string[] = [];
  for (const word of text.split(/\s+/).filter((part) => part !== "")) {
    const longer = lines.length === 0 ? word : `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && estimateTextWidth(longer, size, isBold) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Truncates `text` with an ellipsis so that it is at most `width` pixels wide. */
export function truncateToPixels(text: string, width: number, size: number, isBold = false): string {
  if (estimateTextWidth(text, size, isBold) <= width) return text;
  let end = text.length - 1;
  while (end > 0 && estimateTextWidth(`${text.slice(0, end)}…`, size, isBold) > width) end--;
  return `${text.slice(0, end).trimEnd()}…`;
}
