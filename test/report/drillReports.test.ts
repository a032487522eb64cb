// @module-tag deep
import { describe, expect, it } from "vitest";
import { formatDuration } from "../../src/input/units/duration.js";
import { createRecoveryTimeHistogram } from "../../src/report/charts/drill/recoveryTimeHistogram.js";
import { createDrillTimelineChart } from "../../src/report/charts/drill/timelineChart.js";
import { renderChartSvg } from "../../src/report/charts/style/svg.js";
import {
  createDrillAuditRecord,
  createDrillHistoryEntry,
  parseDrillHistory,
} from "../../src/report/drill/auditHistoryAndJunitRecords.js";
import { formatExperimentDetails } from "../../src/report/drill/chaosExperimentText.js";
import { describeDrillConclusion } from "../../src/report/drill/drillConclusion.js";
import { formatDrillTrend } from "../../src/report/drill/trendText.js";
import type { ChaosExperimentResult } from "../../src/results/drillResult.js";
import { drillResultSchema } from "../../src/results/drillResult.js";
import { buildResultJsonSchema, toPublicJson } from "../../src/results/json.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { simulateChaosExperiment } from "../../src/study/drill/simulateExperiment.js";
import { simulatePlatformDrill } from "../../src/study/drill/simulatePlatformDrill.js";
import { compileJsonSchema } from "../results/compileJsonSchema.js";
import { parseValidScenario } from "../scenario/fixtures.js";

const TEXT = `title: Two <servers> & a fault
architecture: active-passive
coverage: 100%
failover: 5s
detection: 3s
service: {demand: 30/s, capacityPerNode: 50/s}
experiment:
  faults: [{at: 1min, kind: shutdown, target: primary, for: 2min}]
  thresholds: [ttr < 7s, p99 latency < 1s]
  lasts: 10min
`;

function runExperiment(text: string) {
  const parsed = parseValidScenario(text);
  const resolved = buildDesignFromScenario(parsed);
  if (!("design" in resolved)) throw new Error("no design");
  return simulateChaosExperiment(resolved.scenario, resolved.design, parsed.experiment!);
}

const once = runExperiment(TEXT);
const repeated = runExperiment(TEXT.replace("lasts", "trials: 20\n  lasts"));
const withoutLoad = runExperiment(
  TEXT.replace("service: {demand: 30/s, capacityPerNode: 50/s}\n", "").replace(", p99 latency < 1s", ""),
);
function runDrill(text: string) {
  const parsed = parseValidScenario(text);
  return simulatePlatformDrill(parsed, parsed.drill!);
}

const platform = runDrill("drill: {platform: etcd, fault: kill, trials: 50, thresholds: [ttr p99 < 1ms]}");
const undetected = runDrill("drill: {platform: haproxy, fault: freeze, trials: 20}");
const provenance = {
  version: "1.2.3",
  scenarioHash: "ab".repeat(32),
  overrides: { seed: "1" },
  scenarioText: TEXT,
  playedAt: "2026-01-02T03:04:05.678Z",
};

describe("the JSON of a drill", () => {
  const validate = compileJsonSchema(buildResultJsonSchema("drill", drillResultSchema));

  it.each(Object.entries({ once, often: repeated, silent: withoutLoad, platform, never: undetected }))(
    "%s matches the published schema and keeps every key",
    (_, result) => {
      const parsed = toPublicJson(drillResultSchema, result);
      expect(validate(parsed), JSON.stringify(validate.errors)).toBe(true);
      const plain = JSON.parse(JSON.stringify(result));
      for (const { preset: _preset, low: _low, high: _high, ...kept } of plain.assumptions) {
        expect(parsed.assumptions).toContainEqual(kept);
      }
      expect(Object.keys(parsed).sort()).toEqual(Object.keys(plain).sort());
    },
  );
});

describe("the text output of an experiment", () => {
  const lines = formatExperimentDetails(once, { color: false, width: 100 }).split("\n");

  it("shows the failed thresholds, the events and the effect on requests", () => {
    expect(lines.find((line) => line.includes("ttr < 7s"))).toMatch(/✗ ttr < 7s +time to recover +8s/);
    expect(lines.find((line) => line.includes("latency p99 <"))).toMatch(
      /✓ .* request latency \(worst run\) +2[3-7]\dms/,
    );
    expect(lines).toContain("  1m  host failure  node-1              3s               8s");
    expect(lines.find((line) => line.includes("until recovery"))).toMatch(/1m to 1m 8s +100%/);
    expect(lines.join("\n")).not.toContain("Times over all trials");
  });

  it("opens with the verdict and the effect on users", () => {
    expect(lines[0]).toMatch(/^Two <servers> & a fault +FAIL: 1 of 2 thresholds missed$/);
    expect(lines[2]).toBe("The service was down for 8s, and 1.3% of requests failed during the 10m experiment.");
    expect(describeDrillConclusion(repeated)).toMatch(/^On average, 1\.3% of requests failed/);
    expect(describeDrillConclusion(runExperiment(TEXT.replace("kind: shutdown", "kind: partition")))).toMatch(
      /two nodes accepted writes at the same time for 1m 55s \(split brain\)/i,
    );
  });

  it("shows distributions if there are several trials", () => {
    const text = formatExperimentDetails(repeated, { color: false, width: 100 });
    expect(text).toContain("20 simulated trials");
    expect(text).toContain("Times over all trials");
    expect(text).toContain("--trials 20");
  });
});

