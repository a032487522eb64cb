import { bytesIn } from "./data.js";
import { leadingNumber, unmistakable } from "./digits.js";
import { flowIn, periods } from "./period.js";
import { type Kind, reader, type Way } from "./quantity.js";
import { scaleOf } from "./scale.js";
import { DAY } from "./time.js";

const SYMBOLS: Readonly<Record<string, string>> = {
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
const CODES = "USD EUR GBP JPY INR CHF CAD AUD NZD CNY KRW BRL SEK NOK DKK PLN".split(" ");

const BY_NAME: ReadonlyMap<string, string> = new Map(
  [...Object.entries(SYMBOLS), ...CODES.map((code) => [code, code] as const)].map(([name, code]) => [
    name.toLowerCase(),
    code,
  ]),
);

/** Currency names and symbols, longest first so that a prefix never matches too early. */
const CURRENCY_NAMES = [...BY_NAME.keys()].sort((a, b) => b.length - a.length);

/**
 * Returns the ISO 4217 code for the names before and after an amount. Either may be given, or both if they agree, as in
 * `$5000 CAD`.
 */
function currencyNamed(before: string, after: string): string | undefined {
  const [one, other] = [before, after].map((name) => BY_NAME.get(name.toLowerCase()));
  if (one === undefined || other === undefined || one === other) return one ?? other;
  return before === "$" && other.endsWith("D") ? other : undefined;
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
const BEFORE = new RegExp(`^(?:${NAMES}|)`, "i");
const BEHIND = new RegExp(`^([a-z]*?)\\.?\\s*(${NAMES}|)$`, "i");

function sums(text: string): readonly Way<Money>[] {
  const before = BEFORE.exec(text)?.[0] ?? "";
  const amount = leadingNumber(text.slice(before.length).trimStart(), true);
  const [, scale = "", behind = ""] = BEHIND.exec(amount?.rest ?? "") ?? [];
  const factor = scaleOf(scale) ?? (/^b$/i.test(scale) ? 1e9 : undefined);
  const currency = currencyNamed(before, behind);
  if (!amount || amount.rest.replace(/[\s.]/g, "") !== scale + behind || factor === undefined || !currency) return [];
  return amount.readings.map(({ number, digits }) => ({
    value: { amount: number * factor, currency },
    written: `${before}${unmistakable(digits)}${scale}${behind && " "}${behind}`,
  }));
}

/** Reports an amount without a currency. No currency can be suggested. */
const sumFault: Kind<Money>["fault"] = (text) =>
  leadingNumber(text) && sums(`$${text}`).length > 0
    ? { message: "has no currency (such as $5000, €20k, 120 USD)" }
    : undefined;

/** Release 0.1.0 read a point as the decimal point and `/m` as per minute. */
const RELEASED: Kind<unknown>["released"] & object = {
  form: /^(?:[$€£¥₹]|[A-Z]{3})? *[\d.]+(?:[eE][+-]?\d+)? *(?:bn|[kKMB])? *(?:[$€£¥₹]|[A-Z]{3})?(?: *\/ *[GT]B)?(?: *[/-] *[a-zµμ]+)?$/,
  way: 0,
};

/**
 * Parses an amount of money ≥ 0: `$5000`, `€20k`, `1.5M USD`, `$5,000`. k is a thousand, M a million and B a billion.
 */
export const parseMoney = reader<Money>({
  name: "sum of money",
  accepted: "such as $5000, €20k, 120 USD",
  words: [],
  bound: "upper",
  released: RELEASED,
  ways: sums,
  fault: sumFault,
});

/** Lists every interpretation of money per time. `value` combines an amount with its period in seconds. */
function flows<T>(text: string, value: (sum: Money, period: number) => T): readonly Way<T>[] {
  const flow = flowIn(text);
  return flow === undefined
    ? []
    : sums(flow.of).flatMap((sum) =>
        periods(flow.per, true).map((period) => ({
          value: value(sum.value, period.value),
          written: `${sum.written}/${period.written}`,
        })),
      );
}

const rateOf = ({ amount, currency }: Money, period: number): MoneyRate => ({ perSecond: amount / period, currency });
const rates = (text: string): readonly Way<MoneyRate>[] => flows(text, rateOf);

const PER_TIME: Omit<Kind<never>, "ways"> = {
  name: "sum of money per time",
  accepted: "such as $5000/min, €1M/h, $300/y",
  words: [],
  bound: "upper",
  released: RELEASED,
  fault(text) {
    if (sums(text).length > 0)
      return { message: `is not a sum of money per time: write ${text}/min, ${text}/h or ${text}/y` };
    return flowIn(text) && rates(`$${text}`).length > 0
      ? { message: "has no currency (such as $5000/min, €1M/h)" }
      : undefined;
  },
};

/** Parses money per time: `$5000/min`, `€1M an hour`, `$300/month`. A month is a twelfth of a year. */
export const parseMoneyRate = reader<MoneyRate>({ ...PER_TIME, ways: rates });

/** A person's pay. An hourly or daily wage applies to time worked; any other applies to calendar time. */
export interface Wage extends MoneyRate {
  readonly paidBy: "hour" | "day" | "calendar";
}

/** Parses a wage: `$30/h` or `$240/d` for time worked, or `$60000/y` regardless of it. */
export const parseWage = reader<Wage>({
  ...PER_TIME,
  ways: (text) =>
    flows(text, (sum, period) => ({
      ...rateOf(sum, period),
      paidBy: period < DAY ? "hour" : period === DAY ? "day" : "calendar",
    })),
});

/** The price of transferring a terabyte, or of storing one per unit of time. */
export type MoneyPerTerabyte = (Money | MoneyRate) & { readonly per: "terabyte" };

const TERABYTE = 1e12;
const PER_DATA = /^(.*?)\s*(?:\/|per\s)\s*([a-z]+)(?:\s*(?:[/-]|per\s|a\s)\s*([a-z]+))?$/i;

/** Parses a transfer price (`$0.02/GB`) or a storage price (`$0.08/GB-month`, `$80/TB/y`) into a price per terabyte. */
export const parseMoneyPerData = reader<MoneyPerTerabyte>({
  name: "price of data",
  accepted: "such as $0.02/GB, $0.08/GB-month",
  words: [],
  bound: "upper",
  released: RELEASED,
  ways(text) {
    const [, sum = "", data = "", time] = PER_DATA.exec(text) ?? [];
    const terabytes = (bytesIn(data) ?? Number.NaN) / TERABYTE;
    // In `$5/m` and `$500/mo` the unit is a time, although megabytes can be written that way elsewhere.
    if (!(terabytes > 0) || (time === undefined && /^mo?$/.test(data))) return [];
    if (time === undefined) {
      return sums(sum).map(({ value, written }) => ({
        value: { ...value, amount: value.amount / terabytes, per: "terabyte" },
        written: `${written}/${data}`,
      }));
    }
    return rates(`${sum}/${time}`).map(({ value, written }) => ({
      value: { ...value, perSecond: value.perSecond / terabytes, per: "terabyte" },
      written: written.replace("/", () => `/${data}/`),
    }));
  },
});
