// @module-tag deep
import { describe, expect, it } from "vitest";
import { compare, rows, stack } from "../../src/index.js";
import { formatRoughDuration } from "../../src/input/units/duration.js";
import { YEAR } from "../../src/input/units/timeConstants.js";
import { formatRunAnswer } from "../../src/report/answer/runAnswer.js";
import { createRunResultCharts } from "../../src/report/charts/chartsByCommand.js";
import { formatComparisonDetails } from "../../src/report/comparison/detailsText.js";
import { formatSweepCsv } from "../../src/report/comparison/sweepCsv.js";
import { formatSweepText } from "../../src/report/comparison/sweepText.js";
import { formatResultsCsv } from "../../src/report/csv.js";
import { describeDowntimeGapAmongDesigns } from "../../src/report/forecast/designComparison.js";
import { formatDowntimeAsAvailability } from "../../src/report/forecast/phrases.js";
import { buildComparisonReport } from "../../src/report/html/comparisonReport.js";
import { buildRunResultReport } from "../../src/report/html/runResultReport.js";
import { buildServiceStackReport } from "../../src/report/html/stackReport.js";
import { formatRunResultDetails } from "../../src/report/run/detailsText.js";
import { formatServiceStackDetails } from "../../src/report/serviceStackOutput.js";
import { toNamedRunResults } from "../../src/results/namedRunResults.js";
import type { ProductionDowntimeForecast } from "../../src/results/productionForecastSchema.js";
import type { RunResult } from "../../src/results/runResult.js";
import { computeDisplayedMetrics, QUICK_ESTIMATE_RUN_OPTIONS } from "../../src/web/engine/availabilityMetrics.js";
import { applyDesignControlToScenario } from "../../src/web/engine/designControls.js";
import { simulateExperimentPlayback } from "../../src/web/engine/experimentPlayback.js";
import { readAppendices, readFirstPage } from "./html/reportHelpers.js";
import { missedObjectivesResult, simulatedResult, withAssessment } from "./sampleResults.js";

const HOUR = 3600;
const STYLE = { color: false, width: 80 };
const QUICK = { method: "crude", replications: 2, mttfEvents: 100 } as const;

const unwrap = (text: string): string => text.replace(/\s+/g, " ");

/** Creates a forecast of `hours` of downtime per year, of which the cluster causes 52.6 min. */
function createForecast(hours: number, changes: Partial<ProductionDowntimeForecast> = {}): ProductionDowntimeForecast {
  const mean = hours * HOUR;
  const low = (hours * HOUR) / 10;
  const high = hours * HOUR * 10;
  const downtime = {
    downtimePerYear: { mean, low, high },
    availability: { mean: 1 - mean / YEAR, low: 1 - high / YEAR, high: 1 - low / YEAR },
  };
  const shares = { release: 0.5, dependency: 0.25, zone: 0.15, cluster: 0.1 };
  return {
    environment: "server-room",
    isModeled: false,
    covers: "all",
    ...downtime,
    perService: downtime,
    clusterDowntimePerYear: 1e-4 * YEAR,
    causes: Object.entries(shares).map(([cause, share]) => ({ cause, share, downtimePerYear: share * mean })),
    atRisk: [],
    assumptions: [{ what: "disruption.release.every", value: "9 months", grade: "measured", source: "status pages" }],
    ...changes,
  };
}

const result: RunResult = withAssessment({ ...simulatedResult, forecast: createForecast(8.8) });
const atRisk: RunResult = withAssessment({
  ...result,
  objectives: [missedObjectivesResult.objectives[0]!],
  forecast: createForecast(8.8, { atRisk: [{ name: "availability", asked: "99.9%", expected: "99.8996 %" }] }),
});

