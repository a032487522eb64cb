import { parseLeadingNumber } from "../../input/units/parseNumber.js";

/** Matches a number whose only mark may separate either thousands or decimals. */
export const AMBIGUOUS_NUMBER = /^[1-9]\d{0,2}([.,])\d{3}(?![\d.,]|e[+-]?\d)/i;

/** Says what such a number can mean, for the end of an error. */
export const describeAmbiguity = (number: string): string =>
  `can mean ${number.replace(/[.,]/, "")} or ${number.replace(",", ".")}0; write the one you mean`;

/** Returns the decimal mark that the numbers of a column show, or "" if they show none or both. */
export function findDecimalMark(cells: readonly (string | number | undefined)[]): string {
  const marks = new Set<string>();
  for (const cell of cells) {
    const text = typeof cell === "string" ? cell.replace(/^[$€£] ?/, "") : "";
    const [, digits, mark] = /^([\d.,' ]*([.,])\d+)[^\d.,-]*$/.exec(text) ?? [];
    const parsed = digits && !AMBIGUOUS_NUMBER.test(digits) ? parseLeadingNumber(digits) : undefined;
    // A mark that is repeated separates thousands, so the other one is the decimal mark.
    if (parsed) marks.add(parsed.variants[0]!.digits.includes(".") === (mark === ".") ? "." : ",");
  }
  return marks.size === 1 ? [...marks][0]! : "";
}
