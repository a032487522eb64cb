// @module-tag deep

import { describe, expect, it } from "vitest";
import { compare, simulate } from "../../src/index.js";
import { createCostComparisonChart } from "../../src/report/charts/designComparisonCharts.js";
import { buildComparisonReport } from "../../src/report/html/comparisonReport.js";
import type { RunResult } from "../../src/results/runResult.js";
import { computeDisplayedMetrics, QUICK_ESTIMATE_RUN_OPTIONS } from "../../src/web/engine/availabilityMetrics.js";
import { describeMetricsChange } from "../../src/web/formatTimeAndMetricChanges.js";
import { chooseCandidate } from "../planner/planHelpers.js";
import { readAppendices, readFirstPage } from "./html/reportHelpers.js";

const QUICK = { method: "crude", replications: 10, mttfEvents: 1_000 } as const;
const run = (yaml: string): RunResult => simulate(yaml, {}, QUICK);

describe("a comparison of single servers, pairs and n+1", () => {
  const designs = [{ architecture: "single" }, { architecture: "active-passive" }, { architecture: "n+1", nodes: 6 }];
  const comparison = compare(designs, {}, QUICK);

  it("draws the cost of five services for each design, as its table does", () => {
    const chart = JSON.stringify(createCostComparisonChart(comparison));
    const pair = comparison.results[1]!.cost.infrastructure;
    const pairs = comparison.purchases[1]!.cost.infrastructure;
    expect(chart).toContain(
      `{"row":"5 × active-passive","text":"$${Number(pairs.toPrecision(3)).toLocaleString("en-US")}"}`,
    );
    expect(chart).not.toContain(`$${Number(pair.toPrecision(3)).toLocaleString("en-US")}`);
  });

  it("lists the loss of all data for the server that it warns about", async () => {
    const report = buildComparisonReport(comparison);
    expect(await readFirstPage(report)).toContain("loses it permanently");
    expect(readAppendices(report)).toMatch(/Data loss Design Worst case single all data/);
  });

  it("gives a single server no downtime in the failover phase", () => {
    expect(comparison.results[0]!.downtimeByPhase.failover).toMatchObject({ mean: 0, high: 0 });
  });

  it("is priced per service in the page's side panel too", () => {
    const pair = computeDisplayedMetrics("architecture: active-passive", QUICK_ESTIMATE_RUN_OPTIONS);
    const pool = computeDisplayedMetrics("architecture: n+1\nnodes: 6", QUICK_ESTIMATE_RUN_OPTIONS);
    const saved = pair.cost.infrastructure - pool.cost.infrastructure / 5;
    expect(describeMetricsChange(pair, pool)).toContain(
      `$${saved.toLocaleString("en-US")} lower annual cost per service`,
    );
  });
});

describe("phases and detection times describe what happens", () => {
  const regions = (node: string, life: string): string => `architecture: hot-standby
nodes: 2
sites: [{name: A, kind: region, nodes: 1, mtbf: ${life}, mttr: 48h}, {name: B, kind: region, nodes: 1, fails: false}]
node: {failures: {os: {${node}, mttr: 5min}}}
recovery: {detect: 10min, declare: 1h}
horizon: 50y`;

  it("a failed failover that ends when the primary has rebooted is a restart, not a manual recovery", () => {
    const pair = (manual: string) =>
      run(`architecture: active-passive
node: {failures: {os: {mtbf: 30d, mttr: 5min}}}
coverage: 50%
manualRecovery: ${manual}`).downtimeByPhase;
    expect(pair("2h").restart!.mean).toBeGreaterThan(0);
    expect(pair("2h").manualRecovery!.mean).toBe(0);
    expect(pair("1min").manualRecovery!.mean).toBeGreaterThan(0);
  });

  it("a reboot that ends before anyone declares a disaster is not a manual recovery", () => {
    const { downtimeByPhase, downtimePerYear } = run(regions("mtbf: 30d", "1000000y").replace("10min", "0s"));
    expect(downtimeByPhase.manualRecovery?.mean ?? 0).toBeLessThan(0.02 * downtimePerYear.mean!);
  });

  it("the time to detect the loss of the serving site is that of the site", () => {
    const { timeToDetect } = run(regions("mtbf: 1000000y", "1y"));
    expect(timeToDetect!.max).toBeCloseTo(600, 3);
    expect(timeToDetect!.p50.mean).toBeCloseTo(600, 3);
  });

  it("a bad release counts as detected when it is noticed, and recovery is timed from then", () => {
    const { timeToDetect, timeToRecover } = run(`architecture: active-passive
node: {failures: {hardware: {mtbf: 1000000y, mttr: 1h}}}
disruptions: [{kind: release, every: 90d, found: 20min, mended: 5min}]`);
    expect([timeToDetect!.max, timeToRecover!.max].map(Math.round)).toEqual([1200, 300]);
  });
});

describe("an RPO is a limit for scheduled backups", () => {
  const BACKUP = "backup: {every: 6h, takes: 150min}\n";

  it("a backup that can be 8.5 h old misses 8 h, although 92% of restores would lose less", () => {
    const { objectives, warnings } = run(`architecture: backup-and-restore\n${BACKUP}objectives: {rpo: 8h}`);
    expect(warnings.map(({ code }) => code)).toContain("backup-exceeds-rpo");
    expect(objectives).toEqual([
      { name: "rpo", asked: "at most 8h", got: "the latest backup can be 8h 30m old", limit: "8h", verdict: "missed" },
    ]);
  });

  it("failovers that lose nothing do not make up for a restore of lost storage", () => {
    const pair = "architecture: active-passive\nstorage: {kind: raid}\n";
    const verdicts = ["1h", "9h"].map((rpo) => run(`${pair}${BACKUP}objectives: {rpo: ${rpo}}`).rpo!.verdict);
    expect(verdicts).toEqual(["missed", "met"]);
  });

  it("the planner backs up every 5 h, which is free", () => {
    const { recommendation } = chooseCandidate(`needs:
  objectives: {rto: 72h, rpo: 8h}
  backup: {every: 6h, takes: 150min}
  constraints: {architectures: [backup-and-restore], repairContracts: [next-business-day]}`);
    expect(recommendation!.candidate.id).toContain("a-backup-every-5-h");
  });
});
