import type { HostQuote } from "../../importers/inventory/inventoryTypes.js";
import { createInputError, runStepsCollectingProblems } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { parseDataSize, parseMemorySize } from "../../input/units/dataSize.js";
import { parseDuration } from "../../input/units/duration.js";
import { parseFraction } from "../../input/units/fraction.js";
import { parseLicense } from "../../input/units/license.js";
import { type Money, parseMoney, parseMoneyRate } from "../../input/units/money.js";
import type { QuantityParseResult } from "../../input/units/quantityParser.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { parseYearlyGrowth } from "../../input/units/yearlyGrowth.js";
import { omitUndefined, unique } from "../../kernel/collections.js";
import { listCurrencies } from "../../planner/sizing/purchase/purchaseDefaults.js";
import type { HostModel, PurchaseRequest } from "../../planner/sizing/purchase/purchaseRequest.js";
import { STORAGE_PRODUCTS } from "../../planner/sizing/purchase/purchaseRequest.js";
import { MAX_POOL_HOSTS } from "../../scenario/stack/poolSchema.js";
import { parseStartDate } from "./startDate.js";

/** The options of a purchase. Each has the notation and the default of the flag of `hasim capacity` with its name. */
export interface PurchaseOptions {
  /** One or more models, such as "cores=64,memory=1TB,price=$34k". */
  readonly host?: string | readonly string[] | undefined;
  readonly quotes?: readonly HostQuote[] | undefined;
  /** "all", a number of hosts, or "count=4,cores=32,memory=512GB". */
  readonly owned?: string | number | undefined;
  /** Such as "$350/core/y,min=16". */
  readonly license?: string | undefined;
  readonly powerPrice?: string | undefined;
  readonly overcommit?: string | number | undefined;
  readonly memoryOvercommit?: string | number | undefined;
  readonly hostOverhead?: string | number | undefined;
  readonly maxUtilization?: string | number | undefined;
  readonly storage?: string | undefined;
  readonly measuredUse?: boolean | undefined;
  readonly spares?: string | number | undefined;
  readonly zones?: string | number | undefined;
  readonly growth?: string | undefined;
  readonly horizon?: string | undefined;
  readonly delivery?: string | undefined;
  readonly orderEvery?: string | undefined;
  readonly from?: string | undefined;
}

/** The options of `capacity` for an inventory. */
export interface InventoryCapacityOptions extends PurchaseOptions {
  /** The one cluster to size. Default: all. */
  readonly cluster?: string | undefined;
}

type Parser<T> = (text: string, flag: string) => T;

function reject(flag: string, text: string, wanted: string, example: string): never {
  throw createInputError(flag, `${quoteValueForMessage(text)} is not ${wanted}`, example);
}

const quantity =
  <T>(parse: (text: string) => QuantityParseResult<T>): Parser<T> =>
  (text, flag) => {
    const parsed = parse(text);
    if ("value" in parsed) return parsed.value;
    throw createInputError(flag, parsed.message, parsed.suggestion);
  };

const checked =
  <T>(parse: Parser<T>, isValid: (value: T) => boolean, wanted: string, example: string): Parser<T> =>
  (text, flag) => {
    const value = parse(text, flag);
    return isValid(value) ? value : reject(flag, text, wanted, example);
  };

const toNumber = (text: string): number => (/^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN);
const integer = (min: number, max: number, example: string): Parser<number> =>
  checked(
    toNumber,
    (n) => Number.isInteger(n) && n >= min && n <= max,
    `a whole number from ${min} to ${max}`,
    example,
  );
const [money, duration, fraction] = [quantity(parseMoney), quantity(parseDuration), quantity(parseFraction)];

const perYear: Parser<Money> = (text, flag) => {
  const { perSecond, currency } = quantity(parseMoneyRate)(text, flag);
  return { amount: Number((perSecond * YEAR).toPrecision(12)), currency };
};

