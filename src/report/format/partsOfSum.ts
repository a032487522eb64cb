// Rounds the parts of an amount so that a reader can add them up.

import { formatMoneyAmount } from "../../input/format/numbers.js";
import { sum } from "../../kernel/collections.js";

/** A sum is shown with this many significant digits. */
const DIGITS = 3;

const findUnit = (total: number): number => Number(`1e${Math.max(0, String(Math.round(total)).length - DIGITS)}`);

/** Rounds amounts to the third digit of their sum, so that they add up to that sum as it is shown. The first is rounded to the nearest. */
export function roundPartsOfSum(amounts: readonly number[]): number[] {
  const unit = findUnit(sum(amounts));
  const roundFirst = (count: number): number => unit * Math.round(sum(amounts.slice(0, count)) / unit);
  return amounts.map((_, i) => roundFirst(i + 1) - roundFirst(i));
}

/** Formats amounts as `roundPartsOfSum` rounds them. One that would disappear is shown as a bound: "<$100". */
export function formatPartsOfSum(amounts: readonly number[], currency: string): string[] {
  const bound = `<${formatMoneyAmount(findUnit(sum(amounts)), currency)}`;
  return roundPartsOfSum(amounts).map((rounded, i) =>
    rounded === 0 && amounts[i]! > 0 ? bound : formatMoneyAmount(rounded, currency),
  );
}
