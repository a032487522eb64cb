import { leadingNumber } from "./digits.js";
import { reader } from "./quantity.js";
import { unitTable } from "./unitTable.js";

const METRES = unitTable([
  [1, "m", "metre", "meter"],
  [1000, "km", "kilometre", "kilometer"],
  [1609.344, "mi", "mile"],
]);

/** Parses a distance such as `600km` or `40 miles` into meters ≥ 0. */
export const parseDistance = reader<number>({
  name: "distance",
  accepted: "a number with m, km or mi",
  words: METRES.words,
  ways(text) {
    const amount = leadingNumber(text);
    const unit = METRES.of(amount?.rest ?? "");
    if (!amount || unit === undefined) return [];
    return amount.readings.map(({ number, digits }) => ({ value: number * unit, written: `${digits}${amount.rest}` }));
  },
  fault: (text) =>
    leadingNumber(text)?.rest === "" ? { message: "has no unit (a number with m, km or mi)" } : undefined,
});
