import { describe, expect, it } from "vitest";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import { getProtocol } from "./getProtocol.js";
import { sampleIncidentTimes } from "./goodnessOfFit.js";
import { PLATFORMS } from "./platformsWithDefaults.js";

const NEVER = Number.POSITIVE_INFINITY;
const INCIDENTS = 1000;

describe("a VRRP backup whose master is partitioned temporarily", () => {
  const times = (duration: number) =>
    sampleIncidentTimes(
      PLATFORMS.keepalived.incident({ ...PLATFORMS.keepalived.defaults, advert: 10 }, "partition", duration),
      INCIDENTS,
    );

  it("does not take over if the master is heard again in time", () => {
    // 30.6 s from the last advertisement, which was up to 10 s before the fault.
    const { ttd, ttr } = times(12);
    expect(new Set(ttd)).toEqual(new Set([NEVER]));
    expect(new Set(ttr)).toEqual(new Set([12]));
  });

  it("takes over after a longer partition as it does after a permanent one", () => {
    const { ttd, ttr } = times(31);
    expect(ttr).toEqual(ttd);
    expect(ttd[0]).toBeGreaterThan(20.6);
    expect(ttd.at(-1)).toBeLessThan(30.61);
  });

  it("takes over in the fraction of trials in which its timer fires first", () => {
    const { ttd, ttr } = times(25);
    const taken = ttd.filter((time) => time < NEVER).length / INCIDENTS;
    // The timer fires uniformly between 20.61 and 30.61 s. The tolerance is five standard errors.
    expect(Math.abs(taken - 0.439)).toBeLessThan(5 * Math.sqrt((0.439 * 0.561) / INCIDENTS));
    expect(ttr.at(-1)).toBe(25);
  });
});

describe("a Corosync ring with a temporarily frozen node", () => {
  // With two nodes, the token is lost after 3 s minus the hold time, and the node is declared failed 3.6 s later.
  const times = (duration: number) =>
    sampleIncidentTimes(
      PLATFORMS.corosync.incident({ ...PLATFORMS.corosync.defaults, nodes: 2 }, "freeze", duration),
      INCIDENTS,
    );

  it("loses the token, and readmits the node before the consensus timeout", () => {
    const { ttd, ttr } = times(5);
    expect(ttd.at(-1)).toBeLessThanOrEqual(3);
    expect(ttr[0]).toBeGreaterThan(5);
    expect(ttr.at(-1)).toBeLessThan(5.06);
  });

  it("detects nothing if the token arrives in time", () => {
    const { ttd, ttr } = times(1);
    expect(ttd[0]).toBe(NEVER);
    // A token that was not passed on is retransmitted after 3 s / 4.2.
    expect(ttr[0]).toBeGreaterThan(1);
    expect(ttr.at(-1)).toBeLessThan(1 + 3 / 4.2);
  });

  it("continues without the node after a longer freeze", () => {
    expect(times(20)).toEqual(
      sampleIncidentTimes(
        PLATFORMS.corosync.incident({ ...PLATFORMS.corosync.defaults, nodes: 2 }, "freeze"),
        INCIDENTS,
      ),
    );
  });
});

it("a large Redis Cluster detects a failure as fast as a small one, because pings are at most half the node timeout apart", () => {
  const { defaults, incident } = getProtocol("redis-cluster");
  const times = (fault: FaultKind) =>
    sampleIncidentTimes(incident({ ...defaults, nodeTimeout: 5, masters: 80, nodes: 160 } as object, fault), INCIDENTS);
  // The last ping can be due half a timeout after the loss. redis issue 2336 reports 9 s.
  const { ttd } = times("kill");
  expect(ttd[0]).toBeGreaterThan(5);
  expect(ttd.at(-1)).toBeLessThan(5 + 2.5 + 0.1 + 2.5);
});
