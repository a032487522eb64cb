// @module-tag deep
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { quantileConfidenceRanks, quantileRank } from "../../../../src/kernel/statistics/durations/quantileRanks.js";
import type { FaultKind } from "../../../../src/platforms/platformFailoverModel.js";
import { composeServerAndClientModel } from "../../../../src/platforms/shared/clients/failoverWithClients.js";
import { PLATFORMS } from "../../platformsWithDefaults.js";
import { mean, simulateClientIncidents, simulatePlatformClients } from "./clientIncidents.js";

const COUNT = 1000;

/** Samples when the new master first serves, and when the sentinels announce it to clients. */
function sampleSwitchMaster(fault: FaultKind, settings: object) {
  const model = PLATFORMS.sentinel.incident({ ...PLATFORMS.sentinel.defaults, ...settings }, fault);
  const withClient = composeServerAndClientModel(model, { told: "announced", learn: [] });
  return simulateClientIncidents(withClient, COUNT).map(({ restored, reached }) => ({
    ttr: restored,
    switchMaster: reached,
  }));
}

/**
 * Checks that the predicted quantiles lie within the 99% confidence intervals of the measured ones, widened by `slack`
 * seconds.
 */
function expectWithin(predicted: readonly number[], measured: readonly number[], slack: number): void {
  const [ours, theirs] = [predicted, measured].map((times) => [...times].sort((a, b) => a - b)) as [number[], number[]];
  for (const q of [0.05, 0.5, 0.95]) {
    const value = ours[quantileRank(ours.length, q) - 1]!;
    const { low, high } = quantileConfidenceRanks(theirs.length, q, 0.99);
    expect(value, `p${100 * q}`).toBeGreaterThanOrEqual((theirs[low - 1] ?? 0) - slack);
    expect(value, `p${100 * q}`).toBeLessThanOrEqual((theirs[high - 1] ?? Number.POSITIVE_INFINITY) + slack);
  }
}

const measured = readFileSync(new URL("../../../fixtures/switchMaster.csv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => /^[a-z]+_master,/.test(line))
  .map((line) => line.split(","))
  .map(([fault, ttr, switchMaster]) => ({ fault, ttr: Number(ttr), switchMaster: Number(switchMaster) }));

describe("+switch-master of Redis Sentinel 7.0.15", () => {
  it.each([
    ["sigkill_master", "kill", 65],
    ["partition_master", "partition", 40],
  ] as const)(
    "%s: comes as late as measured, both after the fault and after the new master serves",
    (name, fault, trials) => {
      const rows = measured.filter((row) => row.fault === name);
      expect(rows).toHaveLength(trials);
      // Measured on fresh clusters, whose last INFO was never within the second before ODOWN.
      const predicted = sampleSwitchMaster(fault, { downAfter: 1, infoPeriod: 1e6 });
      // The measurements have a resolution of 50 ms.
      expectWithin(
        predicted.map((row) => row.switchMaster),
        rows.map((row) => row.switchMaster),
        0.1,
      );
      const gap = (row: { ttr: number; switchMaster: number }) => row.switchMaster - row.ttr;
      expectWithin(predicted.map(gap), rows.map(gap), 0.05);
    },
  );

  it("comes up to a second sooner if an INFO was due in between, as it usually is with a long down-after", () => {
    const gap = (downAfter: number) => {
      const rows = sampleSwitchMaster("kill", { downAfter }).map(({ ttr, switchMaster }) => switchMaster - ttr);
      return { mean: mean(rows), least: Math.min(...rows), most: Math.max(...rows) };
    };
    // A second after the replica's link goes down, every sentinel sends INFO once a second. The wait is a random part
    // of that, plus a tick.
    const second = 1 + 53.099 / (2 * 713);
    const tick = 0.713 / 10;
    expect(gap(30).mean).toBeCloseTo(second / 2 + tick, 1);
    expect(gap(30).least).toBeGreaterThanOrEqual(0.052);
    expect(gap(30).most).toBeLessThanOrEqual(1 + 0.1 + 0.1);
    expect(gap(1).mean).toBeGreaterThan(0.8);
  });
});

describe("production reports of clients that use Sentinel", () => {
  it.each([
    [3, 4.5],
    [0.2, 1.5],
  ])(
    "down-after %s s: clients recover after %s s, when the new master has served for a second",
    (downAfter, reported) => {
      const rows = simulatePlatformClients("sentinel", "kill", { downAfter }, COUNT);
      const back = rows.map(({ reached }) => reached).sort((a, b) => a - b);
      // The reports are rounded to a tenth of a second.
      expect(back[quantileRank(COUNT, 0.05) - 1]).toBeLessThanOrEqual(reported + 0.05);
      expect(back[quantileRank(COUNT, 0.95) - 1]).toBeGreaterThanOrEqual(reported - 0.05);
      expect(mean(back) - mean(rows.map(({ restored }) => restored))).toBeGreaterThan(0.8);
    },
  );
});
