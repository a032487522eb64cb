// @module-tag deep

import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { loadScenarioAndClusterDesign, readScenarioWithFlags } from "../../src/cli/scenarioLoading.js";
import { formatDuration } from "../../src/input/units/duration.js";
import { formatDrillAnswer } from "../../src/report/answer/drillAnswer.js";
import { formatJunitXml } from "../../src/report/drill/auditHistoryAndJunitRecords.js";
import { describeDrillConclusion } from "../../src/report/drill/drillConclusion.js";
import { drawPhaseBar } from "../../src/report/drill/phaseBar.js";
import { formatPlatformDrillDetails } from "../../src/report/drill/platformDrillText.js";
import type { PlatformDrillResult } from "../../src/results/drillResult.js";
import { parseDrillThreshold } from "../../src/scenario/drill/passThresholds.js";
import { simulateChaosExperiment } from "../../src/study/drill/simulateExperiment.js";
import { simulatePlatformDrill } from "../../src/study/drill/simulatePlatformDrill.js";
import { sampleCases } from "../sampling.js";

const estimate = (mean: number) => ({ mean, low: mean * 0.98, high: mean * 1.02, level: 0.95 });
const quantiles = {
  mean: estimate(1.3),
  p5: estimate(1),
  p50: estimate(1.25),
  p95: estimate(2.25),
  p99: estimate(2.6),
  max: 3.1,
  count: 100,
};

const result: PlatformDrillResult = {
  formatVersion: "1.0",
  scenario: 'A "leader" & <its> loss\u0001',
  platform: "etcd",
  fault: "kill",
  lasts: null,
  absences: [],
  settings: { members: 3 },
  settingChanges: [],
  trials: { count: 100, ttd: quantiles, ttr: quantiles, ttrClients: quantiles },
  seed: "1",
  timeToDetect: quantiles,
  timeToRecover: quantiles,
  timeToClients: quantiles,
  notDetected: 0,
  notRecovered: 2,
  serviceDown: quantiles,
  unharmed: 0,
  clientsNotBack: 3,
  rto: null,
  thresholds: [
    { expression: "ttr p95 < 5s", metric: "ttr", value: 2.25, passed: true },
    { expression: "ttr p99 < 2s", metric: "ttr", value: Number.POSITIVE_INFINITY, passed: false },
  ],
  passed: false,
  typical: 7,
  faults: [{ at: 0, kind: "kill", target: "the leader", detectedAfter: 1.25, recoveredAfter: null }],
  timeline: [
    { at: 0, what: "fault", subject: "the leader", detail: "kill" },
    { at: 1.25, what: "detected", subject: "etcd", detail: "detects the failure" },
  ],
  histogram: [
    { from: 1, to: 1.2, count: 90 },
    { from: 1.2, to: 1.4, count: 0 },
    { from: 1.4, to: 1.6, count: 1 },
  ],
  assumptions: [{ what: "members", value: "3", grade: "assumed", source: "x" }],
  notes: ["one note"],
};

describe("the text output of a platform drill", () => {
  const lines = formatPlatformDrillDetails(result, { color: false, width: 100 }).split("\n");

  it("shows the verdict first, then a trial, the distribution, the histogram and the assumptions", () => {
    expect(lines[0]).toMatch(/ FAIL: 1 of 2 thresholds missed$/);
    expect(lines.filter((line) => /^[A-Z]/.test(line)).slice(1)).toEqual([
      "Clients do not recover on their own in 3 of 100 trials. In half of all trials, they recover within",
      "The service is never restored in 2 of 100 trials.",
      "Median trial (number 7 of 100)",
      "Times with 95% confidence intervals",
      "Time until the service is restored",
      "Defaults used",
      "Notes",
      "Sources of the defaults: hasim models, --json or --report",
    ]);
    expect(lines).toContain("  ✓ ttr p95 < 5s  time to recover   2.25s");
    expect(lines).toContain("  ✗ ttr p99 < 2s  time to recover   never");
    expect(lines).toContain("  00:01.250  detected  etcd detects the failure");
    expect(lines).toContain("  The service is not restored in this trial.");
    expect(lines.at(-4)).toContain("To reproduce, add --seed 1 --trials 100");
  });

  it("scales the histogram to its fullest bin and gives every nonempty bin a bar", () => {
    expect(lines).toContain(`  1s to 1.2s        90  ${"█".repeat(18)}`);
    expect(lines).toContain("  1.2s to 1.4s       0");
    expect(lines).toContain("  1.4s to 1.6s       1  █");
  });

  it("uses color only on request, and never marks a verdict by color alone", () => {
    expect(lines.join("")).not.toContain("\u001b");
    const red = formatPlatformDrillDetails(result, { color: true, width: 100 })
      .split("\n")
      .filter((line) => line.includes("\u001b[31m"));
    expect(red).toEqual([expect.stringContaining("FAIL"), expect.stringContaining("✗")]);
  });
});

