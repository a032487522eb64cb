import { describe, expect, it } from "vitest";
import { createDecisionMapChart } from "../../../src/report/charts/map/decisionMapChart.js";
import { outlineDesign } from "../../../src/report/charts/map/designOutline.js";
import { buildMapKey } from "../../../src/report/charts/map/mapKey.js";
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

  it("names each design in the key, also one with a single cell, and rotates nothing", () => {
    const chart = JSON.stringify(createChart("2000000000000", "1.00000000000"));
    for (const text of ["single server", "HA: 2-node", "HA: 3-node", "$3,000", "No design"])
      expect(chart).toContain(text);
    expect(chart).not.toContain('"angle"');
  });
});

describe("the key of a decision map", () => {
  const designs = buildExampleMap("01234567").designs.map(outlineDesign);

  it("gives designs of one strategy different colors", () =>
    expect(new Set(buildMapKey(designs, "USD").map(({ color }) => color)).size).toBe(designs.length));

  it("names the settings that make a design cost more than the next one", () => {
    const costly = outlineDesign({ ...designs[0]!, settings: "backups every 8h", infrastructure: 2500 });
    const key = buildMapKey([costly, ...designs.slice(0, 2)], "USD");
    expect(key.map(({ variant }) => variant)).toEqual(["", "", " (backups every 8h)"]);
  });

  it("tells apart two designs of one name and price, of which one has a risk", () => {
    const sync = outlineDesign({ ...designs[1]!, settings: "synchronous copy" });
    const async = outlineDesign({ ...designs[1]!, settings: "copy that lags", risks: ["async-failover"] });
    const variants = buildMapKey([sync, async], "USD").map(({ variant }) => variant);
    expect(variants.sort()).toEqual([" (async replica)", " (sync replica)"]);
  });

  it("joins designs that differ in their settings, but not one with a risk", () => {
    const pair = designs[1]!;
    const tuned = outlineDesign({ ...pair, settings: "backups every 8h", infrastructure: 2500 });
    expect(
      buildMapKey([tuned, pair, { ...pair, infrastructure: 900, risks: ["async-failover"] }], "USD"),
    ).toMatchObject([
      { number: "1", cost: "$900", caution: expect.stringContaining("loses the last writes") },
      { number: "2", cost: "$2,000 to $2,500", caution: "" },
    ]);
  });
});
