// @module-tag deep
import fc from "fast-check";
import { expect, test } from "vitest";
import { parseDataRate, parseDataSize } from "../../src/input/units/dataSize.js";
import { parseDistance } from "../../src/input/units/distance.js";
import { parseDuration } from "../../src/input/units/duration.js";
import { parseEventRate } from "../../src/input/units/eventRate.js";
import { parseFraction } from "../../src/input/units/fraction.js";
import { parseMoney, parseMoneyRate } from "../../src/input/units/money.js";
import type { QuantityParseResult } from "../../src/input/units/quantityParser.js";
import { parseThroughput } from "../../src/input/units/throughput.js";
import { parseYearlyGrowth } from "../../src/input/units/yearlyGrowth.js";

const DAY = 86_400;
const YEAR = 365.25 * DAY;
const TIMES = { ms: 1e-3, s: 1, Secs: 1, seconds: 1, min: 60, MINS: 60, minutes: 60, h: 3600, hrs: 3600, Hours: 3600 };
const LONG_TIMES = { D: DAY, days: DAY, weeks: 7 * DAY, y: YEAR, yr: YEAR, Years: YEAR };
const PERIODS = {
  s: 1,
  sec: 1,
  min: 60,
  minute: 60,
  h: 3600,
  Hour: 3600,
  day: DAY,
  d: DAY,
  year: YEAR,
  month: YEAR / 12,
};
const DATA = { GB: 1e9, gb: 1e9, tb: 1e12, TiB: 2 ** 40, kB: 1e3, KB: 1e3, megabytes: 1e6 };

/** A kind of quantity: its templates, with # for the number and @ for the unit, and the value of 1 in each unit. */
interface Notation {
  readonly read: (text: string) => QuantityParseResult<unknown>;
  readonly forms: readonly string[];
  readonly units: Readonly<Record<string, number>>;
}

const inverse = (units: Record<string, number>) =>
  Object.fromEntries(Object.entries(units).map(([word, seconds]) => [word, 1 / seconds]));
const times = (units: Record<string, number>, by: number) =>
  Object.fromEntries(Object.entries(units).map(([word, factor]) => [word, factor * by]));

const KINDS: readonly Notation[] = [
  { read: parseDuration, forms: ["#@", "# @", " # @.", "~#@"], units: { ...TIMES, ...LONG_TIMES } },
  { read: parseEventRate, forms: ["#/@", "# per @", "# a @", "# / @"], units: inverse(PERIODS) },
  { read: parseEventRate, forms: ["#%/@", "# % per @"], units: times(inverse(PERIODS), 0.01) },
  { read: parseThroughput, forms: ["#/@", "# req/@", "# requests per @", "# orders a @"], units: inverse(PERIODS) },
  { read: parseThroughput, forms: ["#k/@", "# K/@", "# thousand/@", "#kreq/@"], units: times(inverse(PERIODS), 1e3) },
  { read: parseThroughput, forms: ["#m/@", "#M/@", "# million/@", "# mln a @"], units: times(inverse(PERIODS), 1e6) },
  { read: parseMoneyRate, forms: ["$#/@", "$ # per @", "# $/@", "# USD a @", "usd #/@"], units: inverse(PERIODS) },
  { read: parseMoneyRate, forms: ["€#k/@", "# k€ per @", "€ #K/@"], units: times(inverse(PERIODS), 1e3) },
  { read: parseMoney, forms: ["#@", "# @", "@#"], units: { $: 1, EUR: 1, usd: 1, "€": 1 } },
  { read: parseDataSize, forms: ["#@", "# @"], units: DATA },
  {
    read: parseDataRate,
    forms: ["#@/s", "# @ per second"],
    units: { MB: 1e6, GiB: 2 ** 30, Gb: 1.25e8, Mbit: 1.25e5 },
  },
  { read: parseDistance, forms: ["#@", "# @"], units: { km: 1e3, KM: 1e3, miles: 1609.344, m: 1 } },
  { read: parseFraction, forms: ["#@", "# @"], units: { "%": 0.01, percent: 0.01 } },
  { read: parseYearlyGrowth, forms: ["#@", "# @ a year", "#@/y"], units: { "%": 0.01 } },
];

/**
 * Lists every number that digits with separators can mean. The last mark may be the decimal point; all others must be
 * the same thousands separator.
 */
