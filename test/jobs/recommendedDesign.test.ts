import { readFileSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { charts, compare } from "../../src/index.js";
import { toText } from "../../src/input/format/messages/message.js";
import { migrateResult } from "../../src/jobs/migration/migrateResult.js";
import { buildComparisonAnswer } from "../../src/report/answer/comparisonAnswer.js";
import { buildDesignTable } from "../../src/report/comparison/summaryText.js";
import { buildComparisonReport } from "../../src/report/html/comparisonReport.js";
import { withRecommendation } from "../../src/study/compare/recommendDesign.js";

const solveAll = (scenarios: object[]) =>
  compare(scenarios, { "objectives.availability": "99.999%", scope: "cluster" }, { method: "episodes" });
const tie = solveAll([
  { architecture: "n+1", nodes: 2 },
  { architecture: "active-passive" },
  { architecture: "single" },
]);

/** Lists the row that is marked in the answer, the details and the report. */
const listMarkedRows = (comparison) => [
  buildComparisonAnswer(comparison).tables[0][0].highlight,
  buildDesignTable(comparison).highlight,
  buildComparisonReport(comparison)
    .appendices.find(({ title }) => title === "Results")
    .blocks.find(({ kind }) => kind === "table").highlight,
];

describe("the recommended design", () => {
  it("is the first in the alphabet, at the same cost and downtime", () => {
    expect(tie.purchases[0].cost).toEqual(tie.purchases[1].cost);
    expect(tie.recommended).toBe("active-passive");
  });

  it.each(["n+1", "active-passive"])("is read, not chosen, by every output: %s", (recommended) => {
    const comparison = { ...tie, recommended };
    const row = tie.purchases.findIndex(({ name }) => name === recommended);
    expect(listMarkedRows(comparison)).toEqual([row, row, row]);
    expect(toText(buildComparisonAnswer(comparison).conclusion[0])).toContain(`Take ${recommended}:`);
    expect(charts(comparison).overview.title.text.join(" ")).toContain(`Take ${recommended}:`);
  });

  it("is a cheapest one that meets its targets, or null", () => {
    const design = fc.record({
      price: fc.constantFrom(1000, 2000, 3000),
      verdict: fc.constantFrom("met", "missed", "inconclusive"),
    });
    const holds = fc.property(fc.tuple(design, design, design), (designs) => {
      const comparison = withRecommendation({
        ...tie,
        results: tie.results.map((one, i) => ({
          ...one,
          objectives: [{ ...one.objectives[0], verdict: designs[i].verdict }],
        })),
        purchases: tie.purchases.map((one, i) => ({ ...one, cost: { ...one.cost, infrastructure: designs[i].price } })),
      });
      const prices = designs.filter(({ verdict }) => verdict === "met").map(({ price }) => price);
      const row = comparison.purchases.findIndex(({ name }) => name === comparison.recommended);
      if (prices.length === 0) expect(comparison.recommended).toBeNull();
      else expect(designs[row]).toEqual({ price: Math.min(...prices), verdict: "met" });
      expect(listMarkedRows(comparison)).toEqual([row, row, row]);
    });
    fc.assert(holds, { numRuns: 15 });
  });

  it("is told apart from one with the same title, architecture and size", { tags: "deep" }, () => {
    const twins = solveAll(["5h", "5s"].map((failover) => ({ architecture: "active-passive", mtbf: "1y", failover })));
    expect(twins.purchases.map(({ name }) => name === twins.recommended)).toEqual([false, true]);
    expect(listMarkedRows(twins)).toEqual([1, 1, 1]);
  });

  it.each([
    ["active-passive", "active-passive"],
    ["active-passive", "n+1"],
    ["n+1", "active-passive"],
  ])("is not a failure-prone %s, but a reliable %s at the same cost", { tags: "deep" }, (worse, better) => {
    const scenarios = [
      { title: "before", architecture: worse, nodes: 2, mtbf: "0.2y" },
      { title: "fixed", architecture: better, nodes: 2, mtbf: "5y" },
    ];
    for (const listed of [scenarios, scenarios.toReversed()]) {
      const { results, purchases, recommended } = compare(listed, {}, { method: "episodes" });
      expect(purchases[0].cost).toEqual(purchases[1].cost);
      expect(results[purchases.find(({ name }) => name === recommended).design].scenario).toBe("fixed");
    }
  });

  it("is drawn for a comparison that 0.5.0 stored", () => {
    const lines = readFileSync(new URL("../released/0.5.0/results.jsonl", import.meta.url), "utf8")
      .trim()
      .split("\n");
    const stored = lines.map((line) => JSON.parse(line)[1]).find(({ unit }) => unit?.services === 5);
    expect(stored).not.toHaveProperty("recommended");
    expect(migrateResult("comparison", stored)).toMatchObject({ ...stored, recommended: "n+1" });
    expect(charts(stored).overview.title.text[0]).toContain("Take n+1:");
  });

  it("is added to a comparison that was stored without one", () => {
    const { recommended: _, ...stored } = { ...tie, purchases: tie.purchases.map(({ name: _, ...rest }) => rest) };
    expect(migrateResult("comparison", stored)).toEqual(tie);
  });
});
