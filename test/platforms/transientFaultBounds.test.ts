// @module-tag deep
import { describe, expect, it } from "vitest";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import { getPlatform, PLATFORM_REGISTRY, type PlatformName } from "../../src/platforms/registry.js";
import { createFailoverModelWithClients } from "../../src/platforms/shared/clients/failoverWithClients.js";
import { simulateFailoverIncident } from "../../src/solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../src/solvers/simulation/stepwiseSimulation.js";
import { getProtocol } from "./getProtocol.js";
import { simulateClientIncidents } from "./shared/clients/clientIncidents.js";

const INCIDENTS = 100;

/** Returns the number of incidents without a failover, and the latest time at which the service was restored. */
function simulateTransient(platform: PlatformName, fault: FaultKind, lasts: number, changes: object = {}) {
  const { incident, defaults } = getProtocol(platform);
  const simulation = new StepwiseSimulation(
    incident({ ...defaults, ...changes }, fault, lasts),
    deriveRngKeyFromSeed("short"),
  );
  const results = Array.from({ length: INCIDENTS }, (_, i) => simulateFailoverIncident(simulation, i));
  return {
    kept: results.filter(({ kept }) => kept).length,
    latest: Math.max(...results.map(({ restored }) => restored)),
  };
}

/** Computed by hand: the longest fault that never causes a failover, and the shortest that always does. */
const bounds: readonly [PlatformName, FaultKind, settings: object, never: number, always: number][] = [
  // No follower campaigns within an election timeout minus a tick. All have after two timeouts, plus some ticks for the
  // votes.
  ["etcd", "partition", {}, 0.89, 3],
  ["etcd", "freeze", { heartbeat: 0.5, election: 5 }, 4.49, 15],
  ["consul", "freeze", {}, 4.59, 15.1],
  ["consul", "freeze", { raftMultiplier: 1 }, 0.91, 3.1],
  ["mongodb", "freeze", {}, 9.99, 12],
  ["kafka", "partition", {}, 6.99, 10.13],
  ["keepalived", "partition", { advert: 10 }, 20.6, 30.61],
  // A partitioned leader steps down after its lease of 2.5 s, long before a follower times out.
  ["consul", "partition", {}, 2.47, 2.51],
  // A token timeout of 3.65 s, minus up to 0.69 s of hold time, and 4.38 s of consensus.
  ["pacemaker", "freeze", {}, 7.3, 8.1],
  ["rds", "partition", {}, 29.9, 30.1],
  ["aurora", "freeze", { patience: 100 }, 14.9, 15.1],
  ["mongodb", "diskSlow", { watchdog: 60 }, 59.9, 120.1],
  ["sentinel", "diskSlow", { downAfter: 5 }, 6.99, 10],
  ["sentinel", "freeze", { downAfter: 5 }, 4.99, 8],
  ["redis-cluster", "freeze", {}, 14.99, 24],
  ["innodb-cluster", "freeze", {}, 20.99, 21.01],
  ["innodb-cluster", "freeze", { expel: 0 }, 5.99, 6.01],
  ["galera", "partition", {}, 4.99, 6.51],
  // An unreachable Akka node may return until it is downed, and a NotReady node's pods until they are evicted.
  ["akka", "partition", {}, 23.5, 25.6],
  ["kubernetes", "partition", {}, 339.9, 355.1],
  ["windows", "partition", {}, 8.99, 10.01],
  ["windows", "partition", { role: "machine" }, 248.9, 250.1],
  ["patroni", "freeze", {}, 19.99, 30.6],
];

describe("a transient fault", () => {
  it.each(bounds)(
    "%s, %s, %j: no failover up to %f s, and always from %f s on",
    (platform, fault, settings, never, always) => {
      const tolerated = simulateTransient(platform, fault, never, settings);
      expect(tolerated.kept).toBe(INCIDENTS);
      expect(tolerated.latest).toBeCloseTo(never, 9);
      expect(simulateTransient(platform, fault, always, settings).kept).toBe(0);
    },
  );

  it("makes a Patroni primary that demoted itself restart its database", () => {
    const { kept, latest } = simulateTransient("patroni", "partition", 17.2);
    expect(kept).toBe(INCIDENTS);
    expect(latest).toBeGreaterThan(17.2 + 2);
    expect(latest).toBeLessThan(17.2 + 2.7);
  });

  it.each(Object.keys(PLATFORM_REGISTRY) as PlatformName[])(
    "on %s always ends with the clients recovered",
    (platform) => {
      const { ending = [], faults } = getPlatform(platform);
      expect(ending).toEqual(
        expect.arrayContaining(faults.filter((fault) => ["partition", "freeze", "linkDown"].includes(fault))),
      );
      const platformWithDefaults = getProtocol(platform);
      for (const fault of ending)
        for (const lasts of [0.1, 12, 1000])
          for (const { restored, reached } of simulateClientIncidents(
            createFailoverModelWithClients(platformWithDefaults, platformWithDefaults.defaults, fault, lasts),
            3,
          ))
            expect(reached, `${fault} for ${lasts} s`).toBeGreaterThanOrEqual(restored);
    },
  );

  it.each(["sentinel", "rds"] as const)("on %s leaves waiting clients to be answered when it resumes", (platform) => {
    const platformWithDefaults = getProtocol(platform);
    const results = simulateClientIncidents(
      createFailoverModelWithClients(platformWithDefaults, platformWithDefaults.defaults, "freeze", 0.5),
      20,
    );
    expect(new Set(results.map(({ reached }) => reached))).toEqual(new Set([0.5]));
  });

  it("makes a VRRP master whose link was down give up its address, however soon it returns", () => {
    const { kept, latest } = simulateTransient("keepalived", "linkDown", 12, { advert: 10 });
    expect(kept).toBe(0);
    expect(latest).toBeCloseTo(30.6, 0);
  });

  it("ends when the node returns if there is no failover", () => {
    const back = { kept: INCIDENTS, latest: 900 };
    expect(simulateTransient("kubernetes", "partition", 900, { workload: "statefulset" })).toEqual(back);
    expect(simulateTransient("redis-cluster", "partition", 900, { replicaAway: 1000 })).toEqual(back);
    expect(simulateTransient("sentinel", "freeze", 8, { downAfter: 1, quorum: 4 }).kept).toBe(INCIDENTS);
  });

  it("does not revive a process that exited on a full disk", () => {
    expect(simulateTransient("etcd", "diskFull", 0.1).kept).toBe(0);
  });

  it("behaves like a permanent one if it lasts long enough", () => {
    const { incident, defaults } = getProtocol("zookeeper");
    const results = [undefined, 1e6].map((lasts) => {
      const simulation = new StepwiseSimulation(incident(defaults, "partition", lasts), deriveRngKeyFromSeed("long"));
      return Array.from({ length: 50 }, (_, i) => simulateFailoverIncident(simulation, i));
    });
    expect(results[1]).toEqual(results[0]);
  });
});
