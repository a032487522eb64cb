// @module-tag deep

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadScenarioAndClusterDesign } from "../../src/cli/scenarioLoading.js";
import { stack } from "../../src/index.js";
import { summarizePresetValue } from "../../src/input/presets/summarizePresetValue.js";
import { formatRoughDuration } from "../../src/input/units/duration.js";
import { formatPlanAnswer } from "../../src/report/answer/planAnswer.js";
import { formatRunAnswer } from "../../src/report/answer/runAnswer.js";
import { formatStackAnswer } from "../../src/report/answer/stackAnswer.js";
import { nameArchitecture } from "../../src/report/comparison/shownDesigns.js";
import type { TerminalStyle } from "../../src/report/format/renderDocument.js";
import { formatPlanDetails } from "../../src/report/plan/planDetailsText.js";
import { formatRunResultDetails } from "../../src/report/run/detailsText.js";
import { formatServiceStackDetails } from "../../src/report/serviceStackOutput.js";
import type { RunResult } from "../../src/results/runResult.js";
import { evaluateDesign } from "../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../src/study/method/solverRunOptions.js";
import { sampleCases } from "../sampling.js";
import { evaluateScenarioText } from "../scenario/evaluateScenario.js";
import {
  estimateAround,
  exactResult,
  missedObjectivesResult,
  noOutageResult,
  simulatedResult,
} from "./sampleResults.js";
import { readStoredPlan } from "./storedPlans.js";

const PLAIN = { color: false, width: 100 };
/** Options that are quick but still produce every kind of metric. */
const QUICK = { ...DEFAULT_RUN_OPTIONS, method: "crude" as const, replications: 2, maxEvents: 3_000, mttfEvents: 1000 };

const listScenarios = (name: string) =>
  readdirSync(join("scenarios", name))
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => join("scenarios", name, file));

const WIDTHS = [60, 80, 160];

/** Checks that at each width no line is too wide and nothing is cut. */
function expectFits<T>(format: (result: T, style: TerminalStyle) => string, result: T): void {
  for (const width of WIDTHS) {
    const text = format(result, { color: false, width });
    expect(text.split("\n").filter(({ length }) => length > width)).toEqual([]);
    expect(text).not.toContain("…");
  }
}

function expectRunFits(result: RunResult): void {
  expectFits(formatRunAnswer, result);
  expectFits(formatRunResultDetails, result);
  expect(formatRunAnswer(result, PLAIN)).toMatch(/--details\n$/);
}

