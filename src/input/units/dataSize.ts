import {
  allowExactThousands,
  disambiguateDecimalPoint,
  type NumberInterpretation,
  type ParsedLeadingNumber,
  parseLeadingNumber,
} from "./parseNumber.js";
import { createQuantityParser, type QuantityInterpretation, type QuantityParser } from "./quantityParser.js";
import { listTimeUnitInterpretations, splitRateText } from "./timeUnits.js";

const PREFIXES = ["", "k", "m", "g", "t", "p", "e"];
const LONG_PREFIXES = ["", "kilo", "mega", "giga", "tera", "peta", "exa"];
const UNIT = new RegExp(
  `^(${LONG_PREFIXES.slice(1).join("|")}|[${PREFIXES.join("")}]?)(i?)(b|bytes?|bits?|o|octets?|)$`,
  "i",
);
/** Bytes per unit, indexed like `PREFIXES`. */
const DECIMAL = [1, 1e3, 1e6, 1e9, 1e12, 1e15, 1e18];
const BINARY = [1, 2 ** 10, 2 ** 20, 2 ** 30, 2 ** 40, 2 ** 50, 2 ** 60];
const BITS_PER_BYTE = 8;

interface DataUnit {
  readonly bytes: number;
  /** Whether the unit is bits, if the word is explicit ("Gbit"). For "Gb" it depends on the context. */
  readonly isBits: boolean | undefined;
  /** The canonical prefix, such as "G" or "Ki". */
  readonly prefix: string;
}

function parseDataUnit(word: string): DataUnit | undefined {
  const [, prefix = "", binary = "", base = ""] = UNIT.exec(word) ?? [];
  const power = Math.max(PREFIXES.indexOf(prefix.toLowerCase()), LONG_PREFIXES.indexOf(prefix.toLowerCase()));
  if (word === "" || power < 0 || (binary !== "" && power === 0) || !UNIT.test(word)) return undefined;
  const isBits = base === "b" || base === "" ? undefined : /^bits?$/i.test(base);
  const letter = power === 1 && binary === "" ? "k" : PREFIXES[power]!.toUpperCase();
  return {
    bytes: (binary ? BINARY : DECIMAL)[power]!,
    isBits,
    prefix: letter + (binary && "i"),
  };
}

/** Returns the bytes in a storage unit, ignoring case ("GB" → 1e9), or undefined for any other word. */
export function bytesPerStorageUnit(word: string): number | undefined {
  const unit = parseDataUnit(word);
  return unit && (unit.isBits ? unit.bytes / BITS_PER_BYTE : unit.bytes);
}

/**
 * The largest data size in bytes. Nobody has more, and the limit keeps transfer times finite at every accepted rate.
 */
const MAX_BYTES = 1e24;
/** The slowest nonzero data rate, in bytes per second. */
const MIN_RATE = 1;
const UNIT_NAMES = [...LONG_PREFIXES.flatMap((prefix) => [`${prefix}byte`, `${prefix}bytes`])];

/** How one kind of size is written. */
interface SizeNotation {
  getBytes(unit: string): number | undefined;
  listNumbers(amount: ParsedLeadingNumber): readonly NumberInterpretation[];
  readonly maxPlausibleBytes: number;
}

const createSizeParser = ({ getBytes, listNumbers, maxPlausibleBytes }: SizeNotation): QuantityParser<number> =>
  createQuantityParser<number>({
    name: "data size",
    accepted: "a number with kB, MB, GB, TB or KiB, MiB…",
    unitNames: UNIT_NAMES,
    bound: "upper",
    plausible: { min: 1e9, max: maxPlausibleBytes },
    interpret(text) {
      const amount = parseLeadingNumber(text);
      const unit = getBytes(amount?.rest ?? "");
      if (!amount || unit === undefined) return [];
      return listNumbers(amount)
        .map(({ number, digits, isUnusual }) => ({
          isUnusual,
          value: number * unit,
          canonical: `${disambiguateDecimalPoint(digits)}${amount.rest}`,
        }))
        .filter(({ value }) => value <= MAX_BYTES);
    },
    diagnose: (text) =>
      parseLeadingNumber(text)?.rest === "" ? { message: "has no unit (such as 500GB, 2TiB)" } : undefined,
  });

