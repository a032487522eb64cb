// @module-tag deep
import { describe, expect, it } from "vitest";
import { fit as fitHistory } from "../../../src/index.js";
import { runHasim } from "../../cli/runCli.js";

const YEAR = { since: "2024-01-01", until: "2024-12-31" };

/** One outage a month, of 1, 2, 4, … minutes, so that a total says which rows were counted. */
const history = (column: string, ...cells: string[]): string =>
  [`start,minutes,${column}`, ...cells.map((cell, i) => `2024-0${i + 1}-10 12:00,${2 ** i},"${cell}"`)].join("\n");
const minutes = (...args: Parameters<typeof fitHistory>): number =>
  fitHistory(args[0], { ...YEAR, ...args[1] }).downtime / 60;
const notes = (...args: Parameters<typeof fitHistory>): string =>
  fitHistory(args[0], { ...YEAR, ...args[1] }).notes.join("\n");

describe("service names", () => {
  it.each([
    "web shop",
    "WEB  SHOP",
    "Web-Shop",
    "webshop",
    "Web Shop.",
    "Ｗeb Shop",
    "**Web Shop**",
    "<b>Web Shop</b>&nbsp;",
  ])("counts %s as Web Shop", (spelling) => {
    const text = history("service", "Web Shop", spelling, "api", "Web Shop");
    expect(fitHistory(text, YEAR).services.map(({ name }) => name)).toEqual(["Web Shop", "api"]);
    expect(minutes(text, { service: "web shop" })).toBe(1 + 2 + 8);
  });

  it("merges spellings across files, JSON keys and Unicode forms, with a note", () => {
    const json =
      '[{"start":"2024-06-01 10:00","minutes":8,"Service":"CAFÉ"},{"start":"2024-07-01 10:00","minutes":16,"service":"café"}]';
    const files = { a: history("service", "Café", "Cafe\u0301", "api"), b: json };
    expect(minutes(files, { service: "café" })).toBe(1 + 2 + 8 + 16);
    expect(notes(files)).toContain('"Café" = "CAFÉ" = "café"');
  });

  it("averages over nodes, not over their spellings", () => {
    expect(fitHistory(history("host", "db1", "DB1", "db 1", "rack 1-11", "rack 11-1"), YEAR).averagedOver).toBe(3);
  });

  it("ends an outage in a log at the next up, however the service is spelled", () => {
    expect(minutes("time,service,status\n2024-03-01 10:00,Shop,down\n2024-03-01 10:30,shop,up")).toBe(30);
  });

  it("counts rows that list the service or say all, and mentions those it omits", () => {
    const text = history("service", "shop", "api, shop", "All", "", "shop EU", "Frankfurt, Germany");
    expect(minutes(text, { service: "shop" })).toBe(1 + 2 + 4);
    expect(notes(text, { service: "shop" })).toMatch(
      /Excluded services with similar names: "shop EU"\.\nDid not count 1 incident without a service/,
    );
    expect(fitHistory(text, YEAR).services.map(({ name }) => name)).toContain("Frankfurt, Germany");
  });

  it("selects the same rows when the history accompanies a scenario", async () => {
    const files = { "s.yaml": "architecture: single", "h.csv": history("service", "Shop", "shop", "api") };
    const { stdout } = await runHasim("solve s.yaml --history h.csv --history-service shop --json".split(" "), files);
    expect(JSON.parse(stdout).history.had.downtime).toBe(180);
  });
});

describe("severity", () => {
  it.each([
    ["severity", "SEV1", "Sev 2", "sev-3", "info"],
    ["Priority", "P1", "P2", "P4", "Informational"],
    ["Priority", "P1 - High", "P2 - Medium", "P3 - Low", "P5 - Info"],
    ["Impact Level", "1 - Critical", "2 - High", "3 - Moderate", "No impact"],
    ["impact", "catastrophic", "major_outage", "degraded_performance", "information"],
    ["Severity", "1", "2", "3", "none"],
    ["Schweregrad", "Kritisch", "Hoch", "Niedrig", "Keine"],
  ])("reads the column %s with %s, %s, %s and %s", (column, ...labels) => {
    const text = history(column, ...labels);
    const counted = (["critical", "major", "minor", "none"] as const).map((impact) => minutes(text, { impact }));
    expect(counted).toEqual([1, 3, 7, 15]);
    expect(notes(text)).toMatch(/Severity labels were read as follows: .* as major/);
  });

  it("counts and lists unknown labels, and accepts a mapping for them", () => {
    const text = history("severity", "red", "amber", "major", "high load on db with password hunter2", "");
    expect(minutes(text, { impact: "major" })).toBe(31);
    expect(notes(text, { impact: "major" })).toMatch(
      /3 incidents of unknown .*"red", "amber", free text.*\nCounted 1 incident without/,
    );
    expect(minutes(text, { impact: "major", severities: "Red=critical, amber=minor" })).toBe(31 - 2);
    expect(() => minutes(text, { severities: "red=bad" })).toThrow("--severities");
  });

  it("does not treat an unset priority as no impact", () => {
    expect(minutes(history("priority", "None", "P1"))).toBe(3);
  });

  it("accepts the file's own label as a threshold, from any column", async () => {
    const argv = "fit h.csv --impact SEV2 --columns severity=Class --json".split(" ");
    const { stdout } = await runHasim(argv, { "h.csv": history("Class", "SEV1", "SEV2", "SEV3") });
    expect(JSON.parse(stdout).downtime).toBe(180);
  });
});

describe("other labels", () => {
  it("recognizes other words for yes in the planned column, and lists unknown ones", () => {
    const text = history("planned", "no", "WAHR", "Oui", "partly");
    expect(minutes(text)).toBe(1 + 8);
    expect(notes(text)).toContain("neither yes nor no (partly)");
  });

  it("recognizes status page states in a log", () => {
    const rows = ["10:00,Major Outage", "10:10,Operational", "11:00,down", "11:05,up"];
    expect(minutes(`time,status\n${rows.map((row) => `2024-03-01 ${row}`).join("\n")}`)).toBe(15);
  });

  it("does not treat restored outages as uptime", () => {
    expect(
      minutes("start,minutes,type,status\n2024-03-01 10:00,5,Outage,Restored\n2024-04-01 10:00,7,Outage,Restored"),
    ).toBe(12);
  });
});

describe("decimal marks", () => {
  const durations = (...cells: string[]): string =>
    `start;minutes\n${cells.map((cell, i) => `2024-0${i + 1}-01 12:00;${cell}`).join("\n")}`;

  it.each([
    [["2,125", "0,25"], 2.375],
    [["1.200", "0,5"], 1200.5],
    [["1.200,5", "1 000,5"], 2201],
    [["1,200", "0.5"], 1200.5],
    [["1.200", "2.375"], 3.575],
    [["1.200 min", "0,5 min"], 1200.5],
    [["３０", "3E+01"], 60],
  ])("parses %j by the column's convention", (cells, total) => expect(minutes(durations(...cells))).toBe(total));

  it.each(["1.200", "1.200 min"])("refuses %s among whole numbers", (cell) => {
    expect(() => minutes(durations(cell, "30"))).toThrow(/can mean 1\.2 ?min or 1200 ?min/);
  });

  it("adds a note when the column leaves a number ambiguous", () => {
    expect(notes(durations("1,200", "30"))).toContain("1,200 is read as 1200");
  });
});