describe("the default and detailed output", () => {
  const checkScenario = (file: string) => {
    const { scenario: parsed, design } = loadScenarioAndClusterDesign(file, {});
    const result = evaluateDesign(parsed, design, QUICK);
    expectRunFits(result);
    const text = formatRunResultDetails(result, PLAIN).toLowerCase();
    for (const label of ["availability", "downtime", "outages", "annual cost", nameArchitecture(result)]) {
      expect(text).toContain(label);
    }
  };
  it.each(sampleCases(8, listScenarios(".")))("fits for %s", checkScenario);

  it("reports requests lost while the service counts as up: half of them, until clients find the other region", () => {
    const region = (name: string) =>
      `{name: ${name}, kind: region, nodes: 1, mtbf: {exponential: 1000h}, mttr: {exponential: 1h}, detection: {exponential: 1min}, redirect: {exponential: 5min}, restart: immediate}`;
    const text = formatRunResultDetails(
      evaluateScenarioText(
        `architecture: multi-site
service: {need: 1}
node: {failures: {hardware: {mtbf: {exponential: 100000000y}, mttr: {exponential: 1h}}}}
failover: immediate
coverage: 100%
sites: [${region("eu")}, ${region("us")}]`,
        { method: "exact" },
      ),
      PLAIN,
    );
    // The loss ends when clients are redirected or the region is back. Both regions are down for 0.001² of the time.
    const hours = 1 - 1 / ((1 + 1 / 60) * (1 + 5 / 60));
    const minutes = 60 * 8766 * ((2 / 1001) * 0.5 * hours + 1e-6);
    expect(text).toContain(`Failed requests  equal to ${formatRoughDuration(60 * minutes)} of traffic per year`);
  });

  it("fits for a plan", () => {
    const planned = readStoredPlan("upgrade");
    expectFits(formatPlanAnswer, planned);
    expectFits(formatPlanDetails, planned);
  });

  const crowded: RunResult = {
    ...missedObjectivesResult,
    objectives: Array.from({ length: 9 }, (_, i) => ({
      ...missedObjectivesResult.objectives[0]!,
      name: `objective ${i}`,
    })),
    warnings: Array.from({ length: 12 }, (_, i) => ({
      code: `code-${i}`,
      text: "a warning of many words ".repeat(20),
    })),
    defaultsThatMatter: Array.from({ length: 6 }, () => {
      return { what: "manualRecovery", value: "1h 30m", worst: "4h", factor: 2.2 };
    }),
    inputUncertainty: { low: 1e-7, high: 1e-3 },
  };

  it.each(
    Object.entries({
      simulated: simulatedResult,
      exact: exactResult,
      missed: missedObjectivesResult,
      nothingSeen: noOutageResult,
      burdened: crowded,
    }),
  )("fits for the sample result %s", (_, result) => {
    expectRunFits(result);
  });

  it.each(sampleCases(2, ["eight-dependencies", "shop-in-three-zones"]))("fits for the stack %s", (name) => {
    const result = stack(readFileSync(`scenarios/stack/${name}.yaml`, "utf8"), {}, { maxEvents: 3_000 });
    expectFits(formatStackAnswer, result);
    expectFits(formatServiceStackDetails, result);
  });

  it("shows every kind of warning in the answer, and every target before them in the details", () => {
    expect(formatRunAnswer(crowded, PLAIN).match(/\[code-\d+\]/g)).toHaveLength(12);
    const text = formatRunResultDetails(crowded, PLAIN);
    expect(text.match(/✓ Objective \d/g)).toHaveLength(9);
    expect(text).toMatch(/Objective 8.*\[code-0\].*\[code-11\]/s);
  });

  it("states a conclusion without targets, and if no outage was observed", () => {
    expect(formatRunResultDetails(simulatedResult, PLAIN)).toMatch(
      /each of 5 services down\sfor 53m a year\..*No targets set/s,
    );
    expect(formatRunResultDetails(noOutageResult, PLAIN)).toMatch(/no outage was observed, so\sexpect\s<44s/);
  });

  it("lists shares that add up, and never shows 100% if there are others", () => {
    const format = (seconds: Record<string, number>) => {
      const downtimeByPhase = Object.fromEntries(Object.entries(seconds).map(([key, s]) => [key, estimateAround(s)]));
      return formatRunResultDetails({ ...simulatedResult, downtimeByPhase }, PLAIN);
    };
    expect(format({ detection: 1, failover: 999_999, restart: 2 })).toMatch(/By phase +failover >99%\n/);
    expect(format({ detection: 5, failover: 50, restart: 30, capacityLost: 11, storage: 4 })).toMatch(
      /By phase +failover 50%, restart 30%, node recovery 11%, others 9%\n/,
    );
  });

  it("names the influential defaults in words, with their effect rounded to two digits", () => {
    const defaultsThatMatter = [
      { what: "coverage", value: "97.5%", worst: "90%", factor: 3.437 },
      { what: "failures.os.life", value: "1 year", worst: "6 months", factor: 1.43 },
    ];
    expect(formatRunResultDetails({ ...simulatedResult, defaultsThatMatter }, PLAIN)).toMatch(
      /failover success rate +97\.5%; if 90%, downtime is 3\.4 times as high\n +OS MTBF +1 year; if 6 months, downtime rises 43%/,
    );
  });

  it("gives the interval of an outage as a frequency", () => {
    const defaultsThatMatter = [{ what: "disruption.release.every", value: "9 months", worst: "2 months", factor: 2 }];
    expect(formatRunResultDetails({ ...simulatedResult, defaultsThatMatter }, PLAIN)).toMatch(
      /release outages +every 9 months; if every 2 months, downtime doubles/,
    );
  });

  it("puts the limit of an RTO next to its name, and the required share in the target", () => {
    const objectives = [
      { name: "rto", asked: "", got: "met in 96% of node failures", limit: "1m", share: "90%", verdict: "met" },
      { name: "rpo", asked: "", got: "at most 1s of data lost", limit: "5s", verdict: "met" },
    ] as const;
    expect(formatRunResultDetails({ ...simulatedResult, objectives }, PLAIN)).toMatch(
      /✓ RTO 1m +met in 96% of node failures +target 90%\n +✓ RPO 5s +at most 1s of data lost\n/,
    );
  });

  it.each([
    [{ lognormal: { mean: "10s", sigma: 0.5 } }, "10s"],
    [{ uniform: ["0s", "2s"] }, "0s to 2s"],
    ["1y", "1 year"],
    ["274d", "9 months"],
    ["1.25y", "15 months"],
    ["2.5y", "2.5 years"],
    ["7d", "7d"],
    ["97.5%", undefined],
    [3, undefined],
  ])("summarizes the default %j as %s", (value, text) => {
    expect(summarizePresetValue({ id: "example", value, grade: "assumed", source: "" })).toBe(text);
  });
});
