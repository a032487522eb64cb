import { type Digits, hundredth, leadingNumber } from "./digits.js";
import { type Kind, reader, type Way } from "./quantity.js";

const WORDS = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
export const PERCENT = /^(?:%|percent|per cent|pct|prozent)$/i;

/** Defines the syntax of a fraction. `bareOne` lists what a bare `1` may mean. */
const shares = (one: readonly Way<number>[], bound: "upper" | "lower"): Kind<number> => ({
  name: "share",
  accepted: "0% to 100%, or a ratio from 0 to 1",
  words: ["percent", "nines"],
  bound,
  released: { form: /^[\d.e+]+$/i, way: -1 },
  ways(text) {
    const nines = /^(\d|[a-z]+) (?:nines?|9s)$/.exec(text.toLowerCase())?.[1];
    const count = nines === undefined ? 0 : /\d/.test(nines) ? Number(nines) : WORDS.indexOf(nines);
    if (count > 0) return [{ value: 1 - Number(`1e-${count}`), written: text }];
    const amount = leadingNumber(text);
    return (amount?.readings ?? [])
      .flatMap((digits) => readingsOf(digits, amount!.rest, one))
      .filter(({ value }) => value <= 1);
  },
  fault(text) {
    const amount = leadingNumber(text);
    const isWhole = amount && (amount.rest === "" || PERCENT.test(amount.rest));
    return isWhole ? { message: "is more than the whole (0% to 100%, or a ratio from 0 to 1)" } : undefined;
  },
});

const WHOLE: Way<number> = { value: 1, written: "100%" };
const PERCENT_OR_WHOLE: readonly Way<number>[] = [{ value: 0.01, written: "1%" }, WHOLE];

/**
 * Parses a fraction in [0, 1]: `99.95%`, the ratio `0.9995`, or `four nines`. A number above 1 is a percentage. A bare
 * `1` is ambiguous (1% or 100%), but `1.0` is a ratio.
 */
export const parseShare = reader<number>(shares(PERCENT_OR_WHOLE, "lower"));

/** Parses a fraction that is an upper limit, such as the time spent degraded: `0.1%` or `< 0.1%`. */
export const parseMaxShare = reader<number>(shares(PERCENT_OR_WHOLE, "upper"));

/** Parses a ratio in [0, 1], such as a spare's failure rate relative to an active node's. A bare `1` means 100%. */
export const parseRatio = reader<number>(shares([WHOLE], "lower"));

function readingsOf({ number, digits }: Digits, unit: string, one: readonly Way<number>[]): readonly Way<number>[] {
  const percent = { value: hundredth(digits), written: `${digits}%` };
  if (PERCENT.test(unit)) return [percent];
  if (unit !== "") return [];
  if (number < 1) return [{ value: number, written: digits }];
  if (number === 1) return digits.includes(".") ? [WHOLE] : one;
  return [percent];
}

/** The most decimals of a percentage that are meaningful in a double. */
const MOST_DECIMALS = 11;

/**
 * Formats a fraction as a percentage, with three significant digits of its distance from 0 or 1, whichever is nearer:
 * "1.25%", "99.9994%". It never rounds to 0% or 100%, and shows "less than …" or "more than …" instead.
 */
export function formatShare(share: number): string {
  if (share === 0 || share === 1) return `${100 * share}%`;
  const nearest = Math.min(share, 1 - share) * 100;
  const decimals = 2 - Number(nearest.toExponential().split("e")[1]);
  const limit = Number(`1e-${MOST_DECIMALS}`);
  if (nearest < limit) return share < 0.5 ? `less than ${limit.toFixed(MOST_DECIMALS)}%` : `more than ${NINES}%`;
  const text = (share * 100).toFixed(Math.min(Math.max(decimals, 0), MOST_DECIMALS));
  return `${text.includes(".") ? text.replace(/\.?0+$/, "") : text}%`;
}

const NINES = `99.${"9".repeat(MOST_DECIMALS)}`;
