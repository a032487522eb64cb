import { PERCENT_UNIT_PATTERN } from "./fraction.js";
import { parseLeadingNumber, percentToFraction } from "./parseNumber.js";
import { createQuantityParser, type QuantityInterpretation } from "./quantityParser.js";
import { YEAR } from "./timeConstants.js";
import { listTimeUnitInterpretations, splitRateText } from "./timeUnits.js";

/** The limits of yearly growth. Nothing grows tenfold a year for long, and nothing shrinks to zero at once. */
const MIN = -0.99;
const MAX = 10;

/** Parses yearly growth (`25%`, `25%/y`, `-5%`, `0.25`) into a fraction of the previous year's value. */
export const parseYearlyGrowth = createQuantityParser<number>({
  name: "annual growth rate",
  accepted: "such as 25%, from -99% to 1000%",
  unitNames: [],
  interpret(text) {
    const { of, per } = splitRateText(text) ?? { of: text, per: "y" };
    const [, sign = "", amount = ""] = /^([+-]?)\s*(.*)$/.exec(of) ?? [];
    const parsed = parseLeadingNumber(amount);
    if (!parsed || listTimeUnitInterpretations(per)[0]?.value !== YEAR) return [];
    return parsed.variants.flatMap((variant) => interpretGrowth(variant, sign, parsed.rest)).filter(isInRange);
  },
});

const isInRange = ({ value }: QuantityInterpretation<number>): boolean => value >= MIN && value <= MAX;

/**
 * Lists the interpretations of a growth figure. A bare number above 1 may be a ratio, or a percentage without its sign.
 */
function interpretGrowth(
  { number, digits }: { number: number; digits: string },
  sign: string,
  unit: string,
): QuantityInterpretation<number>[] {
  const toVariant = (value: number, text: string) => {
    return { value: sign === "-" ? -value : value, canonical: `${sign}${text}%` };
  };
  const percent = toVariant(percentToFraction(digits), digits);
  if (PERCENT_UNIT_PATTERN.test(unit)) return [percent];
  if (unit !== "") return [];
  const ratio = toVariant(number, String(Number((number * 100).toPrecision(15))));
  return number < 1 ? [ratio] : [ratio, percent];
}
