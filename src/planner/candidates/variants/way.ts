import type { Document } from "../../document.js";

/** One value of a design variable: its label, and the scenario fields that it changes (undefined removes a field). */
export interface Way {
  /** Null for the default. */
  readonly words: string | null;
  readonly changes: Document;
  /**
   * The round trip to another failure domain that each write waits for, in seconds, if the scenario has no replication
   * to specify it.
   */
  readonly roundTrip?: number | undefined;
}

/** A row in the docs: something that a plan varies, the prices that it involves, and the need that fixes it. */
export interface Varied {
  readonly varies: string;
  readonly costs: string;
  readonly keptBy: string;
}

/** The design choice that leaves the scenario unchanged. */
export const AS_IT_IS: Way = { words: null, changes: {} };

/** Returns the Cartesian product of two lists of design choices. */
export const crossed = (these: readonly Way[], those: readonly Way[]): Way[] =>
  these.flatMap((one) => those.map((other) => both(one, other)));

/** Combines two design choices into one. */
export function both(one: Way, other: Way): Way {
  const words = [one.words, other.words].filter((text) => text !== null);
  return {
    words: words.length === 0 ? null : words.join(", "),
    changes: { ...one.changes, ...other.changes },
    roundTrip: one.roundTrip ?? other.roundTrip,
  };
}
