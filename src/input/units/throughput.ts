import { quoteValueForMessage } from "../diagnostics/inputProblem.js";
import { bytesPerStorageUnit } from "./dataSize.js";
import { magnitudeWordToFactor, resemblesMagnitudeWord } from "./magnitudeWords.js";
import { allowExactThousands, disambiguateDecimalPoint, parseLeadingNumber } from "./parseNumber.js";
import { createQuantityParser, type QuantityInterpretation } from "./quantityParser.js";
import { listTimeUnitInterpretations, splitRateText, TIME_UNITS } from "./timeUnits.js";

/** Nouns for units of work, which may directly follow a multiplier letter, as in `4kreq/s`. */
const WORK_NOUN =
  /^(?:re?qs?|requests?|q|quer(?:y|ies)|ops?|operations?|io|tx|txns?|trans|transactions?|msgs?|messages?|events?|hits?|calls?|jobs?|orders?|packets?|pkts?|rows?|writes?|reads?|users?|tokens?|records?|pages?|views?|visits?|sessions?|images?|frames?|inferences?|payments?|samples?|tok)$/i;

/** Common words that describe what is counted, as in `200 HTTP requests/s`, and are known not to be sizes. */
const QUALIFIER =
  /^(?:of|r|x|https?|api|web|sql|db|dns|get|put|post|new|peak|total|output|input|page|login|unit|item|file|email|doc|conn)$/i;

/** Matches abbreviations such as `rps`, `qps`, `rpm` and `iops`. */
const RATE_ABBREVIATION = /(?<=^|[\d\sk]|[\dkmg ])(?:re?q?|q|t|tx|op|io|o|i)p([smh])$/i;

/** Parses a rate of work (`1200/s`, `50/min`, `4k requests/s`, `2 million/day`) into units of work per second ≥ 0. */
export const parseThroughput = createQuantityParser<number>({
  name: "request rate",
  accepted: "a number per s, min, h or d",
  unitNames: TIME_UNITS.names,
  bound: "upper",
  plausible: { min: 0.1, max: 10e9 },
  interpret(text) {
    const split = splitRateText(expandAbbreviations(text));
    const amount = parseLeadingNumber(split?.of ?? "");
    if (!split || !amount) return [];
    return allowExactThousands(amount).flatMap(({ number, digits, isUnusual }) =>
      listTimeUnitInterpretations(split.per).flatMap((period) =>
        listSizes(amount.rest, {
          text,
          mayBeBytes: Number.isInteger(number) && period.value === 1 && text.includes("/"),
        }).map((size) => ({
          value: (number * size.value) / period.value,
          canonical: `${disambiguateDecimalPoint(digits)}${size.canonical}/${period.canonical}`,
          isUnusual: isUnusual || size.isUnusual,
        })),
      ),
    );
  },
  diagnose(text) {
    const size = parseLeadingNumber(splitRateText(expandAbbreviations(text))?.of ?? "")
      ?.rest.split(" ")
      .find(mayBeUnsupportedSize);
    if (size !== undefined)
      return {
        message: `has the word ${quoteValueForMessage(size)}, which may be a multiplier; use k, M, B or T, or leave out the word`,
      };
    const amount = parseLeadingNumber(text);
    if (!amount || magnitudeWordToFactor(amount.rest) === undefined) return undefined;
    return { message: `has no time unit; write ${text}/s, ${text}/min or ${text}/d` };
  },
});

const expandAbbreviations = (text: string): string =>
  text.replace(/iops$/i, "/s").replace(RATE_ABBREVIATION, (_, unit: string) => (/m/i.test(unit) ? "/min" : `/${unit}`));

/** Billions and trillions, which alone can also stand for bytes and for transactions or tokens. */
const LARGE: Readonly<Record<string, QuantityInterpretation<number>>> = {
  b: { value: 1e9, canonical: " billion" },
  t: { value: 1e12, canonical: " trillion" },
};

