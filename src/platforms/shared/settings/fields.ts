import { quote } from "../../../input/diagnostics/problem.js";
import { count, quantity } from "../../../input/document/fields.js";
import { parseDuration } from "../../../input/units/duration.js";
import type { Parsed } from "../../../input/units/quantity.js";

/** How the software's own files count, and from and up to which number such a setting is likely to be one of theirs. */
const COUNTS = {
  ms: { word: "milliseconds", least: 50, most: 1e7 },
  s: { word: "seconds", least: 0, most: 1000 },
} as const;

/** Times that the software's own files hold as bare numbers of one unit: copied from there, they lack it here. */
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

export const inMs = countedIn("ms");
export const inS = countedIn("s");

/** Members of an ensemble that votes; nobody runs more. */
export const votingMembers = count.max(25);
