import { quoteValueForMessage } from "../diagnostics/inputProblem.js";

/** One way to read a text that has several, such as `1.440min` or `6m`. */
export interface Reading {
  /** A spelling that has only this reading. */
  readonly canonical: string;
  /** The value in its base unit, with money roughly in dollars. */
  readonly size: number;
  /** True if people who mean this value rarely write it this way, as with `1,500` for one and a half. */
  readonly isUnusual: boolean;
}

/** The values of one kind of quantity that make sense in a field. Values outside it are valid, if they have one reading. */
export interface PlausibleRange {
  /** The name of the kind, such as "duration". */
  readonly kind: string;
  readonly min: number;
  readonly max: number;
}

/** The readings of a text. The first is the default: English notation, with `m` for minutes. */
export interface Readings {
  readonly all: readonly Reading[];
  /** The range of the kind, which applies unless the field has its own. */
  readonly range: PlausibleRange;
}

/**
 * Lists the default reading and its rivals. A text without rivals has its default reading, and any other is an error.
 *
 * - If the default is in the range, a rival is in the range too, and is usually written this way.
 * - If the default is out of the range, either of the two makes a rival.
 */
export function listPlausibleReadings({ all, range }: Readings, ofField: PlausibleRange = range): readonly Reading[] {
  const { min, max } = ofField.kind === range.kind ? ofField : range;
  const isInRange = ({ size }: Reading): boolean => size >= min && size <= max;
  const isRival = (other: Reading): boolean =>
    isInRange(all[0]!) ? isInRange(other) && !other.isUnusual : isInRange(other) || !other.isUnusual;
  return all.filter((reading, i) => i === 0 || isRival(reading));
}

/** Words the error for a text that has several plausible readings. */
export const describeAmbiguousText = (text: string, spellings: readonly string[]): string =>
  `${quoteValueForMessage(text)} can mean ${spellings.join(" or ")}; write the one you mean`;
