import { maskSecrets } from "../../input/diagnostics/maskSecrets.js";
import { type Problem, quote } from "../../input/diagnostics/problem.js";
import { type Entry, isPlaceholder, type Place } from "../../input/source/source.js";
import type { Value } from "./service.js";

/** Something in a config file that affects availability but is not modeled. */
export interface LeftOut {
  readonly at: Place;
  readonly text: string;
}

const SECONDS = { ms: 0.001, s: 1 } as const;

/** Parses config values, and collects their problems and omissions so that all can be reported at once. */
export class Notes {
  readonly problems: Problem[] = [];
  readonly leftOut: LeftOut[] = [];

  leaveOut(at: Place, text: string): void {
    this.leftOut.push({ at, text });
  }

  /** Records an invalid value. Only its first word is quoted, because a line that ran into it may contain secrets. */
  refuse({ key, text = "", at }: Entry, wanted: string): undefined {
    const [word = "", more] = maskSecrets(text.trim()).split(/\s+/);
    const message = isPlaceholder(word)
      ? `is a placeholder that nobody has filled in; write ${wanted}, or give the file that is made from this one`
      : `${quote(more === undefined ? word : `${word} …`)} is not ${wanted}`;
    this.problems.push({ ...at, path: key, message });
  }

  /** Parses an integer ≥ `min`. Returns undefined if it is absent or invalid, and records a problem if invalid. */
  count(entry: Entry | undefined, least = 0): Value<number> | undefined {
    if (entry?.text === undefined) return undefined;
    const value = /^[+-]?\d{1,15}(\.0)?$/.test(entry.text.trim()) ? Number(entry.text) : Number.NaN;
    if (value >= least) return { value, why: entry.key, at: entry.at };
    return this.refuse(entry, least >= 0 ? `a whole number of ${least} or more` : "a whole number");
  }

  /** Parses a duration written as a bare number in the given unit. */
  time(entry: Entry | undefined, unit: keyof typeof SECONDS): Value<number> | undefined {
    if (entry?.text === undefined) return undefined;
    if (!/^\+?(\d{1,15}(\.\d*)?|\.\d+)$/.test(entry.text.trim()))
      return this.refuse(entry, `a number of ${unit === "s" ? "seconds" : "milliseconds"} without a unit`);
    return { ...timeOf(entry.key, Number(entry.text), unit), at: entry.at };
  }

  flag(entry: Entry | undefined): Value<boolean> | undefined {
    if (entry?.text === undefined) return undefined;
    const value = /^(true|yes|y|on|1)$/i.test(entry.text.trim());
    if (value || /^(false|no|n|off|0)$/i.test(entry.text.trim())) return { value, why: entry.key, at: entry.at };
    return this.refuse(entry, "true or false");
  }
}

/** Creates a duration value from a count in the file's unit, such as the default of an absent setting. */
export const timeOf = (key: string, count: number, unit: keyof typeof SECONDS): Value<number> => ({
  value: tidy(count * SECONDS[unit]),
  why: key,
  written: (seconds) => String(tidy(seconds / SECONDS[unit])),
});

const tidy = (value: number): number => Number(value.toPrecision(12));
