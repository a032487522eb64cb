// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { fit as fitted, ScenarioError } from "../../../src/index.js";
import { toPublicJson } from "../../../src/results/json.js";
import { outageHistoryFitResultSchema } from "../../../src/results/outageHistoryFitResult.js";
import { getImportErrors, readExampleFile, testWithRealSample } from "../../review/importHelpers.js";

const A = "2024-01-13 23:45";
const B = "2024-01-14 00:15";
const C = "2024-02-03 10:00";
const D = "2024-02-03 11:00";
const YEAR = { since: "2024-01-01", until: "2024-12-31" };
const incident = (started_at: string, resolved_at: string | null, impact: string) => ({
  created_at: D,
  started_at,
  resolved_at,
  impact,
  incident_updates: [],
});

/** The same two outages in each supported form. */
const FORMS = {
  csv: `Start,End,Note\n${A},${B},"hunter2, and\nmore"\n${C},${D},`,
  "a title and a total": `Outages,,\nExported,2024-05-01,\nDate,Duration (min),Note\n${A},30,\n${C},60,\nTotal,90,`,
  German: "sep=;\nDatum;Von;Bis;Grund\n13.01.2024;23:45;00:15;a, b\n03.02.2024;10:00;11:00;c",
  tabs: "Start Date\tStart Time\tEnd Date\tEnd Time\n1/13/24\t11:45 PM\t1/14/24\t12:15 AM\n2/3/24\t10am\t2/3/24\t11am",
  Markdown:
    "# Outages\n\n| Date | Time |\n|---|---|\n| **Jan 13, 2024** | 23:45–00:15 |\n| Feb 3, 2024 | 10:00-11:00 |",
  "no header": `${C},${D}\n${A},${B}`,
  "quotes and spaces": `"Start", "End" \n"${A}", "${B}" \n"${C}", "${D}" `,
  blanks: `from              to\n${A}  ${B}\n${C}  ${D}`,
  "single blanks": `start end\n${A} ${B}\n${C} ${D}`,
  zones: `timefrom,timeto\n2024-01-13 18:45-05:00,${B}Z\n${C},${D}\nTotal (2),`,
  "a header as a comment": "# start end\n1705189500 1705191300\n1706954400 1706958000",
  "a log": `timestamp,status\n${A},down\n2024-01-13 23:50,down\n${B},up\n2024-01-20 10:00,slow\n${C},DOWN\n${D},UP`,
  "uptimes between outages": `Event,Date-Time,Duration\nDown,${A},30m\nUp,${B},489h 45m\nDown,${C},1h`,
  "a Finnish header": `Alku,Loppu,Syy\n${A},${B},levy\n${C},${D},verkko`,
  "a Japanese header, end first": `復旧,発生\n${B},${A}\n${D},${C}`,
  "a Russian header and a day with two times": "День;С;По\n13.01.2024;23:45;00:15\n03.02.2024;10:00;11:00",
  "a Swedish header that names only the start": `Start,Slut\n${A},${B}\n${C},${D}`,
  "a Polish header with two dates": `Data rozpoczęcia,Data zakończenia\n${A},${B}\n${C},${D}`,
  "a Turkish header and a duration": `Tarih,Süre (min)\n${A},30\n${C},60`,
  "a Finnish log": `Aika,Tila\n${A},down\n${B},up\n${C},down\n${D},up`,
  "two beginnings": `started_at,impact_start,impact_end\n${B},${A},${B}\n${D},${C},${D}`,
  Statuspage: JSON.stringify({ incidents: [incident(C, D, "major"), incident(A, B, "minor")] }, null, 1),
  "JSON lines": `{"begin":"${A}","end":"${B}","url":"https://u:hunter2@a"}\n{"begin":"${C}","end":"${D}"}`,
  YAML: `outages:\n  - start: ${A}\n    duration: 30min\n  - start: ${C}\n    end: ${D}`,
};

describe.each(Object.entries(FORMS))("a history with %s", (_, text) => {
  it("parses the same with any line endings and whitespace", () => {
    const period = { since: "2024-01-13T23:45:00Z", until: "2024-02-03T11:00:00Z" };
    expect(fitted(text)).toMatchObject({ outages: 2, downtime: 5400, period });
    expect(JSON.stringify(fitted(text))).not.toContain("hunter2");
    expect(fitted(`\ufeff${text.replaceAll("\n", " \r\n").replaceAll(" ", "\u00a0")}\r\n`)).toEqual(fitted(text));
  });

  it("is recognized when given instead of a cluster's config", () =>
    expect(getImportErrors(text)).toContain('try "hasim fit file1"'));

  it("is parsed or rejected cleanly when corrupted", () => {
    const parts = text.split(/\b/);
    const junk = fc.constantFrom("", '"', ",", "\n", "|", "{", "0", "-1", "99999999999", "__proto__", A);
    fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(parts.length), fc.nat(3), junk), { maxLength: 3 }), (edits) => {
        const damaged = edits.reduce((all, [at, gone, put]) => all.toSpliced(at, gone, put), parts).join("");
        try {
          const { low, mean, high } = toPublicJson(outageHistoryFitResultSchema, fitted(damaged)).availability;
          expect(0 <= low && low <= mean! && mean! <= high && high <= 1).toBe(true);
        } catch (error) {
          if (!(error instanceof ScenarioError)) throw error;
        }
      }),
      { numRuns: 40 },
    );
  });
});

