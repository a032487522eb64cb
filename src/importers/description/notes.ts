import { maskSecrets } from "../../input/diagnostics/maskSecrets.js";
import { type Problem, quote } from "../../input/diagnostics/problem.js";
import { type Entry, isPlaceholder, type Place } from "../../input/source/source.js";
import type { Value } from "./service.js";

/** Something that bears on availability and is in no figure. */
export interface LeftOut {
  readonly at: Place;
  readonly text: string;
}

const SECONDS = { ms: 0.001, s: 1 } as const;

/** Reads the values of a file, and keeps what is wrong with them and what is left out, to be told all at once. */
export class Notes {
  readonly problems: Problem[] = [];
  readonly leftOut: LeftOut[] = [];

  leaveOut(at: Place, text: string): void {
    this.leftOut.push({ at, text });
  }

  /** Of a value only the first word is quoted: a line that has run into it may hold anything. */
  refuse({ key, text = "", at }: Entry, wanted: string): undefined {
    const [word = "", more] = maskSecrets(text.trim()).split(/\s+/);
    const message = isPlaceholder(word)
      ? `is a placeholder that nobody has filled in; write ${wanted}, or give the file that is made from this one`
      : `${quote(more === undefined ? word : `${word} …`)} is not ${wanted}`;
    this.problems.push({ ...at, path: key, message });
  }

  /** A whole number; undefined where there is none, which is a problem if something else stands there. */
  count(entry: Entry | undefined, least = 0): Value<number> | undefined {
    if (entry?.text === undefined) return undefined;
    const value = /^[+-]?\d{1,15}(\.0)?$/.test(entry.text.trim()) ? Number(entry.text) : Number.NaN;
    if (value >= least) return { value, why: entry.key, at: entry.at };
    return this.refuse(entry, least >= 0 ? `a whole number of ${least} or more` : "a whole number");
  }

  /** A time that the file counts in a unit without saying it. */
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

/** A time as a file would count it: for the default of a setting that is not there. */
export const timeOf = (key: string, count: number, unit: keyof typeof SECONDS): Value<number> => ({
  value: tidy(count * SECONDS[unit]),
  why: key,
  written: (seconds) => String(tidy(seconds / SECONDS[unit])),
});

const tidy = (value: number): number => Number(value.toPrecision(12));
