// @module-tag deep
import fc from "fast-check";
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { fit as fitHistory } from "../../../src/index.js";
import { forecastDowntimeFromHistory } from "../../../src/study/history/downtimeForecast.js";
import { runHasim } from "../../cli/runCli.js";
import { readExampleFile } from "../../review/importHelpers.js";

const MINUTE = 60;
const HOUR = 3600;
const DAY = 86_400;
/** Monday, 1 January 2024. */
const START = 1_704_067_200;
const RECORD = { since: String(START), until: String(START + 364 * DAY) };

/** Writes a record of 364 days with outages of these lengths, evenly spaced and starting at 10:00. */
function writeRecord(lengths: readonly number[]): string {
  const rows = lengths.map((length, i) => {
    const from = START + Math.floor((350 * (i + 0.5)) / lengths.length) * DAY + 10 * HOUR;
    return `${from},${from + length}`;
  });
  return ["start,end", ...rows].join("\n");
}
const forecast = (text: string, options = {}) =>
  fitHistory(text, { ...RECORD, forecast: "364d", ...options }).forecast!;
const repeat = (count: number, length: number): number[] => Array(count).fill(length);

describe("a forecast from a history", () => {
  it("is the same from the command and the library, and absent unless requested", async () => {
    const files = { "h.csv": readExampleFile("outages.csv") };
    const { stdout } = await runHasim(["fit", "h.csv", "--forecast", "180d", "--json"], files);
    expect(JSON.parse(stdout)).toEqual(fitHistory(files, { forecast: "180d" }));
    expect(fitHistory(files)).not.toHaveProperty("forecast");
    expect((await runHasim(["fit", "h.csv", "--forecast", "180d"], files)).stdout).toMatch(
      /Forecast for the next 180 days\n.*95% prediction interval\n +Downtime/,
    );
  });

  it.each([[[]], [[HOUR]], [[HOUR, 5 * MINUTE]]])(
    "allows both a quiet and a bad year after outages of %j s",
    (lengths) => {
      const { downtime, notes } = forecast(writeRecord(lengths));
      expect(downtime.low).toBe(0);
      expect(downtime.median).toBeLessThan(3 * HOUR);
      expect(downtime.high).toBeGreaterThan(5 * HOUR);
      expect(downtime.high).toBeLessThan(3 * DAY);
      expect(notes.join()).toMatch(/no outages|With only/);
    },
  );

  it("expects less after a longer record without an outage", () => {
    const upperEnd = (days: number) => forecast("start,end", { until: String(START + days * DAY) }).downtime.high;
    expect(upperEnd(1000)).toBeLessThan(upperEnd(100) / 2);
  });

  it.each([
    ["equal durations", repeat(30, 10 * MINUTE)],
    ["blips", repeat(20, 15)],
    ["many outages", repeat(300, MINUTE)],
    ["one long outage among short ones", [MINUTE, MINUTE, 10 * DAY]],
    ["one long outage among hundreds", [...repeat(300, 15), 12 * HOUR]],
  ])("leaves room on both sides of the record with %s", (_, lengths) => {
    const { downtime, fittedDowntime } = forecast(writeRecord(lengths));
    expect(fittedDowntime).toBeCloseTo(lengths.reduce((sum, one) => sum + one));
    expect(downtime.low).toBeLessThan(fittedDowntime / 2);
    expect(downtime.high).toBeGreaterThan(2 * fittedDowntime);
    expect(downtime.median).toBeLessThan(2 * fittedDowntime);
  });

  it("carries an open outage into the next period, and never exceeds that period", () => {
    const endingAt = (to: number) => `${writeRecord(repeat(3, HOUR))}\n${START + 360 * DAY},${START + to * DAY}`;
    const [ended, open] = [364, 400].map((to) => forecast(endingAt(to), { forecast: "1d" }).downtime);
    expect(ended.median).toBe(0);
    expect(open.median).toBeGreaterThan(DAY / 2);
    expect(open.high).toBe(DAY);
    const alwaysDown = forecast(`start,end\n${START},${START + 364 * DAY}`);
    expect(alwaysDown.availability.median).toBeCloseTo(0, 3);
    expect(alwaysDown.availability.low).toBeGreaterThanOrEqual(0);
  });

  it("counts only service hours", () => {
    const hours = { hours: "10:00-11:00" };
    const [short, long] = [HOUR, 9 * HOUR].map((length) => forecast(writeRecord(repeat(20, length)), hours));
    expect(long).toEqual(short);
    expect(long.fittedDowntime).toBeCloseTo(20 * HOUR);
    expect(long.availability.median).toBeCloseTo(1 - long.downtime.median / (364 * HOUR));
  });

  it("covers the average host of a fleet, but any one of several services", () => {
    const rows = writeRecord(repeat(100, HOUR)).split("\n").slice(1);
    const [fleet, whole] = ["host", "service"].map((column) =>
      forecast([`start,end,${column}`, ...rows.map((row, i) => `${row},n${i % 10}`)].join("\n")),
    );
    expect(fleet.fittedDowntime).toBeCloseTo(10 * HOUR);
    expect(whole.downtime.median / fleet.downtime.median).toBeGreaterThan(9);
    expect(whole.downtime.median / fleet.downtime.median).toBeLessThan(11);
  });

  it.each([
    ["6m", "can mean 6min or 6months"],
    ["180", 'try "180d"'],
    ["0s", "longer than 0"],
    ["soon", "is not a duration"],
  ])("rejects --forecast %s", async (period, message) => {
    const { code, stderr } = await runHasim(["fit", "h.csv", "--forecast", period], {
      "h.csv": readExampleFile("outages.csv"),
    });
    expect(stderr).toContain(message);
    expect(code).toBe(2);
  });
});

