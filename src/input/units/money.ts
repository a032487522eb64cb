import { bytesPerStorageUnit } from "./dataSize.js";
import { respellAmounts } from "./localAmounts.js";
import { magnitudeWordToFactor } from "./magnitudeWords.js";
import {
  allowExactThousands,
  disambiguateDecimalPoint,
  type NumberInterpretation,
  type ParsedLeadingNumber,
  parseLeadingNumber,
} from "./parseNumber.js";
import { createQuantityParser, type QuantityInterpretation, type QuantitySyntax } from "./quantityParser.js";
import { findRoughExchangeRate } from "./roughExchangeRates.js";
import { DAY, MONTH } from "./timeConstants.js";
import { listTimeUnitInterpretations, splitRateText } from "./timeUnits.js";

const CURRENCY_SYMBOLS: Readonly<Record<string, string>> = {
  $: "USD",
  "€": "EUR",
  "£": "GBP",
  "¥": "JPY",
  "₹": "INR",
  US$: "USD",
  A$: "AUD",
  C$: "CAD",
  NZ$: "NZD",
  R$: "BRL",
  dollar: "USD",
  dollars: "USD",
  euro: "EUR",
  euros: "EUR",
};
const CURRENCY_CODES = "USD EUR GBP JPY INR CHF CAD AUD NZD CNY KRW BRL SEK NOK DKK PLN".split(" ");

const CURRENCY_BY_NAME: ReadonlyMap<string, string> = new Map(
  [...Object.entries(CURRENCY_SYMBOLS), ...CURRENCY_CODES.map((code) => [code, code] as const)].map(([name, code]) => [
    name.toLowerCase(),
    code,
  ]),
);

/** Currency names and symbols, longest first so that a prefix never matches too early. */
const CURRENCY_NAMES = [...CURRENCY_BY_NAME.keys()].sort((a, b) => b.length - a.length);

/**
 * Returns the ISO 4217 code for the names before and after an amount. Either may be given, or both if they agree, as in
 * `$5000 CAD`.
 */
function findCurrencyCode(before: string, after: string): string | undefined {
  const [prefix, suffix] = [before, after].map((name) => CURRENCY_BY_NAME.get(name.toLowerCase()));
  if (prefix === undefined || suffix === undefined || prefix === suffix) return prefix ?? suffix;
  return before === "$" && suffix.endsWith("D") ? suffix : undefined;
}

export interface Money {
  readonly amount: number;
  /** The ISO 4217 code, such as "USD". */
  readonly currency: string;
}

/** An amount of money per second. */
export interface MoneyRate {
  readonly perSecond: number;
  readonly currency: string;
}

const NAMES = CURRENCY_NAMES.map((name) => name.replace("$", "\\$")).join("|");
const PREFIX = new RegExp(`^(?:${NAMES}|)`, "i");
const SUFFIX = new RegExp(`^([a-z]*?)\\.?\\s*(${NAMES}|)$`, "i");

function interpretAmount(written: string): readonly QuantityInterpretation<Money>[] {
  const text = respellAmounts(written);
  const before = PREFIX.exec(text)?.[0] ?? "";
  const amount = parseLeadingNumber(text.slice(before.length).trimStart());
  const [, scale = "", after = ""] = SUFFIX.exec(amount?.rest ?? "") ?? [];
  const factor = magnitudeWordToFactor(scale) ?? (/^b$/i.test(scale) ? 1e9 : undefined);
  const currency = findCurrencyCode(before, after);
  if (!amount || amount.rest.replace(/[\s.]/g, "") !== scale + after || factor === undefined || !currency) return [];
  return weighSpellings(amount, factor).map(({ number, digits, isUnusual }) => ({
    value: { amount: number * factor, currency },
    canonical: `${before}${disambiguateDecimalPoint(digits)}${scale}${after && " "}${after}`,
    size: (number * factor) / findRoughExchangeRate(currency).amount,
    isUnusual,
  }));
}

/** Money has two decimals, so three digits are usually thousands. Before a word such as "million", they are usually decimals. */
function weighSpellings(amount: ParsedLeadingNumber, factor: number): readonly NumberInterpretation[] {
  if (factor === 1000) return allowExactThousands(amount);
  return amount.variants.map((variant, i) => ({
    ...variant,
    isUnusual: i > 0 && variant.number >= 1000 === factor > 1000,
  }));
}

/** Reports an amount without a currency. No currency can be suggested. */
const diagnoseAmount: QuantitySyntax<Money>["diagnose"] = (text) =>
  parseLeadingNumber(text) && interpretAmount(`$${text}`).length > 0
    ? { message: "has no currency (such as $5000, €20k, 120 USD)" }
    : undefined;

/**
 * Parses an amount of money ≥ 0: `$5000`, `€20k`, `1.5M USD`, `$5,000`. k is a thousand, M a million and B a billion.
 */
