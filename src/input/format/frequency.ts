import { formatInterval } from "../units/duration.js";
import { YEAR } from "../units/timeConstants.js";
import { formatInteger } from "./numbers.js";

/** Formats the frequency of a rare event, to two digits: "once in 830 years". */
export function formatOnceIn(years: number): string {
  const rounded = Number(years.toPrecision(2));
  return `once in ${rounded < 1000 ? formatInterval(rounded * YEAR) : `${formatInteger(rounded)} years`}`;
}
