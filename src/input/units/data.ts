import { leadingNumber, unmistakable } from "./digits.js";
import { flowIn, periods } from "./period.js";
import { reader, type Way } from "./quantity.js";

const PREFIXES = ["", "k", "m", "g", "t", "p", "e"];
const LONG = ["", "kilo", "mega", "giga", "tera", "peta", "exa"];
const UNIT = new RegExp(`^(${LONG.slice(1).join("|")}|[${PREFIXES.join("")}]?)(i?)(b|bytes?|bits?|o|octets?|)$`, "i");
/** Bytes in a unit, by its place in PREFIXES. */
const DECIMAL = [1, 1e3, 1e6, 1e9, 1e12, 1e15, 1e18];
const BINARY = [1, 2 ** 10, 2 ** 20, 2 ** 30, 2 ** 40, 2 ** 50, 2 ** 60];
const BITS = 8;

interface DataUnit {
  readonly bytes: number;
  /** Whether bits are meant, as far as the word says: "Gbit"; for "Gb" that depends on what it is of. */
  readonly isBits: boolean | undefined;
  /** "G", "Ki" */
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

/** Bytes in a unit by which data is stored: "GB" → 1e9, whatever its letters; undefined for a word that is none. */
export function bytesIn(word: string): number | undefined {
  const unit = dataUnit(word);
  return unit && (unit.isBits ? unit.bytes / BITS : unit.bytes);
}

/** Bytes; nobody has more, and more over any flow of data that is taken lasts no finite time. */
const MOST = 1e24;
/** Bytes a second; what flows more slowly does not flow. */
const SLOWEST = 1;
const WORDS = [...LONG.flatMap((prefix) => [`${prefix}byte`, `${prefix}bytes`])];
/** Release 0.1.0 took a point for the decimal point. */
const RELEASED = {
  form: /^[\d.]+ *(?:(?:[kMGTP]|[KMGTP]i)?B(?: *\/ *[a-zµμ]+)?|[kMGT]? *b(?:it\/|p)s)$/,
  way: 0,
} as const;

/** Reads an amount of data, `500GB`, `2 TiB`, into bytes from 0 to 10²⁴. */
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

/** Reads a flow of data, `100MB/s` or `1Gbit/s`, into bytes a second: 0, or 1 and more. */
export const parseDataRate = reader<number>({
  name: "flow of data",
  accepted: "such as 100MB/s or 1Gbit/s",
  words: WORDS,
  released: RELEASED,
  ways(text) {
    // Cards and switches are named by what they carry: 10GbE.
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

/** What a unit can mean in a flow: lines are sold in bits, `10Gb/s`, and who writes `100 mb/s` minds no letters. */
function flows({ bytes, isBits, prefix }: DataUnit, isLine: boolean): Way<number>[] {
  const inBits = { value: bytes / BITS, written: `${prefix}bit` };
  const inBytes = { value: bytes, written: `${prefix}B` };
  if (isBits !== undefined) return [isBits ? inBits : inBytes];
  return isLine ? [inBits] : [inBytes, inBits];
}
