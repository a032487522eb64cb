import { DOUBLE_WIDTH, splitAtWideCharacters, ZERO_WIDTH } from "../../input/format/characters.js";
import { type Inline, type Span, toSpans } from "./document.js";

/** One line of output. */
export type Line = readonly Span[];

/** Returns the number of terminal columns that `text` takes. East Asian characters and emoji take two. */
function measureText(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length;
  return [...text].reduce((total, one) => total + (ZERO_WIDTH.test(one) ? 0 : DOUBLE_WIDTH.test(one) ? 2 : 1), 0);
}

export const measureLine = (line: Line): number => line.reduce((total, { text }) => total + measureText(text), 0);

/** Matches the spaces at which a line may break: not within "1m 28s", "900 SEK", "2 nodes" or "1 − 8e-18". */
const BREAK = /(\s+(?!(?<=\d[hm] )\d+[ms]\b|(?<=\d )(?:[A-Z]{3}\b|nodes?\b|− \d))(?<!\d − ))/;

/** A piece of text that is not broken, and the spaces before it. */
interface Word {
  readonly gap: string;
  readonly spans: Span[];
}

/** A word that takes no more columns than this is never split. */
const MAX_WHOLE_WORD = 18;

/** Splits a word that is wider than a line, if it is in a script that has no spaces. */
function splitWideWord(word: Word, width: number): Word[] {
  if (measureLine(word.spans) <= Math.max(width, MAX_WHOLE_WORD)) return [word];
  const words: Word[] = [{ gap: word.gap, spans: [] }];
  for (const span of word.spans)
    for (const [i, text] of (span.tone === "code" ? [span.text] : splitAtWideCharacters(span.text)).entries()) {
      if (i > 0) words.push({ gap: "", spans: [] });
      words.at(-1)!.spans.push({ ...span, text });
    }
  return words;
}

/** Splits text into words. A span of code is one word if it is at most `width` columns wide. */
function splitIntoWords(inline: Inline, width: number): Word[] {
  const words: Word[] = [];
  let gap = "";
  for (const span of toSpans(inline)) {
    const isWhole = span.tone === "code" && measureText(span.text) <= width && !span.text.includes("\n");
    for (const [i, text] of (isWhole ? [span.text] : span.text.split(BREAK)).entries()) {
      if (i % 2 === 1) gap += /^ +$/.test(text) ? text : " ";
      else if (text !== "") {
        if (gap !== "" || words.length === 0) words.push({ gap, spans: [] });
        words.at(-1)!.spans.push({ ...span, text });
        gap = "";
      }
    }
  }
  return words.flatMap((word) => splitWideWord(word, width));
}

/**
 * Wraps text at spaces, and East Asian text between characters. The first line has `width` columns, and later lines
 * `hang` fewer. Nothing is ever cut: a word that is too long gets a line of its own.
 */
export function wrapInline(inline: Inline, width: number, hang = 0): Line[] {
  const lines: Span[][] = [[]];
  let free = width;
  for (const { gap, spans } of splitIntoWords(inline, width - hang)) {
    const line = lines.at(-1)!;
    const size = measureLine(spans);
    if (line.length === 0 || gap.length + size <= free) {
      line.push({ text: gap }, ...spans);
      free -= gap.length + size;
    } else {
      lines.push([...spans]);
      free = width - hang - size;
    }
  }
  return lines;
}
