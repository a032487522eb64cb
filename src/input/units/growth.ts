import { hundredth, leadingNumber } from "./digits.js";
import { flowIn, periods } from "./period.js";
import { reader, type Way } from "./quantity.js";
import { PERCENT } from "./share.js";
import { YEAR } from "./time.js";

/** The limits of yearly growth. Nothing grows tenfold a year for long, and nothing shrinks to zero at once. */
const [LEAST, MOST] = [-0.99, 10];

/** Parses yearly growth (`25%`, `25%/y`, `-5%`, `0.25`) into a fraction of the previous year's value. */
export const parseGrowth = reader<number>({
  name: "growth a year",
  accepted: "such as 25%, from -99% to 1000%",
  words: [],
  released: { form: /^\+?[\d.]+\s*(?:\/y|\/year)?$/, way: -1 },
  ways(text) {
    const { of, per } = flowIn(text) ?? { of: text, per: "y" };
    const [, sign = "", amount = ""] = /^([+-]?)\s*(.*)$/.exec(of) ?? [];
    const read = leadingNumber(amount);
    if (!read || periods(per)[0]?.value !== YEAR) return [];
    return read.readings.flatMap((digits) => readingsOf(digits, sign, read.rest)).filter(isPossible);
  },
});

const isPossible = ({ value }: Way<number>): boolean => value >= LEAST && value <= MOST;

/**
 * Lists the interpretations of a growth figure. A bare number above 1 may be a ratio, or a percentage without its sign.
 */
function readingsOf({ number, digits }: { number: number; digits: string }, sign: string, unit: string): Way<number>[] {
  const way = (value: number, written: string) => {
    return { value: sign === "-" ? -value : value, written: `${sign}${written}%` };
  };
  const percent = way(hundredth(digits), digits);
  if (PERCENT.test(unit)) return [percent];
  if (unit !== "") return [];
  const ratio = way(number, String(Number((number * 100).toPrecision(15))));
  return number < 1 ? [ratio] : [percent, ratio];
}
