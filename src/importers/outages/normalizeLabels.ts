/**
 * Returns the key under which spellings of one label are equal: case, spacing and a final period are ignored, so
 * `Web Shop`, `web-shop` and `webshop` share a key. A separator between digits is kept, so that `rack 1-11` and
 * `rack 11-1` differ.
 */
export function toLabelComparisonKey(label: string): string {
  const key = label
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[\s_\p{Pd}]+/gu, " ")
    .replace(/(?<!\d) | (?!\d)/g, "")
    .replace(/[.,;]$/, "");
  return key || label;
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal color codes and NUL padding are what it removes.
const PASTE_ARTIFACTS = /\u001b\[[\d;]*m|\0|<\/?(?:a|b|i|u|p|em|strong|span|div|font|code)(?: [^<>]{0,200})?>/gi;
const EMPHASIS = /(?<![\w*])(\*\*|__|`)([^*`\n]{1,200}?)\1(?![\w*])/g;
const FULL_WIDTH = /[\uff01-\uff5e]/g;

/**
 * Removes what copying leaves in a cell (color codes, HTML tags, Markdown emphasis) and folds full-width characters to
 * ASCII.
 */
export function cleanPastedCell(cell: string): string {
  return cell
    .replace(PASTE_ARTIFACTS, "")
    .replaceAll("&nbsp;", " ")
    .replace(EMPHASIS, "$2")
    .replace(FULL_WIDTH, (character) => character.normalize("NFKC"))
    .normalize("NFC")
    .trim();
}

const MAX_LISTED = 8;

/** Joins distinct labels for a message, ending a long list with "and 12 more". */
export function formatTruncatedLabelList(labels: Iterable<string>, max = MAX_LISTED): string {
  const distinct = [...new Set(labels)];
  return distinct.slice(0, max).join(", ") + (distinct.length > max ? ` and ${distinct.length - max} more` : "");
}

/** A word, a short number, or both, as in "L2". A key, a token or an address is none of these. */
const WORD = /^(?:\p{L}{1,24}(?:[/'’-]\p{L}{1,24})?\d?|\d{1,3}|[&/-])[,.]?$/u;

/** Whether a text is a few plain words, such as "Access point fault". A longer one may contain anything, and is never printed. */
export function isShortPhrase(text: string): boolean {
  const words = text.split(/[ _]+/);
  return text.length <= 40 && words.length <= 5 && /\p{L}{2}/u.test(text) && words.every((word) => WORD.test(word));
}

/** Distinguishes a label from free text, which may contain anything and is never printed. */
export const isLabelSafeToPrint = (text: string): boolean =>
  text.length <= 20 && /^[\p{L}\p{N}]+(?:[ _-]+[\p{L}\p{N}]+){0,2}$/u.test(text);
