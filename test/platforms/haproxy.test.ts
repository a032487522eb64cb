import { describe, expect, it } from "vitest";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import type { PlatformSettings } from "../../src/platforms/shared/settings/platformDefaults.js";
import { findMismatches, sampleIncidentTimes } from "./goodnessOfFit.js";
import { compareWithMeasurements, MEASURED_HAPROXY } from "./measuredSystems.js";
import { PLATFORMS } from "./platformsWithDefaults.js";

const times = (fault: FaultKind, changes: Partial<PlatformSettings<"haproxy">> = {}) =>
  sampleIncidentTimes(PLATFORMS.haproxy.incident({ ...PLATFORMS.haproxy.defaults, ...changes }, fault), 2000);

/** Checks that all times lie within the bounds and come within 0.02 s of both. */
function expectBetween(samples: readonly number[], min: number, max: number): void {
  expect(samples[0]).toBeGreaterThanOrEqual(min);
  expect(samples[0]).toBeLessThan(min + 0.02);
  expect(samples.at(-1)).toBeLessThanOrEqual(max);
  expect(samples.at(-1)).toBeGreaterThan(max - 0.02);
}

describe("an HAProxy health check", () => {
  it("counts refused checks, one interval apart", () => {
    expectBetween(times("kill").ttd, 4, 6);
    expectBetween(times("kill", { inter: 0.5, fall: 2 }).ttd, 0.5, 1);
    expectBetween(times("stop", { inter: 1, fall: 1 }).ttd, 0, 1);
  });

  it("also waits one interval for each unanswered check", () => {
    expectBetween(times("partition").ttd, 10, 12);
    expectBetween(times("linkDown", { inter: 1, fall: 4 }).ttd, 7, 8);
  });

  it("never detects a frozen server if it only connects", () => {
    expect(times("freeze").ttd[0]).toBe(Number.POSITIVE_INFINITY);
    expectBetween(times("freeze", { asks: "answer" }).ttd, 10, 12);
  });

  it("retries sooner after a failure with fastinter", () => {
    expectBetween(times("kill", { fastinter: 0.1 }).ttd, 0.2, 2.2);
  });

  it("waits no longer than inter for a connection, even with timeout check", () =>
    expectBetween(times("hostLoss", { inter: 2, fall: 3, timeoutConnect: 5, timeoutCheck: 1 }).ttd, 10, 12));

  it("has separate connect and read timeouts with timeout check", () => {
    const bounded = { inter: 10, fall: 2, timeoutConnect: 4, timeoutCheck: 1, asks: "answer" } as const;
    expect(times("partition", bounded).ttd[0]).toBeGreaterThanOrEqual(18);
    expect(times("partition", bounded).ttd.at(-1)).toBeLessThanOrEqual(28);
    expect(times("freeze", bounded).ttd[0]).toBeGreaterThanOrEqual(12);
    expect(times("freeze", bounded).ttd.at(-1)).toBeLessThanOrEqual(22);
  });
});

it("matches the measurements of HAProxy", () => {
  const comparisons = compareWithMeasurements(MEASURED_HAPROXY);
  expect(comparisons).toHaveLength(4);
  // The unresponsive backend falls in the upper half of its bounds. That is unexplained, but within the tolerance.
  expect(findMismatches(comparisons)).toEqual([]);
});
