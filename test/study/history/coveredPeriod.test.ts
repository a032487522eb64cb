// @module-tag deep
import { describe, expect, it } from "vitest";
import { fit as fitHistory } from "../../../src/index.js";
import { runHasim } from "../../cli/runCli.js";
import { testWithRealSample } from "../../review/importHelpers.js";

const YEAR = { since: "2024-01-01", until: "2024-12-31" };
const DAY = 86_400;

/** Returns an ISO time on the given day of 2024, counted from 0. */
const at = (day: number, hour = 0): string => new Date(Date.UTC(2024, 0, 1 + day, hour)).toISOString();
const range = (first: number, count: number): number[] => Array.from({ length: count }, (_, i) => first + i);

/** Builds a one-hour incident on each day, newest first. */
const incidents = (days: readonly number[]): object[] =>
  days
    .toReversed()
    .map((day) => ({ started_at: at(day), resolved_at: at(day, 1), impact: "major", incident_updates: [] }));
const statuspage = (days: readonly number[], id = "a"): string =>
  JSON.stringify({ page: { id }, incidents: incidents(days) });

describe("a truncated list", () => {
  const LAST_50 = statuspage(range(316, 50));

  it("does not count the time before its oldest incident as up", () => {
    const { availability, period, months, notes } = fitHistory(LAST_50, YEAR);
    expect(availability.mean).toBeCloseTo(23 / 24, 12);
    expect(period.seconds).toBe(50 * DAY);
    expect(months.map(({ month }) => month)).toEqual(["2024-11", "2024-12"]);
    expect(notes[0]).toContain("the period starts on 2024-11-12, not on 2024-01-01");
  });

  it("is shortened in the same way when compared with a scenario", async () => {
    const argv = "solve s.yaml --history h.json --since 2024-01-01 --until 2024-12-31 --json".split(" ");
    const { stdout } = await runHasim(argv, { "s.yaml": "architecture: single", "h.json": LAST_50 });
    expect(JSON.parse(stdout).history.had.downtimePerYear).toBeCloseTo(365.25 * 3600, 3);
  });

  it("is rejected for a period that it does not cover", () => {
    expect(() => fitHistory(LAST_50, { ...YEAR, until: "2024-06-30" })).toThrow("covers nothing before 2024-11-12");
  });

  const maintenance = JSON.stringify({ scheduled_maintenances: incidents([5]) });
  it.each([
    ["its last page", statuspage(range(300, 16)), 366],
    ["another full page", statuspage(range(266, 50)), 100],
    ["older maintenance", maintenance, 50],
    ["another status page", statuspage([5], "b"), 50],
  ])("with %s covers the right number of days", (_, other, days) => {
    expect(fitHistory({ first: LAST_50, other }, YEAR).period.seconds).toBe(days * DAY);
  });

  it("reports the gap between it and an older copy", () => {
    const { notes } = fitHistory({ LAST_50, older: statuspage(range(250, 50)) }, YEAR);
    expect(notes.join()).toContain("No file has entries from 2024-10-26 to 2024-11-12");
  });

  it("is not assumed for a shorter list", () => {
    expect(fitHistory(statuspage(range(317, 49)), YEAR).period.seconds).toBe(366 * DAY);
  });

  it("is recognized by its total or next page, on the side that its order implies", () => {
    const page = (days: number[], fields: object): string => JSON.stringify({ ...fields, incidents: incidents(days) });
    expect(fitHistory(page([100, 200], { total: 4 }), YEAR).period).toMatchObject({ seconds: 266 * DAY });
    expect(fitHistory(page([200, 100], { more: true }), YEAR).period).toMatchObject({ seconds: 200 * DAY + 3600 });
    expect(fitHistory(page([100, 200], { more: false }), YEAR).period).toMatchObject({ seconds: 366 * DAY });
    const pages = { a: page([100, 200], { total: 4 }), b: page([10, 20], { total: 4 }) };
    expect(fitHistory(pages, YEAR).period.seconds).toBe(366 * DAY);
  });

  it("from Upptime reaches back one year", () => {
    const site = { name: "a", uptime: "99.00%", uptimeYear: "99.99%", dailyMinutesDown: { "2024-12-31": 60 } };
    expect(fitHistory(JSON.stringify([site]), { ...YEAR, since: "2020-01-01" }).period.since).toBe(
      "2024-01-01T01:00:00Z",
    );
  });

  testWithRealSample("incident-logs/monitor-api-50-incidents.json", ({ text }) => {
    expect(fitHistory(text, { since: "2026-01-01" }).period.since).toMatch(/^2026-08-18/);
  });
});

