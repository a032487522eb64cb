import { describe, expect, it } from "vitest";
import { formatResultsCsv } from "../../src/report/csv.js";
import { missedObjectivesResult, noOutageResult, simulatedResult } from "./sampleResults.js";

const rows = (text: string) => text.trimEnd().split("\n");

describe("CSV output", () => {
  it("has one row per metric, named by its path in --json", () => {
    const lines = rows(formatResultsCsv([missedObjectivesResult]));
    expect(lines[0]).toBe("scenario,architecture,figure,mean,low,high,level");
    expect(lines).toContain("two-node database,active-passive,nodes,2,,,");
    expect(lines).toContain("two-node database,active-passive,outageDuration.p99,5400,4860,6480,0.95");
    expect(lines).toContain("two-node database,active-passive,cost.lines[1].costPerYear,3960,,,");
    expect(lines.filter((line) => line.includes("rto.withinShare"))).toHaveLength(1);
  });
  it("leaves unknown values empty", () => {
    const lines = rows(formatResultsCsv([noOutageResult]));
    expect(lines).toContain("nothing seen,active-active,planned,,0,,1");
    expect(lines).toContain("nothing seen,active-active,outagesPerYear,,0,0.003,0.95");
    expect(lines.join()).not.toMatch(/Infinity|NaN|null/);
  });
  it("lists several results under one header", () => {
    const both = rows(formatResultsCsv([simulatedResult, missedObjectivesResult]));
    expect(both).toHaveLength(
      rows(formatResultsCsv([simulatedResult])).length + rows(formatResultsCsv([missedObjectivesResult])).length - 1,
    );
  });
  it.each([
    ["=1+1", "'=1+1"],
    ["+cmd", "'+cmd"],
    ["-x", "'-x"],
    ["@SUM(A1)", "'@SUM(A1)"],
    ["-5", "-5"],
    ["+1e3", "+1e3"],
    ['=HYPERLINK("a,b")', `"'=HYPERLINK(""a,b"")"`],
    ["＝1+1", "'＝1+1"],
    // Quoting keeps this one cell in a spreadsheet that splits at semicolons.
    ["a;=1+1", '"a;=1+1"'],
    ["\u001b[2J", "␛[2J"],
    ["plain", "plain"],
  ])("does not turn a scenario named %s into a formula", (scenario, cell) => {
    expect(rows(formatResultsCsv([{ ...simulatedResult, scenario }]))[1]).toBe(`${cell},n+1,nodes,6,,,`);
  });
  it("does not escape negative numbers", () => {
    const negative = { ...simulatedResult, figures: { drift: { mean: -1, low: -2, high: -0.5, level: 0.95 } } };
    expect(rows(formatResultsCsv([negative]))).toContain(
      `"five services, one spare",n+1,figures.drift,-1,-2,-0.5,0.95`,
    );
  });
});
