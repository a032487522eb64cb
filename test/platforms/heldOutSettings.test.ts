// @module-tag deep
import { describe, expect, it } from "vitest";
import { clopperPearsonInterval } from "../../src/kernel/statistics/proportions/clopperPearson.js";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import type { PlatformName } from "../../src/platforms/registry.js";
import { getProtocol } from "./getProtocol.js";
import { sampleIncidentTimes } from "./goodnessOfFit.js";

/**
 * Samples a platform with held-out settings. These were measured on the machine of test/fixtures/failovers.csv, but
 * only notes were kept, not the trials. The models must match them without being fitted to them.
 */
const times = (platform: PlatformName, fault: FaultKind, changes: object = {}) => {
  const platformWithDefaults = getProtocol(platform);
  return sampleIncidentTimes(platformWithDefaults.incident({ ...platformWithDefaults.defaults, ...changes }, fault));
};
const shareBeyond = (values: readonly number[], time: number) =>
  values.filter((value) => value > time).length / values.length;
const last = (values: readonly number[]) => values.at(-1)!;

describe("held-out settings", () => {
  it.each([
    { heartbeat: 0.5, election: 5 },
    { heartbeat: 0.2, election: 1.6 },
    { heartbeat: 0.2, election: 2 },
    { members: 5 },
  ])("etcd %o without pre-vote needs a second round in 5 to 20% of trials, at 2 to 3 election timeouts", (changes) => {
    const { ttd } = times("etcd", "kill", { preVote: false, ...changes });
    const { heartbeat = 0.1, election = 1 } = changes as { heartbeat?: number; election?: number };
    const share = shareBeyond(ttd, 2 * election - heartbeat);
    expect(share).toBeGreaterThan(0.05);
    expect(share).toBeLessThan(0.2);
    expect(shareBeyond(ttd, 3 * election)).toBeLessThan(0.01);
  });

  it("etcd with pre-vote fits 40 trials of 3 members within 1.85 timeouts, and one of 3.55 s in 25 trials of 5 members at 2 s", () => {
    const three = times("etcd", "kill", { preVote: true }).ttd;
    expect(shareBeyond(three, 1.85)).toBeLessThan(clopperPearsonInterval(0, 40, 0.99).high);
    const five = times("etcd", "kill", { members: 5, heartbeat: 0.2, election: 2, preVote: true }).ttd;
    expect(shareBeyond(five, 3.5)).toBeLessThan(clopperPearsonInterval(1, 25, 0.99).high);
    expect(last(five)).toBeGreaterThan(3.55);
  });

  it("Sentinel detects after down-after and one or two ticks, or up to a PING later if the master is unresponsive", () => {
    for (const downAfter of [2.5, 5, 30]) {
      const killed = times("sentinel", "kill", { downAfter });
      expect(killed.ttd[0]).toBeGreaterThan(downAfter);
      expect(last(killed.ttd)).toBeLessThan(downAfter + 0.2);
      const silent = times("sentinel", "partition", { downAfter });
      expect(last(silent.ttd)).toBeLessThan(downAfter + 1.2);
      expect(last(silent.ttr)).toBeLessThan(downAfter + 1.6);
    }
  });

  it("keepalived v3 at 0.25 s and 0.5 s waits 3 advertisements and a proportional skew, or only the skew after a stop", () => {
    for (const advert of [0.25, 0.5]) {
      const settings = { version: 3, advert };
      const skew = (156 / 256) * advert;
      const { ttd } = times("keepalived", "kill", settings);
      expect(ttd[0]).toBeGreaterThanOrEqual(2 * advert + skew - 1e-9);
      expect(last(ttd)).toBeLessThanOrEqual(3 * advert + skew + 1e-9);
      expect(last(times("keepalived", "stop", settings).ttd)).toBeCloseTo(skew, 9);
    }
  });

  it("Corosync takes the effective token plus 1.2 times that, and 50 ms more in one of ten trials", () => {
    const { ttd, ttr } = times("corosync", "kill", { nodes: 3, token: 3 });
    expect(last(ttd)).toBeLessThanOrEqual(3.65);
    const after = ttr.map((time, i) => time - ttd[i]!);
    expect(Math.min(...after)).toBeGreaterThan(4.38);
    expect(Math.max(...times("corosync", "kill", { nodes: 2, token: 2 }).ttr)).toBeLessThan(2 + 2.4 + 0.01);
  });

  it("Patroni at its minimum ttl takes 15 to 20.5 s, and two seconds more if the old host is unresponsive", () => {
    const min = { ttl: 20, loopWait: 5, retryTimeout: 5 };
    const killed = times("patroni", "kill", min);
    expect(killed.ttd[0]).toBeGreaterThan(15);
    expect(last(killed.ttd)).toBeLessThan(20.5);
    const cut = times("patroni", "partition", min);
    for (const [i, time] of cut.ttr.entries()) expect(time - killed.ttr[i]!).toBeCloseTo(2, 9);
    expect(last(times("patroni", "databaseKill", min).ttr)).toBeLessThan(5 + 2.7);
  });

  it("HAProxy at other intervals detects refusing and unresponsive servers as measured", () => {
    for (const [inter, fall] of [
      [0.5, 2],
      [1, 4],
    ] as const) {
      const refused = times("haproxy", "kill", { inter, fall }).ttd;
      expect([refused[0], last(refused)]).toEqual([
        expect.closeTo((fall - 1) * inter, 1),
        expect.closeTo(fall * inter, 1),
      ]);
      const silent = times("haproxy", "partition", { inter, fall }).ttd;
      for (const [i, time] of silent.entries()) expect(time - refused[i]!).toBeCloseTo(fall * inter, 9);
    }
  });

  it("ZooKeeper with a tick of 1 s takes 4 s minus up to half a tick, plus the election, and a kill is independent of the tick", () => {
    const { ttr } = times("zookeeper", "partition", { tickTime: 1, syncLimit: 4 });
    expect(ttr[0]).toBeGreaterThan(3.5 + 0.3);
    expect(ttr[Math.floor(0.9 * ttr.length)]).toBeLessThan(4 + 0.5);
    expect(times("zookeeper", "kill", { tickTime: 1, syncLimit: 4 }).ttr).toEqual(times("zookeeper", "kill").ttr);
  });
});
