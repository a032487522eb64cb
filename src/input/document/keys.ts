/**
 * A word in one writing: without blanks, dashes, underscores, slashes and capitals, in letters of ordinary width, and without the comma
 * or full stop that ends it by habit. Signs that carry meaning, as in n+1, stay.
 */
export const alike = (word: string): string =>
  word
    .normalize("NFKC")
    .replace(/[\s_/\p{Pd}]+|[.,;]\s*$/gu, "")
    .toLowerCase();
