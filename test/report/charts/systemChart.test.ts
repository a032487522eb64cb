import { describe, expect, it } from "vitest";
import { charts, stack } from "../../../src/index.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { range } from "../../../src/kernel/collections.js";
import { layOutInLayers } from "../../../src/report/charts/system/layeredLayout.js";
import { buildStackPlanReport } from "../../../src/report/stackPlan/stackPlanReport.js";
import { readFirstPage } from "../html/reportHelpers.js";
import { readStoredPlan } from "../storedPlans.js";

const listTexts = (chart: unknown): string[] =>
  (chart as { layer: { mark: { type: string }; data: { values: { text: string }[] } }[] }).layer.flatMap(
    ({ mark, data }) => (mark.type === "text" ? data.values.map(({ text }) => text) : []),
  );

describe("the layered layout", () => {
  const sizes = range(30).map((i) => ({ width: 60 + ((i * 37) % 70), height: 30 + ((i * 13) % 40) }));
  const edges = range(30).flatMap((from) =>
    range(30)
      .filter((to) => to > from && (from * 7 + to * 11) % 9 === 0)
      .map((to) => ({ from, to, style: "hard" })),
  );

  it.each(["down", "right"] as const)("keeps nodes apart, and edges out of nodes, when it flows %s", (direction) => {
    const { corners, paths } = layOutInLayers(sizes, edges, direction, 600);
    const boxes = corners.map(([x, y], i) => ({ x, y, ...sizes[i]! }));
    const overlap = (a: (typeof boxes)[number], b: (typeof boxes)[number]) =>
      Math.min(a.x + a.width - b.x, b.x + b.width - a.x, a.y + a.height - b.y, b.y + b.height - a.y) > 1e-6;
    const segments = paths.flatMap(({ points }) =>
      points.slice(1).map(([x, y], i) => {
        const [x0, y0] = points[i]!;
        return { x: Math.min(x, x0), y: Math.min(y, y0), width: Math.abs(x - x0), height: Math.abs(y - y0) };
      }),
    );
    expect(segments.length).toBeGreaterThan(edges.length);
    expect(boxes.filter((a) => [...boxes, ...segments].some((b) => a !== b && overlap(a, b)))).toEqual([]);
  });
});

describe("the picture of a system", () => {
  const result = stack(`
stack:
  sites: [{name: cellar, kind: site, mtbf: 999h, mttr: 1h}]
  services:
    web: {availability: 99.7%, outage: 1h, in: [cellar], dependsOn: [{name: a-very-long-name-for-the-search-index, hard: false}]}
    a-very-long-name-for-the-search-index: {availability: 99%, outage: 1h}
`);

  it("gives a site the downtime that would be saved without its failures", () => {
    const [site] = result.failureDomains!;
    expect(site).toMatchObject({ name: "cellar", services: ["web"] });
    expect(site!.wouldSave! / YEAR).toBeCloseTo(0.001 * 0.997, 8);
  });

  it("shows shares, sites, soft dependencies and whole names", () => {
    const texts = listTexts(charts(result).services);
    // web is down for 0.3% by itself and for 0.1% with its site, which counts for both.
    expect(texts).toEqual(
      expect.arrayContaining(["100% · 35h", "25% · 8h 40m", "in cellar", "soft: degraded without it"]),
    );
    expect(texts.join("")).toContain("a-very-long-name-for-the-search-index");
  });
});

describe("a plan for a stack", () => {
  const plan = readStoredPlan("application-budget-25k");

  it("is drawn as its Pareto front, and as the system before and after", () => {
    const all = charts(plan);
    expect(Object.keys(all)).toEqual(["front", "services", "after"]);
    const countMarks = (chart: unknown) => listTexts(chart).filter((text) => text === "!").length;
    // Five services and the legend. The second provider removes one single point of failure.
    expect([countMarks(all.services), countMarks(all.after)]).toEqual([6, 5]);
    expect(listTexts(all.after)).toContain("failover 5m");
  });

  it("has a first page that names the changes, and no flag", async () => {
    const page = await readFirstPage(buildStackPlanReport(plan));
    expect(page).toContain("second payment provider ($13,000/year)");
    expect(page).not.toContain("--");
  });
});
