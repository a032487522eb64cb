// @module-tag deep
import { describe, expect, it, test } from "vitest";
import {
  createCostComparisonChart,
  createDowntimeComparisonChart,
} from "../../../src/report/charts/designComparisonCharts.js";
import {
  createDowntimeCausesChart,
  createDowntimeExceedanceChart,
  createOutageDurationChart,
} from "../../../src/report/charts/runResultCharts.js";
import { getScenarioTitle } from "../../../src/report/charts/scenarioTitle.js";
import { placeLabelsWithoutOverlap } from "../../../src/report/charts/style/labelPlacement.js";
import { renderChartSvg } from "../../../src/report/charts/style/svg.js";
import { estimateTextWidth } from "../../../src/report/charts/style/textWidth.js";
import { CHART_COLORS } from "../../../src/report/charts/style/theme.js";
import type { Chart } from "../../../src/report/charts/vegaLitePrimitives.js";
import type { RunResult } from "../../../src/results/runResult.js";
import { exactResult, missedObjectivesResult, noOutageResult, simulatedResult } from "../sampleResults.js";

const compared = (...results: RunResult[]) => createDowntimeComparisonChart({ results });
/** Returns the texts in an SVG, in order. */
const texts = (svg: string) => [...svg.matchAll(/<text[^>]*>([^<]+)<\/text>/g)].map((match) => match[1]);

describe("the charts of a comparison", () => {
  it("show the downtime, its phases, and bounds for unobserved outages", async () => {
    const labels = texts(await renderChartSvg(compared(simulatedResult, missedObjectivesResult, noOutageResult)));
    expect(labels).toEqual(expect.arrayContaining(["Downtime/year (log scale)", "n+1", "active-passive"]));
    expect(labels).toEqual(expect.arrayContaining(["53m", "2h 50m", "&lt;44s", "1m", "1h"]));
    expect(labels).toEqual(expect.arrayContaining(["failover", "manual recovery"]));
  });
  it("do not resolve a downtime of microseconds", async () => {
    const downtimePerYear = { mean: 2.7e-7, low: 2.7e-7, high: 2.7e-7, level: 1 };
    const tiny = { ...exactResult, perService: { ...exactResult.perService, downtimePerYear } };
    const svg = await renderChartSvg(compared(simulatedResult, tiny));
    expect(texts(svg)).toContain("&lt;1ms");
    expect(svg).not.toContain("µs");
  });
  it("label designs with the same architecture distinctly", async () => {
    const labels = texts(
      await renderChartSvg(compared(simulatedResult, { ...simulatedResult, nodes: 8 }, exactResult)),
    );
    expect(labels).toEqual(expect.arrayContaining(["n+1, 6 nodes (1)", "n+1, 8 nodes", "n+1, 6 nodes (2)"]));
  });
  it("split the cost into infrastructure and outages, or say why not", async () => {
    const priced = texts(
      await renderChartSvg(createCostComparisonChart({ results: [missedObjectivesResult, missedObjectivesResult] })),
    );
    expect(priced).toEqual(expect.arrayContaining(["Infrastructure", "Downtime", "Annual cost (USD)", "$62,100"]));
    const free = texts(
      await renderChartSvg(createCostComparisonChart({ results: [missedObjectivesResult, simulatedResult] })),
    );
    expect(free.join(" ")).toContain("No cost of downtime was given, so it is not included.");
  });
});