describe("the prediction interval of any history", () => {
  const histories = fc.record({
    lengths: fc.array(
      fc.integer({ min: 0, max: 27 }).map((step) => 1.6 ** step),
      { maxLength: 8 },
    ),
    recordDays: fc.constantFrom(31, 90, 365, 2000),
    days: fc.integer({ min: 1, max: 1000 }),
  });

  /** Checks a claim about the interval and the record, both as shares of time. */
  const forAnyHistory = (check: (low: number, high: number, recorded: number) => void) =>
    fc.assert(
      fc.property(histories, ({ lengths, recordDays, days }) => {
        const outages = lengths.map((to) => ({ from: 0, to, isOpen: false, isCensored: false, cause: undefined }));
        const history = { timelines: [{ from: 0, to: recordDays * DAY, outages }], serviceHours: undefined };
        const { low, median, high } = forecastDowntimeFromHistory(history, days * DAY, 80).downtime;
        expect([0, low, median, high, days * DAY]).toEqual([0, low, median, high, days * DAY].sort((a, b) => a - b));
        check(low / (days * DAY), high / (days * DAY), lengths.reduce((sum, one) => sum + one, 0) / (recordDays * DAY));
      }),
      { numRuns: 100 },
    );

  // The widest leave-one-out interval of the backtest reaches from 1/17.04 to 20.41 times (hours a year + 0.1).
  it("contains the naive interval of the backtest", () => {
    const offset = 0.1 / 8766;
    forAnyHistory((low, high, recorded) => {
      expect(low).toBeLessThanOrEqual(Math.max(0, (recorded + offset) / 17.04 - offset));
      expect(high).toBeGreaterThanOrEqual(Math.min(1, (recorded + offset) * 20.41 - offset));
    });
  });

  it("has no limit on its upper end but the length of the period", () => {
    const seen = { wholePeriod: 0, farAboveNaive: 0 };
    forAnyHistory((_, high, recorded) => {
      if (recorded > 1 / 20) expect(high).toBe(1);
      if (high === 1) seen.wholePeriod++;
      if (high > 50 * (recorded + 0.1 / 8766)) seen.farAboveNaive++;
    });
    expect(Math.min(seen.wholePeriod, seen.farAboveNaive)).toBeGreaterThan(0);
  });
});

// The services differ in rate, duration and shape, and drift between years by a different process than the forecast
// assumes.
it("covers the next year of simulated drifting services, with a median near the middle", () => {
  const random = seedrandom("forecast");
  const exponential = () => -Math.log(random());
  const normal = () => Math.sqrt(2 * exponential()) * Math.cos(2 * Math.PI * random());
  const shapes = [exponential, () => exponential() ** 2 / 2, () => Math.exp(1.3 * normal() - 0.845)];
  const trials = 400;
  let covered = 0;
  let above = 0;
  for (let trial = 0; trial < trials; trial++) {
    const rate = 3 * 10 ** random();
    const mean = 20 * MINUTE * 20 ** random();
    const drawYear = (drift: number): number[] => {
      const lengths: number[] = [];
      for (let at = exponential(); at < rate * drift; at += exponential())
        lengths.push(Math.ceil(mean * shapes[trial % 3]()));
      return lengths;
    };
    const outages = drawYear(1).map((to) => ({ from: 0, to, isOpen: false, isCensored: false, cause: undefined }));
    const timelines = [{ from: 0, to: 364 * DAY, outages }];
    const { downtime } = forecastDowntimeFromHistory({ timelines, serviceHours: undefined }, 364 * DAY, 400);
    const next = drawYear(Math.exp(0.7 * normal())).reduce((sum, one) => sum + one, 0);
    if (downtime.low <= next && next <= downtime.high) covered++;
    if (next > downtime.median) above++;
  }
  expect(covered / trials).toBeGreaterThan(0.95 - 3 * Math.sqrt((0.95 * 0.05) / trials));
  // Of these services about 57% exceed the median, because it leaves more room for a quiet year than their drift does.
  expect(Math.abs(above / trials - 0.5)).toBeLessThan(0.07 + 3 * Math.sqrt(0.25 / trials));
});
