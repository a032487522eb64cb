import { listDurationInterpretations, parseDuration } from "./duration.js";
import { parseFraction, parseUpperLimitFraction } from "./fraction.js";
import { LARGE_SHARES } from "./plausibleRanges.js";
import { createQuantityParser, type QuantityParseResult, withPlausibleRange } from "./quantityParser.js";
import { listTimeUnitInterpretations, splitRateText } from "./timeUnits.js";

/** Parses a fraction of time in [0, 1]: `1h/month`, `8h a year` or `0.1%`. A month is a twelfth of a year. */
export function parseTimeFraction(text: string): QuantityParseResult<number> {
  const fraction = parseUpperLimitFraction(text);
  return "value" in fraction || fraction.isAmbiguous || /^[\d.,\s]*%?$/.test(text)
    ? fraction
    : parseTimePerPeriod(text);
}

/**
 * Parses an availability, written as a percentage (`99.9%`) or as the downtime it allows (`43 min/month`), into a
 * fraction in [0, 1].
 */
export function parseAvailability(text: string): QuantityParseResult<number> {
  const fraction = withPlausibleRange(parseFraction, LARGE_SHARES)(text);
  if ("value" in fraction || !splitRateText(text.trim())) return fraction;
  const downtime = parseTimePerPeriod(text);
  if ("value" in downtime) return { value: 1 - downtime.value };
  return downtime.isAmbiguous ? { message: downtime.message, isAmbiguous: true } : fraction;
}

const parseTimePerPeriod = createQuantityParser<number>({
  name: "time budget",
  accepted: "a duration per period such as 1h/month, or a percentage such as 0.1%",
  unitNames: [],
  bound: "upper",
  interpret(text) {
    const split = splitRateText(text);
    if (!split) return [];
    return listDurationInterpretations(split.of)
      .flatMap((time) =>
        listTimeUnitInterpretations(split.per).map(({ value, canonical }) => ({
          value: time.value / value,
          canonical: `${time.canonical}/${canonical}`,
          isUnusual: time.isUnusual,
        })),
      )
      .filter(({ value }) => value <= 1);
  },
  diagnose(text) {
    const { of, per } = splitRateText(text) ?? { of: text };
    if (!("value" in parseDuration(of)) || (per && listTimeUnitInterpretations(per).length === 0)) return undefined;
    if (per) return { message: "is longer than its period" };
    return { message: `has no period; write ${text}/month or ${text}/y` };
  },
});
