import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { editDistance, findClosestMatch } from "../../src/input/diagnostics/didYouMean.js";
import { parseDataRate, parseDataSize } from "../../src/input/units/dataSize.js";
import { parseDistance } from "../../src/input/units/distance.js";
import { parseFraction } from "../../src/input/units/fraction.js";
import { parseMoney, parseMoneyRate } from "../../src/input/units/money.js";
import { parseThroughput } from "../../src/input/units/throughput.js";
import { YEAR } from "../../src/input/units/timeConstants.js";
import { parseTimeFraction } from "../../src/input/units/timeFraction.js";
import { parseExpectedMetricValue } from "../../src/scenario/prices/expectedMetricSchema.js";

describe("parsing a fraction", () => {
  test.each([
    ["99.95%", 0.9995],
    ["99.9999999%", 0.999999999],
    ["0.9995", 0.9995],
    ["100%", 1],
    ["0%", 0],
    ["0", 0],
    ["four nines", 0.9999],
    ["5 nines", 0.99999],
  ])("%s", (text, expected) => expect(parseFraction(text)).toEqual({ value: expected }));

  test.each([
    ["97.5", 0.975],
    ["99,95%", 0.9995],
    ["0,9995", 0.9995],
    ["99.95 percent", 0.9995],
    ["99,999%", 0.99999],
    ["99.999%", 0.99999],
  ])("%s is unambiguous", (text, value) => expect(parseFraction(text)).toEqual({ value }));

  test.each(["101%", "200", "-5%", "NaN", "zero nines"])("rejects %s without a suggestion", (text) =>
    expect(parseFraction(text)).toEqual({ message: expect.any(String) }),
  );

  test("a bare 1 is ambiguous between 1% and 100%", () => {
    expect(parseFraction("1")).toMatchObject({ message: '"1" can mean 100% or 1%; write the one you mean' });
  });
});

describe("parsing a fraction of time", () => {
  test.each([
    ["1h/month", 3600 / (YEAR / 12)],
    ["8h / y", (8 * 3600) / YEAR],
    ["30min/d", 1 / 48],
    ["0.1%", 0.001],
    ["0", 0],
  ])("%s", (text, value) => expect(parseTimeFraction(text)).toEqual({ value }));

  test.each([
    ["3h", "write 3h/month or 3h/y"],
    ["1min/m", "1min/min or 1min/month"],
    ["40d/month", "longer than its period"],
    ["10/month", "1h/month"],
    ["1h/parsec", "1h/month"],
    ["200%", "more than 100%"],
  ])("rejects %s: %s", (text, message) =>
    expect(parseTimeFraction(text)).toMatchObject({ message: expect.stringContaining(message) }),
  );
});

describe("parsing money", () => {
  test.each([
    ["$5000", 5000, "USD"],
    ["€20k", 20_000, "EUR"],
    ["120 USD", 120, "USD"],
    ["USD 120", 120, "USD"],
    ["1.5M EUR", 1.5e6, "EUR"],
    ["£2bn", 2e9, "GBP"],
    ["20k€", 20_000, "EUR"],
    ["$5,000", 5000, "USD"],
    ["€ 20.000,00", 20_000, "EUR"],
    ["$1.234.567", 1_234_567, "USD"],
    ["₹5,00,000", 500_000, "INR"],
    ["CHF 1'500", 1500, "CHF"],
    ["$5m", 5e6, "USD"],
    ["$5000 CAD", 5000, "CAD"],
  ])("%s", (text, amount, currency) => expect(parseMoney(text)).toMatchObject({ value: { amount, currency } }));

  test.each(["5000", "$", "$-5", "$5 EUR", "5 XYZ", "-$5", "NaN USD"])("rejects %s", (text) =>
    expect(parseMoney(text)).toHaveProperty("message"),
  );

  test.each([
    ["$5000/min", 5000 / 60, "USD"],
    ["€1M/h", 1e6 / 3600, "EUR"],
    ["$300/month", 300 / (YEAR / 12), "USD"],
    ["$660 / y", 660 / YEAR, "USD"],
    ["$5,000/min", 5000 / 60, "USD"],
    ["$5000 per minute", 5000 / 60, "USD"],
    ["5000 $/min", 5000 / 60, "USD"],
    ["5000 usd an hour", 5000 / 3600, "USD"],
    ["$300 p.a.", 300 / YEAR, "USD"],
  ])("parses %s as money per time", (text, perSecond, currency) =>
    expect(parseMoneyRate(text)).toMatchObject({ value: { perSecond, currency } }),
  );

  test.each([
    ["$5000", "write $5000/min, $5000/h or $5000/y"],
    ["5000/min", "has no currency"],
    ["$5000/parsec", "is not an amount of money per unit of time"],
    ["$5.000/min", "can mean $5/min or $5000/min"],
    ["$1.536/h", "can mean $1.5360/h or $1536/h"],
    ["$900/m", "can mean $900/min or $900/month"],
  ])("rejects %s: %s", (text, message) =>
    expect(parseMoneyRate(text)).toMatchObject({ message: expect.stringContaining(message) }),
  );
});

