// The single values that a user has stated, and others that could stand in their place.

import type { z } from "zod";
import { formatFieldPath } from "../input/diagnostics/inputProblem.js";
import { getAcceptedInputShapes } from "../input/document/acceptedInputShapes.js";
import { stepIntoSchemas } from "../input/document/keyAliases.js";
import { parseDuration } from "../input/units/duration.js";
import { isObject, listEntries, unique } from "../kernel/collections.js";
import { findOverrideForPath, resolveOverridePath } from "./commandLineOverrides.js";
import type { NormalizedScenarioData } from "./parseNormalizedDocument.js";
import { scenarioSchema } from "./schema.js";
import { nameOverride } from "./statedInputs.js";

/** A quantity, a distribution, a boolean or one of a few words, in a normalized document. Names are none. */
export interface StatedValue {
  readonly path: readonly string[];
  readonly value: unknown;
  /** How the user set it: a flag or a path. */
  readonly name: string;
  readonly isFlag: boolean;
  /** Other values, such as much larger and much smaller ones. In each list, a later one stands in if an earlier one is invalid. */
  readonly alternatives: readonly (readonly unknown[])[];
}

const FACTORS = [
  [30, 2, 1.1],
  [1 / 30, 1 / 2, 0.9],
];

const LONG_TIMES = ["111d", "11h"];

const NUMBER = /\d[\d,]*(?:\.\d+)?/;

/** Multiplies a number, or the first one in a text. Zero counts as one. */
function scale(value: number | string, factor: number): unknown {
  const times = (amount: number): number => Number(((amount || 1) * factor).toPrecision(2));
  if (typeof value === "string")
    return value.replace(NUMBER, (digits) => `${times(Number(digits.replaceAll(",", "")))}`);
  return Number.isInteger(value) ? (factor > 1 ? Math.ceil : Math.floor)(times(value)) : times(value);
}

/** Returns undefined for a block or a list of values. */
function listAlternatives(
  value: unknown,
  schemas: readonly z.core.$ZodType[],
  isDefault: boolean,
): StatedValue["alternatives"] | undefined {
  const forms = schemas.map(getAcceptedInputShapes);
  const isTime = isDefault || forms.some(({ blocks }) => blocks.some(({ keys }) => keys.has("lognormal")));
  if (isObject(value))
    return isTime && !("size" in value || "rate" in value) ? [["7min", "7s"], LONG_TIMES] : undefined;
  if (typeof value === "boolean") return [[!value]];
  const words = unique(forms.flatMap(({ literals }) => [...literals.values()]));
  if (words.includes(value)) return [...words, ...(isTime ? ["7min"] : [])].map((word) => [word]);
  const isQuantity = typeof value === "number" || isDefault || forms.some(({ quantity }) => quantity);
  if (!isQuantity || !NUMBER.test(String(value))) return [];
  const scaled = FACTORS.map((factors) => factors.map((factor) => scale(value as number | string, factor)));
  // Where a thirtieth is below the minimum, 1 is the value that differs most.
  if (Number(value) > 2) scaled[1]!.splice(1, 0, typeof value === "number" ? 1 : "1");
  // A step may pass unnoticed while a much longer one runs beside it.
  return isTime && "value" in parseDuration(String(value)) ? [...scaled, LONG_TIMES] : scaled;
}

/** Names the flag that sets a value and, if that takes a block, the key in it: "--fencing action". */
function nameWithinOverride(path: readonly string[], override: string, spelling: string | undefined): string {
  const name = nameOverride(override, spelling);
  const keys = path.slice(resolveOverridePath(override).field.length);
  return keys.length === 0 ? name : `${name}${name.includes(" ") ? "." : " "}${keys.join(".")}`;
}

/** Lists the values of a document, in its order. */
export function listStatedValues({
  data,
  overrides,
  spellings,
}: Pick<NormalizedScenarioData, "data" | "overrides" | "spellings">): StatedValue[] {
  const visit = (value: unknown, schemas: readonly z.core.$ZodType[], path: readonly string[]): StatedValue[] => {
    const all = listAlternatives(value, schemas, path.length === 2 && path[0] === "defaults");
    if (!all)
      return listEntries(value).flatMap(([key, inner]) =>
        visit(inner, stepIntoSchemas(schemas, key).schemas, [...path, key]),
      );
    // A protocol is simulated heartbeat by heartbeat, which would take too long.
    const isSetting = /\bplatforms?\./.test(path.join("."));
    const alternatives = all
      .filter((list) => list !== LONG_TIMES || !isSetting)
      .map((list) => list.filter((other) => other !== value))
      .filter((list) => list.length > 0);
    if (alternatives.length === 0) return [];
    const flag = findOverrideForPath(path, overrides);
    const inFile = formatFieldPath(path.map((key) => (/^\d+$/.test(key) ? Number(key) : key)));
    const name = flag === undefined ? inFile : nameWithinOverride(path, flag, spellings.get(flag));
    return [{ path, value, name, isFlag: flag !== undefined, alternatives }];
  };
  return visit(data, [scenarioSchema], []);
}
