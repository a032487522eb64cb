import { createInputError, extractInputProblems } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { createQuantitySchema } from "../../input/document/quantityFieldSchemas.js";
import { parseDataSize, parseMemorySize } from "../../input/units/dataSize.js";
import { type Money, parseMoneyRate } from "../../input/units/money.js";
import {
  checked,
  integer,
  money,
  type Parser,
  perYear,
  quantity,
  reject,
  toNumber,
  toYearly,
} from "../../input/units/optionParsers.js";
import { HOST_STORAGE, SERVER_RENTS } from "../../input/units/plausibleRanges.js";
import { parsePower } from "../../input/units/power.js";
import { type QuantityParseResult, withPlausibleRange } from "../../input/units/quantityParser.js";
import { unique } from "../../kernel/collections.js";

export const MAX_HOSTS = 2_000;
export const parseHostCount = integer(0, MAX_HOSTS, "4");
const parseRent = toYearly(withPlausibleRange(parseMoneyRate, SERVER_RENTS));
const parseDiskCount = integer(1, 200, "6x3.84TB");

/** The keys of a host in a flag, with the property that each sets. */
const HOST_KEYS = {
  name: ["name", String],
  count: ["count", parseHostCount],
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
  storage: ["storageBytes", quantity(withPlausibleRange(parseDataSize, HOST_STORAGE))],
  sockets: ["sockets", integer(1, 64, "2")],
  price: ["price", money],
  power: ["watts", quantity(parsePower)],
  support: ["supportPerYear", perYear],
  array: ["arrayPrice", money],
} satisfies Record<string, [string, Parser<unknown>]>;

/** Parses `cores=64,memory=1TB,price=$34,000`. */
export function parseHostFields(text: string, flag: string, keys: readonly (keyof typeof HOST_KEYS)[]): object {
  // A comma between two digits is part of a number.
  const entries = text.split(/(?<!\d),|,(?!\d)/).flatMap((part): unknown[][] => {
    const [, name = "", value = ""] = /^\s*(\w+)\s*=\s*(.*?)\s*$/.exec(part) ?? [];
    const key = keys.find((known) => known === name.toLowerCase());
    if (!key) return reject(flag, part, `key=value with one of the keys ${keys.join(", ")}`, "cores=64,memory=1TB");
    // An unquoted $34k reaches the program as 4k.
    if (key === "price" && /^[\d.,]*[km]?(?:\/\w+)?$/i.test(value))
      return reject(flag, part, "a price with a currency; put the value in single quotes to keep a $", "price=$34k");
    const rent = key === "price" && /\/| per | an? /.test(value) && parseRent(value, `${flag} ${key}`);
    if (rent)
      return [
        ["price", { ...rent, amount: 0 }],
        ["rentPerYear", rent],
      ];
    const [, count, size] = (key === "storage" && /^(\d+) ?[x×*] ?(.+)$/i.exec(value)) || [];
    if (size) {
      const disks = parseDiskCount(count!, `${flag} ${key}`);
      return [
        ["disks", disks],
        ["storageBytes", disks * HOST_KEYS.storage[1](size, `${flag} ${key}`)],
      ];
    }
    return [[HOST_KEYS[key][0], HOST_KEYS[key][1](value, `${flag} ${key}`)]];
  });
  if (unique(entries.map(([key]) => key)).length < entries.length)
    throw createInputError(flag, `${quoteValueForMessage(text)} gives a key twice; keep one of them`);
  return Object.fromEntries(entries);
}

export const SIZE_KEYS = ["cores", "memory", "ghz", "gpus", "pods", "storage", "sockets"] as const;

/** The keys of a model of host. */
export const MODEL_KEYS = ["name", ...SIZE_KEYS, "price", "power", "support", "array"] as const;

/** The machine of each node of a cluster. A rented one has a price of 0. */
export interface StatedHost {
  readonly cores?: number;
  readonly memoryBytes?: number;
  readonly gpus?: number;
  readonly sockets?: number;
  readonly price?: Money;
  readonly rentPerYear?: Money;
  readonly watts?: number;
  /** The stated keys that matter only when hosts are sized. */
  readonly unusedKeys: readonly string[];
}

const SIZING_KEYS = ["ghz", "pods", "storage", "support", "array"] as const;

function parseHost(text: string): QuantityParseResult<StatedHost> {
  try {
    const fields = parseHostFields(text, "", MODEL_KEYS);
    return { value: { ...fields, unusedKeys: SIZING_KEYS.filter((key) => HOST_KEYS[key][0] in fields) } };
  } catch (error) {
    const { file, message, suggestion } = extractInputProblems(error)[0]!;
    const key = file.trim();
    return key
      ? { message: `${key}: ${message}`, ...(suggestion && { suggestion: replaceValue(text, key, suggestion) }) }
      : { message, suggestion };
  }
}

const replaceValue = (text: string, key: string, value: string): string =>
  text.replace(new RegExp(`\\b${key}\\s*=.*?(?=,\\s*[a-z]+\\s*=|$)`, "i"), () => `${key}=${value}`);

/** Schema of `host:`. */
export const hostSchema = createQuantitySchema(parseHost, "host", "string", "cores=64,memory=1TB,price=$34k").describe(
  "The machine of each node, such as cores=64,memory=1TB,price=$34k, or with price=$2.10/h in a cloud. Further keys: name, sockets, power, and gpus, which brings the failures of GPU servers. It sets the price of a server, the cores of a license, and the size of a standby in a cloud. Default: the machine of the price list.",
);
