import { DAY, HOUR } from "../units/timeConstants.js";

/** A time zone. Its rules come from the caller, as this layer has no time zone database. */
export interface TimeZone {
  readonly name: string;
  /** Returns the seconds by which local time is ahead of UTC at a timestamp. */
  offsetAt(time: number): number;
}

export const UTC: TimeZone = { name: "UTC", offsetAt: () => 0 };

const OFFSET = /^(?:UTC|GMT)? ?([+\u2212-])(0?\d|1[0-4])(?::?([0-5]\d)(?::(\d\d))?)?$/i;

/** Parses a UTC offset such as `+05:30` or `UTC-8` into seconds. Returns undefined for any other text. */
export function parseUtcOffset(text: string): number | undefined {
  const [, sign, hours, minutes = 0, seconds = 0] = OFFSET.exec(text) ?? [];
  if (sign === undefined) return undefined;
  return (sign === "+" ? 1 : -1) * (Number(hours) * HOUR + Number(minutes) * 60 + Number(seconds));
}

/** Finds UTC, or a zone at a fixed offset from it; undefined for any other name. */
export function findFixedOffsetZone(name: string): TimeZone | undefined {
  if (/^(utc|gmt|z)$/i.test(name)) return UTC;
  const offset = parseUtcOffset(name);
  return offset === undefined ? undefined : { name, offsetAt: () => offset };
}

/** Converts a timestamp to local wall-clock time, also counted in seconds since 1970. */
export const toLocalTime = (zone: TimeZone, time: number): number => time + zone.offsetAt(time);

/**
 * Converts a local wall-clock time to a timestamp. Around a daylight saving change, a repeated time resolves to its
 * first occurrence, and a skipped time uses the offset from before the change.
 */
export function toUtc(zone: TimeZone, local: number): number {
  const before = zone.offsetAt(local - DAY);
  const after = zone.offsetAt(local + DAY);
  const offset = [before, after].find((one) => zone.offsetAt(local - one) === one);
  return local - (offset ?? before);
}