describe("the forecast of a cluster", () => {
  it("opens the summary with the downtime of the design, and says what each scope adds", () => {
    const text = formatRunResultDetails(result, STYLE);
    expect(text).toContain("Each active node runs one of 5 separate services.");
    // The zones add 15% of 8.8 h to the cluster's 52.6 min.
    expect(unwrap(text)).toMatch(
      /server failures take each of 5 services down for 53m a year\..*All nodes are taken to be in one zone/,
    );
    expect(text).toMatch(/^→ Cluster +53m +99\.99% +node failures$/m);
    expect(text).toMatch(/^ {2}Infrastructure +2h 10m +99\.97\d*% +zone$/m);
    expect(text).toMatch(/^ {2}Production +~8h 50m +99\.8997% +releases, dependencies$/m);
    expect(unwrap(text)).toContain(
      "a typical server room (--environment); in production, real services are down for 53m to 88h a year",
    );
    expect(formatRunResultDetails(result, STYLE)).toMatch(
      /releases +50%.*dependencies +25%.*zone outages +15%.*the cluster +10%/s,
    );
  });

  it.each([
    [0.001 * YEAR, "99.9%"],
    [0.00101 * YEAR, "99.899%"],
    [0.0000123 * YEAR, "99.9988%"],
    [0.5 * YEAR, "50%"],
    [YEAR, "0%"],
  ])("never rounds the availability of %d s a year up to a usual target: %s", (seconds, text) => {
    expect(formatDowntimeAsAvailability(seconds)).toBe(text);
  });

  it("marks a target as at risk and keeps its verdict", async () => {
    for (const text of [formatRunResultDetails(atRisk, STYLE), formatRunResultDetails(atRisk, STYLE)])
      expect(text).toMatch(
        /PASS: 1 of 1 target met \(cluster only\).*Cluster [^\n]*✓.*Production [^\n]*99\.8997% +✗.*✓ Availability/s,
      );
    const report = buildRunResultReport(atRisk);
    expect(report.conclusion.tone).toBe("warning");
    expect(await readFirstPage(report)).toMatch(
      /meets its availability target, counting only server failures.*may miss 99\.9%.*Server failures 53m 99\.99% ✓.*With releases ~8h 50m 99\.8997% ✗/,
    );
  });

  it("replaces the warning about correlated failures, and keeps other warnings", () => {
    const warnings = ["no-common-cause", "first", "second"].map((code) => ({ code, text: "word ".repeat(20) }));
    const text = formatRunAnswer({ ...atRisk, warnings }, STYLE);
    expect(text.match(/(?<=\[)[\w-]+(?=\])/g)).toEqual(["first", "second"]);
    expect(formatRunAnswer({ ...simulatedResult, warnings }, STYLE)).toContain("[no-common-cause]");
  });

  it("keeps the influential defaults next to warnings", () => {
    const alternative = { value: "90%", seconds: 300, setWith: ["--failover-success", "90%"] };
    const whatMattersMost = { metric: "downtime", what: "coverage", value: "97.5%", seconds: 100, alternative };
    const warnings = [{ code: "long", text: "word ".repeat(20) }];
    const text = formatRunAnswer({ ...atRisk, whatMattersMost, warnings }, STYLE);
    expect(text).toMatch(/\[long\].*failover\s+success\s+rate/s);
  });

  it("lists every cause and assumption in the details, the report and the chart", async () => {
    expect(formatRunResultDetails(result, STYLE)).toMatch(
      /the cluster +10% +53m.*disruption\.release\.every: 9 months/s,
    );
    const report = buildRunResultReport(result);
    expect(await readFirstPage(report)).toMatch(
      /Availability 99\.99% server failures.*Downtime per year 53m server failures.*With zone 2h 10m.*With releases ~8h 50m 99\.8997%.*53m to 88h/,
    );
    expect(report.firstPage).toContainEqual({ kind: "chart", name: "causes" });
    expect(report.appendices.flatMap(({ blocks }) => blocks)).toContainEqual({ kind: "chart", name: "forecast" });
    expect(readAppendices(report)).toContain("disruption.release.every");
    expect(JSON.stringify(createRunResultCharts(result).get("forecast"))).toContain('"text":"4h 20m (50%)","mean":4.4');
  });

  it("is one row of the CSV, with its range", () => {
    expect(formatResultsCsv([{ ...result, forecast: createForecast(1) }])).toContain(
      "forecast.downtimePerYear,3600,360,36000,0.9\n",
    );
  });
});

