import { findFixedZone, parseOffset, type TimeZone } from "../input/dates/timeZone.js";
import { DAY } from "../input/units/time.js";
import { getOrCompute } from "../kernel/remembered.js";

/**
 * Finds a time zone by its IANA name (`Europe/Berlin`) or as a fixed offset; undefined where there is none. The rules of named zones come
 * from Node's own database, so this belongs to the command line: the layers below it depend on no machine.
 */
export function findTimeZone(name: string): TimeZone | undefined {
  const fixed = findFixedZone(name);
  if (fixed) return fixed;
  // Intl takes abbreviations for other zones than most people do: BST is Bangladesh.
  if (!name.includes("/")) return undefined;
  let format: Intl.DateTimeFormat;
  try {
    format = new Intl.DateTimeFormat("en-US", { timeZone: name, timeZoneName: "longOffset" });
  } catch {
    return undefined;
  }
  const lookUp = (moment: number): number =>
    parseOffset(
      format
        .format(1000 * moment)
        .split(" ")
        .at(-1)!,
    ) ?? 0;
  const midnights = new Map<number, number>();
  const atMidnight = (day: number): number => {
    return getOrCompute(midnights, day, () => lookUp(day * DAY));
  };
  return {
    name,
    offsetAt(moment) {
      const day = Math.floor(moment / DAY);
      return atMidnight(day) === atMidnight(day + 1) ? atMidnight(day) : lookUp(moment);
    },
  };
}
