import { parseLeadingNumber } from "./parseNumber.js";
import { createQuantityParser } from "./quantityParser.js";
import { createMeasurementUnitTable } from "./unitTable.js";

const METERS = createMeasurementUnitTable([
  [1, "m", "metre", "meter"],
  [1000, "km", "kilometre", "kilometer"],
  [1609.344, "mi", "mile"],
]);

/** Parses a distance such as `600km` or `40 miles` into meters ≥ 0. */
export const parseDistance = createQuantityParser<number>({
  name: "distance",
  accepted: "a number with m, km or mi",
  unitNames: METERS.names,
  interpret(text) {
    const amount = parseLeadingNumber(text);
    const unit = METERS.lookUp(amount?.rest ?? "");
    if (!amount || unit === undefined) return [];
    return amount.variants.map(({ number, digits }) => ({
      value: number * unit,
      canonical: `${digits}${amount.rest}`,
    }));
  },
  diagnose: (text) =>
    parseLeadingNumber(text)?.rest === "" ? { message: "has no unit (a number with m, km or mi)" } : undefined,
});
