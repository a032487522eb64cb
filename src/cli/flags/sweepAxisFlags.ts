import type { z } from "zod";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { type AcceptedInputShapes, getAcceptedInputShapes } from "../../input/document/acceptedInputShapes.js";
import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";
import { describeAmbiguousText } from "../../input/units/plausibleReadings.js";
import { MAX_SWEEP_POINTS } from "../../jobs/compare/sweep.js";
import { listRepeatedFlagValues, NAME_AND_VALUE } from "../../jobs/question/flagValues.js";
import type { SweepAxis } from "../../results/sweepResultSchema.js";
import { resolveOverridePath } from "../../scenario/commandLineOverrides.js";
import { findFieldOfFlag } from "../../scenario/overrides/flaggedFields.js";
import { scenarioSchema } from "../../scenario/schema.js";
import { isSameFlag } from "./flagAliases.js";
import { createScenarioOverride } from "./scenarioFlags.js";

const EXAMPLE = "--vary nodes=3..9";

/**
 * Parses one or more `--vary name=values` flags into sweep axes.
 * @throws InputError
 */
export function parseSweepAxisFlags(raw: unknown): SweepAxis[] {
  const vary = listRepeatedFlagValues(raw).map(parseAxis);
  if (vary.length === 0) throw createInputError("--vary", "is required; name a setting and its values", EXAMPLE);
  const duplicate = vary.find(({ name }, i) => vary.findIndex((other) => isSameSetting(other.name, name)) < i);
  if (duplicate)
    throw createInputError(
      "--vary",
      `varies ${quoteValueForMessage(duplicate.name)} twice`,
      `${duplicate.name}=${duplicate.values.join(",")}`,
    );
  const points = vary.reduce((product, { values }) => product * values.length, 1);
  if (points > MAX_SWEEP_POINTS)
    throw createInputError("--vary", `gives ${points} combinations; the limit is ${MAX_SWEEP_POINTS}`);
  return vary;
}

const findField = (name: string): string => resolveOverridePath(findFieldOfFlag(name) ?? name).field.join(".");

/** Checks whether two names, each of a flag or of a key, set the same field. */
const isSameSetting = (name: string, other: string): boolean =>
  isSameFlag(name, other) || findField(name) === findField(other);

function parseAxis(text: string): SweepAxis {
  const [, name, values] = NAME_AND_VALUE.exec(text) ?? [];
  if (name === undefined || values === undefined)
    throw createInputError("--vary", `${quoteValueForMessage(text)} is not in the form name=values`, EXAMPLE);
  const items = expandRanges(splitItems(values, name));
  // Among fractions, 1 is a fraction too, not a percentage without its sign.
  const hasRatio = items.some((item) => /^0?\.\d+$/.test(item));
  return { name, values: [...new Set(hasRatio ? items.map((item) => (item === "1" ? "1.0" : item)) : items)] };
}

/**
 * Splits a list at semicolons if it has any, otherwise at commas. Separators inside braces, as in distributions, do not
 * count.
 */
function splitItems(text: string, name: string): string[] {
  const separator = text.includes(";") ? ";" : ",";
  // The lookahead is slow with thousands of separators, so it is used only if there are braces.
  const items = text.split(text.includes("}") ? new RegExp(`${separator}(?![^{]*\\})`) : separator);
  if (separator === ",") checkDecimalCommas(items, text, name);
  return items.map((item) => item.trim());
}

/**
 * Checks a list whose commas could be decimal commas.
 * @throws InputError
 */
function checkDecimalCommas(items: readonly string[], text: string, name: string): void {
  const joined = joinDecimalCommas(items);
  const [zero = "", rest = ""] = items;
  const isPair = items.length === 2 && zero.trim() === "0" && /^\d+$/.test(rest);
  if (joined === undefined && !isPair) return;
  const forms = findForms(name) ?? findForms(`stack.services.service.${name.split(".").at(-1)}`);
  // Counts and seeds have no decimals.
  if (forms?.text || (forms?.number === "whole" && items.every((item) => /^ *\d+$/.test(item)))) return;
  const decimal = joined ?? `0.${rest}`;
  const message = describeAmbiguousText(text, [decimal, items.join(";")]);
  throw createInputError("--vary", message);
}

/**
 * Rejoins values that were split at decimal commas, as in `97,5%,99,9%`: a number without a unit, a comma, then digits
 * with a unit. Returns undefined if no comma looks like that.
 */
function joinDecimalCommas(items: readonly string[]): string | undefined {
  const isCut = (i: number) => /^ *[^\w{]?\d+$/.test(items[i - 1] ?? "") && /^\d+ *[^\d\s.]/.test(items[i] ?? "");
  const isTwice = items.filter((item) => item === "0").length > 1;
  if (!isTwice && !items.some((_, i) => isCut(i))) return undefined;
  return items.reduce((before, item, i) => {
    const isThousands = isCut(i) && /^\d{3}(?!\d)/.test(item);
    const separator = i === 0 || isThousands ? "" : isCut(i) || items[i - 1] === "0" ? "." : ",";
    return `${before}${separator}${item}`;
  }, "");
}

/** Returns the forms that the field behind a varied name accepts, or undefined if there is no such field. */
function findForms(name: string): AcceptedInputShapes | undefined {
  const [path = ""] = Object.keys(createScenarioOverride(name, "1"));
  const schema = path.split(".").reduce<z.core.$ZodType | undefined>((above, field) => {
    const { blocks = [], list, record } = above ? getAcceptedInputShapes(above) : {};
    const blockForm = blocks.find(({ keys }) => keys.has(foldCaseAndSeparators(field)));
    return /^\d+$/.test(field) ? list : (blockForm?.shape[blockForm.keys.get(foldCaseAndSeparators(field))!] ?? record);
  }, scenarioSchema);
  return schema && getAcceptedInputShapes(schema);
}

/**
 * Returns the distinct values of a list, with its ranges expanded.
 * @throws InputError as soon as there are far too many.
 */
function expandRanges(items: readonly string[]): string[] {
  const values = new Set<string>();
  for (const item of new Set(items)) {
    for (const value of expandRange(item)) values.add(value);
    if (values.size > 10 * MAX_SWEEP_POINTS)
      throw createInputError("--vary", `has over ${10 * MAX_SWEEP_POINTS} values; the limit is ${MAX_SWEEP_POINTS}`);
  }
  return [...values];
}

/** Matches an integer range in its common spellings: `3..9`, `3-9`, `3 to 9`. */
const RANGE = /^(\d{1,9}) *(?:\.{2,3}|…|-|–|to) *(\d{1,9})$/;

/** Expands an integer range into its values. Any other item is returned unchanged. */
function expandRange(item: string): string[] {
  if (item === "") throw createInputError("--vary", "has an empty value in its list", EXAMPLE);
  const [, from, to] = RANGE.exec(item) ?? [];
  if (from === undefined && !item.includes("..")) return [item];
  const count = Number(to) - Number(from) + 1;
  if (!(count > 0))
    throw createInputError(
      "--vary",
      `${quoteValueForMessage(item)} is not an ascending range of whole numbers; list the values instead (such as mttr=4h,8h,24h)`,
    );
  if (count > MAX_SWEEP_POINTS)
    throw createInputError(
      "--vary",
      `${quoteValueForMessage(item)} has ${count} values; the limit is ${MAX_SWEEP_POINTS}`,
    );
  return Array.from({ length: count }, (_, i) => String(Number(from) + i));
}
