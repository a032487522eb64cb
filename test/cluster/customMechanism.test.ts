import { describe, expect, it } from "vitest";
import type { ClusterConfig } from "../../src/cluster/clusterConfig.js";
import type { ClusterMechanism } from "../../src/cluster/clusterMechanism.js";
import { buildClusterModel } from "../../src/cluster/clusterModel.js";
import { CLUSTER_MECHANISMS } from "../../src/cluster/mechanismWiring.js";
import { addServiceHaltCondition } from "../../src/cluster/service/workSlotStates.js";
import { exponential } from "../../src/kernel/distributions/exponential.js";
import { immediate } from "../../src/kernel/distributions/immediate.js";
import { computeExactMetrics } from "../../src/metrics/fromMarkovChain.js";
import { computeMonteCarloMetrics } from "../../src/metrics/fromMonteCarlo.js";
import { generateMarkovChain } from "../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector } from "../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../../src/solvers/markov/steadyState/steadyState.js";
import type { SimulationMeasurementSpec } from "../../src/solvers/simulation/observers/measurementSpec.js";
import { runMonteCarloReplications } from "../../src/study/method/runMonteCarlo.js";
import { powerFeed } from "./powerFeed.js";

const HOUR = 3600;
const YEAR = 8766 * HOUR;
const feed = { life: 400 * HOUR, repair: 20 * HOUR, reboot: 2 * HOUR };

const never = exponential({ mean: Number.POSITIVE_INFINITY });

/** One server that never fails by itself, so all its downtime comes from its power feeds. */
const server: ClusterConfig = {
  classes: [
    {
      name: "server",
      count: 1,
      modes: [
        {
          name: "hardware",
          life: never,
          detection: immediate(),
          repair: never,
          needsCrew: false,
          recovery: "failover",
          parts: { count: 1, need: 1, swap: immediate() },
        },
      ],
    },
  ],
  slots: 1,
  need: 1,
  hosting: "each",
  crews: 1,
  takeover: { law: immediate(), coverage: 1, manual: immediate() },
  standby: { factor: 1, latent: 0, test: immediate() },
  survivorsFailWhileDown: true,
};

/** Adding the mechanism takes only this list entry. */
const mechanisms = [
  ...CLUSTER_MECHANISMS,
  powerFeed({
    rack: [0],
    life: exponential({ mean: feed.life }),
    repair: exponential({ mean: feed.repair }),
    reboot: exponential({ mean: feed.reboot }),
  }),
];

/**
 * Solves the model by hand. With a = 1/life, m = 1/repair and g = 1/reboot, the feeds form an independent M/M/2 pair,
 * both down for a fraction d = (a/(a+m))². A server that is off boots at rate g, whatever the feeds do meanwhile (its
 * fault is repaired in place), and can fail again only once it works. The states (server up or off, feeds down) are u0
 * u1 u2 o0 o1 o2; u2 is reached only from o2.
 */
function solveByHand() {
  const a = 1 / feed.life;
  const m = 1 / feed.repair;
  const g = 1 / feed.reboot;
  // The generator matrix over u0 u1 u2 o0 o1 o2, whose balance equations are solved by elimination.
  const q = [
    [-2 * a, 2 * a, 0, 0, 0, 0],
    [m, -(m + a), 0, 0, 0, a],
    [0, 2 * m, -2 * m, 0, 0, 0],
    [g, 0, 0, -(g + 2 * a), 2 * a, 0],
    [0, g, 0, m, -(g + m + a), a],
    [0, 0, g, 0, 2 * m, -(g + 2 * m)],
  ];
  const pi = stationary(q);
  return { off: pi[3] + pi[4] + pi[5], dark: pi[2] + pi[5], darkInClosedForm: (a / (a + m)) ** 2 };
}

/**
 * Returns the stationary distribution of a generator, by Gauss-Jordan elimination with the last equation replaced by
 * the normalization.
 */
function stationary(q: readonly (readonly number[])[]): number[] {
  const n = q.length;
  const rows = Array.from({ length: n }, (_, j) => [
    ...(j < n - 1 ? q.map((row) => row[j]) : q.map(() => 1)),
    j < n - 1 ? 0 : 1,
  ]);
  for (let i = 0; i < n; i++) {
    const pivot = rows
      .slice(i)
      .reduce((best, row, k) => (Math.abs(row[i]) > Math.abs(rows[best][i]) ? i + k : best), i);
    [rows[i], rows[pivot]] = [rows[pivot], rows[i]];
    for (let k = 0; k < n; k++) {
      if (k === i) continue;
      const factor = rows[k][i] / rows[i][i];
      for (let j = i; j <= n; j++) rows[k][j] -= factor * rows[i][j];
    }
  }
  return rows.map((row, i) => row[n] / row[i]);
}

describe("a mechanism added from outside, in one file and one line", () => {
  const model = buildClusterModel(server, mechanisms);
  const known = solveByHand();

  it("is part of the Markov chain, which matches the balance equations solved by hand", () => {
    const chain = generateMarkovChain(model);
    const pi = solveSteadyState(chain);
    expect(steadyStateMean(pi, getRewardVector(chain, 0)) / known.off).toBeCloseTo(1, 10);
    expect(steadyStateMean(pi, getRewardVector(chain, model.levels.indexOf("dark"))) / known.dark).toBeCloseTo(1, 10);
    expect(known.dark / known.darkInClosedForm).toBeCloseTo(1, 12);
  });

  it("gives the same unavailability in simulation, with the downtime attributed to it", () => {
    const observation: SimulationMeasurementSpec = {
      warmup: 1000 * HOUR,
      horizon: 20 * YEAR,
      unseenOutage: feed.reboot,
      rto: HOUR,
      rtoFrom: "disruption",
    };
    const plan = { seed: "feeds", replications: 60, precision: 1, maxEvents: Infinity, level: 0.999 };
    const metrics = computeMonteCarloMetrics(model, runMonteCarloReplications(model, observation, plan), null, 0.999);
    expect(metrics.unavailability.low).toBeLessThan(known.off);
    expect(metrics.unavailability.high).toBeGreaterThan(known.off);
    const { power, hardware } = metrics.downtimeByOrigin;
    expect(power.mean! / (metrics.unavailability.mean! * YEAR)).toBeCloseTo(1, 12);
    expect(hardware?.mean ?? 0).toBe(0);
  });

  it("lists its feeds among the components that can fail, next to the node", () => {
    expect(model.components?.map(({ name, fault, count }) => `${count} ${name}: ${fault}`)).toEqual([
      "1 node: hardware",
      "1 node: power",
      "2 power feed: feed",
    ]);
  });

  it("throws if it halts the work without attributing the downtime", () => {
    const halting: ClusterMechanism = {
      name: "halting",
      build: () => ({ bind: (context) => ({ onSignal: { begin: () => addServiceHaltCondition(context, 0) } }) }),
    };
    const halted = buildClusterModel(server, [...CLUSTER_MECHANISMS, halting]);
    expect(() => computeExactMetrics(halted, YEAR)).toThrow("without attributing the downtime");
  });

  it("throws if two mechanisms own the same state", () => {
    expect(() => buildClusterModel(server, [...mechanisms, mechanisms.at(-1)!])).toThrow(
      'two mechanisms declare "feed"',
    );
  });
});