describe("the charts of a result", () => {
  it("show the causes of downtime", async () => {
    const labels = texts(await renderChartSvg(createDowntimeCausesChart(simulatedResult)));
    expect(labels).toEqual(
      expect.arrayContaining([
        "By phase",
        "By cause",
        "manual recovery",
        "hardware",
        "Downtime (hours/year), summed over 5 services",
      ]),
    );
  });
  it("say so if there was no downtime", async () => {
    expect(texts(await renderChartSvg(createDowntimeCausesChart(noOutageResult)))).toContain(
      "No downtime was observed",
    );
  });
  it("mark the RTO among the outage durations", async () => {
    const labels = texts(await renderChartSvg(createOutageDurationChart(missedObjectivesResult)));
    expect(labels).toEqual(expect.arrayContaining(["RTO 1m", "Time to detect", "median 29s"]));
  });
  it("label a bound as a bound", async () => {
    const level = 0.95;
    const without = { mean: null, low: 0, high: 0.01, level };
    const probability = { mean: null, low: 0.998, high: 1, level };
    const within = [{ availability: 0.99, seconds: 315_576, probability }];
    const labels = texts(await renderChartSvg(createDowntimeExceedanceChart({ without, within, quantiles: null })));
    expect(labels).toEqual(expect.arrayContaining(["&gt;99%", "&lt;0.2%", "More than 87h 40m"]));
  });
});

test("a title states the finding", () => {
  const title = ({ title }: Chart) => title.text.join(" ");
  expect(title(createDowntimeCausesChart(simulatedResult))).toMatch(/^\d+% of the downtime comes from \w+ failures$/);
  expect(title(compared(simulatedResult, missedObjectivesResult))).toBe(
    "Annual downtime ranges from 53m (n+1) to 2h 50m (active-passive)",
  );
});

test.each([
  ["scenarios/crm.yaml", undefined],
  ["my plan.yml", undefined],
  ["plan", undefined],
  ["/dev/stdin", undefined],
  ["vms.xlsx", undefined],
  ["patroni", undefined],
  ["patroni, several faults", undefined],
  ["billing", "billing"],
  ["billing, production", "billing, production"],
  ["shop.example.com", "shop.example.com"],
  ["订单/支付", "订单/支付"],
  ["What should the CRM run on?", "What should the CRM run on?"],
])("the scenario %s has the title %s", (scenario, title) => {
  expect(getScenarioTitle(scenario)).toBe(title);
});

test("rendering is deterministic, and differs between themes", async () => {
  const draw = (theme: "light" | "dark") =>
    renderChartSvg(compared(simulatedResult, missedObjectivesResult, noOutageResult), theme);
  const light = await draw("light");
  expect(await draw("light")).toBe(light);
  expect(await draw("dark")).not.toBe(light);
});

/** Returns the WCAG 2.2 contrast ratio of two colors, from 1 to 21. */
function contrast(a: string, b: string): number {
  const [light, dark] = [luminance(a), luminance(b)].sort((x, y) => y - x) as [number, number];
  return (light + 0.05) / (dark + 0.05);
}

function luminance(color: string): number {
  const part = (at: number) => {
    const value = Number.parseInt(color.slice(at, at + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  };
  return 0.2126 * part(1) + 0.7152 * part(3) + 0.0722 * part(5);
}

test.each(CHART_COLORS)("%s contrasts with light and dark pages, and with dark text", (color) => {
  expect(contrast(color, "#ffffff")).toBeGreaterThanOrEqual(3);
  expect(contrast(color, "#1b1e23")).toBeGreaterThanOrEqual(3);
  expect(contrast(color, "#111111")).toBeGreaterThanOrEqual(4.5);
});

test("labels of crowded points do not overlap, and some are omitted", () => {
  const points = Array.from({ length: 40 }, (_, i) => ({ x: 100 + (i % 7) * 9, y: 60 + i, text: `name ${i}` }));
  const names = placeLabelsWithoutOverlap(points, points, 300, 200);
  expect(names.length).toBeGreaterThan(5);
  expect(names.length).toBeLessThan(40);
  for (const [i, a] of names.entries()) {
    for (const b of names.slice(i + 1)) {
      const room = (estimateTextWidth(a.text, 12) + estimateTextWidth(b.text, 12)) / 2;
      expect(Math.abs(a.x - b.x) >= room || Math.abs(a.y - b.y) >= 15).toBe(true);
    }
  }
});