describe("the conclusion of a platform drill", () => {
  const recovered = { ...result, notRecovered: 0, clientsNotBack: 0 };

  it.each<[Partial<PlatformDrillResult>, string]>([
    [{}, "Clients recover in 1.3s on average, and within 2.6s in 99% of trials."],
    [{ unharmed: 100 }, "The service stays up in every trial."],
    [{ unharmed: 40 }, "The service stays up in 40 of 100 trials"],
    [{ twoWriters: true }, "Split brain is possible, because nothing fences the old leader."],
    [{ notRecovered: 100, notDetected: 100 }, "The failure is never detected, and the service stays down"],
    [{ clientsNotBack: 100 }, "Clients never recover on their own"],
  ])("with %j says: %s", (change, text) =>
    expect(describeDrillConclusion({ ...recovered, ...change })).toContain(text),
  );
});

describe("the phase bar", () => {
  const draw = (ends: number[], width: number) =>
    drawPhaseBar(
      ends.map((end, i) => ({ name: ["detection", "failover", "reconnect"][i]!, end })),
      width,
    );

  it.each([[[25, 28, 33]], [[0.001, 0.002, 3599]], [[3000, 3001, 3002]], [[0.5, 3000, 3001]], [[1, 2, 3]]])(
    "fits every width, with each name and each time above its mark, for phases that end at %j",
    (ends) => {
      for (let width = 60; width <= 160; width++) {
        const lines = draw(ends, width);
        const [times = "", bar = ""] = lines;
        expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(width);
        for (const name of ["detection", "failover", "reconnect"]) expect(lines.join(" ").split(" ")).toContain(name);
        const above = [...bar.matchAll(/[┼┤]/g)].map(
          ({ index }) =>
            times
              .slice(0, index + 1)
              .split("  ")
              .at(-1)!,
        );
        expect(above.map((text) => text.replace(/^0s /, "").trim())).toEqual(ends.map(formatDuration));
      }
    },
  );

  it("leaves out a phase that takes no visible time, and is empty if all do", () => {
    expect(draw([0, 5, 5.0001], 60).join("\n")).not.toMatch(/detection|reconnect/);
    expect(draw([0, 0, 0], 60)).toEqual([]);
  });
});

describe("the default output of a shipped drill", () => {
  it.each(sampleCases(4, readdirSync("scenarios/drills")))("fits the terminal without cutting anything: %s", (name) => {
    const file = `scenarios/drills/${name}`;
    const { scenario } = readScenarioWithFlags(file, file);
    const { experiment, drill } = scenario;
    const outcome = experiment
      ? simulateChaosExperiment(scenario, loadScenarioAndClusterDesign(file, {}).design, {
          ...experiment,
          trials: Math.min(20, experiment.trials),
        })
      : simulatePlatformDrill(scenario, { ...drill!, trials: 50 });
    for (const width of [60, 80, 160]) {
      const style = { color: false, width };
      const text = "lanes" in outcome ? formatDrillAnswer(outcome, style) : formatDrillAnswer(outcome, style);
      const lines = text.trimEnd().split("\n");
      expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(width);
      expect(text).not.toContain("…");
      expect(lines.at(-1)).toContain("--details");
      if (width >= 80) expect(lines.length).toBeLessThanOrEqual(42);
    }
  });
});

describe("the expression of a threshold", () => {
  it.each(["ttr < 10min", "ttr < 1.5min", "ttr < 100s", "ttd <= 250ms", "ttr < 2.5h", "splitBrain == 0s"])(
    "keeps its released spelling, which names a JUnit test case: %s",
    (expression) => expect(parseDrillThreshold(expression)).toMatchObject({ value: { expression } }),
  );
});

describe("JUnit XML", () => {
  it("has one test case per threshold, with all text escaped", () => {
    expect(formatJunitXml(result)).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="2" failures="1" errors="0" skipped="0">
  <testsuite name="A &quot;leader&quot; &amp; &lt;its&gt; loss␁" tests="2" failures="1" errors="0" skipped="0">
    <testcase classname="etcd.kill" name="ttr p95 &lt; 5s"/>
    <testcase classname="etcd.kill" name="ttr p99 &lt; 2s">
      <failure message="Threshold ttr p99 &lt; 2s was missed. Result (time to recover): never." type="threshold"/>
    </testcase>
  </testsuite>
</testsuites>
`);
  });
});
