/**
 * Folds a word for comparison: lowercases it, normalizes character width, and removes spaces, dashes, underscores,
 * slashes and trailing punctuation. Meaningful symbols, as in `n+1`, stay.
 */
export const foldCaseAndSeparators = (word: string): string =>
  word
    .normalize("NFKC")
    .replace(/[\s_/\p{Pd}]+|[.,;]\s*$/gu, "")
    .toLowerCase();
