import seedrandom from "seedrandom";

/** The random choices for one question. */
export interface Draws {
  /** Returns a whole number from `least` to `most`. */
  between(least: number, most: number): number;
  pick<T>(items: readonly T[]): T;
}

export function createDraws(seed: string): Draws {
  const random = seedrandom(seed);
  const between = (least: number, most: number) => least + Math.floor(random() * (most - least + 1));
  return { between, pick: (items) => items[between(0, items.length - 1)] };
}
