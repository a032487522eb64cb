// A workbook stores 50% as 0.5, and €24,000 as 24000. The unit is in the cell's number format (ECMA-376, part 1, 18.8.30),
// which the library that reads the cells does not expose.
import { disambiguateDecimalPoint } from "../../input/units/parseNumber.js";
import { DAY, HOUR, MINUTE } from "../../input/units/timeConstants.js";
import { memoize } from "../../kernel/memoize.js";
import { type NumberFormat, parseFormatCode } from "./formatCodes.js";
import { guessBuiltInCurrency, type TextSearch } from "./formatCurrencies.js";
import { listTags, readAttribute } from "./workbookXml.js";

/** Returns a code with the unit of a format that a workbook may use without defining it. */
function findBuiltInCode(id: number, hasText: TextSearch): string {
  if ([5, 6, 7, 8, 42, 44].includes(id)) return `${guessBuiltInCurrency(hasText)}0`;
  if (id === 9 || id === 10) return "0%";
  return id === 46 ? "[h]:mm:ss" : "0";
}

/** Lists the format of each cell style in `styles.xml`; undefined where it has no unit. */
export function readNumberFormats(styles: string, hasText: TextSearch): (NumberFormat | undefined)[] {
  const findElement = (name: string): string =>
    new RegExp(`<(?:\\w+:)?${name}\\b.*?</(?:\\w+:)?${name}>`, "s").exec(styles)?.[0] ?? "";
  const readId = (tag: string): number => Number(readAttribute(tag, "numFmtId") ?? 0);
  const codes = new Map(
    listTags(findElement("numFmts"), "numFmt").map((tag) => [readId(tag), readAttribute(tag, "formatCode")]),
  );
  const parse = memoize((id: number) => parseFormatCode(codes.get(id) ?? findBuiltInCode(id, hasText), hasText));
  return listTags(findElement("cellXfs"), "xf").map((tag) => parse(readId(tag)));
}

/** Writes one number and one unit, because "4:00" could be a time of day, or four minutes. */
function formatElapsedTime(days: number): string {
  const seconds = Number((days * DAY).toFixed(2));
  if (seconds % HOUR === 0) return `${seconds / HOUR} h`;
  return seconds % MINUTE === 0 ? `${seconds / MINUTE} min` : `${seconds} s`;
}

function formatStoredNumber(stored: number, format: NumberFormat): string {
  if (format === "elapsedTime") return formatElapsedTime(stored);
  const shown = Number(Number(`${stored.toFixed(20)}e${format.exponent}`).toPrecision(15));
  return `${disambiguateDecimalPoint(`${shown}`)} ${format.unit}`;
}

const CELL = /<((?:\w+:)?)c( [^<>]*)(?<!\/)>(.*?)<\/\1c>/gs;

/** Turns into text the cells of a sheet that are more than their value: numbers with a unit, errors, and formulas without a result. */
export function writeCellsAsShown(xml: string, formats: readonly (NumberFormat | undefined)[]): string {
  if (!formats.some(Boolean) && !/ t="e"|<(?:\w+:)?f[ >]/.test(xml)) return xml;
  return xml.replace(CELL, (cell, prefix: string, attributes: string, content: string) => {
    const type = / t="(\w+)"/.exec(attributes)?.[1] ?? "n";
    const value = /<(?:\w+:)?v>([^<]+)</.exec(content)?.[1];
    const format = formats[Number(/ s="(\d+)"/.exec(attributes)?.[1] ?? 0)];
    let text = type === "e" ? value : undefined;
    if (type === "n" && value === undefined && /<(?:\w+:)?f[ >/]/.test(content)) text = "a formula without a result";
    else if (type === "n" && value !== undefined && format) text = formatStoredNumber(Number(value), format);
    if (text === undefined) return cell;
    return `<${prefix}c${attributes.replace(/ [st]="\w*"/g, "")} t="str"><${prefix}v>${text}</${prefix}v></${prefix}c>`;
  });
}
