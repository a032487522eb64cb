import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createDecisionMapChart } from "../../../src/report/charts/map/decisionMapChart.js";
import { outlineDesign } from "../../../src/report/charts/map/designOutline.js";
import { buildMapKey } from "../../../src/report/charts/map/mapKey.js";
import { listRegions } from "../../../src/report/charts/map/mapRegions.js";
import { measureWidestLabel } from "../../../src/report/charts/vegaLitePrimitives.js";
import { HA_DR_CHOICES } from "../../../src/results/planChoiceSchemas.js";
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

  it("says where DR wins too", () => {
    const map = buildExampleMap("22", "11", "00");
    const designs = map.designs.map((design, i) => ({ ...design, choice: ["neither", "dr", "both"][i] }));
    expect(createDecisionMapChart({ ...map, designs }, { scenario: "", currency: "USD" }).title.text.join(" ")).toMatch(
      /HA wins if downtime costs \$300\/h or more\. DR wins if downtime costs \$200\/h or more/,
    );
  });

  it("writes a name into each area, and none over another", () => {
    const row = fc
      .array(fc.constantFrom(..."0011."), { minLength: 6, maxLength: 6 })
      .map((cells) => cells.map((cell) => cell + cell).join(""));
    const property = fc.property(fc.array(row, { minLength: 4, maxLength: 4 }), (rows) => {
      const { layer } = createChart(...rows);
      const { y2: bottom } = layer.find(({ mark }) => mark.style === "frame").data.values[0];
      const names = layer
        .filter(({ mark, data }) => mark.type === "text" && !mark.align && data.values.every(({ y }) => y < bottom))
        .map(({ data }) => data.values);
      expect(names).toHaveLength(listRegions(rows.map((cells) => [...cells])).length);
      const overlap = (a, b) =>
        a !== b &&
        Math.abs(a.y - b.y) < 14 &&
        2 * Math.abs(a.x - b.x) < measureWidestLabel([a.text]) + measureWidestLabel([b.text]);
      expect(names.flat().filter((a) => names.flat().some((b) => overlap(a, b)))).toEqual([]);
    });
    fc.assert(property, { numRuns: 20 });
  });

  it("names the design of a large area in full", () =>
    expect(JSON.stringify(createChart("1100", "1100"))).toContain("1. Neither: single server"));

  it("names each design in the key, also one with a single cell, and rotates nothing", () => {
    const chart = JSON.stringify(createChart("2000000000000", "1.00000000000"));
    for (const text of ["single server", "HA: 2-node", "HA: 3-node", "$3,000", "No design"])
      expect(chart).toContain(text);
    expect(chart).not.toContain('"angle"');
  });
});

describe("the key of a decision map", () => {
  const designs = buildExampleMap("01234567").designs.map(outlineDesign);

  it("has one color for each choice, and each is darker than the last in black and white", () => {
    const key = buildMapKey(
      designs.map((design, i) => ({ ...design, choice: HA_DR_CHOICES[i % 4] })),
      "USD",
    );
    const colors = key.map(({ color }) => color);
    expect(colors.slice(4)).toEqual(colors.slice(0, 4));
    const toGray = (color: string) =>
      [0.299, 0.587, 0.114].reduce(
        (sum, weight, i) => sum + weight * Number.parseInt(color.slice(1 + 2 * i, 3 + 2 * i), 16),
        0,
      );
    for (const i of [1, 2, 3]) expect(toGray(colors[i - 1]) - toGray(colors[i])).toBeGreaterThan(25);
  });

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
      { number: "1", cost: "$900", caution: expect.stringContaining("can lose the last writes") },
      { number: "2", cost: "$2,000 to $2,500", caution: "" },
    ]);
  });
});
