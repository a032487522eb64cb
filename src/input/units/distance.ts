import { allowExactThousands, disambiguateDecimalPoint, parseLeadingNumber } from "./parseNumber.js";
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
  plausible: { min: 100, max: 20_000e3 },
  interpret(text) {
    const amount = parseLeadingNumber(text);
    const unit = METERS.lookUp(amount?.rest ?? "");
    if (!amount || unit === undefined) return [];
    return allowExactThousands(amount).map(({ number, digits, isUnusual }) => ({
      value: number * unit,
      canonical: `${disambiguateDecimalPoint(digits)}${amount.rest}`,
      isUnusual,
    }));
  },
  diagnose: (text) =>
    parseLeadingNumber(text)?.rest === "" ? { message: "has no unit (a number with m, km or mi)" } : undefined,
});
