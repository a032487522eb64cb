import { quote } from "../diagnostics/problem.js";
import { bytesIn } from "./data.js";
import { leadingNumber, unmistakable } from "./digits.js";
import { flowIn, periods, TIMES } from "./period.js";
import { reader, type Way } from "./quantity.js";
import { resemblesScale, scaleOf } from "./scale.js";

/** Nouns for units of work, which may directly follow a multiplier letter, as in `4kreq/s`. */
const DONE =
  /^(?:re?qs?|requests?|q|quer(?:y|ies)|ops?|operations?|io|tx|txns?|trans|transactions?|msgs?|messages?|events?|hits?|calls?|jobs?|orders?|packets?|pkts?|rows?|writes?|reads?|users?|tokens?|records?|pages?|views?|visits?|sessions?|images?|frames?|inferences?|payments?|samples?|tok)$/i;

/** Common words that describe what is counted, as in `200 HTTP requests/s`, and are known not to be sizes. */
const QUALIFIER =
  /^(?:of|r|x|https?|api|web|sql|db|dns|get|put|post|new|peak|total|output|input|page|login|unit|item|file|email|doc|conn)$/i;

/** Matches abbreviations such as `rps`, `qps`, `rpm` and `iops`. */
const PER_SHORT = /(?<=^|[\d\sk]|[\dkmg ])(?:re?q?|q|t|tx|op|io|o|i)p([smh])$/i;

/** Parses a rate of work (`1200/s`, `50/min`, `4k requests/s`, `2 million/day`) into units of work per second ≥ 0. */
export const parseWorkRate = reader<number>({
  name: "rate of work",
  accepted: "a number per s, min, h or d",
  words: TIMES.words,
  bound: "upper",
  released: { form: /^[\d.]+(?:[eE][+-]?\d+)? *(?:[kMG] +)?[A-Za-z]* *\/ *[a-z]+$/, way: 0 },
  ways(text) {
    const flow = flowIn(expandAbbreviations(text));
    const amount = leadingNumber(flow?.of ?? "", true);
    if (!flow || !amount) return [];
    return amount.readings.flatMap(({ number, digits }) =>
      periods(flow.per).flatMap((period) =>
        listSizes(amount.rest, {
          text,
          mayBeBytes: Number.isInteger(number) && period.value === 1 && text.includes("/"),
        }).map(({ value, written, warning }) => ({
          warning,
          value: (number * value) / period.value,
          written: `${unmistakable(digits)}${written}/${period.written}`,
        })),
      ),
    );
  },
  fault(text) {
    const size = leadingNumber(flowIn(expandAbbreviations(text))?.of ?? "", true)
      ?.rest.split(" ")
      .find(isUnsupportedSize);
    if (size !== undefined)
      return { message: `has the size ${quote(size)}, which is not supported: write k, M, B, T or all the digits` };
    const amount = leadingNumber(text, true);
    if (amount?.readings.length !== 1 || scaleOf(amount.rest) === undefined) return undefined;
    return { message: `does not say in which time: write ${text}/s, ${text}/min or ${text}/d` };
  },
});

const expandAbbreviations = (text: string): string => text.replace(/iops$/i, "/s").replace(PER_SHORT, "/$1");

/** Billions and trillions, which alone can also stand for bytes and for transactions or tokens. */
const LARGE: Readonly<Record<string, Way<number>>> = {
  b: { value: 1e9, written: " billion" },
  t: { value: 1e12, written: " trillion" },
};

const ONE: Way<number> = { value: 1, written: "" };

const lookUpSize = (word: string): number | undefined =>
  word.length === 1 ? (LARGE[word.toLowerCase()]?.value ?? scaleOf(word)) : scaleOf(word);

const isUnsupportedSize = (word: string): boolean =>
  scaleOf(word) === undefined && !DONE.test(word) && resemblesScale(word);

/**
 * Whether a word clearly names what is counted. Multipliers are not used in the plural after a number, and the known
 * ones are looked up first.
 */
const isName = (word: string): boolean => DONE.test(word) || QUALIFIER.test(word) || /^[a-z]{3,}s$/i.test(word);

/**
 * Lists every factor that the words between the number and its period can mean: `k requests`, `MB`, `hundred thousand`.
 * A word that could be a multiplier is never silently ignored: it is applied, rejected or named in a warning.
 * @param mayBeBytes whether the rate is an integer per second, where a lone B or T is probably a unit and not a
 * multiplier.
 */
function listSizes(unit: string, { text, mayBeBytes }: { text: string; mayBeBytes: boolean }): readonly Way<number>[] {
  if (unit === "" || DONE.test(unit)) return [ONE];
  const large = unit.length === 1 ? LARGE[unit.toLowerCase()] : undefined;
  if (large && mayBeBytes) return [ONE, large];
  if (unit === "B") return [large!, ONE];
  if (large) return [{ ...large, warning: `is read as ${large === LARGE.b ? "billions" : "trillions"}` }];
  const bytes = /b$|byte|bit/i.test(unit) ? bytesIn(unit) : undefined;
  if (bytes !== undefined) return [{ value: bytes, written: unit }];
  const words = separateSize(unit.replace(/^([a-z]+)\. ?/i, "$1 ").trim()).split(/ +/);
  if (words.some(isUnsupportedSize)) return [];
  const count = words.findIndex((word, i) => lookUpSize(word) === undefined || (i > 0 && word.length === 1));
  const [sizes, names] = count < 0 ? [words, []] : [words.slice(0, count), words.slice(count)];
  if (sizes.length === 0 && !/^[a-z]+(?: [a-z]+)*$/i.test(unit)) return [];
  if (names.some((word) => word.length > 1 && scaleOf(word) !== undefined)) return [];
  const value = sizes.reduce((product, word) => product * lookUpSize(word)!, 1);
  // "4kunits" means thousands and "4 kittens" does not, so "4kittens" is ambiguous.
  const letter = sizes.length === 0 ? /\d([kMG])[a-z]+\b/.exec(text)?.[1] : undefined;
  if (letter !== undefined) return [ONE, { value: scaleOf(letter)!, written: letter }];
  // In "2Bwidgets" the first letter may also be a multiplier.
  const unknown = sizes.length === 0 && /\d[KBT][a-z]/.test(text) ? names[0] : names.find((word) => !isName(word));
  const warning =
    unknown &&
    `is read with ${quote(unknown)} as the name of what is counted. If it is a size, write k, M, B, T or all the digits`;
  return [{ value, written: sizes.join(" "), warning }];
}

/** Puts a space between a size and the known name that follows it: "kreq" → "k req". */
function separateSize(unit: string): string {
  const [first = ""] = unit.split(" ");
  const isSize = (word: string) => scaleOf(word) !== undefined || word === "B" || word === "T";
  const at =
    DONE.test(first) || resemblesScale(first)
      ? -1
      : [...first].findIndex((_, i) => i > 0 && isSize(first.slice(0, i)) && DONE.test(first.slice(i)));
  return at < 0 ? unit : `${unit.slice(0, at)} ${unit.slice(at)}`;
}
