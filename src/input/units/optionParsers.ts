import { createInputError } from "../diagnostics/inputError.js";
import { quoteValueForMessage } from "../diagnostics/inputProblem.js";
import { parseDuration } from "./duration.js";
import { parseFraction } from "./fraction.js";
import { type Money, type MoneyRate, parseMoney, parseMoneyRate } from "./money.js";
import type { QuantityParser } from "./quantityParser.js";
import { YEAR } from "./timeConstants.js";

/**
 * Parses the value of an option.
 * @throws InputError that names the flag.
 */
export type Parser<T> = (text: string, flag: string) => T;

export function reject(flag: string, text: string, wanted: string, example: string): never {
  throw createInputError(flag, `${quoteValueForMessage(text)} is not ${wanted}`, example);
}

export const quantity =
  <T>(parse: QuantityParser<T>): Parser<T> =>
  (text, flag) => {
    const parsed = parse(text);
    if ("value" in parsed) return parsed.value;
    throw createInputError(flag, parsed.message, parsed.suggestion);
  };

export const checked =
  <T>(parse: Parser<T>, isValid: (value: T) => boolean, wanted: string, example: string): Parser<T> =>
  (text, flag) => {
    const value = parse(text, flag);
    return isValid(value) ? value : reject(flag, text, wanted, example);
  };

export const toNumber = (text: string): number => (/^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN);
export const integer = (min: number, max: number, example: string): Parser<number> =>
  checked(
    toNumber,
    (n) => Number.isInteger(n) && n >= min && n <= max,
    `a whole number from ${min} to ${max}`,
    example,
  );
export const money = quantity(parseMoney);
export const duration = quantity(parseDuration);
export const fraction = quantity(parseFraction);

export const toYearly =
  (parse: QuantityParser<MoneyRate>): Parser<Money> =>
  (text, flag) => {
    const { perSecond, currency } = quantity(parse)(text, flag);
    return { amount: Number((perSecond * YEAR).toPrecision(12)), currency };
  };
export const perYear = toYearly(parseMoneyRate);
