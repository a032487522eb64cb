import { range, sumBy } from "../../../../../kernel/collections.js";
import {
  encodeJson,
  toBoolean,
  toCharacters,
  toInteger,
  toKnownText,
  toList,
  toNumber,
  toText,
} from "../conversions.js";
import { MAX_STRING_LENGTH } from "../limits.js";
import type { FunctionTable, Scope } from "../scope.js";
import { containsMarker, createValue, isList, isUnknown, TOO_LARGE, UNKNOWN_OPERAND, type Value } from "../values.js";
import { failCall } from "./collections.js";
import { compilePattern, UNSUPPORTED_PATTERN } from "./regularExpressions.js";

/** Transforms the text between the markers of a string. */
const mapKnownText = (value: Value | undefined, transform: (text: string) => string): string =>
  toText(value)
    .split(/(⟦[^⟦⟧]*⟧)/)
    .map((piece, i, pieces) => (i % 2 === 1 || (piece === "" && pieces.length > 1) ? piece : transform(piece)))
    .join("");

/** Removes the given characters from the end of a text and, if asked, from its start. */
function trimCharacters(text: string, characters: string, shouldTrimStart: boolean): string {
  const set = new Set(characters);
  let start = 0;
  let end = text.length;
  while (end > 0 && set.has(text[end - 1]!)) end--;
  while (shouldTrimStart && start < end && set.has(text[start]!)) start++;
  return text.slice(start, end);
}

function join(separator: string, texts: readonly string[]): string | Value {
  return sumBy(texts, ({ length }) => length + separator.length) > MAX_STRING_LENGTH
    ? TOO_LARGE
    : texts.join(separator);
}