describe("drill evidence", () => {
  it("contains the scenario, its hash, the version, the seed, the thresholds and the full result", () => {
    expect(createDrillAuditRecord(once, provenance)).toMatchObject({
      hasim: "1.2.3",
      scenario: { sha256: "ab".repeat(32), text: TEXT, overrides: { seed: "1" } },
      seed: "1",
      trials: 1,
      passed: false,
      thresholds: [{ expression: "ttr < 7s", passed: false }, { passed: true }],
      result: { faults: [{ detectedAfter: 3 }] },
    });
  });
});

describe("a drill history", () => {
  const line = createDrillHistoryEntry(once, provenance);

  it("parses back as written, and reports the first invalid line", () => {
    expect(line).toMatchObject({ ttd: 3, ttr: 8, passed: false });
    const text = `${JSON.stringify(line)}\n\n${JSON.stringify(line)}\n`;
    expect(parseDrillHistory(text)).toEqual({ entries: [line, line] });
    expect(parseDrillHistory(`${text}{"playedAt": 3}\n`)).toEqual({ entries: [line, line], invalid: { line: 4 } });
    expect(parseDrillHistory("nonsense")).toEqual({ entries: [], invalid: { line: 1 } });
  });

  it("shows how the latest drill differs from the previous one", () => {
    const style = { color: false, width: 100 };
    const better = { ...line, ttr: 5, passed: true, verdict: "met", sha256: "cd".repeat(32) };
    expect(formatDrillTrend([line], style)).toContain("1 recorded drill");
    expect(formatDrillTrend([line, line], style)).toContain("the same as in the previous drill");
    expect(formatDrillTrend([line, better], { ...style, width: 160 })).toContain(
      "Since the previous drill, the thresholds are met again, the maximum time to recover fell by 3s, and the scenario file changed.",
    );
    expect(formatDrillTrend(new Array(30).fill(line), style)).toContain("the last 12 of 30 recorded drills");
  });
});

describe("a drill on a platform", () => {
  it("produces the same kind of evidence as an experiment", () => {
    expect(createDrillAuditRecord(platform, { ...provenance, scenarioText: "{}" })).toMatchObject({
      trials: 50,
      passed: false,
      thresholds: [{ expression: "ttr p99 < 1ms", passed: false }],
      result: { platform: "etcd", faults: [{ at: 0, kind: "kill" }], trials: { count: 50 } },
    });
  });

  it("is recorded in a history, and shown without request metrics", () => {
    const line = createDrillHistoryEntry(platform, provenance);
    expect(line).toMatchObject({ ttr: platform.timeToRecover.max, errorRate: null, latencyP99: null });
    expect(createDrillHistoryEntry(undetected, provenance)).toMatchObject({ ttd: null, ttr: null });
    expect(parseDrillHistory(JSON.stringify(line))).toEqual({ entries: [line] });
    const other = { ...line, overrides: { seed: "2" } };
    const text = formatDrillTrend([line, other], { color: false, width: 100 });
    expect(text).toMatch(/^ +Date \(UTC\) +Max time to detect +Max time to recover +Scenario hash$/m);
    expect(text).toContain("Since the previous drill, the flags changed.");
  });
});

describe("the timeline chart of a drill", () => {
  const texts = async (result: ChaosExperimentResult) =>
    [...(await renderChartSvg(createDrillTimelineChart(result))).matchAll(/<text[^>]*>([^<]+)<\/text>/g)].map(
      (match) => match[1],
    );

  it("has a lane for the fault and for each node, and panels for requests", async () => {
    const labels = await texts(once);
    expect(labels).toEqual(
      expect.arrayContaining(["host failure: node-1", "node-1", "node-2", "failed", "taking over"]),
    );
    expect(labels).toEqual(
      expect.arrayContaining([
        "Requests per second",
        "offered load",
        "Latency (seconds)",
        "Time since the drill began (minutes)",
      ]),
    );
    expect(await texts(withoutLoad)).not.toContain("Latency (seconds)");
  });

  it("labels split brain in its largest font", async () => {
    const split = runExperiment(TEXT.replace("kind: shutdown", "kind: partition"));
    expect(split.splitBrainSeconds).toBe(115);
    const svg = await renderChartSvg(createDrillTimelineChart(split));
    const sizes = [...svg.matchAll(/<text[^>]*font-size="(\d+)px"[^>]*>([^<]+)/g)];
    const largest = Math.max(...sizes.map(([, size]) => Number(size)));
    expect(sizes.find(([, , text]) => text === "SPLIT BRAIN for 1m 55s")?.[1]).toBe(String(largest));
    expect(await texts(once)).not.toContain("active (split brain)");
  });
});

describe("figures that count different things", () => {
  it("say that requests go to several services, of which one is down", () => {
    const result = runExperiment(
      "{architecture: n+1, nodes: 6, experiment: {faults: [{at: 1min, kind: shutdown, target: node-1}]}}",
    );
    expect(result.experiment.services).toBe(5);
    expect(result.errorRate.mean! * 5).toBeCloseTo(1 - result.availability.mean!, 6);
    expect(describeDrillConclusion(result)).toMatch(/at least one of 5 services was down/i);
    expect(once.experiment.services).toBeUndefined();
  });

  it("give the recovery of the clients beside that of the service in the chart", () => {
    const result = runDrill("drill: {platform: patroni, fault: partition, trials: 100}");
    const [service, clients] = [result.timeToRecover, result.timeToClients].map(({ p95 }) => formatDuration(p95.mean!));
    expect(createRecoveryTimeHistogram(result).title.text.join(" ")).toBe(
      `Service is restored within ${service} in 95% of trials; clients need ${clients}`,
    );
  });
});