const ONE: QuantityInterpretation<number> = { value: 1, canonical: "" };

const lookUpSize = (word: string): number | undefined =>
  word.length === 1 ? (LARGE[word.toLowerCase()]?.value ?? magnitudeWordToFactor(word)) : magnitudeWordToFactor(word);

/** Besides those that end in "illion", the multipliers of most languages are short words, such as "wan", "ribu" and the "L" of a lakh. */
const mayBeUnsupportedSize = (word: string): boolean =>
  lookUpSize(word) === undefined &&
  !WORK_NOUN.test(word) &&
  (resemblesMagnitudeWord(word) || (/^[a-z]{1,4}$/i.test(word) && !isCountedNoun(word) && !bytesPerStorageUnit(word)));

/**
 * Whether a word clearly names what is counted. Multipliers are not used in the plural after a number, and the known
 * ones are looked up first.
 */
const isCountedNoun = (word: string): boolean =>
  WORK_NOUN.test(word) || QUALIFIER.test(word) || /^[a-z]{3,}s$/i.test(word);

/**
 * Lists every factor that the words between the number and its period can mean: `k requests`, `MB`, `hundred thousand`.
 * A word that could be a multiplier is never silently ignored: it is applied or rejected.
 * @param mayBeBytes whether the rate is an integer per second, where a lone B or T is probably a unit and not a
 * multiplier.
 */
function listSizes(
  unit: string,
  { text, mayBeBytes }: { text: string; mayBeBytes: boolean },
): readonly QuantityInterpretation<number>[] {
  if (unit === "" || WORK_NOUN.test(unit)) return [ONE];
  const large = unit.length === 1 ? LARGE[unit.toLowerCase()] : undefined;
  if (large && mayBeBytes) return [ONE, large];
  if (large) return [large];
  const bytes = /b$|byte|bit/i.test(unit) ? bytesPerStorageUnit(unit) : undefined;
  if (bytes !== undefined) return [{ value: bytes, canonical: unit }];
  const words = separateSize(unit.replace(/^([a-z]+)\. ?/i, "$1 ").trim()).split(/ +/);
  if (words.some(mayBeUnsupportedSize)) return [];
  const count = words.findIndex((word, i) => lookUpSize(word) === undefined || (i > 0 && word.length === 1));
  const [sizes, names] = count < 0 ? [words, []] : [words.slice(0, count), words.slice(count)];
  if (sizes.length === 0 && !/^[a-z]+(?: [a-z]+)*$/i.test(unit)) return [];
  if (names.some((word) => word.length > 1 && magnitudeWordToFactor(word) !== undefined)) return [];
  const value = sizes.reduce((product, word) => product * lookUpSize(word)!, 1);
  // "4kunits" means thousands and "4 kittens" does not, so "4kittens" is ambiguous.
  const letter = sizes.length === 0 ? /\d([kKMGBT])[a-z]+\b/.exec(text)?.[1] : undefined;
  if (letter !== undefined)
    return [ONE, LARGE[letter.toLowerCase()] ?? { value: lookUpSize(letter)!, canonical: letter }];
  return [{ value, canonical: sizes.map((word) => LARGE[word.toLowerCase()]?.canonical ?? word).join(" ") }];
}

/** Puts a space between a size and the known name that follows it: "kreq" → "k req". */
function separateSize(unit: string): string {
  const [first = ""] = unit.split(" ");
  const isSize = (word: string) => magnitudeWordToFactor(word) !== undefined || word === "B" || word === "T";
  const at =
    WORK_NOUN.test(first) || resemblesMagnitudeWord(first)
      ? -1
      : [...first].findIndex((_, i) => i > 0 && isSize(first.slice(0, i)) && WORK_NOUN.test(first.slice(i)));
  return at < 0 ? unit : `${unit.slice(0, at)} ${unit.slice(at)}`;
}
