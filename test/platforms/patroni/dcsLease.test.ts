import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import type { FaultKind } from "../../../src/platforms/platformFailoverModel.js";
import type { PlatformSettings } from "../../../src/platforms/shared/settings/platformDefaults.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { findMismatches, sampleIncidentTimes } from "../goodnessOfFit.js";
import { compareWithMeasurements, MEASURED_PATRONI } from "../measuredSystems.js";
import { PLATFORMS } from "../platformsWithDefaults.js";

const times = (
  fault: FaultKind,
  settings: PlatformSettings<"patroni"> = PLATFORMS.patroni.defaults,
  incidents = 2000,
) => sampleIncidentTimes(PLATFORMS.patroni.incident(settings, fault), incidents);

/** Settings that satisfy loop_wait + 2 × retry_timeout ≤ ttl. */
const validSettings = fc
  .record({
    loopWait: fc.integer({ min: 1, max: 20 }),
    retryTimeout: fc.integer({ min: 3, max: 20 }),
    slack: fc.integer({ min: 0, max: 20 }),
  })
  .map(({ loopWait, retryTimeout, slack }) => ({
    ...PLATFORMS.patroni.defaults,
    loopWait,
    retryTimeout,
    ttl: loopWait + 2 * retryTimeout + slack,
  }));

describe("Patroni's leader key", () => {
  it("expires between ttl − loop_wait and ttl, and is removed within half a second", () => {
    fc.assert(
      fc.property(validSettings, (settings) => {
        const { ttd, ttr } = times("kill", settings, 200);
        expect(ttd[0]).toBeGreaterThanOrEqual(settings.ttl - settings.loopWait);
        expect(ttd[199]).toBeLessThanOrEqual(settings.ttl + 0.5);
        expect(ttr[0] - ttd[0]).toBeGreaterThan(0);
      }),
      { numRuns: 30 },
    );
  });

  it("an unresponsive host adds the health check's two seconds, compared with one that refuses connections", () => {
    const refused = times("kill");
    for (const fault of ["partition", "linkDown", "freeze"] as const) {
      const silent = times(fault);
      expect(silent.ttd).toEqual(refused.ttd);
      for (const [i, time] of silent.ttr.entries()) expect(time).toBeCloseTo(refused.ttr[i] + 2, 9);
    }
  });

  it("a database killed under a live agent is restarted in place without waiting for the lease", () => {
    const { ttd, ttr } = times("databaseKill");
    expect(ttd[1999]).toBeLessThan(10);
    expect(ttr[0]).toBeGreaterThan(2);
    expect(ttr[1999]).toBeLessThan(12.7);
  });

  it("killing only the agent leaves two writers once the replica is promoted", () => {
    const model = PLATFORMS.patroni.incident(PLATFORMS.patroni.defaults, "agentKill");
    const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("two writers"));
    const rewards = new Float64Array(model.levels.length);
    simulation.reset(0);
    while (simulation.due < Number.POSITIVE_INFINITY) simulation.step();
    model.measure(simulation.world, rewards);
    expect(rewards[model.levels.indexOf("twoWriters")]).toBe(1);
  });

  it("a partitioned primary demotes itself before another takes over", () => {
    fc.assert(
      fc.property(validSettings, (settings) => {
        const model = PLATFORMS.patroni.incident(settings, "partition");
        const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("one writer"));
        const rewards = new Float64Array(model.levels.length);
        for (let replication = 0; replication < 20; replication++) {
          simulation.reset(replication);
          while (simulation.due < Number.POSITIVE_INFINITY) {
            simulation.step();
            model.measure(simulation.world, rewards);
            expect(rewards[model.levels.indexOf("twoWriters")]).toBe(0);
          }
        }
      }),
      { numRuns: 30 },
    );
  });

  it.each([
    // The agent's loops are up to 10 s apart. etcd scans every half second, and Consul expires the key on time.
    ["kill", { store: "etcd" }, 20, 30.5],
    ["kill", { store: "consul" }, 20, 30],
    // A replica that saw the last renewal polls every 10.5 s: three times to exceed 30 s, and five times to exceed 45
    // s.
    ["kill", { store: "kubernetes" }, 21.5, 31.5],
    ["freeze", { store: "kubernetes", ttl: 45 }, 42.5, 52.5],
    // Pings every 4 s, and ticks of 2 s.
    ["hostLoss", { store: "zookeeper" }, 26, 32],
    // A node that Consul's gossip marks failed loses its session whatever the ttl. One whose agent is alive keeps it.
    ["linkDown", { store: "consul", ttl: 120 }, 7, 14],
    ["freeze", { store: "consul", ttl: 120 }, 110, 120],
  ] as const)("%s with %j: the key is gone after %f to %f s", (fault, changes, min, max) => {
    const { ttd } = times(fault, { ...PLATFORMS.patroni.defaults, ...changes });
    expect(ttd[0]).toBeGreaterThanOrEqual(min);
    expect(ttd[0]).toBeLessThan(min + 0.5);
    expect(ttd.at(-1)).toBeLessThanOrEqual(max + 1e-9);
    expect(ttd.at(-1)).toBeGreaterThan(max - 0.5);
  });

  it("rejects a ttl shorter than one loop plus two retries", () => {
    const settings = { ...PLATFORMS.patroni.defaults, ttl: 20 };
    expect(() => PLATFORMS.patroni.incident(settings, "kill")).toThrow(/30s\) must not exceed ttl \(20s\)/);
  });
});

it("matches the measurements of Patroni: 15 kills, 15 restarts and 9 partitions", () => {
  const comparisons = compareWithMeasurements(MEASURED_PATRONI, 4000, 9);
  expect(comparisons.map(({ measured }) => measured.fault).sort()).toEqual([
    "partition_primary",
    "sigkill_patroni_and_postgres",
    "sigkill_postgres_only",
  ]);
  expect(findMismatches(comparisons)).toEqual([]);
});