/** The keys of a host in a flag, with the property that each sets. */
const HOST_KEYS = {
  name: ["name", String],
  count: ["count", integer(0, MAX_POOL_HOSTS, "4")],
  cores: ["cores", checked(toNumber, (n) => n > 0 && n <= 10_000, "a number of cores up to 10,000", "64")],
  memory: ["memoryBytes", checked(quantity(parseMemorySize), (n) => n >= 1e6 && n <= 1e15, "1MB to 1PB", "512GB")],
  ghz: [
    "gigahertz",
    checked(
      (text) => toNumber(text.replace(/ ?GHz$/i, "")),
      (n) => n >= 0.5 && n <= 10,
      "the clock of one core in GHz",
      "2.6",
    ),
  ],
  pods: ["maxPods", integer(1, 10_000, "110")],
  gpus: ["gpus", integer(0, 1000, "8")],
  storage: ["storageBytes", quantity(parseDataSize)],
  sockets: ["sockets", integer(1, 64, "2")],
  price: ["price", money],
  power: [
    "watts",
    checked(
      (text) => toNumber(text.replace(/ ?W$/i, "")),
      (n) => n >= 0,
      "a number of watts",
      "800W",
    ),
  ],
  support: ["supportPerYear", perYear],
} satisfies Record<string, [string, Parser<unknown>]>;

/** Parses `cores=64,memory=1TB,price=$34,000`. */
function parseHostFields(text: string, flag: string, keys: readonly (keyof typeof HOST_KEYS)[]): object {
  const entries = text.split(/,(?!\d{3}(?:\D|$))/).flatMap((part): unknown[][] => {
    const [, name = "", value = ""] = /^\s*(\w+)\s*=\s*(.*?)\s*$/.exec(part) ?? [];
    const key = keys.find((known) => known === name.toLowerCase());
    if (!key) return reject(flag, part, `key=value with one of the keys ${keys.join(", ")}`, "cores=64,memory=1TB");
    // An unquoted $34k reaches the program as 4k.
    if (key === "price" && /^[\d.,]*[km]?(?:\/\w+)?$/i.test(value))
      return reject(flag, part, "a price with a currency; put the value in single quotes to keep a $", "price=$34k");
    const rent = key === "price" && /\/| per | an? /.test(value) && perYear(value, `${flag} ${key}`);
    if (rent)
      return [
        ["price", { ...rent, amount: 0 }],
        ["rentPerYear", rent],
      ];
    return [[HOST_KEYS[key][0], HOST_KEYS[key][1](value, `${flag} ${key}`)]];
  });
  if (unique(entries.map(([key]) => key)).length < entries.length)
    throw createInputError(flag, `${quoteValueForMessage(text)} gives a key twice; keep one of them`);
  return Object.fromEntries(entries);
}

const SIZE_KEYS = ["cores", "memory", "ghz", "gpus", "pods", "storage", "sockets"] as const;

const parseOwned: Parser<PurchaseRequest["owned"]> = (text, flag) => {
  if (text === "all") return text;
  if (!text.includes("=")) return { count: HOST_KEYS.count[1](text, flag) };
  return { count: 1, ...parseHostFields(text, flag, ["count", ...SIZE_KEYS]) };
};

const parseHostLicense = checked(
  quantity(parseLicense),
  ({ cores, isStandbyFree }) => cores === undefined && !isStandbyFree,
  "a license for every core, socket or host that is bought; cores= and standby= are for a plan",
  "$350/core/y,min=16",
);

const parseStorage: Parser<PurchaseRequest["storage"]> = (text, flag) => {
  const typed = text.toLowerCase().replace(/[-,: ]/g, "");
  if (typed === "shared") return typed;
  const named = STORAGE_PRODUCTS.find((name) => typed.includes(name));
  const word = typed
    .replace(named ?? "", "")
    .replace(/^raid5$/, "3+1")
    .replace(/^raid6$/, "4+2")
    .replace(/^raid1$/, "2");
  // Only Nutanix speaks of a replication factor.
  const product = named ?? (word.startsWith("rf") ? "nutanix" : undefined);
  const [, copies] = /^(?:copies=|rf)?([1-9])(?:copies|x)?$/.exec(word) ?? [];
  if (copies) return { width: Number(copies), data: 1, product };
  const [, data, parity] = /^([1-9]\d?)\+([1-9])$/.exec(word) ?? [];
  if (data) return { width: Number(data) + Number(parity), data: Number(data), product };
  const wanted =
    "shared, a number of copies, raid5, raid6 or data+parity such as 4+2, after vsan, ceph or nutanix if you like";
  return reject(flag, text, wanted, named ? `${named},copies=2` : "copies=2");
};

