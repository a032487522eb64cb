// @module-tag deep

import { describe, expect, it } from "vitest";
import { stack } from "../../src/index.js";
import { formatStackAnswer } from "../../src/report/answer/stackAnswer.js";
import {
  type ChartsByName,
  createServiceStackCharts,
  createSweepCharts,
} from "../../src/report/charts/chartsByCommand.js";
import { renderChartSvg } from "../../src/report/charts/style/svg.js";
import { formatSweepCsv } from "../../src/report/comparison/sweepCsv.js";
import { formatSweepText } from "../../src/report/comparison/sweepText.js";
import { table } from "../../src/report/format/document.js";
import { buildServiceStackReport } from "../../src/report/html/stackReport.js";
import { buildSweepReport } from "../../src/report/html/sweepReport.js";
import type { StackResult } from "../../src/results/serviceStackResult.js";
import type { SweepResult } from "../../src/results/sweepResultSchema.js";
import { listSweepPoints } from "../../src/study/sweep/parameterSweep.js";
import { readAppendices } from "./html/reportHelpers.js";
import { estimateAround, missedObjectivesResult, simulatedResult } from "./sampleResults.js";

const STYLE = { color: false, width: 100 };
const warnings = [{ code: "no-copy", text: "the data has no copy" }];
const upTo = (count: number) => Array.from({ length: count }, (_, i) => String(i + 1));

/** Renders the first chart and checks that it fits on a page. */
async function renderFirstChart(charts: ChartsByName): Promise<string> {
  const svg = await renderChartSvg([...charts.values()][0]!);
  for (const side of / width="(\d+)" height="(\d+)"/.exec(svg)!.slice(1)) expect(Number(side)).toBeLessThan(720);
  return svg;
}

describe("a sweep of many points", () => {
  function grid(nodes: number, crews: number): SweepResult {
    const vary = Object.entries({ nodes, crews }).map(([name, count]) => ({ name, values: upTo(count) }));
    const points = listSweepPoints(vary).map((at) => {
      // Downtime is lowest with 7 crews and highest with 6.
      const downtimePerYear = estimateAround(Number(at.nodes) + ((Number(at.crews) + 93) % 100));
      return {
        at,
        why: null,
        result: { ...simulatedResult, perService: { ...simulatedResult.perService, downtimePerYear } },
      };
    });
    return { vary, points };
  }

  it("is charted along one axis up to its last value", async () => {
    expect(await renderFirstChart(createSweepCharts(grid(10_000, 1)))).toContain(">10000<");
  });

  it("draws one line per color, including the best and the worst, and says that others are omitted", async () => {
    const svg = await renderFirstChart(createSweepCharts(grid(100, 100)));
    expect(svg.match(/>crews \d+</g)).toHaveLength(10);
    for (const text of [">crews 6<", ">crews 7<", "Only 10 of 100 lines are shown"]) expect(svg).toContain(text);
  });

  it("has a row for every point, and abridged facts", () => {
    const sweep = grid(100, 100);
    expect(formatSweepText(sweep, STYLE).match(/^ +\d+ +\d+ /gm)).toHaveLength(10_000);
    expect(formatSweepCsv(sweep).match(/^\d+,\d+,/gm)).toHaveLength(10_000);
    expect(buildSweepReport(sweep).firstPage).toContainEqual(
      table(["nodes", "crews"].map((name) => [name, "1, 2, 3 and 97 more"])),
    );
  });
});

describe("a stack of 1,000 services", () => {
  function many(): StackResult {
    const result = stack("stack: {services: {s1: {availability: 99.9%, outage: 2h}}}");
    const services = Object.fromEntries(
      upTo(1000).map((i) => [`s${i}`, { ...result.services.s1!, wouldSave: Number(i) }]),
    );
    const singlePoints = Object.keys(services).map((service) => ({ service, faults: [] }));
    return {
      ...result,
      services,
      singlePoints,
      warnings,
      objectives: missedObjectivesResult.objectives,
      notModelled: ["earthquakes"],
    };
  }

  it("is charted by the services that affect users most, and says why", async () => {
    const svg = await renderFirstChart(createServiceStackCharts(many()));
    for (const text of [">1. s1000<", ">20. s981<", "Of 1000 services", "top 20"]) expect(svg).toContain(text);
  });

  it("counts the services that its summary does not list", () => {
    const text = formatStackAnswer(many(), STYLE);
    expect(text.match(/^ {2}s\d+ /gm)!.length + Number(/and (\d+) more with/.exec(text)![1])).toBe(1000);
    expect(text).toMatch(
      /Single points of failure: s1, s2, s3, s4 and 996 more\.\nthe data has no copy.*--details\n$/s,
    );
  });

  it("reports what is not modeled", () => {
    expect(readAppendices(buildServiceStackReport(many()))).toContain("Not modeled earthquakes");
  });
});
