// @module-tag deep

// A partition is simulated in two ways: in the long run of a cluster, and step by step in the drill of a platform. For
// long faults, these tests compare the detection time. For faults of random length, they also compare the failovers,
// the duration of the outage and split brain. Both ways use the same rules for each platform, so their agreement does
// not show that real daemons follow those rules.

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import { getPlatform, PLATFORM_REGISTRY } from "../../src/platforms/registry.js";
import { createFailoverModelWithClients } from "../../src/platforms/shared/clients/failoverWithClients.js";
import { simulateFailoverIncident } from "../../src/solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../src/solvers/simulation/stepwiseSimulation.js";
import { simulatePlatformDrill } from "../../src/study/drill/simulatePlatformDrill.js";
import { sampleCases } from "../sampling.js";
import { parseValidScenario } from "../scenario/fixtures.js";
import {
  createExperimentSimulation,
  createLongRunSimulation,
  meanAndError,
  observeTrial,
} from "./networkCutHelpers.js";

const TRIALS = 100;
const LONG = 3600;

/** Settings that change who decides, or whether there is a failover at all. */
const VARIANTS = [
  ["pacemaker", { fencing: "0s" }],
  ["pacemaker", { ring: { nodes: 2 }, quorum: "two_node" }],
  ["pacemaker", { ring: { nodes: 2 }, quorum: "two_node", fencing: "0s" }],
  ["pacemaker", { ring: { nodes: 2 } }],
  ["proxmox", { nodes: 2 }],
  ["kubernetes", { workload: "statefulset" }],
  ["kubernetes", { workload: "volume", freedBy: "outOfServiceTaint" }],
  ["cloudnativepg", { isolationCheck: false }],
  ["sql-server", { commit: "asynchronous" }],
  ["windows", { role: "machine" }],
  ["patroni", { store: "consul" }],
  ["vault", { storage: "consul" }],
];

const CASES = [...Object.keys(PLATFORM_REGISTRY).map((name) => [name, {}]), ...VARIANTS].flatMap(([name, settings]) =>
  ["partition", "linkDown"]
    .filter((fault) => getPlatform(name).faults.includes(fault))
    .map((fault) => ({ name, settings, fault, title: `${name} ${JSON.stringify(settings)} ${fault}` })),
);

/** Runs the platform's drill, trial by trial. Detection counts only if it comes before the service is restored. */
function drill({ name, settings, fault }, duration, trials = TRIALS) {
  const parsed = parseValidScenario(
    JSON.stringify({ drill: { platform: name, settings, fault, for: `${duration}s`, trials: 20 } }),
  );
  const model = createFailoverModelWithClients(getPlatform(name), parsed.drill.settings, fault, duration);
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("agree"));
  const incidents = Array.from({ length: trials }, (_, trial) =>
    simulateFailoverIncident(simulation, trial, "reached"),
  );
  return { incidents, twoWriters: () => simulatePlatformDrill(parsed, parsed.drill).twoWriters };
}

/**
 * Creates simulations of the same fault on a cluster: in the model of `run` and `solve`, and for a partition also in an
 * experiment.
 */
function createClusterSimulations({ name, settings, fault }, duration) {
  const cluster = {
    architecture: getPlatform(name).runs.includes("majorityDecides") ? "quorum" : "active-passive",
    // The drill of RDS is that of an instance with one standby.
    nodes: settings.ring?.nodes ?? settings.nodes ?? (name === "rds" ? 2 : 3),
    platform: { name, settings },
    node: { failures: { hardware: { mtbf: "10y", mttr: "1h" } } },
    coverage: "100%",
  };
  const wire = { mtbf: "1y", mttr: { constant: `${duration}s` } };
  if (fault === "linkDown") return [createLongRunSimulation({ ...cluster, network: { nic: wire } }, "unplug")];
  const partitions = [{ kind: "split", nodes: ["node-1"], ...wire }];
  const faults = [{ at: "0s", kind: "partition", target: "primary", for: `${duration}s` }];
  return [
    createLongRunSimulation({ ...cluster, network: { partitions } }, "divide"),
    createExperimentSimulation({ ...cluster, experiment: { faults } }),
  ];
}

const runTrials = (simulation) => Array.from({ length: TRIALS }, (_, trial) => observeTrial(simulation, trial));

/** Checks that the means agree within five standard errors, plus a resolution for values that hardly vary. */
function expectSameMean(actual, expected, resolution, what) {
  const a = meanAndError(actual);
  const b = meanAndError(expected);
  const tolerance = 5 * Math.sqrt(a.error ** 2 + b.error ** 2) + resolution;
  expect(Math.abs(a.mean - b.mean), `${what}: ${a.mean} in the cluster, ${b.mean} in the drill`).toBeLessThanOrEqual(
    tolerance,
  );
}