function listMeanings(text: string): number[] {
  const grouped = (whole: string) => {
    const groups = whole.split(/\D/);
    const isAlike = new Set(whole.replace(/\d/g, "")).size <= 1;
    const isWell = groups.length === 1 || (groups[0]!.length <= 3 && !groups[0]!.startsWith("0"));
    return isAlike && isWell && groups.slice(1).every(({ length }) => length === 3) ? [groups.join("")] : [];
  };
  const at = Math.max(text.lastIndexOf("."), text.lastIndexOf(","));
  const whole = text.slice(0, at);
  const mark = text[at];
  const decimals =
    at < 0 || whole.includes(mark!) ? [] : grouped(whole).map((digits) => `${digits}.${text.slice(at + 1)}`);
  return [...grouped(text), ...decimals].map(Number);
}

const toNumber = (read: QuantityParseResult<unknown>): number | undefined => {
  const value = "value" in read ? read.value : undefined;
  return typeof value === "object" && value !== null ? Number(Object.values(value)[0]) : (value as number | undefined);
};
const isOneOf = (value: number | undefined, meanings: readonly number[]) =>
  value !== undefined && meanings.some((one) => Math.abs(value - one) <= 1e-12 * one);

const THOUSANDS = ["", ",", ".", " ", "'", "_", "\u00a0", "\u202f"];

/** Arbitrary digits with separators, such as 1.234,5 or 1 234.50. */
const digits = fc
  .tuple(
    fc.oneof(fc.integer({ min: 0, max: 99 }), fc.integer({ min: 100, max: 9_999_999 })),
    fc.constantFrom("", "", "5", "25", "50", "125", "000", "0625"),
    fc.constantFrom(...THOUSANDS),
    fc.constantFrom(".", ","),
  )
  .filter(([, fraction, thousands, point]) => fraction === "" || thousands !== point)
  .map(([whole, fraction, thousands, point]) => {
    const grouped = String(whole).replace(/\B(?=(\d{3})+$)/g, thousands);
    return fraction === "" ? grouped : `${grouped}${point}${fraction}`;
  });

const typed = fc
  .tuple(digits, fc.constantFrom(...KINDS), fc.nat(), fc.nat())
  .map(([number, { read, forms, units }, form, unit]) => {
    const [word, factor] = Object.entries(units)[unit % Object.keys(units).length]!;
    const text = forms[form % forms.length]!.replace("@", () => word).replace("#", () => number);
    return { text, read, meanings: listMeanings(number.replace(/[\u00a0\u202f]/g, " ")).map((one) => one * factor) };
  });

const RUNS = 4000;

test("an accepted value is a valid meaning of the text, and an ambiguous text lists valid meanings", () => {
  let accepted = 0;
  fc.assert(
    fc.property(typed, ({ text, read, meanings }) => {
      const result = read(text);
      if ("value" in result) {
        accepted++;
        expect(isOneOf(toNumber(result), meanings), `${text} → ${JSON.stringify(result)}`).toBe(true);
        return;
      }
      const named = / can mean (.*); write the one you mean/.exec(result.message)?.[1]?.split(" or ") ?? [];
      for (const one of named) expect(isOneOf(toNumber(read(one)), meanings), `${text}: ${one}`).toBe(true);
      // Fractions and growth have upper limits, so they may be rejected.
      const isTooMuch = read === parseFraction || read === parseYearlyGrowth;
      expect(named.length > 1 || isTooMuch, `${text}: ${result.message}`).toBe(true);
    }),
    { numRuns: RUNS },
  );
  expect(accepted).toBeGreaterThan(RUNS / 2);
});

/** Drops, doubles or transposes a letter. */
const addTypo = (text: string, at: number, kind: number): string => {
  const places = [...text.matchAll(/(?<=[a-z])[a-z](?=[a-z])/gi)].map(({ index }) => index);
  const i = places[at % places.length];
  if (i === undefined) return text;
  const before = text.slice(0, i);
  const letter = text[i]!;
  const next = text[i + 1]!;
  const after = text.slice(i + 2);
  return before + [next, letter + letter + next, next + letter][kind % 3] + after;
};

test("a suggestion for a typo parses to the intended value", () => {
  let suggested = 0;
  fc.assert(
    fc.property(typed, fc.nat(), fc.nat(), ({ text, read, meanings }, at, kind) => {
      const misspelt = read(addTypo(text, at, kind));
      if ("value" in misspelt || misspelt.suggestion === undefined) return;
      suggested++;
      const { suggestion } = misspelt;
      expect(isOneOf(toNumber(read(suggestion)), meanings), `${addTypo(text, at, kind)} → ${suggestion}`).toBe(true);
    }),
    { numRuns: RUNS },
  );
  expect(suggested).toBeGreaterThan(100);
});
