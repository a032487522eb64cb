import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readRecords, readSplits } from "../../bench/backtest/records.js";
import { calibrateOnOthers, computeIntervalScore, scoreOutcomes } from "../../bench/backtest/scores.js";
import { normalQuantile } from "../../src/kernel/math/special/cdfsAndQuantiles.js";

function writeTables(tables: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), "hasim-backtest-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(tables)) writeFileSync(join(folder, name), text);
  return folder;
}

/** Returns the hours that map to `value` in the scores, which add 0.1 before taking logarithms. */
const fromLog = (value: number): number => Math.exp(value) - 0.1;

describe("scores of the back-test", () => {
  const range = { center: fromLog(2), low: fromLog(1), high: fromLog(3) };

  it("charge the width of a range, and 2/α times the distance of a miss", () => {
    expect(computeIntervalScore({ ...range, record: fromLog(2.5) }, 0.9)).toBeCloseTo(2, 9);
    expect(computeIntervalScore({ ...range, record: fromLog(3.5) }, 0.9)).toBeCloseTo(2 + 20 * 0.5, 9);
    expect(computeIntervalScore({ ...range, record: fromLog(0) }, 0.95)).toBeCloseTo(2 + 40 * 1, 9);
  });

  it("are best for the true range", () => {
    const records = Array.from({ length: 1000 }, (_, i) => fromLog(5 + normalQuantile((i + 0.5) / 1000)));
    const [narrow, right, wide] = [1.3, 1.645, 2].map((z) =>
      scoreOutcomes(
        records.map((record) => ({ center: fromLog(5), low: fromLog(5 - z), high: fromLog(5 + z), record })),
        0.9,
      ),
    );
    expect(right).toMatchObject({ cases: 1000, inside: 900, below: 50, above: 50 });
    expect(right!.intervalScore).toBeLessThan(Math.min(narrow!.intervalScore, wide!.intervalScore));
  });

  it("count errors in both directions, and a record without outages as the largest", () => {
    const outcomes = [0, 2, 20, 10].map((record) => ({ center: 10, low: 1, high: 15, record }));
    expect(scoreOutcomes(outcomes, 0.9)).toMatchObject({ inside: 2, below: 1, above: 1, medianError: (2 + 5) / 2 });
  });

  it("fit the naive forecast without any record of the service that it predicts", () => {
    const cases = [9, 8, 1, 2, 3].map((value, i) => ({ service: "aabcd"[i]!, center: 1, record: fromLog(value) }));
    const [naive] = calibrateOnOthers(cases, cases, 0.95);
    expect(naive!.center).toBeCloseTo(fromLog(2), 9);
    expect(naive!.low).toBeCloseTo(fromLog(2 - 1.959964), 4);
    expect(naive!.high).toBeCloseTo(fromLog(2 + 1.959964), 4);
  });
});

describe("records of the back-test", () => {
  const periods = "service,kind,since,until\nshop,status,2024-01-01,2024-01-10\nshop,status,2025-01-01,2025-01-05\n";
  const incidents = `service,start,end,impact
shop,2023-12-31T22:00:00Z,2024-01-01T01:00:00Z,critical
shop,2024-01-02T00:00:00Z,2024-01-02T03:00:00Z,critical
shop,2024-01-02T02:00:00Z,2024-01-02T04:00:00Z,critical
shop,2024-01-03T00:00:00Z,2024-01-03T09:00:00Z,minor
shop,2024-01-10T22:00:00Z,2024-01-11T09:00:00Z,major
other,2024-01-04T00:00:00Z,2024-01-05T00:00:00Z,critical
`;
  const tables = { "periods.csv": `\uFEFF${periods.replaceAll("\n", "\r\n")}`, "status-incidents.csv": incidents };
  const perYear = (hours: number, days: number): unknown => expect.closeTo((hours * 365.25) / days, 6);

  it("count critical incidents, overlaps once, and only inside the period", () => {
    const folder = writeTables({ ...tables, "gitlab-months.csv": "month,availability_percent\na,99.9\nb,99.7\n" });
    expect(readRecords(folder)).toMatchObject([
      { service: "shop", record: perYear(1 + 4, 10), isLater: false },
      { service: "shop", record: 0, isLater: true },
      { service: "gitlab", record: expect.closeTo(0.002 * 8766, 6) },
    ]);
  });

  it("are split into periods that do not overlap, with major incidents too", () => {
    expect(readSplits(writeTables(tables))).toMatchObject([
      { test: "halves", fitPeriod: { until: "2024-01-05" }, testDays: 5, fitted: perYear(5, 5), record: perYear(2, 5) },
      { test: "later", fitPeriod: { until: "2024-01-10" }, testDays: 5, fitted: perYear(7, 10), record: 0 },
    ]);
  });

  it("name a missing table, a missing column and a bad value", () => {
    const read = (more: Record<string, string>) => () => readRecords(writeTables({ "periods.csv": periods, ...more }));
    expect(read({})).toThrow("status-incidents.csv does not exist");
    expect(read({ "status-incidents.csv": "service,start\nshop,2024-01-01\n" })).toThrow('has no column "end"');
    expect(read({ "status-incidents.csv": `${incidents}shop,soon,,major\n` })).toThrow(
      'row 7: "soon" is not a valid start',
    );
  });
});
