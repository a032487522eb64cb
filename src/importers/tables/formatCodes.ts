// Finds the unit in the code of a number format, such as `#,##0 "GB"` (ECMA-376, part 1, 18.8.31).

import { secondsPerTimeUnit } from "../../input/units/duration.js";
import { magnitudeWordToFactor } from "../../input/units/magnitudeWords.js";
import { listTimeUnitInterpretations, secondsPerMonthOrQuarter, splitRateText } from "../../input/units/timeUnits.js";
import { identifyCurrency, type TextSearch } from "./formatCurrencies.js";

/** What a number format shows besides the digits. */
interface UnitFormat {
  readonly unit: string;
  /** The power of ten by which the number in that unit exceeds the stored one. */
  readonly exponent: number;
}

/** An elapsed time, such as `[h]:mm`, is stored in days. */
export type NumberFormat = UnitFormat | "elapsedTime";

/** One of the parts that semicolons separate in a format's code. */
interface Section {
  /** The text before the digits. */
  before: string;
  after: string;
  /** The placeholders for digits, and for the parts of an elapsed time. */
  pattern: string;
  /** The currency and the locale of a tag such as `[$kr-41D]`. */
  symbol: string;
  locale: string;
}

/** A spreadsheet allows 255 characters. */
const MAX_CODE_LENGTH = 1000;
const SECTION = /(?:"[^"]*"|[\\_*].|[^;])+/g;
const TOKEN =
  /[_*].|"([^"]*)"|\\(.)|\[\$([^\]&<-]*)-?([^\]]*)\]|(general|\[(?:h+|m+|s+)\]|[#0?.,%:@])|\[[^\]]*\]|(.)/gi;
const CONDITION = /\[[<>=]/;
/** Units with a prefix. Other text in a format, such as "pcs", says nothing about the amount. */
const METRIC_UNIT = /^(?:[KMGTP](?:i?(?:B|o|bytes?|bits?|bps)|i)|bytes?|k?W|watts?|[MG]Hz)$/i;
const WORKING_TIME = /^(?:business|work(?:ing)?) ?(?:day|hour)s?$/i;
const MAGNITUDE = "k|million|mio|mn|m|tsd|thousand|t(?=eur|€|kr|chf)|bn";
const WITH_MAGNITUDE = [
  `^(?<word>${MAGNITUDE})\\.? ?(?<symbol>.*)$`,
  `^(?<symbol>.+?) ?(?<word>${MAGNITUDE})\\.?$`,
].map((source) => new RegExp(source, "i"));

function parseSection(code: string): Section {
  const section: Section = {
    before: "",
    after: "",
    pattern: "",
    symbol: "",
    locale: "",
  };
  for (const [, quoted, escaped, symbol, locale, placeholder, bare] of code.matchAll(TOKEN)) {
    section.pattern += placeholder?.replace(/general/i, "0") ?? "";
    section[/[#0?]/.test(section.pattern) ? "after" : "before"] += quoted ?? escaped ?? symbol ?? bare ?? "";
    section.symbol ||= symbol ?? "";
    section.locale ||= locale ?? "";
  }
  return section;
}

/** Each comma after the digits divides by a thousand. */
const findExponent = ({ pattern }: Section): number => -3 * /,*(?=%*$)/.exec(pattern)![0].length;

/** Splits "€ per month" into "€" and "/month". */
function splitPeriod(text: string): [amount: string, period: string] {
  const { of = "", per = "" } = splitRateText(text) ?? {};
  if (!per) return [text, ""];
  return [of, listTimeUnitInterpretations(per).length > 0 || text.endsWith(`/${per}`) ? `/${per}` : ""];
}

function parseMoneyUnit(text: string, section: Section, hasText: TextSearch): UnitFormat | undefined {
  const identify = (symbol: string): string | undefined =>
    identifyCurrency(symbol.replace(/^\$ (?=[A-Z]{3}$)/, ""), section.locale, hasText);
  const unit = identify(text);
  if (unit) return { unit, exponent: 0 };
  for (const pattern of WITH_MAGNITUDE) {
    const { word = "", symbol = "" } = pattern.exec(text)?.groups ?? {};
    const currency = identify(symbol);
    const zeros = String(magnitudeWordToFactor(word) ?? 1000).length - 1;
    // A "k" stays in the cell, so that a header such as "Price ($k)" does not multiply it again.
    if (currency) return { unit: `k ${currency}`, exponent: findExponent(section) + zeros - 3 };
  }
  // A remark may follow, as in "€ net".
  const first = identify(text.split(" ")[0]!) ?? section.symbol;
  return first ? { unit: first, exponent: 0 } : undefined;
}

function parseUnit(text: string, section: Section, hasText: TextSearch): UnitFormat | undefined {
  const exponent = findExponent(section);
  if (section.pattern.includes("%")) return { unit: "%", exponent: 2 };
  // With commas, the letter only abbreviates the stored number.
  if (/^[kmg]$/i.test(text) && !section.symbol) return { unit: exponent ? "" : text, exponent: 0 };
  const isTime = secondsPerTimeUnit(text) ?? secondsPerMonthOrQuarter(text) ?? WORKING_TIME.test(text);
  if (METRIC_UNIT.test(text) || (isTime && section.after.includes(text))) return { unit: text, exponent };
  if (/^(?:%|[rq]p[sm])$/i.test(text)) return { unit: text, exponent: 0 };
  return parseMoneyUnit(text, section, hasText);
}

/** Chooses the section for positive numbers. If conditions choose a scale, it is the one that shows the stored number. */
function chooseSection(code: string): Section | undefined {
  const sections = (code.match(SECTION) ?? []).map(parseSection);
  if (!CONDITION.test(code)) return sections[0];
  return sections.findLast((one) => /0|\[/.test(one.pattern) && !findExponent(one) && !one.pattern.includes("%"));
}

/** Returns the unit that a format shows, or undefined for a plain number, a date or a time of day. */
export function parseFormatCode(code: string, hasText: TextSearch): NumberFormat | undefined {
  const section = code.length > MAX_CODE_LENGTH ? undefined : chooseSection(code);
  if (section?.pattern.includes("[")) return "elapsedTime";
  if (!section || !/^\.?[#0?][#0?.,%]*$/.test(section.pattern)) return undefined;
  // Dashes stand for no cents, as in "Fr. 500.–", and a target may be shown as "≤ 4 h".
  const literal = `${section.before} ${section.after}`.replace(/[.,:]?[-–—]+|[<≤~()\p{Cf}]=?/gu, "");
  const [amount, period] = splitPeriod(literal.replace(/\s+/g, " ").trim());
  const known = parseUnit(amount, section, hasText);
  if (!known) return period && /^[a-z]*$/i.test(amount) ? { unit: amount + period, exponent: 0 } : undefined;
  return known.unit || period ? { unit: known.unit + period, exponent: known.exponent } : undefined;
}
