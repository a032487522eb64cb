import { describe, expect, it } from "vitest";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import type { PlatformSettings } from "../../src/platforms/shared/settings/platformDefaults.js";
import { findMismatches, sampleIncidentTimes } from "./goodnessOfFit.js";
import { compareWithMeasurements, MEASURED_PACEMAKER } from "./measuredSystems.js";
import { PLATFORMS } from "./platformsWithDefaults.js";

const ring = { ...PLATFORMS.corosync.defaults, nodes: 2 };
const times = (fault: FaultKind, changes: Partial<PlatformSettings<"pacemaker">> = {}) =>
  sampleIncidentTimes(
    PLATFORMS.pacemaker.incident(
      { ...PLATFORMS.pacemaker.defaults, ring, quorum: "two_node", fencing: 0, ...changes },
      fault,
    ),
    2000,
  );

describe("a Pacemaker resource", () => {
  it("starts elsewhere after the new ring membership, a second later in half of the trials", () => {
    const { ttd, ttr } = times("partition");
    expect(ttd).toEqual(sampleIncidentTimes(PLATFORMS.corosync.incident(ring, "partition"), 2000).ttd);
    // Two nodes: a token timeout of 3 s minus up to 561 ms of hold time, 3.6 s of consensus and 4 ms, then 0.14 to 0.23
    // s and the pause.
    expect(ttr[0]).toBeGreaterThan(3 - 0.562 + 3.6 + 0.144);
    expect(ttr.at(-1)).toBeLessThan(3 + 3.6 + 0.234 + 1);
    const meanPause = mean(ttr) - mean(ttd) - 3.604 - 0.185;
    // Five standard errors of a proportion of 1/2 in 2000 trials.
    expect(Math.abs(meanPause - 0.5)).toBeLessThan(5 * 0.0112);
  });

  it("waits for fencing", () => {
    const without = times("kill");
    const fenced = times("kill", { fencing: 20 });
    expect(mean(fenced.ttr) - mean(without.ttr)).toBeCloseTo(20, 9);
    expect(fenced.ttd).toEqual(without.ttd);
  });

  it("that crashes alone is detected by its monitor and restarted in place", () => {
    const { ttd, ttr } = times("databaseKill", { monitor: 4 });
    expect(ttd.at(-1)).toBeLessThan(4);
    expect(Math.abs(mean(ttd) - 2)).toBeLessThan(5 * 0.0258);
    expect(ttr[0]).toBeGreaterThan(0.1);
    expect(ttr.at(-1)).toBeLessThan(4.5);
  });
});

it("matches the measurements of Pacemaker", () => {
  const comparisons = compareWithMeasurements(MEASURED_PACEMAKER);
  expect(comparisons.map(({ measured }) => measured.fault)).toEqual(["resource_vip_deleted"]);
  expect(findMismatches(comparisons)).toEqual([]);
});

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