const FORMAT_VERB = /%([-+ #0]{0,5})([1-9]\d?)?(?:\.(\d\d?))?(?:\[(\d{1,3})\])?(.?)/gs;
const RADIXES: Readonly<Record<string, number>> = { b: 2, o: 8, d: 10, x: 16, X: 16 };

/** Formats a value. The result is unknown for the rarer verbs, and where Go rounds or writes an exponent. */
function formatArgument(value: Value, verb: string, precision: string | undefined): string {
  const { data } = value;
  if (isUnknown(value)) return toText(value);
  if (verb === "s") return Number(precision) ? toCharacters(value).slice(0, Number(precision)).join("") : toText(value);
  const isTie = new RegExp(`\\.\\d{${Number(precision ?? 6)}}5$`).test(String(data));
  if (verb === "f" && !isTie) return toNumber(value).toFixed(Number(precision ?? 6));
  if (precision) throw UNKNOWN_OPERAND;
  if (verb === "q") return encodeJson(createValue(toText(value)));
  if (verb === "t") return String(toBoolean(value));
  if (verb === "v" && (typeof data !== "number" || /^-?(?!0\.0000)\d{1,6}(\.|$)/.test(String(data))))
    return typeof data === "object" ? encodeJson(value) : toText(value);
  if (!RADIXES[verb]) throw UNKNOWN_OPERAND;
  const digits = toInteger(value).toString(RADIXES[verb]);
  return verb === "X" ? digits.toUpperCase() : digits;
}

function format([pattern, ...args]: readonly Value[]): string {
  let next = 0;
  let used = 0;
  let length = 0;
  const result = mapKnownText(pattern, (piece) =>
    piece.replace(FORMAT_VERB, (_, flags: string, width = "0", precision, position, verb: string) => {
      if (verb === "%") return "%";
      if (position) next = Number(position) - 1;
      const text = formatArgument(args[next++] ?? failCall("format"), verb, precision);
      [used, length] = [Math.max(used, next), length + text.length + Number(width)];
      if (length > MAX_STRING_LENGTH) failCall("format");
      if (!/^[-0]?$/.test(flags) || (flags === "0" && text.startsWith("-"))) throw UNKNOWN_OPERAND;
      if (verb === "t") return text;
      return flags === "-" ? text.padEnd(Number(width)) : text.padStart(Number(width), flags || " ");
    }),
  );
  return used < args.length && !containsMarker(toText(pattern)) ? failCall("format") : result;
}

function formatList(args: readonly Value[], { budget }: Scope): Value[] {
  if (args.some(isUnknown) && !args.some(({ data }) => isList(data))) throw UNKNOWN_OPERAND;
  const count = args.map(({ data }) => data).find(isList)?.length ?? 1;
  return range(count).map((i) => {
    const row = args.map((value) => (isList(value.data) ? (value.data[i] ?? failCall("formatlist")) : value));
    const text = createValue(format(row));
    budget.spendSteps(text.size + sumBy(row, ({ size }) => size), args[0]!.at!);
    return text;
  });
}

function replace([subject, search, substitute]: readonly Value[], scope: Scope): string | Value {
  const { length } = toText(subject);
  const pattern = toKnownText(search);
  const replacement = toText(substitute);
  if (!/^\/.*\/$/s.test(pattern)) {
    const growth = (toText(subject).split(pattern).length - 1) * replacement.length;
    if (growth > MAX_STRING_LENGTH) return TOO_LARGE;
    return mapKnownText(subject, (text) => text.replaceAll(pattern, () => replacement));
  }
  if (length * replacement.length > MAX_STRING_LENGTH) return TOO_LARGE;
  const expression = compilePattern(pattern.slice(1, -1), length, scope, search!.at!);
  const template = replacement.replace(/\$(?:\{(\w+)\}|(\w+)|\$)?/g, (_, braced?: string, bare?: string) => {
    const name = braced ?? bare;
    return name === undefined
      ? "$$"
      : name === "0"
        ? "$&"
        : /^\d+$/.test(name)
          ? `$${name.padStart(2, "0")}`
          : `$<${name}>`;
  });
  return expression ? mapKnownText(subject, (text) => text.replace(expression, template)) : UNSUPPORTED_PATTERN;
}

export const STRING_FUNCTIONS: FunctionTable = {
  chomp: ([text]) => trimCharacters(toText(text), "\r\n", false),
  endswith: ([text, suffix]) => toKnownText(text).endsWith(toKnownText(suffix)),
  format,
  formatlist: formatList,
  indent: ([width, text]) =>
    join(`\n${" ".repeat(Math.min(Math.max(toInteger(width), 0), MAX_STRING_LENGTH))}`, toText(text).split("\n")),
  join: ([separator, ...lists]) => join(toText(separator), lists.flatMap(toList).map(toText)),
  lower: ([text]) => mapKnownText(text, (piece) => piece.toLowerCase()),
  replace,
  split: ([separator, text]) =>
    toKnownText(text)
      .split(toKnownText(separator))
      .map((piece) => createValue(piece, text!.at)),
  startswith: ([text, prefix]) => toKnownText(text).startsWith(toKnownText(prefix)),
  strcontains: ([text, part]) => toKnownText(text).includes(toKnownText(part)),
  substr: ([text, offset, length]) =>
    toCharacters(text)
      .slice(toInteger(offset))
      .slice(0, toInteger(length) < 0 ? undefined : toInteger(length))
      .join(""),
  title: ([text]) =>
    mapKnownText(text, (piece) => piece.replace(/(?<!\w|[^\p{ASCII}\s])\p{Ll}/gu, (letter) => letter.toUpperCase())),
  trim: ([text, characters]) => trimCharacters(toText(text), toKnownText(characters), true),
  trimprefix: ([value, part]) => {
    const text = toText(value);
    const prefix = toKnownText(part);
    return text.startsWith(prefix) ? text.slice(prefix.length) : text;
  },
  trimspace: ([text]) => toText(text).trim(),
  trimsuffix: ([value, part]) => {
    const text = toText(value);
    const suffix = toKnownText(part);
    return text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text;
  },
  upper: ([text]) => mapKnownText(text, (piece) => piece.toUpperCase()),
};
