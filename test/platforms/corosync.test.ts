import { describe, expect, it } from "vitest";
import type { PlatformSettings } from "../../src/platforms/shared/settings/platformDefaults.js";
import { findMismatches, sampleIncidentTimes } from "./goodnessOfFit.js";
import { compareWithMeasurements, MEASURED_COROSYNC } from "./measuredSystems.js";
import { PLATFORMS } from "./platformsWithDefaults.js";

const RECOVERY = 0.004;
const times = (changes: Partial<PlatformSettings<"corosync">>) =>
  sampleIncidentTimes(PLATFORMS.corosync.incident({ ...PLATFORMS.corosync.defaults, ...changes }, "kill"), 2000);

describe("a Corosync ring that loses a node", () => {
  it("detects token loss within one hold time before the token timeout", () => {
    // corosync.conf(5): the hold time is 180 ms for a token timeout of 1000 ms.
    const { ttd } = times({ nodes: 2, token: 1 });
    expect(ttd[0]).toBeCloseTo(1 - 0.18, 2);
    expect(ttd.at(-1)).toBeCloseTo(1, 2);
  });

  it.each([
    [2, 3, 3.6],
    [3, 3.65, 4.38],
    [10, 8.2, 9.84],
  ])("with %i nodes and the defaults waits %f s for the token, then %f s for consensus", (nodes, token, consensus) => {
    const { ttd, ttr } = times({ nodes, join: 0 });
    expect(ttd.at(-1)).toBeLessThanOrEqual(token);
    expect(ttd.at(-1)).toBeGreaterThan(token - 0.01);
    expect(ttr.at(-1)).toBeCloseTo((ttd.at(-1) ?? 0) + consensus + RECOVERY, 9);
  });

  it("uses a configured consensus timeout", () => {
    const { ttd, ttr } = times({ nodes: 2, token: 1, consensus: 2.5 });
    expect(ttr.map((time, i) => time - ttd[i]).every((time) => Math.abs(time - 2.5 - RECOVERY) < 1e-9)).toBe(true);
  });
});

it("matches the measurements of Corosync", () => {
  const comparisons = compareWithMeasurements(MEASURED_COROSYNC);
  expect(comparisons).toHaveLength(3);
  expect(findMismatches(comparisons)).toEqual([]);
});
