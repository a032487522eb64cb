type Units = readonly (readonly [worth: number, ...words: string[]])[];

/** A lookup table of unit names. */
export interface UnitTable {
  /** The names that may be suggested, in singular and plural. */
  readonly words: readonly string[];
  /** Returns the size of a unit, or undefined for an unknown name. */
  of(word: string): number | undefined;
}

/**
 * Creates a table from unit sizes and their lowercase singular names. Lookups ignore case, plurals and periods.
 * @param foreign names in other languages, which are accepted but never suggested.
 */
export function unitTable(units: Units, foreign: Units = []): UnitTable {
  const known = new Map(
    [...units, ...foreign].flatMap(([worth, ...words]) => words.map((word) => [word, worth] as const)),
  );
  return {
    words: units.flatMap(([, ...words]) => words.flatMap((word) => [word, `${word}s`])),
    of(word) {
      // The micro sign is a different code point from the Greek letter mu.
      const small = word.toLowerCase().replaceAll(".", "").replace("µ", "μ");
      // The "s" of "ms" is not a plural.
      return known.get(small) ?? (/..s$/.test(small) ? known.get(small.slice(0, -1)) : undefined);
    },
  };
}
