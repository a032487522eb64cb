import { allowExactThousands, disambiguateDecimalPoint, parseLeadingNumber } from "./parseNumber.js";
import { createQuantityParser } from "./quantityParser.js";
import { createMeasurementUnitTable } from "./unitTable.js";

const WATTS = createMeasurementUnitTable([
  [1, "w", "watt"],
  [1e3, "kw", "kilowatt"],
  [1e6, "mw", "megawatt"],
]);

/** Returns the watts of a unit such as `kW`, or undefined for an unknown one. `mW` is not taken for megawatts. */
export const findWattsPerUnit = (unit: string): number | undefined => (unit === "mW" ? undefined : WATTS.lookUp(unit));

/** Parses a power such as `800W` or `10.2 kW` into watts ≥ 0. A bare number is in watts. */
export const parsePower = createQuantityParser<number>({
  name: "power",
  accepted: "a number with W, kW or MW",
  unitNames: WATTS.names,
  plausible: { min: 10, max: 500e3 },
  interpret(text) {
    const amount = parseLeadingNumber(text);
    const unit = findWattsPerUnit(amount?.rest || "W");
    if (!amount || unit === undefined) return [];
    return allowExactThousands(amount).map(({ number, digits, isUnusual }) => ({
      value: number * unit,
      canonical: `${disambiguateDecimalPoint(digits)}${amount.rest || "W"}`,
      isUnusual,
    }));
  },
});
