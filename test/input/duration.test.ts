import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { formatDuration, formatRoughDuration, parseDuration } from "../../src/input/units/duration.js";
import { parseEventRate } from "../../src/input/units/eventRate.js";
import { roundDurationUp } from "../../src/input/units/roundDuration.js";
import { YEAR } from "../../src/input/units/timeConstants.js";

const seconds = (text: string) => {
  const read = parseDuration(text);
  return "value" in read ? read.value : undefined;
};
const suggestion = (text: string) => {
  const read = parseDuration(text);
  return "value" in read ? undefined : read.suggestion;
};

describe("parsing a duration", () => {
  test.each([
    ["500ms", 0.5],
    ["30s", 30],
    ["30 s", 30],
    ["5min", 300],
    ["5m", 300],
    ["8h", 28_800],
    ["1.5h", 5400],
    ["1h30m", 5400],
    ["1h 30min", 5400],
    ["2d", 172_800],
    ["1w", 604_800],
    ["5y", 5 * 8766 * 3600],
    ["2 years", 2 * 8766 * 3600],
    ["1e3s", 1000],
    ["0s", 0],
    ["276.26s", 276.26],
    ["0", 0],
    ["30 secs", 30],
    ["90 mins", 5400],
    ["48 Hours", 172_800],
    ["5 Years", 5 * YEAR],
    ["2D", 172_800],
    ["1h30", 5400],
    ["1h 30", 5400],
    ["1:30h", 5400],
    ["0:05:30", 330],
    ["PT1H30M", 5400],
    ["1 hour and 30 minutes", 5400],
    ["30s.", 30],
    ["~30s", 30],
    ["1,5h", 5400],
    ["0,250s", 0.25],
    ["30.125s", 30.125],
    ["1.125y", 1.125 * YEAR],
    ["50,000 h", 1.8e8],
    ["50 000h", 1.8e8],
    ["50\u202f000\u00a0h", 1.8e8],
    ["1'234.5s", 1234.5],
  ])("%s is %d seconds", (text, expected) => expect(seconds(text)).toBeCloseTo(expected, 9));

  test("rejects a number without a unit", () => {
    expect(parseDuration("8")).toEqual({
      message: '"8" has no unit; write 8ms, 8s, 8min, 8h… (a number with ms, s, min, h, d, w or y)',
    });
  });

  test.each([
    ["3 hors", "3 hours"],
    ["6 monhts", "6 months"],
    ["5min 1h", "1h 5min"],
  ])("rejects %s and suggests %s", (text, expected) => {
    expect(seconds(text)).toBeUndefined();
    expect(suggestion(text)).toBe(expected);
  });

  test.each(["2 parsec", "-5s", "NaN", "Infinity", "", "five hours", "0x10s", "1h 1h", "1e400h", "1e16y", "2-5min"])(
    "rejects %s without a suggestion",
    (text) => {
      expect(seconds(text)).toBeUndefined();
      expect(suggestion(text)).toBeUndefined();
    },
  );

  test.each([
    ["1:30", "1h 30min or 1min 30s"],
    ["1,125y", "1125y or 1.1250y"],
    ["30.000s", "30s or 30000s"],
    ["50.000h", "50h or 50000h"],
    ["90M", "90min or 2739d"],
  ])("%s can mean %s", (text, both) => {
    expect(parseDuration(text)).toMatchObject({ message: expect.stringContaining(both) });
    for (const one of both.split(" or ")) expect(seconds(one)).toBeGreaterThan(0);
  });

  test("rejects 100 kB inputs with a short message", () => {
    for (const text of ["1h".repeat(50_000), "9".repeat(100_000), " ".repeat(100_000), "-".repeat(100_000)]) {
      const read = parseDuration(text);
      expect("message" in read && read.message.length < 150).toBe(true);
    }
  });

  test("any input gives a value or a message, never an exception or NaN", () => {
    fc.assert(
      fc.property(
        fc.oneof(fc.string(), fc.stringMatching(/^[0-9.eE+-]{0,6} ?(ms|s|min|h|d|w|y|mo|parsec)$/)),
        (text) => {
          const read = parseDuration(text);
          if ("value" in read) expect(Number.isFinite(read.value) && read.value >= 0).toBe(true);
          else expect(read.message).toMatch(/\w/);
        },
      ),
    );
  });
});

describe("formatting a duration", () => {
  test.each([
    [0, "0s"],
    [3e-7, "0.3µs"],
    [0.05, "50ms"],
    [3.5, "3.5s"],
    [59.94, "59.9s"],
    [59.99, "1m"],
    [88.3, "1m 28s"],
    [3155.76, "52m 36s"],
    [3599.7, "1h"],
    [28_800, "8h"],
    [315_576, "87h 40m"],
    [30 * 24 * 3600, "30d"],
    [30 * YEAR, "30y"],
    [-90, "−1m 30s"],
    [Number.POSITIVE_INFINITY, "never"],
  ])("formats %d s as %s", (value, text) => expect(formatDuration(value)).toBe(text));

  test.each([
    [17.5, "18s"],
    [59.6, "1m"],
    [88.3, "1m 28s"],
    [1014, "17m"],
    [31_700, "8h 50m"],
    [50_000, "14h"],
    [485_000, "5.6d"],
  ])("formats an estimate of %d s as %s", (value, text) => expect(formatRoughDuration(value)).toBe(text));

  test("the output parses back to within three significant digits, or half its smaller unit", () => {
    fc.assert(
      fc.property(fc.double({ min: 1e-6, max: 1e12, noNaN: true }), (value) => {
        const back = seconds(formatDuration(value)) ?? Number.NaN;
        expect(Math.abs(back - value)).toBeLessThanOrEqual(
          (formatDuration(value).match(/[hm]\b/) ? 0.5 / 60 : 0.00501) * value,
        );
      }),
    );
  });
});

describe("parsing a rate", () => {
  test.each([
    ["2/y", 2 / YEAR],
    ["0.001/h", 0.001 / 3600],
    ["2.9%/y", 0.029 / YEAR],
    ["1 / min", 1 / 60],
    ["2.9% AFR", 0.029 / YEAR],
    ["1 a day", 1 / 86_400],
    ["24/y", 24 / YEAR],
  ])("%s", (text, expected) => expect(parseEventRate(text)).toEqual({ value: expected }));

  test.each(["2", "2y", "-2/y", "/y", "2/"])("rejects %s", (text) =>
    expect(parseEventRate(text)).toHaveProperty("message"),
  );
});

test("rounds a suggested time up to one that its text states exactly", () => {
  const check = (exponent) => {
    const rounded = roundDurationUp(10 ** exponent);
    expect(rounded / 10 ** exponent).toBeGreaterThan(1 - 1e-9);
    expect(parseDuration(formatDuration(rounded)).value / rounded).toBeCloseTo(1, 9);
  };
  fc.assert(
    fc.property(
      fc.integer({ min: 0, max: 7000 }).map((n) => n / 1000),
      check,
    ),
    { numRuns: 500 },
  );
});
