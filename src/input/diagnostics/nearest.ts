const LONGEST = 40;
/** Letters from which on a word may be another one cut short. */
const CUT_SHORT = 3;

/**
 * The candidate a person most likely meant by `word`, or undefined when none is close: a third of the letters differ, and it is not the
 * beginning of a single one.
 */
export function nearest(word: string, candidates: readonly string[]): string | undefined {
  if (word.length > LONGEST) return undefined;
  const possible = candidates.filter((candidate) =>
    numbersIn(word).every((number) => numbersIn(candidate).includes(number)),
  );
  return alike(word, possible) ?? longer(word, possible);
}

/** A slip of the pen is in letters: who writes 1+1 does not mean n+1, nor node-9 node-3. */
const numbersIn = (word: string): readonly string[] => word.match(/\d+/g) ?? [];

function longer(word: string, candidates: readonly string[]): string | undefined {
  const found = candidates.filter((candidate) => candidate.toLowerCase().startsWith(word.toLowerCase()));
  return word.length >= CUT_SHORT && found.length === 1 ? found[0] : undefined;
}

function alike(word: string, candidates: readonly string[]): string | undefined {
  let best: string | undefined;
  // Of a single letter nothing is left once it is replaced.
  let least = word.length < 2 ? 1 : Math.max(1, Math.floor(word.length / 3)) + 1;
  for (const candidate of candidates) {
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase());
    // Of two as near a letter too many is likelier than a wrong one: "nodee" is node.
    const isBegun = best !== undefined && distance === least && word.toLowerCase().startsWith(candidate.toLowerCase());
    if (distance < least || isBegun) [best, least] = [candidate, distance];
  }
  return best;
}

/** Letters to insert, delete, replace or swap with their neighbour to turn `a` into `b` (optimal string alignment). */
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
