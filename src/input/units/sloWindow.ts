import { quoteValueForMessage } from "../diagnostics/inputProblem.js";
import { formatDuration, parseDuration } from "./duration.js";
import { WAITS } from "./plausibleRanges.js";
import { type QuantityParseResult, withPlausibleRange } from "./quantityParser.js";
import { DAY, HOUR, YEAR } from "./timeConstants.js";

/** Calendar periods in seconds. Months and quarters have their average length. */
const PERIODS: ReadonlyMap<string, number> = new Map([
  ["hour", HOUR],
  ["day", DAY],
  ["week", 7 * DAY],
  ["month", YEAR / 12],
  ["quarter", YEAR / 4],
  ["year", YEAR],
]);

const MIN_WINDOW = 60;
const MAX_WINDOW = 10 * YEAR;

/**
 * Parses the window of an SLO into seconds: a duration (`30d`, `4w`) or a calendar period (`month`, `quarterly`, `1Q`).
 */
export function parseSloWindow(text: string): QuantityParseResult<number> {
  const bare = text.trim().replace(/^(?:rolling|calendar)[ -]|[ -]rolling$/i, "");
  const quarters = /^(\d+) ?(?:q|quarters?)$/i.exec(bare)?.[1];
  const months = /^(\d+)M$/.exec(bare)?.[1];
  const name = bare.toLowerCase().replace("daily", "day").replace(/ly$/, "");
  const named = quarters ? (Number(quarters) * YEAR) / 4 : months ? (Number(months) * YEAR) / 12 : PERIODS.get(name);
  const parsed = named === undefined ? withPlausibleRange(parseDuration, WAITS)(bare) : { value: named };
  if (!("value" in parsed)) {
    if (parsed.isAmbiguous) return parsed;
    if (/^\d+$/.test(bare)) return { message: `${quoteValueForMessage(text)} has no unit`, suggestion: `${bare}d` };
    return { message: `${quoteValueForMessage(text)} is not an SLO window (such as 30d, 4w, month or quarter)` };
  }
  if (parsed.value >= MIN_WINDOW && parsed.value <= MAX_WINDOW) return parsed;
  return { message: `${quoteValueForMessage(text)} must be between 1 minute and 10 years (such as 30d)` };
}

/** Formats an SLO window for use before a noun or after "per": "30 days", "month", "12 h". */
export function formatSloWindow(seconds: number): string {
  const [name] = [...PERIODS].find(([, length]) => length === seconds) ?? [];
  return name ?? (seconds % DAY === 0 ? `${seconds / DAY} days` : formatDuration(seconds));
}
