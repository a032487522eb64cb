import { describe, expect, it } from "vitest";
import { formatComparisonDetails } from "../../src/report/comparison/detailsText.js";
import type { ComparisonResult } from "../../src/results/comparisonResultSchema.js";
import { evaluateIdenticalClusters } from "../../src/study/compare/clusterCountForWorkload.js";
import { withRecommendation } from "../../src/study/compare/recommendDesign.js";
import { estimateAround, missedObjectivesResult, noOutageResult, simulatedResult } from "./sampleResults.js";

const results = [simulatedResult, missedObjectivesResult, noOutageResult].map((result) => ({
  ...result,
  warnings: [],
}));
const work: Pick<ComparisonResult, "unit" | "purchases"> = {
  unit: { services: 5, because: "the capacity of 6-node n+1" },
  purchases: [
    { design: 0, copies: 1, servicesPerCopy: 5, alternative: false },
    { design: 1, copies: 5, servicesPerCopy: 1, alternative: false },
    { design: 2, copies: 5, servicesPerCopy: 1, alternative: false },
    { design: 1, copies: 3, servicesPerCopy: 1, alternative: true },
  ].map((bought) => evaluateIdenticalClusters(bought, results)),
};
const comparison: ComparisonResult = {
  ...work,
  results,
  differences: [
    {
      architecture: "active-passive",
      against: "n+1",
      downtimePerYear: estimateAround(6900),
      outagesPerYear: { mean: -0.02, low: -0.05, high: 0.01, level: 0.95 },
    },
  ],
};
const text = (width: number, color = false) => formatComparisonDetails(comparison, { color, width });

/** Returns the lines of the section under a heading, with "|" between cells. */
const readSection = (output: string, heading: string): string[] =>
  output
    .split("\n\n")
    .find((section) => section.startsWith(heading))!
    .split("\n")
    .slice(1)
    .map((line) => line.trim().replace(/ {2,}/g, "|"));

describe("the default output of compare", () => {
  const summary = formatComparisonDetails(comparison, { color: false, width: 100 });

  it("opens with the conclusion, then has one row per design for the whole workload", () => {
    const [conclusion, table] = summary.split("\n\n");
    expect(conclusion).toMatch(
      /^active-passive misses the RTO, so the exit code is 1\.\nactive-active has less downtime than n\+1 /,
    );
    expect(table!.split("\n").map((line) => line.trim().replace(/ {2,}/g, "|"))).toEqual([
      "Design|Servers|Total/yr|p95 outage|Downtime/yr",
      "n+1|6|$24,400|1m 15s|53m",
      expect.stringMatching(/^active-passive\|10\|/),
      expect.stringMatching(/^active-active\|15\|.*\|<44s$/),
    ]);
  });
  it("shows the availability instead of the p95 outage if no design has an RTO", () => {
    const withoutRto = { ...comparison, results: results.map((result) => ({ ...result, rto: null })) };
    expect(formatComparisonDetails(withoutRto, { color: false, width: 80 })).toMatch(
      /Availability .*\n +n\+1 .* 99.99% /,
    );
  });
  it("explains the workload", () => {
    expect(summary.replace(/\s+/g, " ")).toContain(
      "Each design runs 5 services (the capacity of 6-node n+1). That takes 5 × active-passive or 5 × active-active,",
    );
  });
});