export const parseMoney = createQuantityParser<Money>({
  name: "amount of money",
  accepted: "such as $5000, €20k, 120 USD",
  unitNames: [],
  bound: "upper",
  interpret: interpretAmount,
  diagnose: diagnoseAmount,
});

/** Lists every interpretation of money per time. `value` combines an amount with its period in seconds. */
function interpretPerPeriod<T>(
  text: string,
  value: (sum: Money, period: number) => T,
): readonly QuantityInterpretation<T>[] {
  const split = splitRateText(text);
  return split === undefined
    ? []
    : interpretAmount(split.of).flatMap((sum) =>
        listTimeUnitInterpretations(split.per).map((period) => ({
          value: value(sum.value, period.value),
          canonical: `${sum.canonical}/${period.canonical}`,
          size: sum.size! / period.value,
          isUnusual: sum.isUnusual,
        })),
      );
}

const toRate = ({ amount, currency }: Money, period: number): MoneyRate => ({ perSecond: amount / period, currency });
const interpretRate = (text: string): readonly QuantityInterpretation<MoneyRate>[] => interpretPerPeriod(text, toRate);

const PER_TIME: Omit<QuantitySyntax<never>, "interpret"> = {
  name: "amount of money per unit of time",
  accepted: "such as $5000/min, €1M/h, $300/y",
  unitNames: [],
  bound: "upper",
  diagnose(text) {
    if (interpretAmount(text).length > 0)
      return { message: `has no time unit; write ${text}/min, ${text}/h or ${text}/y` };
    return splitRateText(text) && interpretRate(`$${text}`).length > 0
      ? { message: "has no currency (such as $5000/min, €1M/h)" }
      : undefined;
  },
};

/** Parses money per time: `$5000/min`, `€1M an hour`, `$300/month`. A month is a twelfth of a year. */
export const parseMoneyRate = createQuantityParser<MoneyRate>({ ...PER_TIME, interpret: interpretRate });

/** Parses what downtime or lost writes cost per time. Nobody states that per month, so `$750/m` is per minute. */
export const parseLossRate = createQuantityParser<MoneyRate>({
  ...PER_TIME,
  interpret: (text) => interpretRate(text.replace(/(?<=[/ ])m$/, "min")),
});

/** A person's pay. An hourly or daily wage applies to time worked; any other applies to calendar time. */
export interface Wage extends MoneyRate {
  readonly paidBy: "hour" | "day" | "calendar";
}

/** Parses a wage: `$30/h` or `$240/d` for time worked, or `$60000/y` regardless of it. */
export const parseWage = createQuantityParser<Wage>({
  ...PER_TIME,
  interpret: (text) =>
    interpretPerPeriod(text, (sum, period) => ({
      ...toRate(sum, period),
      paidBy: period < DAY ? "hour" : period === DAY ? "day" : "calendar",
    })),
});

/** The price of transferring a terabyte, or of storing one per unit of time. */
export type MoneyPerTerabyte = (Money | MoneyRate) & { readonly per: "terabyte" };

const TERABYTE = 1e12;
const PER_DATA = /^(.*?)\s*(?:\/|per\s)\s*([a-z]+)(?:\s*(?:[/-]|per\s|a\s)\s*([a-z]+))?$/i;

/** Parses a transfer price (`$0.02/GB`) or a storage price (`$0.08/GB-month`, `$80/TB/y`) into a price per terabyte. */
export const parsePricePerTerabyte = createQuantityParser<MoneyPerTerabyte>({
  name: "price per unit of data",
  accepted: "such as $0.02/GB, $0.08/GB-month",
  unitNames: [],
  bound: "upper",
  // Dollars for a terabyte, or for a terabyte and a month.
  plausible: { min: 0, max: 10_000 },
  interpret(text) {
    const [, sum = "", data = "", time] = PER_DATA.exec(text) ?? [];
    const terabytes = (bytesPerStorageUnit(data) ?? Number.NaN) / TERABYTE;
    // In `$5/m` and `$500/mo` the unit is a time, although megabytes can be written that way elsewhere.
    if (!(terabytes > 0) || (time === undefined && /^mo?$/.test(data))) return [];
    if (time === undefined) {
      return interpretAmount(sum).map(({ value, canonical, size, isUnusual }) => ({
        size: size! / terabytes,
        isUnusual,
        value: { ...value, amount: value.amount / terabytes, per: "terabyte" },
        canonical: `${canonical}/${data}`,
      }));
    }
    return interpretRate(`${sum}/${time}`).map(({ value, canonical, size, isUnusual }) => ({
      size: (size! * MONTH) / terabytes,
      isUnusual,
      value: { ...value, perSecond: value.perSecond / terabytes, per: "terabyte" },
      canonical: canonical.replace("/", () => `/${data}/`),
    }));
  },
});
