import { describe, expect, it } from "vitest";
import { createDecisionMapChart } from "../../../src/report/charts/map/decisionMapChart.js";
import { buildExampleMap } from "./exampleMap.js";

const createChart = (...rows: string[]) =>
  createDecisionMapChart(buildExampleMap(...rows), { scenario: "A very long title ".repeat(9), currency: "USD" });

describe("the chart of a decision map", () => {
  it.each([
    [[".111", ".110", ".100"], /RTO is 2h or less.*\$300\/h or more/],
    [[".11", ".00"], /wins if downtime costs \$200\/h/],
    [["10", "10"], /RTO is 1h or less$/],
    [["10", "00"], /only at some/],
    [[".0", ".0"], /nowhere/],
    [["..", ".."], /^No RTO/],
  ])("states the finding of %j, with a one-line subtitle", (rows, finding) => {
    const { title } = createChart(...rows);
    expect(title.text.join(" ")).toMatch(finding);
    expect(title.subtitle).toHaveLength(1);
  });

  it("names regions of one cell below the map, even the one under the user's mark", () => {
    const chart = JSON.stringify(createChart("2000000000000", "1000000000000"));
    for (const text of ['"single server"', "You 2-node", "(1) 3-node", '"(1)"']) expect(chart).toContain(text);
  });
});
