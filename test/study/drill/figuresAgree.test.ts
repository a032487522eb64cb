// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { simulateChaosExperiment } from "../../../src/study/drill/simulateExperiment.js";
import { buildDesign } from "../../platforms/networkCutHelpers.js";

const LASTS = 240;
const ROUNDING = 1e-9;

/** Clusters, with the number of services that each runs. The platforms are those whose times need little sampling. */
const CLUSTERS: [document: object, services: number][] = [
  [{ architecture: "active-passive", nodes: 3 }, 1],
  [{ architecture: "active-passive", nodes: 3, replication: { mode: "sync" } }, 1],
  [{ architecture: "quorum", nodes: 3 }, 1],
  [{ architecture: "quorum", nodes: 3, platform: "innodb-cluster" }, 1],
  [{ architecture: "n+1", nodes: 4 }, 3],
  [{ architecture: "active-active", nodes: 3, state: "stateful" }, 1],
  [{ architecture: "active-active", nodes: 4, state: "stateless" }, 1],
  [{ architecture: "active-active", nodes: 4, state: "stateless", service: { need: 2 } }, 1],
  [{ architecture: "active-active", nodes: 3, platform: "galera" }, 1],
  [{ architecture: "multi-site", nodes: 4 }, 1],
];

const timing = fc.record({
  at: fc.integer({ min: 1, max: 60 }).map((seconds) => `${seconds}s`),
  for: fc.constantFrom("500ms", "4s", "30s", "2min"),
  kind: fc.constantFrom("kill", "shutdown", "stop", "freeze", "partition", "clientCut"),
});

/** Up to three faults, each on its own node. */
const faults = fc
  .tuple(fc.shuffledSubarray(["node-1", "node-2", "node-3"], { minLength: 1 }), fc.array(timing, { minLength: 3 }))
  .map(([targets, timings]) => targets.map((target, i) => ({ ...timings[i], target })));

function drill(document: object, experiment: object) {
  const { scenario, design } = buildDesign({ ...document, experiment: { lasts: `${LASTS}s`, ...experiment } });
  return simulateChaosExperiment(scenario, design, scenario.experiment);
}

describe("a drill's downtime, availability and failed requests", () => {
  it("agree over generated drills without overload", () => {
    const property = fc.property(fc.constantFrom(...CLUSTERS), faults, ([document, services], faults) => {
      const { timeline, requests, availability, errorRate } = drill(document, { faults });
      const changes = timeline.filter(({ what, at }) => what === "service" && at < LASTS);
      const outages = changes.flatMap(({ at, detail }, i) =>
        detail.includes("down") ? [{ from: at, to: changes[i + 1]?.at ?? LASTS }] : [],
      );
      const downtime = outages.reduce((seconds, { from, to }) => seconds + to - from, 0);
      expect(availability.mean).toBeCloseTo(1 - downtime / LASTS, 9);
      expect(errorRate.mean).toBeGreaterThanOrEqual(downtime / LASTS / services - ROUNDING);
      // A service is down exactly while all its requests fail.
      for (const { from, to, failed } of requests) {
        const isDown = outages.some((outage) => outage.from < (from + to) / 2 && (from + to) / 2 < outage.to);
        expect(failed > 1 - ROUNDING).toBe(isDown);
      }
    });
    fc.assert(property, { numRuns: 20 });
  });

  it("agree under a light load, when too few nodes are left", () => {
    const service = { need: 3, demand: "10/s", capacityPerNode: "1000/s" };
    const { availability, errorRate } = drill(
      { architecture: "active-active", nodes: 4, state: "stateless", service },
      { faults: [{ at: "1min", kind: "shutdown", target: ["node-1", "node-2"], for: "2min" }] },
    );
    const down = 1 - availability.mean;
    expect(down).toBeGreaterThanOrEqual(0.5);
    expect(Math.abs(errorRate.mean - down)).toBeLessThan(4 * Math.sqrt(0.25 / (10 * LASTS)));
  });
});

it("fails the requests of a lost site until its clients are redirected", () => {
  const sites = ["a", "b"].map((name) => ({ name, nodes: 2, redirect: { fixed: "40s" } }));
  const { faults, errorRate } = drill(
    { architecture: "multi-site", nodes: 4, state: "stateless", sites },
    { faults: [{ at: "10s", kind: "zoneDown", target: "zone:a", for: "1h", detection: { fixed: "20s" } }] },
  );
  expect(faults[0].recoveredAfter).toBeCloseTo(20 + 40, 6);
  expect(errorRate.mean * LASTS).toBeCloseTo((20 + 40) / 2, 6);
});
