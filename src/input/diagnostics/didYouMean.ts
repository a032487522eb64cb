const MAX_WORD_LENGTH = 40;
/** The shortest word that may be treated as an abbreviation of a candidate. */
const MIN_PREFIX_LENGTH = 3;

/**
 * Returns the candidate most likely meant by `word`, for a "did you mean" suggestion. Returns undefined if more than a
 * third of the letters differ from every candidate and `word` is not a prefix of exactly one.
 */
export function findClosestMatch(word: string, candidates: readonly string[]): string | undefined {
  if (word.length > MAX_WORD_LENGTH) return undefined;
  const possible = candidates.filter((candidate) =>
    listNumbers(word).every((number) => listNumbers(candidate).includes(number)),
  );
  return findByEditDistance(word, possible) ?? findByPrefix(word, possible);
}

/** Lists the numbers in a word. They must match exactly: `1+1` is no typo for `n+1`, nor `node-9` for `node-3`. */
const listNumbers = (word: string): readonly string[] => word.match(/\d+/g) ?? [];

function findByPrefix(word: string, candidates: readonly string[]): string | undefined {
  const matches = candidates.filter((candidate) => candidate.toLowerCase().startsWith(word.toLowerCase()));
  return word.length >= MIN_PREFIX_LENGTH && matches.length === 1 ? matches[0] : undefined;
}

function findByEditDistance(word: string, candidates: readonly string[]): string | undefined {
  let best: string | undefined;
  // A one-letter word must match exactly, since one edit would replace all of it.
  let bestDistance = word.length < 2 ? 1 : Math.max(1, Math.floor(word.length / 3)) + 1;
  for (const candidate of candidates) {
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase());
    // On a tie, an extra letter is likelier than a wrong one: "nodee" means "node".
    const isPrefixTie =
      best !== undefined && distance === bestDistance && word.toLowerCase().startsWith(candidate.toLowerCase());
    if (distance < bestDistance || isPrefixTie) [best, bestDistance] = [candidate, distance];
  }
  return best;
}

/**
 * Returns the optimal string alignment (restricted Damerau–Levenshtein) distance: the insertions, deletions,
 * substitutions and adjacent transpositions that turn `a` into `b`.
 */
export function editDistance(a: string, b: string): number {
  let before: number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const replaced = previous[j - 1] + (a[i - 1] === b[j - 1] ? 0 : 1);
      row[j] = Math.min(replaced, previous[j] + 1, row[j - 1] + 1);
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      if (swapped) row[j] = Math.min(row[j], before[j - 2] + 1);
    }
    [before, previous] = [previous, row];
  }
  return previous[b.length];
}