const ratio = (max: number, example: string): Parser<number> =>
  checked(
    (text) => toNumber(text.replace(/:1$/, "")),
    (n) => n >= 1 && n <= max,
    `from 1 to ${max}`,
    example,
  );

const ORDER_PERIODS = new Map(Object.entries({ year: YEAR, quarter: YEAR / 4 }));
const overheadShare = checked(fraction, (share) => share < 1, "below 100%", "10%");

const PARSERS = {
  owned: parseOwned,
  license: parseHostLicense,
  powerPrice: (text, flag) => money(text.replace(/\/kWh$/i, ""), flag),
  overcommit: ratio(100, "4"),
  memoryOvercommit: ratio(10, "1.25"),
  hostOverhead: (text, flag) =>
    text.includes("=") ? parseHostFields(text, flag, ["cores", "memory"]) : overheadShare(text, flag),
  maxUtilization: checked(fraction, (share) => share > 0, "above 0%", "90%"),
  storage: parseStorage,
  spares: integer(0, 30, "1"),
  zones: integer(2, 50, "3"),
  growth: quantity(parseYearlyGrowth),
  horizon: checked(duration, (seconds) => seconds > 0, "a period longer than zero", "5y"),
  delivery: duration,
  orderEvery: (text, flag) => ORDER_PERIODS.get(text) ?? reject(flag, text, "year or quarter", "quarter"),
} satisfies { [Key in keyof PurchaseRequest]?: Parser<PurchaseRequest[Key]> };

/** The names of all options. */
export const PURCHASE_OPTION_NAMES = [...Object.keys(PARSERS), "host", "quotes", "measuredUse", "from"];

/** The options that apply to the hosts at a place of recovery. */
export const RECOVERY_HOST_OPTIONS = [
  ...(["host", "quotes", "owned", "license", "powerPrice", "overcommit", "memoryOvercommit"] as const),
  ...(["hostOverhead", "maxUtilization", "storage", "measuredUse", "spares"] as const),
];

export const toFlagName = (option: string): string => option.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/**
 * Parses the options of a purchase. Messages name them by their flags.
 * @throws InputError with all problems.
 */
export function parsePurchaseOptions(options: PurchaseOptions): PurchaseRequest {
  const { host = [], quotes = [], measuredUse, from } = options;
  const [hosts, source] = [[host].flat(), quotes.length > 0 ? "--quotes" : "--host"];
  const parseModel = (text: string, i: number): HostModel => ({
    name: hosts.length + quotes.length > 1 ? `host ${i + 1}` : "host",
    ...parseHostFields(String(text), "--host", ["name", ...SIZE_KEYS, "price", "power", "support"]),
  });
  const [models, dateAfter, ...entries] = runStepsCollectingProblems(
    () => [...quotes, ...hosts.map(parseModel)] as HostModel[],
    () => (from === undefined ? undefined : parseStartDate(from, "--from")),
    ...Object.entries(PARSERS).map(([key, parse]) => (): [string, unknown] => {
      const value = options[key as keyof typeof PARSERS];
      return [key, value === undefined ? undefined : parse(String(value).trim(), `--${toFlagName(key)}`)];
    }),
  );
  const request: PurchaseRequest = {
    models,
    ...omitUndefined({ dateAfter, measuredUse, ...Object.fromEntries(entries) }),
  };
  const twice = models.find(({ name }, i) => models.findIndex((other) => other.name === name) < i);
  if (twice) throw createInputError(source, `two models are named ${quoteValueForMessage(twice.name)}; rename one`);
  const currencies = listCurrencies(request);
  if (currencies.length < 2) return request;
  const message = `the quotes, licenses and power are priced in ${currencies.join(" and ")}; use one currency`;
  throw createInputError(source, message);
}
