import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { loadOutageHistoryOrThrow } from "../../../src/cli/outageHistoryLoading.js";
import { fit as fitHistory } from "../../../src/index.js";
import { createImportedTextFile } from "../../../src/input/configFiles/configFileText.js";
import { fitOutageHistory } from "../../../src/study/history/fitHistory.js";
import { runHasim } from "../../cli/runCli.js";

/** Fits a history as the command line does, which knows time zones by name. */
const fitInZone = (text, options) =>
  fitOutageHistory(loadOutageHistoryOrThrow([createImportedTextFile("history", text)], options));

const HOUR = 3600;
/** Four weeks from a Monday. */
const WEEKS = { since: "2024-01-01", until: "2024-01-28" };
const OFFICE = { hours: "08:00-18:00", days: 5 };
/** 2 h on a Tuesday, a Wednesday night, and Friday evening to Monday morning: 2 + 0 + 1.5 h in office hours. */
const HISTORY = `start,end
2024-01-02 10:00,2024-01-02 12:00
2024-01-03 22:00,2024-01-04 03:00
2024-01-12 17:00,2024-01-15 08:30`;

describe("fit with service hours", () => {
  it("counts only downtime and time within them", () => {
    const found = fitHistory(HISTORY, { ...WEEKS, ...OFFICE });
    expect(found).toMatchObject({ outages: 2, downtime: 3.5 * HOUR, serviceHours: { seconds: 200 * HOUR } });
    expect(found.availability.mean).toBeCloseTo(1 - 3.5 / 200, 12);
    expect(found.downtimePerYear.mean).toBeCloseTo((3.5 * HOUR * 365.25) / 28, 6);
    expect(found.outagesPerYear.mean).toBeCloseTo((2 * 365.25) / 28, 9);
    expect(found.notes).toContain("Excluded 1 incident outside service hours.");
  });

  it.each([
    ["America/New_York", 22, 6, 5],
    ["Europe/Berlin", 0, 24, 5],
    ["Australia/Sydney", 1, 4, 7],
  ])("agrees with an hour-by-hour count in %s, across a daylight saving change", (timezone, opens, closes, days) => {
    const random = seedrandom(timezone);
    const first = Date.UTC(2024, 2, 1) / 1000;
    const count = 45 * 24;
    const local = new Intl.DateTimeFormat("en-US", {
      timeZone: timezone,
      weekday: "short",
      hour: "numeric",
      hourCycle: "h23",
    });
    const rows = ["start,end"];
    const expected = { needed: 0, down: 0 };
    for (let time = first; time < first + count * HOUR; time += HOUR) {
      const [, name = "", clock] = /(\w+)\D+(\d+)/.exec(local.format(1000 * time))!;
      const day = "MonTueWedThuFriSatSun".indexOf(name) / 3;
      const hour = Number(clock);
      const isNeeded =
        opens < closes
          ? day < days && hour >= opens && hour < closes
          : (day < days && hour >= opens) || ((day + 6) % 7 < days && hour < closes);
      const isDown = random() < 0.3;
      if (isDown) rows.push(`${time},${time + HOUR}`);
      if (isNeeded) expected.needed += HOUR;
      if (isNeeded && isDown) expected.down += HOUR;
    }
    const period = { since: String(first), until: String(first + count * HOUR) };
    const found = fitInZone(rows.join("\n"), {
      ...period,
      hours: `0${opens}:00-0${closes}:00`.replace(/0(\d\d):/g, "$1:"),
      days,
      timezone,
    });
    expect({ needed: found.serviceHours!.seconds, down: found.downtime }).toEqual(expected);
    expect(found.months.reduce((sum, { seconds }) => sum + seconds, 0)).toBe(expected.needed);
  });

  it("reads Mon-Fri as five days, and 24x7 as all hours", () => {
    expect(fitHistory(HISTORY, { ...WEEKS, days: "Mon-Fri" }).downtime).toBe((2 + 5 + 7 + 8.5) * HOUR);
    expect(fitHistory(HISTORY, { ...WEEKS, hours: "24x7" })).toEqual(fitHistory(HISTORY, WEEKS));
  });

  it("reads times without a zone as local, and asks for the zone if times have one", () => {
    const options = { ...WEEKS, ...OFFICE };
    expect(fitInZone(HISTORY, { ...options, timezone: "Asia/Tokyo" }).downtime).toBe(3.5 * HOUR);
    const zoned = "start,end\n2024-01-02T05:00Z,2024-01-02T09:00Z";
    expect(fitHistory(zoned, options)).toMatchObject({
      downtime: HOUR,
      notes: expect.arrayContaining([expect.stringContaining("--timezone")]),
    });
    expect(fitHistory(zoned, { ...options, timezone: "UTC+2" }).downtime).toBe(3 * HOUR);
  });

  it.each([
    ["date,minutes\n2024-01-02,30", OFFICE, "without a time of day"],
    [HISTORY, { ...OFFICE, since: "2024-01-06", until: "2024-01-07" }, "covers no service hours"],
    [HISTORY, { hours: "9-5" }, "--hours"],
    [HISTORY, { days: 8 }, "--days"],
    [HISTORY, { timezone: "Europe/Atlantis" }, "is not a time zone"],
  ])("rejects %j with %j", (text, options, why) =>
    expect(() => fitHistory(text, { ...WEEKS, ...options })).toThrow(why),
  );

  it("prints the service hours", async () => {
    const { stdout } = await runHasim("fit h.csv --hours 8-18 --days Mon-Fri".split(" "), { "h.csv": HISTORY });
    expect(stdout.replace(/\s+/g, " ")).toContain("service hours Mon-Fri 08:00-18:00");
  });
});

describe("a scenario with service hours", () => {
  const scenario = `architecture: single
failover: immediate
node: {failures: {any: {mtbf: 10d, mttr: {exponential: 1h}, detection: immediate}}}
objectives: {hours: 08:00-18:00, days: 5}`;
  const compare = async (history: string) => {
    const argv = "solve s.yaml --history h.csv --since 2024-01-01 --until 2024-01-28 --json".split(" ");
    return JSON.parse((await runHasim(argv, { "s.yaml": scenario, "h.csv": history })).stdout).history;
  };

  it("is compared with the history in those hours", async () => {
    const { model, had } = await compare(HISTORY);
    expect(had).toMatchObject({ downtime: 3.5 * HOUR, verdict: "within chance" });
    expect(model.downtimePerYear / HOUR).toBeCloseTo((8766 / 241) * (50 / 168), 3);
    // An outage counts if it starts in those 50 h of a week, or is under way when one of the five days begins, having
    // started 1 h earlier on average.
    const share = (50 + 5) / 168;
    expect(Math.abs(model.outagesPerYear / (8766 / 241) - share)).toBeLessThan(
      3 * Math.sqrt((share * (1 - share)) / 1e5),
    );
  });

  it("is compared over all hours, with a note, if the history has no times of day", async () => {
    const { had, notes, serviceHours } = await compare("date,minutes\n2024-01-06,30");
    expect([had.downtime, serviceHours]).toEqual([1800, undefined]);
    expect(notes.join()).toContain("The comparison covers all hours");
  });
});
