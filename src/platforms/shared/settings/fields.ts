import { quote } from "../../../input/diagnostics/problem.js";
import { count, quantity } from "../../../input/document/fields.js";
import { parseDuration } from "../../../input/units/duration.js";
import type { Parsed } from "../../../input/units/quantity.js";

/** The units of platforms' own config files, and the range in which a bare number is plausible in each unit. */
const COUNTS = {
  ms: { word: "milliseconds", least: 50, most: 1e7 },
  s: { word: "seconds", least: 0, most: 1000 },
} as const;

/**
 * Creates schemas for durations that a platform's config file holds as bare numbers in `unit`. A number copied from
 * there without its unit gets an error that suggests one.
 */
function countedIn(unit: keyof typeof COUNTS) {
  const { word, least, most } = COUNTS[unit];
  const parse = (text: string): Parsed<number> => {
    const read = parseDuration(text);
    const bare = /^\s*(\d+(?:\.\d+)?)\s*$/.exec(text)?.[1];
    if ("value" in read || bare === undefined) return read;
    const isLikely = Number(bare) >= least && Number(bare) < most;
    const written = isLikely ? `write ${bare}${unit}` : `write ${bare}ms or ${bare}s`;
    const message = `${quote(text)} has no unit; the software's own file counts ${word}: ${written}`;
    return { message, suggestion: isLikely ? `${bare}${unit}` : undefined };
  };
  const duration = quantity(parse, "duration", "string", "30s");
  return { duration, span: duration.refine((seconds) => seconds > 0, "must be longer than nothing") };
}

/** Schemas for a duration setting that the platform's own config file counts in milliseconds. */
export const inMs = countedIn("ms");
/** Schemas for a duration setting that the platform's own config file counts in seconds. */
export const inS = countedIn("s");

/** Schema for the number of voting members of an ensemble. No real deployment exceeds the maximum. */
export const votingMembers = count.max(25);