describe("which outages count", () => {
  it("merges overlaps, splits by month and excludes planned work", () => {
    const { months, availability } = fitted(readExampleFile("outages.csv"), YEAR);
    expect(months.map(({ downtime }) => downtime / 60)).toEqual([75, 10, 0, 10, 58, 0, 132, 0, 55, 9, 0, 4]);
    expect(availability.mean).toBeCloseTo(1 - 353 / (366 * 1440), 12);
    expect(fitted(readExampleFile("outages.csv"), { planned: true }).downtime).toBe(60 * (353 + 90));
    expect(fitted(FORMS.Statuspage, { impact: "major" }).downtime).toBe(3600);
  });

  it("treats the newest entry without an end as open, and reports an older one", () => {
    const found = fitted(`start,end\n2024-01-01 10:00,\n${A},${B}\n${C},`, { until: "2024-02-03" });
    expect(found).toMatchObject({ open: 1, downtime: 14.5 * 3600, repair: { ended: 1, unfinished: 1 } });
    expect(found.notes).toContain("Skipped 1 row without an end time or duration (line 2).");
  });

  it("merges services and averages nodes", () => {
    const rows = `,start,end\na,${A},${B}\nb,${A},${B}\nb,${C},${D}`;
    expect(fitted(`service${rows}`)).toMatchObject({ downtime: 5400, averagedOver: 1 });
    expect(fitted(`host${rows}`)).toMatchObject({ downtime: 7200, averagedOver: 2 });
    expect(fitted(`host${rows}`, { service: "A" })).toMatchObject({ downtime: 1800, of: "a" });
  });

  it("adds up outages of which only the day is known", () => {
    expect(fitted("date,minutes\n2024-01-05,10\n2024-01-05,20", YEAR)).toMatchObject({ outages: 2, downtime: 1800 });
  });

  it("joins Upptime's days and finds its period", () => {
    const dailyMinutesDown = { "2024-03-01": 440, "2024-03-02": 1440, "2024-03-03": 1000 };
    const found = fitted(JSON.stringify([{ name: "a", uptime: "98.00%", uptimeYear: "98.00%", dailyMinutesDown }]));
    expect(found).toMatchObject({ outages: 1, longest: 2 * 86400, period: { seconds: 100 * 86400 } });
  });
});

it.each([
  ["date,minutes\n01/02/2024,30\n03/04/2024,60", "--dates mdy", { dates: "mdy" }, 5400],
  [`start,duration\n${A},30\n${C},60`, "--columns minutes=2", { columns: "minutes=2" }, 5400],
  [
    `alku,havaittu,loppu\n${A},${A},${B}\n${C},${C},${D}`,
    "--columns start=",
    { columns: "start=alku,end=loppu" },
    5400,
  ],
  [`start,end\n${A},${B}`, "--since", YEAR, 1800],
  ['{"incidents": []}', "contains no outages", YEAR, 0],
] as const)("rejects %j with a suggestion that works", (text, suggestion, options, downtime) => {
  expect(() => fitted(text)).toThrow(suggestion);
  expect(fitted(text, options).downtime).toBe(downtime);
});

it("reports every unreadable cell", () => {
  expect(() => fitted(`start,length\n${A},1h\n\n2024-02-30,1h\n${C},5 apples`)).toThrow(
    /:4:1 start: "2024-02-30" is not a date.*\n.*:5:1 length: "5 apples"/,
  );
});

describe("real-world histories", () => {
  const answers = {
    "statuspage/github-july-2026.json": { outages: 5 },
    "statuspage/claude-with-maintenance.json": { outages: 2, downtime: expect.closeTo(1800 + 1663, 0) },
    "upptime/five-sites-long-outages.json": { averagedOver: 5, incidents: 284 },
    "upptime/six-sites-two-down.json": { averagedOver: 6, open: 2 },
    "incident-logs/uptimerobot-export.csv": { incidents: 213, downtime: expect.closeTo(331 * 3600, -3.6) },
    "incident-logs/monitor-api-50-incidents.json": { incidents: 50, of: "any of 28 services down" },
    "failure-traces/lanl-event-trace-extract.tab": { outages: 274, averagedOver: 149 },
  };
  for (const [name, answer] of Object.entries(answers))
    testWithRealSample(name, (source) => {
      expect(fitted(source.text)).toMatchObject(answer);
      expect(getImportErrors(source)).toContain("hasim fit");
    });
  testWithRealSample("incident-logs/pagerduty-api-v1.json", ({ text }) => {
    expect(() => fitted(text)).toThrow("one outage of 10h 3m (3 incidents)");
    expect(fitted(text, { since: "2016-05-01" })).toMatchObject({ incidents: 3, outages: 1 });
  });
  for (const name of ["incident-logs/hand-kept-times.csv", "failure-traces/hpc-log-extract.log"])
    testWithRealSample(name, ({ text }) => expect(() => fitted(text)).toThrow("no end times or durations"));
});
