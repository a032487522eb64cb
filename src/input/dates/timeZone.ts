import { DAY, HOUR } from "../units/time.js";

/** A time zone. Its rules come from the caller, as this layer has no time zone database. */
export interface TimeZone {
  readonly name: string;
  /** Seconds by which local time is ahead of UTC at a moment. */
  offsetAt(moment: number): number;
}

export const UTC: TimeZone = { name: "UTC", offsetAt: () => 0 };

const OFFSET = /^(?:UTC|GMT)? ?([+\u2212-])(0?\d|1[0-4])(?::?([0-5]\d)(?::(\d\d))?)?$/i;

/** Parses an offset from UTC such as `+05:30` or `UTC-8`, in seconds; undefined if the text is none. */
export function parseOffset(text: string): number | undefined {
  const [, sign, hours, minutes = 0, seconds = 0] = OFFSET.exec(text) ?? [];
  if (sign === undefined) return undefined;
  return (sign === "+" ? 1 : -1) * (Number(hours) * HOUR + Number(minutes) * 60 + Number(seconds));
}

/** Finds UTC, or a zone at a fixed offset from it; undefined for any other name. */
export function findFixedZone(name: string): TimeZone | undefined {
  if (/^(utc|gmt|z)$/i.test(name)) return UTC;
  const offset = parseOffset(name);
  return offset === undefined ? undefined : { name, offsetAt: () => offset };
}

/** Converts a moment to the local wall-clock time, counted in seconds since 1970 like a moment. */
export const toLocal = (zone: TimeZone, moment: number): number => moment + zone.offsetAt(moment);

/**
 * Converts a local wall-clock time to a moment. Around a change of the clocks, a time that occurs twice is the first of the two,
 * and one that is skipped is read with the offset before the change.
 */
export function toUtc(zone: TimeZone, local: number): number {
  const [before, after] = [zone.offsetAt(local - DAY), zone.offsetAt(local + DAY)];
  const offset = [before, after].find((one) => zone.offsetAt(local - one) === one);
  return local - (offset ?? before);
}
