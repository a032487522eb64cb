import { describe, expect, it } from "vitest";
import { HOUR } from "../../src/input/units/timeConstants.js";
import { getChartAndReportBuilders } from "../../src/report/chartAndReportBuilders.js";
import { renderChartSvg } from "../../src/report/charts/style/svg.js";
import { computeDisplayedMetrics } from "../../src/web/engine/availabilityMetrics.js";
import { writePlayedChart, writeReport } from "../../src/web/engine/charts/drawResult.js";
import { simulateExperimentPlayback } from "../../src/web/engine/experimentPlayback.js";
import { EXAMPLES } from "../../src/web/examples.js";
import { runHasim } from "../cli/runCli.js";

const PAIR = "architecture: active-passive\ndetection: {heartbeat: {every: 1s, misses: 3}}\nfailover: 5s\n";
const STACK = `stack:
  services:
    web: {availability: 99.99%, dependsOn: [db, {name: cache, hard: false}]}
    cache: {availability: 99.9%}
    db: {architecture: active-passive}
`;
const shutDown = (target: string, at: number, lasts: string) => ({
  at: `${at}s`,
  kind: "shutdown",
  target,
  for: lasts,
});
const PARTITION = { at: "2s", kind: "partition", target: "primary" };
const play = (scenario: string, ...faults) => simulateExperimentPlayback({ scenario, faults });
const listTexts = (svg: string) => [...svg.matchAll(/<text[^>]*>([^<]+)<\/text>/g)].map(([, text]) => text);

describe("the outcome of a playback", () => {
  it("waits for all services if n+1 has too few spares", () => {
    const { outcome } = play("architecture: n+1", shutDown("node-1", 1, "10h"), shutDown("node-2", 2, "10h"));
    expect(outcome.kind).toBe("failover");
    expect(outcome.backAfter / HOUR).toBeCloseTo(10, 1);
    expect(outcome.text).toMatch(/^[^.]*\b10h/);
  });

  it("counts the outage that cleans up after a split brain", () => {
    const { outcome, result } = play(PAIR, { ...PARTITION, for: "1min" });
    expect(outcome.kind).toBe("split brain");
    expect(outcome.backAfter).toBeGreaterThan(60);
    expect(outcome.downSeconds).toBeCloseTo((1 - result.availability.mean) * result.experiment.lasts, 3);
  });

  it("is not back if the nodes of a pair go on fencing each other", () => {
    const { outcome, result } = play(`${PAIR}fencing: {}`, PARTITION);
    expect(result.faults[0].recoveredAfter).toBeLessThan(60);
    expect(outcome.backAfter).toBeNull();
  });

  it("is back with the failover if that restores everything", () => {
    const { outcome, result } = play(PAIR, shutDown("node-1", 2, "10h"));
    expect(outcome.backAfter).toBeCloseTo(result.timeline.find(({ what }) => what === "restored").at - 2, 6);
  });

  it("has no downtime if the standby fails", () => {
    expect(play(PAIR, shutDown("node-2", 2, "1h")).outcome).toMatchObject({ backAfter: 0, downSeconds: 0 });
  });

  it("is not back after a collapse", { tags: "deep" }, () => {
    const { setting } = EXAMPLES.find(({ name }) => name === "Retry storm");
    expect(simulateExperimentPlayback(setting).outcome).toMatchObject({ kind: "collapse", backAfter: null });
  });
});

describe("the downloads of Simulate", { tags: "deep" }, () => {
  const partitioned = play(PAIR, { ...PARTITION, for: "1min" });
  const outage = { targets: ["service:cache"], seconds: 4 * HOUR };

  it("have the chart that drill draws of the same trial", async () => {
    const { stdout } = await runHasim(["drill", "drill.yaml", "--json"], { "drill.yaml": partitioned.drill });
    const timeline = getChartAndReportBuilders("drill").charts(JSON.parse(stdout)).get("timeline");
    expect(await writePlayedChart(partitioned)).toBe(await renderChartSvg(timeline));
  });

  it("have the played fault in the report, and the rows of the screen in the table", async () => {
    const { answer } = computeDisplayedMetrics(PAIR).printed;
    const plain = await writeReport(answer.source, answer);
    const report = await writeReport(answer.source, answer, partitioned);
    expect(report).toContain(partitioned.outcome.text);
    expect(listTexts(report)).toEqual(expect.arrayContaining([...listTexts(plain), "node-2", "split brain"]));
    expect(report).toContain("kind: partition");
    expect(answer.csv.trimEnd().split("\n")).toHaveLength(answer.tables.match(/<tr\b/g).length);
  });

  it("show what an outage does to each service of a stack", async () => {
    const played = simulateExperimentPlayback({ scenario: STACK, outage });
    const texts = listTexts(await writePlayedChart(played));
    expect(texts).toEqual(expect.arrayContaining(["web", "cache", "db", "down for 4h", "degraded for 4h", "stays up"]));
    const { answer } = computeDisplayedMetrics(STACK).printed;
    const report = await writeReport(answer.source, answer, played);
    for (const { text } of played.application.outage.steps) expect(report).toContain(text);
  });

  it("show the cluster of a stack once a fault is injected into it, and no fault before any", async () => {
    const played = simulateExperimentPlayback({ scenario: STACK, outage, faults: [PARTITION] });
    expect(listTexts(await writePlayedChart(played))).toContain("node-2");
    expect(await writePlayedChart(simulateExperimentPlayback({ scenario: STACK }))).toBeNull();
  });
});