describe("the detailed output of compare", () => {
  it("has one labeled row of per-service metrics for each design", () => {
    expect(readSection(text(160), "Designs")[0]).toBe("n+1|5 active + 1 spare");
    expect(readSection(text(160), "Downtime per service")).toEqual([
      "Design|Availability|Downtime/yr",
      expect.stringMatching(/^n\+1\|99.9900% \(.*\)\|52m 36s \(48m 55s–56m 17s\)$/),
      expect.stringMatching(/^active-passive\|99.9680% /),
      expect.stringMatching(/^active-active\|.*none observed; at most 44s$/),
    ]);
    expect(readSection(text(160), "Outages per service").slice(0, 2)).toEqual([
      expect.stringMatching(/^Design\|Outages\|p95 outage\|.*Outages over the RTO$/),
      expect.stringMatching(/^n\+1\|0.420\/year \(0.391–0.449\)\|1m 15s \(1m 13s–1m 17s\)/),
    ]);
  });
  it("shows the combined metrics, node count and cost of each purchase under their own heading", () => {
    expect(readSection(text(160), "All 5 services").slice(1, 6)).toEqual([
      expect.stringMatching(/^n\+1\|6\|\$24,360\|5 of 5\|4h 18m\/year/),
      expect.stringMatching(/^5 × active-passive\|10\|[^|]+\|5 of 5\|/),
      expect.stringMatching(/^5 × active-active\|15\|[^|]+\|5 of 5\|none observed; at most/),
      expect.stringMatching(/^3 × active-passive\|6\|[^|]+\|3 of 5\|/),
      expect.stringMatching(/^Each design runs 5 services \(the capacity of 6-node n\+1\)\./),
    ]);
  });
  it.each([60, 80])("fits in %d columns without cutting anything", (width) => {
    expect(
      Math.max(
        ...text(width)
          .split("\n")
          .map((line) => line.length),
      ),
    ).toBeLessThanOrEqual(width);
    const printed = new Set(text(width).split(/\s+/));
    expect(
      text(160)
        .split(/\s+/)
        .filter((word) => !printed.has(word)),
    ).toEqual([]);
  });
  it("prints each warning once, with the designs it applies to", () => {
    const warnings = [{ code: "overload", text: "too few are left" }];
    const results = [
      { ...simulatedResult, warnings },
      { ...missedObjectivesResult, warnings },
      { ...noOutageResult, architecture: "n+m", warnings: [{ code: "warmup", text: "too short" }] },
    ];
    const output = formatComparisonDetails({ ...work, results, differences: [] }, { color: false, width: 160 });
    expect(output.match(/^Warning.*/gm)).toEqual([
      "Warning (n+1, active-passive): too few are left [overload]",
      "Warning (n+2): too short [warmup]",
    ]);
  });
  it("shows the differences and marks those that are not significant", () => {
    expect(readSection(text(160), "Difference from n+1, per service")).toEqual([
      "Design|Downtime/yr|Outages",
      "active-passive|+1h 55m (1h 47m–2h 3m)|−0.020/year (−0.050 to 0.010), not significant",
    ]);
  });
  it("has escape codes only with color", () => {
    expect(text(160)).not.toContain("\u001b");
    expect(text(160, true)).toContain("\u001b[31m✗");
  });
});

describe("targets in a comparison", () => {
  const style = { color: false, width: 100 };
  const availability = missedObjectivesResult.objectives[0]!;
  const rto = missedObjectivesResult.objectives[1]!;
  const objectives = [[availability], [availability, rto], [{ ...availability, verdict: "inconclusive" as const }]];
  const withObjectives = withRecommendation({
    ...comparison,
    results: results.map((result, i) => ({ ...result, objectives: objectives[i]! })),
  });

  it("decide the first sentence and the marked row, and are listed by verdict", () => {
    const [conclusion, table, verdicts] = formatComparisonDetails(withObjectives, style).split("\n\n");
    expect(conclusion).toMatch(/^Take n\+1: for 5 services, it is the cheapest design that meets the targets\./);
    expect(table).toMatch(/^→ n\+1 /m);
    expect(verdicts!.split("\n")).toEqual([
      "  ✓ All targets met: n+1",
      "  ✗ Missed: active-passive (RTO)",
      "  ? Inconclusive: active-active (availability)",
    ]);
  });
  it("are listed individually in the details", () => {
    expect(readSection(formatComparisonDetails(withObjectives, { ...style, width: 160 }), "Targets")).toContain(
      `active-active|? Availability|${availability.asked}|${availability.got}`,
    );
  });
  it("never push a design out of the table", () => {
    const many = { ...withObjectives, purchases: Array.from({ length: 10 }, () => work.purchases).flat() };
    expect(formatComparisonDetails(many, style).match(/^ {2}active-passive +10 /gm)).toHaveLength(10);
  });
  it("are not mentioned if there are none", () => {
    const open = { ...comparison, results: results.map((result) => ({ ...result, objectives: [] })) };
    expect(formatComparisonDetails(open, style) + formatComparisonDetails(open, style)).not.toMatch(/target/i);
  });
});
