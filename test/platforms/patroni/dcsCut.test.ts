// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import type { PlatformSettings } from "../../../src/platforms/shared/settings/platformDefaults.js";
import {
  type FailoverMilestoneTimes,
  simulateFailoverIncident,
} from "../../../src/solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { PLATFORMS } from "../platformsWithDefaults.js";

const INCIDENTS = 2000;

function simulateCut(
  changes: Partial<PlatformSettings<"patroni">>,
  lasts?: number,
  incidents = INCIDENTS,
): FailoverMilestoneTimes[] {
  const model = PLATFORMS.patroni.incident({ ...PLATFORMS.patroni.defaults, ...changes }, "dcsCut", lasts);
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("cut"));
  return Array.from({ length: incidents }, (_, i) => simulateFailoverIncident(simulation, i));
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

describe("the link between a healthy primary and its etcd is cut", () => {
  it("for 14.8 s at 30/1/14: the primary is always demoted, with no writes for about 12 s, as reported from production", () => {
    const incidents = simulateCut({ ttl: 30, loopWait: 1, retryTimeout: 14 }, 14.8);
    const down = incidents.map((incident) => incident.down);
    // Stopped in 5 to 14 s, started in 2 to 2.7 s and promoted in 0.1 to 0.3 s, or a replica acquires the key after 29
    // to 31 s.
    expect(Math.min(...down)).toBeGreaterThan(7.1);
    expect(Math.max(...down)).toBeLessThan(17);
    expect(Math.abs(mean(down) - 12)).toBeLessThan(1);
    // The member list arrives too late, at the third packet, when less than 1 s of retry_timeout is left.
    for (const { restored, down: seconds } of incidents) {
      expect(restored - seconds).toBeGreaterThanOrEqual(14.8 - 1e-9);
      expect(restored - seconds).toBeLessThan(16.001);
    }
  });

  it("for 14.8 s at 60/10/20: the lease is renewed, whenever the cut starts", () => {
    const incidents = simulateCut({ ttl: 60, loopWait: 10, retryTimeout: 20 }, 14.8);
    expect(new Set(incidents.map(({ restored, down }) => `${restored} ${down}`))).toEqual(new Set(["0 0"]));
  });

  it("for at most half of retry_timeout: the primary is never demoted", () => {
    const anySettings = fc.record({
      loopWait: fc.integer({ min: 1, max: 20 }),
      retryTimeout: fc.integer({ min: 3, max: 30 }),
      dcsMembers: fc.constantFrom(1, 3, 5),
    });
    fc.assert(
      fc.property(anySettings, fc.double({ min: 0, max: 0.5, noNaN: true }), (settings, share) => {
        // With one member the next packet can be a second away, and the pause and another attempt need 1.9 s after it.
        fc.pre(settings.dcsMembers > 1 || settings.retryTimeout >= 5);
        const ttl = settings.loopWait + 2 * settings.retryTimeout;
        const incidents = simulateCut({ ...settings, ttl }, share * settings.retryTimeout, 50);
        expect(incidents.every(({ down }) => down === 0)).toBe(true);
      }),
      { numRuns: 100 },
    );
  });

  it("permanently: the primary is demoted, a replica takes over when the lease expires, and there are never two writers", () => {
    const settings = { ...PLATFORMS.patroni.defaults };
    const model = PLATFORMS.patroni.incident(settings, "dcsCut");
    const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("for ever"));
    const rewards = new Float64Array(model.levels.length);
    for (let i = 0; i < 200; i++) {
      simulation.reset(i);
      while (simulation.due < Number.POSITIVE_INFINITY) {
        simulation.step();
        model.measure(simulation.world, rewards);
        expect(rewards[model.levels.indexOf("twoWriters")]).toBe(0);
      }
      expect(rewards[0]).toBe(0);
    }
    for (const { restored, down } of simulateCut({})) {
      expect(restored).toBeGreaterThan(20.1);
      expect(restored).toBeLessThan(30.8);
      // The agent gave up 7/6 of retry_timeout after its loop started, when the lease had 20 s left.
      expect(down).toBeGreaterThan(20 - 70 / 6 + 0.1 - 1e-9);
      expect(down).toBeLessThan(20 - 70 / 6 + 0.8);
    }
  });

  it("for longer: downtime never decreases", () => {
    const downs = [5, 9, 12, 14.8, 25, 60].map((lasts) => mean(simulateCut({}, lasts).map(({ down }) => down)));
    expect(downs[0]).toBe(0);
    for (const [i, down] of downs.slice(0, 4).entries()) expect(downs[i + 1]!).toBeGreaterThanOrEqual(down - 0.3);
  });
});