describe("the forecasts of several designs", () => {
  it.each([
    [8.02, "With the infrastructure, the choice hardly matters: each is down about 8h a year."],
    [8.8, "With the infrastructure, the choice matters little: b is down 8h 50m a year, and a 8h."],
    [12, "With the infrastructure, the choice matters: b is down 12h a year, and a 8h."],
    [28, "With the infrastructure, the choice matters: b is down 28h a year, and a 8h."],
  ])("are compared in one sentence: %d h against 8 h", (hours, sentence) => {
    const create = (architecture: string, infrastructure: number): RunResult => {
      const downtimePerYear = { cluster: 60, infrastructure: infrastructure * HOUR, production: 50 * HOUR };
      return { ...result, architecture, assessment: { ...result.assessment, downtimePerYear } };
    };
    const results = [create("b", hours), create("a", 8)];
    expect(describeDowntimeGapAmongDesigns(toNamedRunResults({ results }))).toBe(sentence);
  });

  it("appear next to each design in a comparison", () => {
    const comparison = compare([{ architecture: "single" }, { architecture: "active-active" }], {}, QUICK);
    const seconds = comparison.results.map(({ forecast }) => forecast!.perService.downtimePerYear.mean);
    const hours = formatRoughDuration(seconds[0]!);
    expect(rows(comparison).map(({ forecast }) => forecast)).toEqual(seconds);
    for (const format of [formatComparisonDetails, formatComparisonDetails]) {
      const text = format(comparison, STYLE);
      expect(text).toMatch(new RegExp(`Infrastructure +Production.*\\n +single .* \\d+m .* ${hours}`));
      expect(text).toMatch(/With the infrastructure, the choice.*typical\s+data\s+center/s);
    }
    expect(JSON.stringify(buildComparisonReport(comparison).firstPage)).toContain("With site outages");
  });

  it("count a modeled environment once for all copies of a design", () => {
    const designs = [{ architecture: "single" }, { architecture: "n+1", nodes: 3 }];
    const solve = (environment: string) =>
      compare(designs, { environment, prices: "own-hardware" }, { method: "exact" });
    const alone = solve("none");
    const inCloud = solve("cloud");
    const getAdded = (down: (comparison: typeof alone) => number | null) => down(inCloud)! - down(alone)!;
    const toOne = getAdded(({ results }) => results[0]!.downtimePerYear.mean);
    const toBoth = getAdded(({ purchases }) => purchases[0]!.allUp.downtimePerYear.mean);
    expect([inCloud.purchases[0]!.copies, toBoth / toOne]).toEqual([2, expect.closeTo(1, 2)]);
  });

  it("add the other scopes to a sweep, and three columns to its CSV", () => {
    const points = [
      withAssessment({ ...atRisk, forecast: { ...createForecast(1), atRisk: atRisk.forecast!.atRisk } }),
      simulatedResult,
    ];
    const sweep = {
      vary: [{ name: "environment", values: ["0", "1"] }],
      points: points.map((result, i) => ({ at: { environment: String(i) }, result, why: null })),
    };
    // The made-up forecast adds 15% and 90% of an hour. Without an environment, the scopes are equal.
    expect(formatSweepText(sweep, STYLE)).toMatch(
      /Infrastructure +Production.*\n.* 53m +1h +1h 50m +✓ met, at risk\n.* 53m +53m +53m +–/,
    );
    const [head, ...lines] = formatSweepCsv(sweep)
      .trim()
      .split("\n")
      .map((line) => line.split(","));
    const first = head!.indexOf("forecast.downtimePerYear");
    expect(first).toBeGreaterThan(head!.indexOf("longestInTenYears.high"));
    expect(lines.map((cells) => cells.slice(first, first + 3).join())).toEqual(["3600,360,36000", ",,"]);
  });
});

