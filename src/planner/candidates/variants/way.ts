import type { Document } from "../../document.js";

/** One way to have something: the words for it, and which fields of the scenario it changes; undefined takes one out. */
export interface Way {
  /** Null: as one would have it anyway. */
  readonly words: string | null;
  readonly changes: Document;
  /** Seconds that each write waits for another place and back, where no copy of the scenario says it. */
  readonly roundTrip?: number | undefined;
}

/** What a plan varies, what that costs by the names of prices, and which of the needs keeps it as it is: a row in the docs. */
export interface Varied {
  readonly varies: string;
  readonly costs: string;
  readonly keptBy: string;
}

/** As the scenario has it. */
export const AS_IT_IS: Way = { words: null, changes: {} };

/** Each of these with each of those. */
export const crossed = (these: readonly Way[], those: readonly Way[]): Way[] =>
  these.flatMap((one) => those.map((other) => both(one, other)));

/** One way and another. */
export function both(one: Way, other: Way): Way {
  const words = [one.words, other.words].filter((text) => text !== null);
  return {
    words: words.length === 0 ? null : words.join(", "),
    changes: { ...one.changes, ...other.changes },
    roundTrip: one.roundTrip ?? other.roundTrip,
  };
}
