import { leadingNumber, unmistakable } from "./digits.js";
import { flowIn, periods } from "./period.js";
import { reader, type Way } from "./quantity.js";

const PREFIXES = ["", "k", "m", "g", "t", "p", "e"];
const LONG = ["", "kilo", "mega", "giga", "tera", "peta", "exa"];
const UNIT = new RegExp(`^(${LONG.slice(1).join("|")}|[${PREFIXES.join("")}]?)(i?)(b|bytes?|bits?|o|octets?|)$`, "i");
/** Bytes per unit, indexed like `PREFIXES`. */
const DECIMAL = [1, 1e3, 1e6, 1e9, 1e12, 1e15, 1e18];
const BINARY = [1, 2 ** 10, 2 ** 20, 2 ** 30, 2 ** 40, 2 ** 50, 2 ** 60];
const BITS = 8;

interface DataUnit {
  readonly bytes: number;
  /** Whether the unit is bits, if the word is explicit ("Gbit"). For "Gb" it depends on the context. */
  readonly isBits: boolean | undefined;
  /** The canonical prefix, such as "G" or "Ki". */
  readonly prefix: string;
}

function dataUnit(word: string): DataUnit | undefined {
  const [, prefix = "", binary = "", of = ""] = UNIT.exec(word) ?? [];
  const power = Math.max(PREFIXES.indexOf(prefix.toLowerCase()), LONG.indexOf(prefix.toLowerCase()));
  if (word === "" || power < 0 || (binary !== "" && power === 0) || !UNIT.test(word)) return undefined;
  const isBits = of === "b" || of === "" ? undefined : /^bits?$/i.test(of);
  const letter = power === 1 && binary === "" ? "k" : PREFIXES[power]!.toUpperCase();
  return {
    bytes: (binary ? BINARY : DECIMAL)[power]!,
    isBits,
    prefix: letter + (binary && "i"),
  };
}

/** Returns the bytes in a storage unit, ignoring case ("GB" → 1e9), or undefined for any other word. */
export function bytesIn(word: string): number | undefined {
  const unit = dataUnit(word);
  return unit && (unit.isBits ? unit.bytes / BITS : unit.bytes);
}

/**
 * The largest data size in bytes. Nobody has more, and the limit keeps transfer times finite at every accepted rate.
 */
const MOST = 1e24;
/** The slowest nonzero data rate, in bytes per second. */
const SLOWEST = 1;
const WORDS = [...LONG.flatMap((prefix) => [`${prefix}byte`, `${prefix}bytes`])];
/** Release 0.1.0 always read a point as the decimal point. */
const RELEASED = {
  form: /^[\d.]+ *(?:(?:[kMGTP]|[KMGTP]i)?B(?: *\/ *[a-zµμ]+)?|[kMGT]? *b(?:it\/|p)s)$/,
  way: 0,
} as const;

/** Parses a data size such as `500GB` or `2 TiB` into bytes, from 0 to 10²⁴. */
export const parseData = reader<number>({
  name: "amount of data",
  accepted: "a number with kB, MB, GB, TB or KiB, MiB…",
  words: WORDS,
  bound: "upper",
  released: RELEASED,
  ways(text) {
    const amount = leadingNumber(text, true);
    const unit = bytesIn(amount?.rest ?? "");
    if (!amount || unit === undefined) return [];
    return amount.readings
      .map(({ number, digits }) => ({ value: number * unit, written: `${unmistakable(digits)}${amount.rest}` }))
      .filter(({ value }) => value <= MOST);
  },
  fault: (text) => (leadingNumber(text)?.rest === "" ? { message: "has no unit (such as 500GB, 2TiB)" } : undefined),
});

/** Parses a data rate such as `100MB/s` or `1Gbit/s` into bytes per second: 0, or at least 1. */
export const parseDataRate = reader<number>({
  name: "flow of data",
  accepted: "such as 100MB/s or 1Gbit/s",
  words: WORDS,
  released: RELEASED,
  ways(text) {
    // Network cards and switches are named by their speed, as in 10GbE.
    const flow = flowIn(
      text
        .replace(/(?<=[kMGT]) +(?=b(?:it\/|p)s$)/, "")
        .replace(/(b)ps$/i, "$1/s")
        .replace(/g(?:b|ig)e$/i, "Gbit/s"),
    );
    const amount = leadingNumber(flow?.of ?? "", true);
    const unit = amount && dataUnit(amount.rest);
    if (!flow || !amount || !unit) return [];
    const isShouted = /BPS$/.test(text);
    const isLine = /bps$/.test(text) || (!isShouted && /^[MGTPE]?i?b$/.test(amount.rest));
    const meant = { ...unit, isBits: isShouted ? undefined : unit.isBits };
    return amount.readings.flatMap(({ number, digits }) =>
      periods(flow.per)
        .flatMap((period) =>
          flows(meant, isLine).map(
            ({ value, written }): Way<number> => ({
              value: (number * value) / period.value,
              written: `${unmistakable(digits)}${written}/${period.written}`,
            }),
          ),
        )
        .filter(({ value }) => value === 0 || value >= SLOWEST),
    );
  },
  fault: (text) =>
    bytesIn(leadingNumber(text)?.rest ?? "") === undefined
      ? undefined
      : { message: `does not say in which time: write ${text}/s, ${text}/min or ${text}/d` },
});

/**
 * Lists what a unit can mean in a data rate. Link speeds such as `10Gb/s` are in bits, but all-lowercase `100 mb/s` can
 * be either.
 */
function flows({ bytes, isBits, prefix }: DataUnit, isLine: boolean): Way<number>[] {
  const inBits = { value: bytes / BITS, written: `${prefix}bit` };
  const inBytes = { value: bytes, written: `${prefix}B` };
  if (isBits !== undefined) return [isBits ? inBits : inBytes];
  return isLine ? [inBits] : [inBytes, inBits];
}