describe("parsing work rates and data", () => {
  test.each([
    ["1200/s", 1200],
    ["50/min", 50 / 60],
    ["4k requests/s", 4000],
    ["4000 req/s", 4000],
    ["4K/s", 4000],
    ["4kreq/s", 4000],
    ["4 thousand/s", 4000],
    ["4000 rps", 4000],
    ["4,000/s", 4000],
    ["2m/d", 2e6 / 86_400],
    ["2Mreq/day", 2e6 / 86_400],
    ["2 million/day", 2e6 / 86_400],
    ["2 mln/d", 2e6 / 86_400],
    ["4 messages/s", 4],
    ["4 kittens/s", 4],
    ["100MB/s", 1e8],
  ])("%s", (text, expected) => expect(parseThroughput(text)).toMatchObject({ value: expected }));
  test.each(["1200", "1200 s", "-1/s", "1200/parsec", "4.000/s", "4kunits/s", "2B/s"])("rejects %s", (text) =>
    expect(parseThroughput(text)).toHaveProperty("message"),
  );
  test("parses distances, data sizes and data rates", () => {
    expect(parseDistance("600km")).toEqual({ value: 6e5 });
    expect(parseDistance("1 mi")).toEqual({ value: 1609.344 });
    expect(parseDistance("400 KM")).toEqual({ value: 4e5 });
    expect(parseDistance("600")).toHaveProperty("message");
    for (const stored of ["1 tb", "1TB", "1,000 GB", "1 terabyte"])
      expect(parseDataSize(stored)).toMatchObject({ value: 1e12 });
    expect(parseDataSize("500GB")).toEqual({ value: 5e11 });
    expect(parseDataSize("2 TiB")).toEqual({ value: 2 * 2 ** 40 });
    expect(parseDataRate("100MB/s")).toEqual({ value: 1e8 });
    for (const line of ["1Gbit/s", "1 Gbit/s", "1000Mbps", "1e9bit/s", "1 Gb/s", "1gbps"])
      expect(parseDataRate(line)).toMatchObject({ value: 125e6 });
    for (const none of ["Gbit/s", "1Gbit", "1Gbps/s", "-1Gbit/s"])
      expect(parseDataRate(none)).toHaveProperty("message");
    // A lowercase prefix leaves bits and bytes ambiguous.
    expect(parseDataRate("100 mb/s")).toMatchObject({ message: expect.stringContaining("100MB/s or 100Mbit/s") });
    expect(parseDataSize("500")).toMatchObject({ message: expect.stringContaining("has no unit") });
    expect(parseDataRate("100MB")).toHaveProperty("message");
    // Size divided by rate is a transfer time, which must stay finite for any accepted input.
    expect(parseDataSize("1e300GB")).toMatchObject({ message: expect.stringContaining("is not a data size") });
    expect(parseDataRate("1e-300MB/s")).toHaveProperty("message");
    expect(parseDataRate("0MB/s")).toEqual({ value: 0 });
  });
});

describe("parsing an expected value", () => {
  test.each([
    ["0.25", 0.25],
    ["-3", -3],
    ["276.26s", 276.26],
    ["2h", 7200],
    ["1.96e-5/h", (1.96e-5 / 3600) * YEAR],
    ["99.95%", 0.9995],
    ["$1200", 1200],
  ])("%s", (text, expected) => expect(parseExpectedMetricValue(text)).toEqual({ value: expected }));
  test("converts money per time to a yearly amount", () => {
    const read = parseExpectedMetricValue("$10/h");
    expect("value" in read ? read.value : 0).toBeCloseTo(87_660, 6);
  });
});

test("no parser throws on any input", () => {
  const readers = [
    parseFraction,
    parseMoney,
    parseMoneyRate,
    parseThroughput,
    parseDataSize,
    parseDataRate,
    parseDistance,
    parseTimeFraction,
    parseExpectedMetricValue,
  ];
  fc.assert(fc.property(fc.string(), (text) => readers.every((read) => typeof read(text) === "object")));
  for (const read of readers) expect(read("$1/".repeat(40_000))).toHaveProperty("message");
});

describe("did you mean", () => {
  test("suggests the closest word, counting a transposition as one edit", () => {
    expect(findClosestMatch("hardwear", ["hardware", "os"])).toBe("hardware");
    expect(findClosestMatch("ndoes", ["nodes", "node"])).toBe("nodes");
    expect(findClosestMatch("nodee", ["nodes", "node"])).toBe("node");
    expect(findClosestMatch("zebra", ["nodes", "node"])).toBeUndefined();
  });

  test("edit distance is symmetric, zero only for equal words, and at most the longer length", () => {
    const word = fc.string({ maxLength: 8 });
    fc.assert(
      fc.property(word, word, (a, b) => {
        const d = editDistance(a, b);
        expect(d).toBe(editDistance(b, a));
        expect(d === 0).toBe(a === b);
        expect(d).toBeLessThanOrEqual(Math.max(a.length, b.length));
      }),
    );
  });
});