it("the forecast of a stack opens its text output and its report", async () => {
  const result = stack("stack: {services: {api: {availability: 99.99%}}}\nobjectives: {availability: 99.985%}");
  for (const format of [formatServiceStackDetails, formatServiceStackDetails])
    expect(format(result, STYLE)).toMatch(
      /^The application is down 53m a year \(99\.99%\).*which misses 99\.985%.*Cluster +53m +99\.99% +✓.*Production [^\n]*✗/ms,
    );
  // 53m, plus the network (2h every 5y), the facility (3h 53m every 10y) and the rack (3h 33m every 10y), are 121m.
  expect(await readFirstPage(buildServiceStackReport(result))).toMatch(
    /down 53m a year \(99\.99%\).*Downtime per year 53m service failures.*With network, site and rack 2h 99\.98% ✗/,
  );
});

it("choosing an environment on the web page changes the scenario and its forecast, but not the playback", () => {
  const scenario = "architecture: active-passive\n";
  const before = simulateExperimentPlayback({ scenario })!;
  const choose = (text: string, value: string) =>
    applyDesignControlToScenario(text, undefined, before.drill, "environment", value).scenario;
  const inCloud = choose(scenario, "cloud");
  expect(computeDisplayedMetrics(inCloud, QUICK_ESTIMATE_RUN_OPTIONS)).toMatchObject({
    legend: expect.stringContaining("typical cloud"),
    assessment: { scope: "production" },
  });
  const after = simulateExperimentPlayback({ scenario: inCloud })!;
  const control = after.controls.find(({ name }) => name === "environment")!;
  expect([control.value, after.drill]).toEqual(["cloud", before.drill]);
  expect(choose(inCloud, control.options![0]!)).not.toContain("environment");
});

it.each([
  ["a cluster", "architecture: active-passive\n"],
  ["a stack without a cluster", "stack: {services: {api: {availability: 99.999%}}}\n"],
])("choosing a scope on the web page changes the verdict on %s, but not the playback", (_, design) => {
  const scenario = `${design}objectives: {availability: 99.99%}\nscope: cluster\n`;
  const before = simulateExperimentPlayback({ scenario })!;
  const wider = applyDesignControlToScenario(scenario, undefined, before.drill, "scope", "infrastructure").scenario;
  const after = simulateExperimentPlayback({ scenario: wider })!;
  expect([before.scope, after.scope, after.drill]).toEqual(["cluster", "infrastructure", before.drill]);
  const [own, all] = [scenario, wider].map((text) => computeDisplayedMetrics(text));
  expect([own, all].map(({ printed }) => printed.answer.verdict.text)).toEqual(["PASS", "FAIL"]);
  expect(own.printed.answer.conclusion[0]).toMatch(/, counting only \w+ failures\.$/);
  // The closed form of one run, the first estimate of the other, and its final result agree.
  const rough = computeDisplayedMetrics(wider, QUICK_ESTIMATE_RUN_OPTIONS);
  expect([rough.printed, rough.verdictLabel]).toEqual([undefined, undefined]);
  for (const { assessment } of [own!, rough])
    expect(Math.abs(assessment.downtimePerYear.infrastructure / all!.downtimePerYear.mean! - 1)).toBeLessThan(0.25);
});

it("a stack's environment is neither a service nor a single point of failure", () => {
  const result = stack("stack: {services: {api: {availability: 99.99%}}}\nenvironment: cloud");
  expect(result.singlePoints).toContainEqual({ service: "environment", faults: [] });
  const text = formatServiceStackDetails(result, STYLE);
  expect(text).toMatch(/Single points of failure +api\n/);
  expect(unwrap(text)).toContain("Of its services, api causes the most downtime");
  for (const output of [text, formatServiceStackDetails(result, STYLE)])
    expect(output).not.toMatch(/^ {2}(- )?environment( {2}|$)/m);
});