/**
 * These platforms stop waiting for the old primary as soon as it is back and reports that it has stopped. The cluster model always waits
 * the full time, which platforms/partitionServingRules.ts lists as a limit.
 */
const CUT_WAIT_SHORT = ["pg-auto-failover", "cloudnativepg"];

function expectAtLeast(actual, expected, resolution) {
  const a = meanAndError(actual);
  const b = meanAndError(expected);
  expect(a.mean).toBeGreaterThanOrEqual(b.mean - 5 * Math.sqrt(a.error ** 2 + b.error ** 2) - resolution);
}

const failedOver = ({ kept, restored }) => !kept && !Number.isNaN(restored);

describe("the cluster simulation agrees with the platform drill", () => {
  const agreesAfterLongCut = (testCase) => {
    const { incidents, twoWriters } = drill(testCase, LONG);
    const hasTwoWriters = twoWriters();
    for (const trials of createClusterSimulations(testCase, LONG).map(runTrials)) {
      expect(trials.map(({ failover }) => failover)).toEqual(incidents.map(failedOver));
      expect(trials.map(({ detected }) => detected === null)).toEqual(
        incidents.map(({ detected }) => Number.isNaN(detected)),
      );
      expect(trials.every(({ isHealthy }) => isHealthy)).toBe(true);
      if (trials[0].detected !== null)
        expectSameMean(
          trials.map(({ detected }) => detected),
          incidents.map(({ detected }) => detected),
          0.01,
          "detection",
        );
      expectSameMean(
        trials.map(({ restored }) => restored),
        incidents.map(({ reached }) => reached),
        0.01,
        "outage",
      );
      if (hasTwoWriters !== null) expect(trials.some((trial) => trial.twoWriters)).toBe(hasTwoWriters);
    }
  };
  const isQuick = ({ name, settings }) =>
    ["patroni", "keepalived", "pacemaker"].includes(name) && Object.keys(settings).length === 0;
  const LONG_TITLE = "on failover, detection and two writers after a long cut: $title";
  it.each(CASES.filter(isQuick))(LONG_TITLE, agreesAfterLongCut);
  it.each(
    sampleCases(
      24,
      CASES.filter((testCase) => !isQuick(testCase)),
    ),
  )(LONG_TITLE, agreesAfterLongCut);

  it.each(sampleCases(24, CASES, 5))(
    "on failover, outage length and two writers after a cut of any length: $title",
    (testCase) => {
      const { incidents: long, twoWriters } = drill(testCase, LONG, 10);
      const scale = Math.min(120, Math.max(...long.map(({ restored }) => restored)));
      // If the old primary stops after losing quorum, whether there is an overlap varies by trial.
      const isUnfenced = testCase.settings.fencing === "0s" && !testCase.settings.quorum ? null : twoWriters();
      fc.assert(
        fc.property(fc.noBias(fc.integer({ min: 5, max: 120 })), (percent) => {
          const duration = Math.ceil(scale * percent * 10) / 1000;
          const { incidents } = drill(testCase, duration);
          for (const trials of createClusterSimulations(testCase, duration).map(runTrials)) {
            expectSameMean(
              trials.map(({ failover }) => failover),
              incidents.map(failedOver),
              0.02,
              "failovers",
            );
            const outages = trials.map(({ restored }) => restored);
            const drilled = incidents.map(({ reached }) => reached);
            if (CUT_WAIT_SHORT.includes(testCase.name)) expectAtLeast(outages, drilled, 0.02 * scale);
            else expectSameMean(outages, drilled, 0.02 * scale, "outage");
            expect(trials.every(({ isHealthy }) => isHealthy)).toBe(true);
            if (isUnfenced === false) expect(trials.some((trial) => trial.twoWriters)).toBe(false);
            const outlasting = trials.filter(({ failover, promoted }) => failover && promoted < duration);
            if (isUnfenced) expect(outlasting.every((trial) => trial.twoWriters)).toBe(true);
          }
        }),
        { numRuns: 1, endOnFailure: true },
      );
    },
  );

  it("on which platforms leave two writers after a partition", () => {
    const unfenced = CASES.filter(
      (testCase) => testCase.fault === "partition" && drill(testCase, LONG, 1).twoWriters(),
    );
    expect(unfenced.map(({ name, settings }) => [name, ...Object.keys(settings)].join(" "))).toEqual([
      ...["repmgr", "sentinel", "keepalived", "kubernetes", "nomad", "orchestrator"],
      ...["pacemaker fencing", "pacemaker ring quorum fencing", "cloudnativepg isolationCheck"],
    ]);
  });
});
