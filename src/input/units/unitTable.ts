type Units = readonly (readonly [worth: number, ...words: string[]])[];

/** A lookup table of unit names. */
export interface MeasurementUnitTable {
  /** The names that may be suggested, in singular and plural. */
  readonly names: readonly string[];
  /** Returns the size of a unit, or undefined for an unknown name. */
  lookUp(word: string): number | undefined;
}

/**
 * Creates a table from unit sizes and their lowercase singular names. Lookups ignore case, plurals and periods.
 * @param foreign names in other languages, which are accepted but never suggested.
 */
export function createMeasurementUnitTable(units: Units, foreign: Units = []): MeasurementUnitTable {
  const known = new Map(
    [...units, ...foreign].flatMap(([factor, ...words]) => words.map((word) => [word, factor] as const)),
  );
  return {
    names: units.flatMap(([, ...words]) => words.flatMap((word) => [word, `${word}s`])),
    lookUp(word) {
      // The micro sign is a different code point from the Greek letter mu.
      const lower = word.toLowerCase().replaceAll(".", "").replace("µ", "μ");
      // The "s" of "ms" is not a plural.
      return known.get(lower) ?? (/..s$/.test(lower) ? known.get(lower.slice(0, -1)) : undefined);
    },
  };
}
