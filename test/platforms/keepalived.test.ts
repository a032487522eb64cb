import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import type { PlatformSettings } from "../../src/platforms/shared/settings/platformDefaults.js";
import { findMismatches, sampleIncidentTimes } from "./goodnessOfFit.js";
import { compareWithMeasurements, MEASURED_KEEPALIVED } from "./measuredSystems.js";
import { PLATFORMS } from "./platformsWithDefaults.js";

const times = (fault: FaultKind, changes: Partial<PlatformSettings<"keepalived">> = {}, incidents = 2000) =>
  sampleIncidentTimes(
    PLATFORMS.keepalived.incident({ ...PLATFORMS.keepalived.defaults, ...changes }, fault),
    incidents,
  );

describe("a VRRP backup", () => {
  it("takes over after only its skew time from a master that advertises priority 0", () => {
    expect(times("stop").ttd).toEqual(Array(2000).fill(156 / 256));
  });

  it("waits three advertisements and its skew time for a master that goes silent", () => {
    // At most 3.61 s for priority 100 and 3.5 s for priority 128, and at least one advertisement interval less.
    for (const [backupPriority, max] of [
      [100, 3.609],
      [128, 3.5],
    ]) {
      const { ttd } = times("partition", { backupPriority });
      expect(ttd[0]).toBeCloseTo(max - 1, 2);
      expect(ttd.at(-1)).toBeCloseTo(max, 2);
    }
  });

  it("treats a killed, a frozen and an unreachable master alike", () => {
    const killed = times("kill");
    for (const fault of ["freeze", "linkDown", "partition"] as const) expect(times(fault)).toEqual(killed);
  });

  it("scales its skew time with the interval only in version 3", () => {
    const advert = 0.25;
    expect(times("stop", { version: 3, advert }).ttd[0]).toBeCloseTo((156 / 256) * 0.25, 12);
    expect(times("stop", { version: 2, advert }).ttd[0]).toBeCloseTo(156 / 256, 12);
  });
});

it("the time without a master is uniform between missed − 1 and missed intervals, plus the skew time", () => {
  const settings = fc.record({
    version: fc.constantFrom(2 as const, 3 as const),
    advert: fc.double({ min: 0.01, max: 10, noNaN: true }),
    backupPriority: fc.integer({ min: 1, max: 254 }),
    missed: fc.integer({ min: 1, max: 5 }),
  });
  fc.assert(
    fc.property(settings, (given) => {
      const { version, advert, backupPriority, missed } = given;
      const skew = ((256 - backupPriority) / 256) * (version === 3 ? advert : 1);
      const { ttd, ttr } = times("kill", given, 400);
      expect(ttr).toEqual(ttd);
      expect(ttd[0]).toBeGreaterThanOrEqual((missed - 1) * advert + skew - 1e-9);
      expect(ttd.at(-1)).toBeLessThanOrEqual(missed * advert + skew + 1e-9);
      const mean = ttd.reduce((sum, time) => sum + time, 0) / ttd.length;
      // The standard error of the mean of 400 uniform values is 0.289/20 of the width.
      expect(Math.abs(mean - (missed - 0.5) * advert - skew)).toBeLessThan(5 * 0.01443 * advert);
    }),
    { numRuns: 40 },
  );
});

it("matches the measurements of keepalived", () => {
  const comparisons = compareWithMeasurements(MEASURED_KEEPALIVED);
  expect(comparisons.map(({ measured }) => measured.fault).sort()).toEqual([
    "blackhole",
    "linkdown",
    "sigkill",
    "sigterm",
  ]);
  expect(findMismatches(comparisons)).toEqual([]);
});
