import { describe, expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import type { Distribution } from "../../../src/kernel/distributions/distribution.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { immediate } from "../../../src/kernel/distributions/immediate.js";
import {
  computeAddedSlaCredits,
  computeLongOutageSurcharge,
  type ExternalOutageProcess,
} from "../../../src/study/environment/externalOutageCosts.js";

const HOUR = 3600;

const outage = (perYear: number, mended: Distribution, found: Distribution = immediate()): ExternalOutageProcess => ({
  cause: "release",
  perYear,
  unavailability: (perYear * (found.mean + mended.mean)) / YEAR,
  disruption: {
    origin: "release",
    disruption: "application",
    every: exponential({ mean: YEAR / perYear }),
    found,
    mended,
    mending: "manualRecovery",
    losesData: false,
  },
});

describe("the cost of outages that grows with their duration", () => {
  const cost = {
    currency: "USD",
    perSecond: 1,
    later: [
      { after: HOUR, perSecond: 3 },
      { after: 4 * HOUR, perSecond: 10 },
    ],
  };

  it("matches the closed form for exponential durations", () => {
    const beyond = (after: number) => 2 * HOUR * Math.exp(-after / (2 * HOUR));
    const expected = 3 * (2 * beyond(HOUR) + 7 * beyond(4 * HOUR));
    expect(computeLongOutageSurcharge([outage(3, exponential({ mean: 2 * HOUR }))], cost) / expected).toBeCloseTo(1, 3);
  });

  it("counts the time until an outage is noticed", () => {
    const delayed = outage(1, exponential({ mean: HOUR }), deterministic({ value: HOUR }));
    expect(computeLongOutageSurcharge([delayed], cost) / (2 * HOUR + 7 * HOUR * Math.exp(-3))).toBeCloseTo(1, 3);
  });
});

describe("SLA credits", () => {
  /** The whole fee of $1 a year is refunded for a month with more than `down` seconds of downtime. */
  const sla = (down: number) => ({
    fee: { currency: "USD", perSecond: 1 / YEAR },
    period: YEAR / 12,
    steps: [{ down, credit: 1 }],
  });
  const poissonAbove = (mean: number, max: number): number => {
    let term = Math.exp(-mean);
    let sum = 0;
    for (let k = 0; k <= max; term *= mean / ++k) sum += term;
    return 1 - sum;
  };

  it("are due when a month has more outages of a fixed length than fit", () => {
    const credits = computeAddedSlaCredits([outage(18, deterministic({ value: 100 }))], sla(250));
    expect(credits).toBeCloseTo(poissonAbove(1.5, 2), 3);
  });

  it("are not paid twice for a month that the cluster has already missed", () => {
    const own = { perYear: 12, unavailability: (12 * HOUR) / YEAR };
    // With one second allowed, nearly any outage misses the month.
    const credits = computeAddedSlaCredits([outage(6, deterministic({ value: 100 }))], sla(1), own);
    expect(credits).toBeCloseTo(Math.exp(-1) * (1 - Math.exp(-0.5)), 2);
  });
});
