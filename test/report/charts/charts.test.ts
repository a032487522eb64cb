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
import { placeLabelsWithoutOverlap } from "../../../src/report/charts/style/labelPlacement.js";
import { renderChartSvg } from "../../../src/report/charts/style/svg.js";
import { estimateTextWidth } from "../../../src/report/charts/style/textWidth.js";
import { CHART_COLORS } from "../../../src/report/charts/style/theme.js";
import type { RunResult } from "../../../src/results/runResult.js";
import { exactResult, missedObjectivesResult, noOutageResult, simulatedResult } from "../sampleResults.js";

const compared = (...results: RunResult[]) => createDowntimeComparisonChart({ results });
/** Returns the texts in an SVG, in order. */
const texts = (svg: string) => [...svg.matchAll(/<text[^>]*>([^<]+)<\/text>/g)].map((match) => match[1]);

describe("the charts of a comparison", () => {
  it("show the downtime, its phases, and bounds for unobserved outages", async () => {
    const labels = texts(await renderChartSvg(compared(simulatedResult, missedObjectivesResult, noOutageResult)));
    expect(labels).toEqual(expect.arrayContaining(["Downtime per year and service", "n+1", "active-passive"]));
    expect(labels).toEqual(expect.arrayContaining(["52.6 min", "2.81 h", "at most 44.2 s", "1 min", "1 h"]));
    expect(labels).toEqual(expect.arrayContaining(["failover", "manual recovery"]));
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
    expect(priced).toEqual(expect.arrayContaining(["infrastructure", "outages", "USD per year", "$62,120"]));
    const free = texts(
      await renderChartSvg(createCostComparisonChart({ results: [missedObjectivesResult, simulatedResult] })),
    );
    expect(free).toContain("outages are not priced: say what downtime costs");
  });
});

describe("the charts of a result", () => {
  it("show the causes of downtime", async () => {
    const labels = texts(await renderChartSvg(createDowntimeCausesChart(simulatedResult)));
    expect(labels).toEqual(
      expect.arrayContaining([
        "while in",
        "begun by",
        "manual recovery",
        "hardware",
        "hours per year, 5 services added up",
      ]),
    );
  });
  it("say so if there was no downtime", async () => {
    expect(texts(await renderChartSvg(createDowntimeCausesChart(noOutageResult)))).toContain("no downtime was seen");
  });
  it("mark the RTO among the outage durations", async () => {
    const labels = texts(await renderChartSvg(createOutageDurationChart(missedObjectivesResult)));
    expect(labels).toEqual(expect.arrayContaining(["RTO 1 min", "to detect", "half within 29 s"]));
  });
  it("label a bound as a bound", async () => {
    const level = 0.95;
    const without = { mean: null, low: 0, high: 0.01, level };
    const probability = { mean: null, low: 0.998, high: 1, level };
    const within = [{ availability: 0.99, seconds: 315_576, probability }];
    const labels = texts(await renderChartSvg(createDowntimeExceedanceChart({ without, within, quantiles: null })));
    expect(labels).toEqual(expect.arrayContaining(["at least 99 %", "at most 0.2 %", "more than 87.7 h"]));
  });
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
