import {
  DOUBLE_WIDTH,
  splitAtWideCharacters,
  splitIntoCharacters,
  ZERO_WIDTH,
} from "../../../input/format/characters.js";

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
/** The advance width of an East Asian character. */
const WIDE_ADVANCE = 1000;
/** The average ratio of bold to regular character width. */
const BOLD_FACTOR = 1.13;

const getAdvance = (char: string): number =>
  ADVANCES[char.codePointAt(0)! - 32] ??
  (ZERO_WIDTH.test(char) ? 0 : DOUBLE_WIDTH.test(char) ? WIDE_ADVANCE : DEFAULT_ADVANCE);

/**
 * Estimates the width of `text` in the chart font, in pixels. It uses a table of character widths, because no font is
 * available to measure.
 */
export function estimateTextWidth(text: string, size: number, isBold = false): number {
  let width = 0;
  for (const char of text) width += getAdvance(char);
  return (width * size * (isBold ? BOLD_FACTOR : 1)) / 1000;
}

/**
 * Wraps `text` into lines at most `width` pixels wide, and omits nothing. A word that is wider than `maxWordWidth` is
 * split after its punctuation, between East Asian characters or, failing that, anywhere.
 */
export function wrapToPixels(
  text: string,
  width: number,
  size: number,
  isBold = false,
  maxWordWidth = width,
): string[] {
  const fits = (part: string, room = maxWordWidth): boolean => estimateTextWidth(part, size, isBold) <= room;
  const splitIfWide = (split: (part: string) => string[]) => (part: string) => (fits(part) ? [part] : split(part));
  const lines: string[] = [];
  for (const word of text.split(/\s+/).filter((part) => part !== "")) {
    const pieces = [word]
      .flatMap(splitIfWide((part) => part.split(/(?<=[-_./:])/).flatMap(splitAtWideCharacters)))
      .flatMap(splitIfWide(splitIntoCharacters));
    for (const [i, piece] of pieces.entries()) {
      const longer = `${lines.at(-1)}${i === 0 ? " " : ""}${piece}`;
      if (lines.length > 0 && fits(longer, i === 0 ? width : maxWordWidth)) lines[lines.length - 1] = longer;
      else lines.push(piece);
    }
  }
  return lines;
}
