// @module-tag deep

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { buildLinearHistogram } from "../../../src/metrics/durationStatistics.js";
import type { PlatformName } from "../../../src/platforms/registry.js";
import { simulatePlatformDrill } from "../../../src/study/drill/simulatePlatformDrill.js";
import { getProtocol } from "../../platforms/getProtocol.js";
import { PLATFORMS } from "../../platforms/platformsWithDefaults.js";
import { sampleCases } from "../../sampling.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

/** Runs the drill of a scenario's text. */
function runDrill(text: string) {
  const parsed = parseValidScenario(text);
  if (!parsed.drill) throw new Error("no drill");
  return simulatePlatformDrill(parsed, parsed.drill);
}

describe("a platform drill", () => {
  it("of a graceful VRRP stop always takes the skew, (256 − 100)/256 s", () => {
    const result = runDrill("drill: {platform: keepalived, fault: stop, trials: 500}");
    const { p5, p50, mean, max, count } = result.timeToRecover;
    expect([p5, p50, mean].map((estimate) => estimate.mean)).toEqual([0.609375, 0.609375, 0.609375]);
    expect([max, count]).toEqual([0.609375, 500]);
    expect(result.histogram).toEqual([{ from: 0.609375, to: 0.609375, count: 500 }]);
    expect(result.typical).toBe(1);
    expect(result.faults).toMatchObject([{ at: 0, kind: "stop", detectedAfter: 0.609375, recoveredAfter: 0.609375 }]);
    const back = result.faults[0]!.clientsBackAfter!;
    expect(back).toBeGreaterThanOrEqual(0.609375);
    expect(back).toBeLessThanOrEqual(1.609375);
    expect(result.timeline.map(({ at, what }) => [at, what])).toEqual([
      [0, "fault"],
      [0.609375, "detected"],
      [0.609375, "restored"],
      [back, "clientsBack"],
    ]);
    const { timeToDetect: ttd, timeToRecover: ttr, timeToClients: ttrClients } = result;
    expect(result.trials).toEqual({ count: 500, ttd, ttr, ttrClients });
  });

  it("reports client recovery: with a retry every 10 s, U(0, 10 s) after the skew", () => {
    const level = 0.999;
    const parsed = parseValidScenario(
      "drill: {platform: keepalived, fault: stop, trials: 5000, settings: {clients: {retry: 10s}}}",
    );
    const { timeToClients, timeToRecover, clientsNotBack } = simulatePlatformDrill(parsed, parsed.drill!, level);
    expect(clientsNotBack).toBe(0);
    expect(timeToRecover.max).toBe(0.609375);
    for (const [name, share] of Object.entries({ mean: 0.5, p5: 0.05, p50: 0.5, p95: 0.95, p99: 0.99 })) {
      const { low, high } = timeToClients[name as "mean"];
      expect(low, name).toBeLessThanOrEqual(0.609375 + 10 * share);
      expect(high, name).toBeGreaterThanOrEqual(0.609375 + 10 * share);
    }
  });

  it("judges the RTO at the clients by default, and at the server only on request", () => {
    const text = (at: string) =>
      `drill: {platform: keepalived, fault: stop, settings: {clients: {retry: 10s}}}\nobjectives: {rto: 1s${at}}`;
    const byClients = runDrill(text(""));
    expect(byClients).toMatchObject({ passed: false, rto: { objective: 1, at: "clients" } });
    expect(byClients.thresholds[0]).toMatchObject({
      expression: "ttrClients p95 < 1s",
      value: byClients.timeToClients.p95.mean,
    });
    expect(byClients.notes.join()).toContain("The RTO applies to the time until clients recover");
    const byServer = runDrill(text(", rtoAt: server"));
    expect(byServer).toMatchObject({ passed: true, rto: { objective: 1, at: "server" } });
    expect(byServer.thresholds[0]).toMatchObject({ expression: "ttr p95 < 1s", value: 0.609375 });
    expect(runDrill("drill: {platform: keepalived, fault: stop, trials: 9}").rto).toBeNull();
  });

  it("of a crash covers the quantiles of 2 s + skew + U(0, 1 s)", () => {
    const level = 0.999;
    const parsed = parseValidScenario("drill: {platform: keepalived, fault: kill, trials: 5000}");
    const { timeToRecover } = simulatePlatformDrill(parsed, parsed.drill!, level);
    const distribution = { mean: 0.5, p5: 0.05, p50: 0.5, p95: 0.95, p99: 0.99 } as const;
    for (const [name, share] of Object.entries(distribution)) {
      const { low, high } = timeToRecover[name as keyof typeof distribution];
      expect(low, name).toBeLessThanOrEqual(2.609375 + share);
      expect(high, name).toBeGreaterThanOrEqual(2.609375 + share);
    }
  });

  it("counts undetected faults separately, and never as fast", () => {
    const never = runDrill("drill: {platform: haproxy, fault: freeze, trials: 20, thresholds: [ttr max < 100y]}");
    expect(never).toMatchObject({ notDetected: 20, notRecovered: 20, passed: false, histogram: [] });
    expect(never.timeToRecover.p50.mean).toBe(Number.POSITIVE_INFINITY);
    expect(never.thresholds[0].value).toBe(Number.POSITIVE_INFINITY);
    expect(never.faults).toMatchObject([{ detectedAfter: null, recoveredAfter: null }]);
    expect(never.timeline.map(({ what }) => what)).toEqual(["fault"]);
  });

  it("detects a failed master that cannot be replaced, and reports that it never recovered", () => {
    const text = "drill: {platform: sentinel, fault: partition, settings: {quorum: 3, downAfter: 1s}, trials: 20}";
    expect(runDrill(text)).toMatchObject({ notDetected: 0, notRecovered: 20 });
  });

  it("judges the objective and every threshold, distinguishing < from <=", () => {
    const limits = ["ttr max < 609.375ms", "ttr max <= 609.375ms", "ttd mean < 1s"];
    const text =
      `drill: {platform: keepalived, fault: stop, trials: 9, thresholds: [${limits}]}\nobjectives: {rto: 1s}`.replace(
        "trials",
        "settings: {clients: {retry: 0s}}, trials",
      );
    const { thresholds, passed } = runDrill(text);
    expect(thresholds.map(({ expression }) => expression)).toEqual([
      "ttrClients p95 < 1s",
      "ttr max < 0.609375s",
      "ttr max <= 0.609375s",
      "ttd mean < 1s",
    ]);
    expect(thresholds.map((one) => one.passed)).toEqual([true, false, true, true]);
    expect(passed).toBe(false);
  });

  it("passes without thresholds, and says which objectives it cannot judge", () => {
    const { passed, notes } = runDrill(
      "drill: {platform: etcd, fault: kill, trials: 5}\nobjectives: {availability: 99.9%}",
    );
    expect(passed).toBe(true);
    expect(notes).toContain("A drill does not check objectives.availability. Use hasim run for that.");
  });

  it("is reproducible by seed, and more trials start with the same ones", () => {
    const of = (seed: string, trials = 50) =>
      runDrill(`drill: {platform: etcd, fault: kill, trials: ${trials}}\nseed: ${seed}`);
    expect(of("a")).toEqual(of("a"));
    expect(of("b").timeToRecover).not.toEqual(of("a").timeToRecover);
    expect(of("a", 100).timeToRecover.max).toBeGreaterThanOrEqual(of("a").timeToRecover.max);
  });

  it.each(sampleCases(6, Object.keys(PLATFORMS) as PlatformName[]))(
    "of %s detects every fault no later than it recovers",
    (platform) => {
      for (const fault of getProtocol(platform).faults) {
        const { faults } = runDrill(`drill: {platform: ${platform}, fault: ${fault}, trials: 3}`);
        const [{ at, detectedAfter, recoveredAfter }] = faults;
        expect(at).toBe(0);
        const orNever = (time: number | null) => time ?? Number.POSITIVE_INFINITY;
        expect(orNever(detectedAfter)).toBeLessThanOrEqual(orNever(recoveredAfter));
      }
    },
  );
});

describe("a histogram", () => {
  const durations = fc.array(fc.double({ min: 0, max: 1e4, noNaN: true }), { minLength: 1, maxLength: 200 });

  it("puts every finite duration in exactly one of a limited number of equal bins", () => {
    fc.assert(
      fc.property(durations, fc.integer({ min: 2, max: 30 }), (some, max) => {
        const sorted = Float64Array.from(some).sort();
        const bins = buildLinearHistogram([...sorted, Number.POSITIVE_INFINITY], max);
        expect(bins.reduce((sum, { count }) => sum + count, 0)).toBe(some.length);
        expect(bins.length).toBeLessThanOrEqual(max);
        expect(bins[0].count).toBeGreaterThan(0);
        expect(bins.at(-1)?.count).toBeGreaterThan(0);
        for (const [i, { from }] of bins.entries()) if (i > 0) expect(from).toBe(bins[i - 1].to);
      }),
    );
  });
});