/** Parses a data size such as `500GB` or `2 TiB` into bytes, from 0 to 10²⁴. */
export const parseDataSize = createSizeParser({
  getBytes: bytesPerStorageUnit,
  listNumbers: allowExactThousands,
  maxPlausibleBytes: 100e15,
});

/** Parses an amount of RAM into bytes. It is sold in binary units, so `512GB` is 512 GiB. */
export const parseMemorySize = createSizeParser({
  getBytes(word) {
    const bytes = bytesPerStorageUnit(word);
    return BINARY[DECIMAL.indexOf(bytes ?? -1)] ?? bytes;
  },
  // Nobody buys thousandths of a gigabyte, so `4,096GB` is four terabytes.
  listNumbers: (amount) =>
    amount.variants.map((variant, i) => ({ ...variant, isUnusual: i > 0 && variant.number < 1000 })),
  maxPlausibleBytes: 100e12,
});

/** Parses a data rate such as `100MB/s` or `1Gbit/s` into bytes per second: 0, or at least 1. */
export const parseDataRate = createQuantityParser<number>({
  name: "data rate",
  accepted: "such as 100MB/s or 1Gbit/s",
  unitNames: UNIT_NAMES,
  plausible: { min: 1e3, max: 100e9 },
  interpret(text) {
    // Network cards and switches are named by their speed, as in 10GbE.
    const split = splitRateText(
      text
        .replace(/(?<=[kMGT]) +(?=b(?:it\/|p)s$)/, "")
        .replace(/(b)ps$/i, "$1/s")
        .replace(/g(?:b|ig)e$/i, "Gbit/s"),
    );
    const amount = parseLeadingNumber(split?.of ?? "");
    const unit = amount && parseDataUnit(amount.rest);
    if (!split || !amount || !unit) return [];
    const isUppercase = /BPS$/.test(text);
    const isLinkSpeed = /bps$/.test(text) || (!isUppercase && /^[MGTPE]?i?b$/.test(amount.rest));
    const resolved = { ...unit, isBits: isUppercase ? undefined : unit.isBits };
    return allowExactThousands(amount).flatMap(({ number, digits, isUnusual }) =>
      listTimeUnitInterpretations(split.per)
        .flatMap((period) =>
          listRateUnits(resolved, isLinkSpeed).map(
            ({ value, canonical }): QuantityInterpretation<number> => ({
              value: (number * value) / period.value,
              canonical: `${disambiguateDecimalPoint(digits)}${canonical}/${period.canonical}`,
              isUnusual,
            }),
          ),
        )
        .filter(({ value }) => value === 0 || value >= MIN_RATE),
    );
  },
  diagnose: (text) =>
    bytesPerStorageUnit(parseLeadingNumber(text)?.rest ?? "") === undefined
      ? undefined
      : { message: `has no time unit; write ${text}/s, ${text}/min or ${text}/d` },
});

/**
 * Lists what a unit can mean in a data rate. Link speeds such as `10Gb/s` are in bits, but all-lowercase `100 mb/s` can
 * be either.
 */
function listRateUnits({ bytes, isBits, prefix }: DataUnit, isLinkSpeed: boolean): QuantityInterpretation<number>[] {
  const inBits = { value: bytes / BITS_PER_BYTE, canonical: `${prefix}bit` };
  const inBytes = { value: bytes, canonical: `${prefix}B` };
  if (isBits !== undefined) return [isBits ? inBits : inBytes];
  return isLinkSpeed ? [inBits] : [inBytes, inBits];
}
