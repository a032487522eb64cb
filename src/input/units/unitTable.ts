type Units = readonly (readonly [worth: number, ...words: string[]])[];

/** Words for units. */
export interface UnitTable {
  /** In the singular and the plural, those that may be advised. */
  readonly words: readonly string[];
  /** What one of them is worth; undefined for a word that is none. */
  of(word: string): number | undefined;
}

/**
 * Units by what they are worth, each with its words in small letters and the singular; they are known in any, with a stop too.
 * @param foreign what they are called in other languages.
 */
export function unitTable(units: Units, foreign: Units = []): UnitTable {
  const known = new Map(
    [...units, ...foreign].flatMap(([worth, ...words]) => words.map((word) => [word, worth] as const)),
  );
  return {
    words: units.flatMap(([, ...words]) => words.flatMap((word) => [word, `${word}s`])),
    of(word) {
      // The sign of millionths is a letter of its own beside the Greek one.
      const small = word.toLowerCase().replaceAll(".", "").replace("µ", "μ");
      // The "s" of "ms" is no plural.
      return known.get(small) ?? (/..s$/.test(small) ? known.get(small.slice(0, -1)) : undefined);
    },
  };
}