describe("a log of daily checks", () => {
  const log = (days: number[]): string =>
    `time,status\n${days.map((day) => `${at(day)},${day === 110 ? "down" : "up"}`).join("\n")}`;

  it("covers only the time from its first check to its last", () => {
    expect(fitHistory(log(range(100, 101)), YEAR).availability.mean).toBeCloseTo(0.99, 12);
  });

  it("has its gaps reported", () => {
    expect(fitHistory(log([...range(0, 121), ...range(151, 215)]), YEAR).notes.join()).toContain(
      "no entries from 2024-04-30 to 2024-05-31",
    );
  });
});

it("warns of a period that ends in the future", async () => {
  const run = (until: string) => runHasim(["fit", "h.json", "--until", until], { "h.json": statuspage([1, 2]) });
  expect((await run("2099-01-01")).stderr).toContain("ends in the future");
  expect((await run("2024-12-31")).stderr).toBe("");
});

describe("a long stretch without entries", () => {
  const gaps = (days: number[]): string[] =>
    fitHistory(`start,minutes\n${days.map((day) => `${at(day)},5`).join("\n")}`, YEAR).notes.filter((note) =>
      /^There are no entries/.test(note),
    );

  it("is reported at the start, in the middle and at the end", () => {
    expect(gaps(range(300, 66))).toEqual([expect.stringContaining("from 2024-01-01 to 2024-10-27")]);
    expect(gaps([...range(0, 31), ...range(335, 31)])).toEqual([
      expect.stringContaining("from 2024-01-31 to 2024-12-01"),
    ]);
    expect(gaps(range(0, 31))).toEqual([expect.stringContaining("from 2024-01-31 to 2025-01-01")]);
  });

  it("is not reported if outages are rare anyway", () => expect(gaps([200, 250, 300])).toEqual([]));
});

describe("a file in which most rows fail", () => {
  const file = (header: string, good: string, bad: (day: number) => string): string =>
    [header, good, ...range(0, 30).map(bad)].join("\n");
  const good = `${at(40)},${at(40, 1)}`;

  it.each([
    ["without an end", file("start,end", good, (day) => `${at(day)},`)],
    ["with the end before the start", file("start,end", good, (day) => `${at(day, 1)},${at(day)}`)],
    ["without a date", file("start,end,note", `${good},a`, (day) => `,${at(day)},a`)],
    [
      "with a state that is neither up nor down",
      file("time,status", `${at(40)},down\n${at(40, 1)},up`, (day) => `${at(day)},503`),
    ],
  ])("is rejected for rows %s, unless they are to be skipped", (why, text) => {
    expect(() => fitHistory(text, YEAR)).toThrow(new RegExp(`30 of its 3\\d rows .* 30 ${why}.*--skip-incomplete`));
    expect(fitHistory(text, { ...YEAR, skipIncomplete: true }).downtime).toBe(3600);
  });

  it("is rejected if most incidents never end", () => {
    const text = file("start,end,status", `${good},resolved`, (day) => `${at(day)},,open`);
    expect(() => fitHistory(text, YEAR)).toThrow("30 still open");
  });

  it("exits with 2 in both commands", async () => {
    const files = { "s.yaml": "architecture: single", "h.csv": file("start,end", good, (day) => `${at(day)},`) };
    for (const command of ["fit h.csv", "solve s.yaml --history h.csv"]) {
      const argv = `${command} --since 2024-01-01`.split(" ");
      expect((await runHasim(argv, files)).code).toBe(2);
      expect((await runHasim([...argv, "--skip-incomplete"], files)).code).toBe(0);
    }
  });
});

describe("a header in an unknown language", () => {
  const rows = (cells: (day: number) => string): string => [20, 21, 22].map(cells).join("\n");
  const ordered = rows((day) => `${at(day)},${at(day, 1)}`);

  it("is explained in a note", () => {
    expect(fitHistory(`Alku,Loppu\n${ordered}`).notes.join()).toContain("start=Alku, end=Loppu");
  });

  it("needs only the unit of bare numbers to be specified", () => {
    const text = `Alku,Kesto\n${rows((day) => `${at(day)},10`)}`;
    expect(() => fitHistory(text)).toThrow("--columns");
    expect(fitHistory(text, { columns: "minutes=Kesto" }).downtime).toBe(1800);
  });

  it.each([
    `Alku,Loppu\n${rows((day) => `${at(day)},${at(21, 1)}`)}`,
    `date,updated_at\n${ordered}`,
    `started,reported\n${ordered}`,
  ])("is not guessed in %j", (text) => expect(() => fitHistory(text)).toThrow("--columns"));
});
