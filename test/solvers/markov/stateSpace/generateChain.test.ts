// @module-tag deep
import { describe, expect, it } from "vitest";
import type { ClusterConfig } from "../../../../src/cluster/clusterConfig.js";
import { buildClusterModel, type ClusterModel } from "../../../../src/cluster/clusterModel.js";
import type { FailureModeSpec } from "../../../../src/cluster/clusterSpec.js";
import { deterministic } from "../../../../src/kernel/distributions/deterministic.js";
import type { Distribution } from "../../../../src/kernel/distributions/distribution.js";
import { exponential } from "../../../../src/kernel/distributions/exponential.js";
import { erlang } from "../../../../src/kernel/distributions/gamma.js";
import { hyperexponential } from "../../../../src/kernel/distributions/hyperexponential.js";
import { immediate } from "../../../../src/kernel/distributions/immediate.js";
import { lognormal } from "../../../../src/kernel/distributions/lognormal.js";
import { SYSTEM_DOWN_REWARD_INDEX } from "../../../../src/kernel/stochasticModel.js";
import { computeMonteCarloMetrics } from "../../../../src/metrics/fromMonteCarlo.js";
import {
  generateMarkovChain,
  type MarkovChainGenerationOptions,
  TooManyStatesError,
} from "../../../../src/solvers/markov/stateSpace/generateChain.js";
import {
  getRewardVector,
  type MarkovChain,
  rewardUpwardJumpRates,
} from "../../../../src/solvers/markov/stateSpace/markovChain.js";
import type { ErlangPhaseCountByActivity } from "../../../../src/solvers/markov/stateSpace/phaseTypeApproximation.js";
import { findRecurrentStates } from "../../../../src/solvers/markov/steadyState/recurrentStates.js";
import { solveSteadyState, steadyStateMean } from "../../../../src/solvers/markov/steadyState/steadyState.js";
import { meanTimeToFirstOutage } from "../../../../src/solvers/markov/transient/meanTimeToFirstOutage.js";
import { solveMissionReliability } from "../../../../src/solvers/markov/transient/missionReliability.js";
import { runMonteCarloReplications } from "../../../../src/study/method/runMonteCarlo.js";

const HOUR = 3600;
const hours = (mean: number): Distribution => exponential({ mean: mean * HOUR });
const never = exponential({ mean: Number.POSITIVE_INFINITY });

const hardware: FailureModeSpec = {
  name: "hardware",
  life: hours(100),
  detection: immediate(),
  repair: hours(10),
  needsCrew: true,
  recovery: "failover",
  parts: { count: 1, need: 1, swap: immediate() },
};

interface Overrides extends Partial<Omit<ClusterConfig, "classes" | "standby">> {
  readonly nodes: number;
  readonly modes?: readonly FailureModeSpec[];
  readonly factor?: number;
}

/**
 * Builds a cluster with one node class and, by default, one slot. Everything except lifetime and repair is immediate.
 */
function buildConfig({ nodes, modes = [hardware], factor = 1, ...rest }: Overrides): ClusterConfig {
  return {
    classes: [{ name: "node", count: nodes, modes }],
    slots: 1,
    need: 1,
    hosting: "each",
    crews: 1,
    takeover: { law: immediate(), coverage: 1, manual: immediate() },
    standby: { factor, latent: 0, test: immediate() },
    survivorsFailWhileDown: true,
    ...rest,
  };
}

const buildChain = (overrides: Overrides, options: MarkovChainGenerationOptions = {}): MarkovChain =>
  generateMarkovChain(buildClusterModel(buildConfig(overrides)), options);

function unavailability(overrides: Overrides, options: MarkovChainGenerationOptions = {}): number {
  const chain = buildChain(overrides, options);
  return steadyStateMean(solveSteadyState(chain), getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX));
}

function catchError(work: () => unknown): unknown {
  try {
    return work();
  } catch (error) {
    return error;
  }
}

const relativeError = (value: number, known: number): number => Math.abs(value / known - 1);

/** Returns the 99.9% confidence interval of unavailability from a simulation with the true distributions. */
function simulated(overrides: Overrides) {
  const model = buildClusterModel(buildConfig(overrides));
  const observation = { warmup: 2000 * HOUR, horizon: 50_000 * HOUR, rto: HOUR, rtoFrom: "disruption" } as const;
  const options = { seed: "enumerate", replications: 60, precision: 1, maxEvents: Infinity, level: 0.999 };
  return computeMonteCarloMetrics(model, runMonteCarloReplications(model, observation, options), null, 0.999)
    .unavailability;
}

/** Repair distributions with a mean of 10 h, and their Laplace transforms g(s) = E[e^(−sR)]. */
const MEAN = 10 * HOUR;
const branches = [
  { weight: 0.9, mean: 5 * HOUR },
  { weight: 0.1, mean: 55 * HOUR },
];
const repairs: Record<
  string,
  { law: Distribution; phases: ErlangPhaseCountByActivity; transform: (s: number) => number }
> = {
  exponential: { law: hours(10), phases: {}, transform: (s) => 1 / (1 + s * MEAN) },
  "Erlang-4": {
    law: erlang({ mean: MEAN, stages: 4 }),
    phases: { repair: 4 },
    transform: (s) => (1 + (s * MEAN) / 4) ** -4,
  },
  hyperexponential: {
    law: hyperexponential({ branches }),
    phases: { repair: "match" },
    transform: (s) => branches.reduce((sum, { weight, mean }) => sum + weight / (1 + s * mean), 0),
  },
};

describe("a pair with one crew and any repair distribution", () => {
  const lambda = 1 / (100 * HOUR);
  const cold = (g: number) => 1 - 1 / (lambda * MEAN + g);
  function hot(g: number): number {
    const overlap = (1 - g) / lambda;
    const up = overlap + g / (2 * lambda);
    const down = MEAN - overlap;
    return down / (up + down);
  }

  it("is down 0.009009… of the time with a cold standby and 0.01639… with a hot one", () => {
    expect(relativeError(unavailability({ nodes: 2, factor: 0 }), 0.009009009009009)).toBeLessThan(1e-12);
    expect(relativeError(unavailability({ nodes: 2, factor: 1 }), 0.01639344262295)).toBeLessThan(1e-12);
  });

  for (const [name, { law: distribution, phases, transform }] of Object.entries(repairs)) {
    const modes = [{ ...hardware, repair: distribution }];
    const g = transform(lambda);

    it(`is solved exactly with ${name} repair and reports no approximation`, () => {
      expect(relativeError(unavailability({ nodes: 2, factor: 0, modes }, { phases }), cold(g))).toBeLessThan(1e-12);
      expect(relativeError(unavailability({ nodes: 2, factor: 1, modes }, { phases }), hot(g))).toBeLessThan(1e-12);
      expect(buildChain({ nodes: 2, modes }, { phases }).approximated).toEqual([]);
    });
  }

  it("approaches a deterministic repair as phases are added, and reports the approximation", () => {
    const modes = [{ ...hardware, repair: deterministic({ value: MEAN }) }];
    const error = (repair: number) =>
      relativeError(unavailability({ nodes: 2, factor: 0, modes }, { phases: { repair } }), 0.004814130076301);
    expect(error(10)).toBeLessThan(0.2);
    expect(error(100)).toBeLessThan(error(10) / 9);
    expect(buildChain({ nodes: 2, modes }, { phases: { repair: 10 } }).approximated).toEqual([
      { activity: "repair", kind: "deterministic", by: expect.stringContaining("10 phases"), ageless: 0 },
    ]);
  });

  it("is simulated with the true deterministic distribution", () => {
    const modes = [{ ...hardware, repair: deterministic({ value: MEAN }) }];
    for (const [factor, known] of [
      [0, 0.004814130076301],
      [1, 0.008756796171076],
    ]) {
      const { low, high } = simulated({ nodes: 2, factor, modes });
      expect(low).toBeLessThan(known);
      expect(high).toBeGreaterThan(known);
    }
  });
});

/*
 * A cold standby takes over at once, but only when the failure is detected after D; there is one crew. When a node
 * starts serving, the other has just gone to repair or has an exponential repair left, so all cycles are alike: a node
 * serves for 1/λ, is undetected for E[D], and the service waits 1/μ with the probability that the repair outlasts both,
 * λ/(λ + μ) · E[e^(−μD)].
 */
describe("a non-exponential detection time", () => {
  const lambda = 1 / (100 * HOUR);
  const mu = 1 / (10 * HOUR);
  const detection = 2 * HOUR;
  const known = (g: number) => {
    const down = detection + ((lambda / (lambda + mu)) * g) / mu;
    return down / (down + 1 / lambda);
  };
  const overrides = (distribution: Distribution): Overrides => ({
    nodes: 2,
    factor: 0,
    modes: [{ ...hardware, detection: distribution }],
  });

  it.each([1, 2, 10])("is exact for Erlang-%i", (k) => {
    const distribution = erlang({ mean: detection, stages: k });
    const value = unavailability(overrides(distribution), { phases: { detect: k } });
    expect(relativeError(value, known((1 + (mu * detection) / k) ** -k))).toBeLessThan(1e-12);
  });

  it("approximates a fixed delay with ten phases, within the expected error", () => {
    const value = unavailability(overrides(deterministic({ value: detection })), { phases: { detect: 10 } });
    expect(relativeError(value, known((1 + (mu * detection) / 10) ** -10))).toBeLessThan(1e-12);
    expect(relativeError(value, known(Math.exp(-mu * detection)))).toBeLessThan(1e-3);
  });

  it("is simulated as a true fixed delay", () => {
    const { low, high } = simulated(overrides(deterministic({ value: detection })));
    expect(low).toBeLessThan(known(Math.exp(-mu * detection)));
    expect(high).toBeGreaterThan(known(Math.exp(-mu * detection)));
  });
});

/**
 * The unavailability of k of n independently repaired units, each down a fraction q of the time, whatever the
 * distributions.
 */
function independent(n: number, k: number, q: number): number {
  let choose = 1;
  let sum = 0;
  for (let broken = 1; broken <= n; broken++) {
    choose = (choose * (n - broken + 1)) / broken;
    if (broken > n - k) sum += choose * q ** broken * (1 - q) ** (n - broken);
  }
  return sum;
}

describe("k of n with a crew for each node", () => {
  const overrides = (n: number, k: number, modes: readonly FailureModeSpec[] = [hardware]): Overrides => ({
    nodes: n,
    slots: n,
    need: k,
    hosting: "shared",
    crews: Number.POSITIVE_INFINITY,
    modes,
  });
  const q = 10 / 110;

  it.each(["match", 3, undefined] as const)("depends only on the mean of a lognormal repair (phases: %s)", (choice) => {
    const modes = [{ ...hardware, repair: lognormal({ mean: MEAN, sigma: 0.75 }) }];
    const phases = choice === undefined ? {} : { repair: choice };
    expect(relativeError(unavailability(overrides(4, 2, modes), { phases }), independent(4, 2, q))).toBeLessThan(1e-9);
  });

  it("depends only on the mean lifetime, also with Erlang phases", () => {
    const modes = [{ ...hardware, life: erlang({ mean: 100 * HOUR, stages: 3 }) }];
    expect(
      relativeError(unavailability(overrides(3, 2, modes), { phases: { fail: 3 } }), independent(3, 2, q)),
    ).toBeLessThan(1e-9);
  });

  it("keeps full precision at 6e-19: 4 of 7, MTBF 8760 h, MTTR 0.1 h", () => {
    const modes = [{ ...hardware, life: hours(8760), repair: hours(0.1) }];
    const known = independent(7, 4, 0.1 / 8760.1);
    expect(known).toBeCloseTo(5.943e-19, 21);
    expect(relativeError(unavailability(overrides(7, 4, modes)), known)).toBeLessThan(1e-12);
  });

  it("lumps identical nodes into n + 1 states instead of 2^n", () => {
    expect(buildChain(overrides(7, 4)).states).toBe(8);
  });

  it("lumps nodes with two failure modes by the count in each mode", () => {
    const software = { ...hardware, name: "software", life: hours(50), repair: hours(1) };
    const overrides: Overrides = { nodes: 3, crews: Number.POSITIVE_INFINITY, modes: [hardware, software] };
    // Up to two in repair: 1 + 2 + 3 states. All three: 4 states, two of which split by the mode that lost the slot.
    expect(buildChain(overrides).states).toBe(12);
    const rho = 10 / 100 + 1 / 50;
    expect(relativeError(unavailability(overrides), (rho / (1 + rho)) ** 3)).toBeLessThan(1e-12);
  });
});

describe("redundant components within a node", () => {
  const supplies = { count: 2, need: 1, swap: hours(5) };
  const modes = [{ ...hardware, name: "power", parts: supplies }];

  it("lumps dual power supplies into four states: both working, one being replaced, and the node in repair with one or none working", () => {
    // A replacement in progress continues while the node is in repair, which is the fourth state.
    expect(buildChain({ nodes: 1, modes }).states).toBe(4);
  });

  it("matches the solution by hand", () => {
    // One node goes from 2 to 1 working supplies at rate 2a, back at s, and down at a. It is down first with the other
    // supply's swap (s) still running, then without; the repair (m) renews what has failed. x2, x1, xa and xb follow
    // from the balance equations with x1 = 1.
    const a = 1 / 100;
    const s = 1 / 5;
    const m = 1 / 10;
    const xa = a / (s + m);
    const xb = (s * xa) / m;
    const x2 = (s + m * xa + m * xb) / (2 * a);
    const known = (xa + xb) / (x2 + 1 + xa + xb);
    expect(relativeError(unavailability({ nodes: 1, modes }), known)).toBeLessThan(1e-12);
  });
});

/** Returns the model with symmetry reduction disabled, by giving every member its own class. */
function allDifferent(model: ClusterModel): ClusterModel {
  const groups = model.layout.groups.map((group) => ({ ...group, classes: Int32Array.from(group.classes.keys()) }));
  return { ...model, layout: { ...model.layout, groups } };
}

describe("a chain with identical nodes lumped", () => {
  const software = { ...hardware, name: "software", life: hours(50), repair: hours(1), needsCrew: false };
  const supplies = { ...hardware, name: "power", parts: { count: 2, need: 1, swap: hours(5) } };
  const takeover = { law: hours(0.1), coverage: 0.9, manual: hours(1) };

  it.each<[string, Overrides]>([
    ["a pair with components", { nodes: 2, modes: [supplies], takeover }],
    [
      "three slots on four nodes",
      { nodes: 4, slots: 3, need: 3, modes: [{ ...hardware, detection: hours(0.1) }], takeover },
    ],
    ["two failure modes and a queue", { nodes: 3, slots: 2, need: 1, modes: [software, hardware], factor: 0.5 }],
    ["nodes that share a service", { nodes: 3, slots: 3, need: 2, hosting: "shared", modes: [software, supplies] }],
    [
      "a common cause",
      {
        nodes: 3,
        slots: 2,
        need: 2,
        commonCause: { every: hours(500), detection: hours(1), repair: hours(20), needsCrew: true },
      },
    ],
    [
      "shocks that hit some nodes",
      {
        nodes: 3,
        slots: 1,
        need: 1,
        commonCause: { every: hours(500), perNode: 0.4, detection: immediate(), repair: hours(20), needsCrew: true },
      },
    ],
    ["shared failures", { nodes: 3, slots: 2, need: 2, factor: 0.5, modes: [{ ...hardware, beta: 0.2 }] }],
    ["components that fail together", { nodes: 2, modes: [{ ...supplies, beta: 0.1 }], takeover }],
  ])("has the same steady state and time to first outage as the unlumped chain: %s", (_, overrides) => {
    const model = buildClusterModel(buildConfig(overrides));
    const merged = generateMarkovChain(model);
    const whole = generateMarkovChain(allDifferent(model));
    expect(whole.states).toBeGreaterThan(1.5 * merged.states);
    const metrics = (chain: MarkovChain) => {
      const pi = solveSteadyState(chain);
      const rewards = chain.levelNames.map((_, reward) => steadyStateMean(pi, getRewardVector(chain, reward)));
      const outages = steadyStateMean(
        pi,
        rewardUpwardJumpRates(chain, getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX)),
      );
      return [...rewards, outages, meanTimeToFirstOutage(chain)];
    };
    const known = metrics(whole);
    for (const [i, metric] of metrics(merged).entries()) {
      if (known[i] === 0) expect(metric).toBe(0);
      else expect(relativeError(metric, known[i]!)).toBeLessThan(1e-11);
    }
  });
});

describe("the size of a chain", () => {
  const many: Overrides = { nodes: 6, slots: 5, need: 5, modes: [{ ...hardware, detection: hours(0.1) }] };

  it("is limited, with an error message that says what to do", () => {
    expect(() => buildChain(many, { maxStates: 20 })).toThrow(TooManyStatesError);
    expect(() => buildChain(many, { maxStates: 20 })).toThrow(/more than 20 states.*simulate/);
  });

  it("is also limited for tens of thousands of nodes", () => {
    expect(() => buildChain({ nodes: 20_000 }, { maxStates: 1 })).toThrow(TooManyStatesError);
  });

  it("is refused early when many pods each may or may not recover, instead of enumerating 2¹⁰⁰ outcomes", () => {
    const takeover = { law: hours(0.1), coverage: 0.9, manual: hours(1) };
    const pods: Overrides = { nodes: 3, slots: 200, room: 100, hosting: "shared", takeover };
    expect(() => buildChain(pods, { maxStates: 50 })).toThrow(/too many transitions.*simulate/);
  });

  it("is forecast before phases multiply it", () => {
    const phases = { detect: 100, repair: 100 } as const;
    const modes = [{ ...hardware, detection: deterministic({ value: HOUR }), repair: deterministic({ value: HOUR }) }];
    expect(() => buildChain({ ...many, modes, crews: 3 }, { phases })).toThrow(/about \d{5,} states/);
  });

  it("is forecast accurately, taking the lumping of nodes in phases into account", () => {
    const modes = [{ ...hardware, detection: deterministic({ value: HOUR }) }];
    const overrides: Overrides = { nodes: 5, slots: 4, need: 4, crews: 2, modes };
    const phases = { detect: 6 };
    const { states } = buildChain(overrides, { phases });
    const match = /about (\d+) states/.exec(
      String(catchError(() => buildChain(overrides, { phases, maxStates: 200 }))),
    );
    expect(Number(match?.[1]) / states).toBeGreaterThan(0.95);
    expect(Number(match?.[1]) / states).toBeLessThan(1.1);
  });

  it("is reported through the progress callback", () => {
    const seen: [number, number][] = [];
    buildChain({ ...many, slots: 5 }, { progress: (done, known) => seen.push([done, known]) });
    expect(seen.length).toBeGreaterThan(0);
    expect(seen.every(([done, known]) => done < known)).toBe(true);
  });

  it("never exceeds the forecast bound", () => {
    const modes = [{ ...hardware, detection: deterministic({ value: HOUR }) }];
    const plain = buildChain({ nodes: 3, modes }).states;
    const phased = buildChain({ nodes: 3, modes }, { phases: { detect: 3 } }).states;
    expect(phased).toBeGreaterThan(plain);
    expect(phased).toBeLessThanOrEqual(plain * 3 ** 3);
  });
});

describe("a hyperexponential distribution", () => {
  it("starts in each branch with that branch's weight", () => {
    const modes = [{ ...hardware, life: hyperexponential({ branches }) }];
    const chain = buildChain({ nodes: 1, modes }, { phases: { fail: "match" } });
    // The states are working in either branch, and in repair. For one unit, A = MTTF/(MTTF + MTTR).
    expect(chain.states).toBe(3);
    expect(relativeError(unavailability({ nodes: 1, modes }, { phases: { fail: "match" } }), 0.5)).toBeLessThan(1e-12);
  });
});

describe("transient and absorbing states", () => {
  it("transient states have no steady-state probability", () => {
    // A pair whose nodes cannot be repaired ends with both failed.
    const chain = buildChain({ nodes: 2, modes: [{ ...hardware, repair: never }] });
    expect(findRecurrentStates(chain)).toHaveLength(1);
    expect(steadyStateMean(solveSteadyState(chain), getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX))).toBe(1);
    expect(relativeError(meanTimeToFirstOutage(chain), 150 * HOUR)).toBeLessThan(1e-12);
  });

  it("a system that never fails has no first outage", () => {
    const chain = buildChain({ nodes: 2, modes: [{ ...hardware, life: never }] });
    expect(chain.states).toBe(1);
    expect(meanTimeToFirstOutage(chain)).toBe(Number.POSITIVE_INFINITY);
    expect(solveMissionReliability(chain, HOUR)).toMatchObject({ downtime: 0, outages: 0, unreliability: 0 });
  });

  it("a chain with two closed classes has no steady state", () => {
    const fork: MarkovChain = {
      ...buildChain({ nodes: 1 }),
      states: 3,
      firstEdge: Int32Array.of(0, 2, 2, 2),
      target: Int32Array.of(1, 2),
      rate: Float64Array.of(1, 1),
    };
    expect(() => solveSteadyState(fork)).toThrow(/2 closed sets/);
  });
});

/*
 * For a single unit with a = 1/life, m = 1/repair and r = a + m, over a mission of length t: downtime = a/r · (t − (1 −
 * e^(−rt))/r), outages = a·(t − downtime), P(an outage) = 1 − e^(−at).
 */
describe("a mission", () => {
  function single(life: number, repair: number, t: number) {
    const a = 1 / life;
    const m = 1 / repair;
    const r = a + m;
    const downtime = (a / r) * (t + Math.expm1(-r * t) / r);
    return { downtime, outages: a * (t - downtime), unreliability: -Math.expm1(-a * t) };
  }

  it.each([
    ["by uniformization: few jumps", 100, 10, 1000],
    ["by squaring: 10⁹ jumps", 8760, 1e-5, 10_000],
    ["by squaring: stiff and rare", 1e6, 1e-3, 1e5],
  ])("of one unit matches the closed form, %s", (_, life, repair, t) => {
    const chain = buildChain({ nodes: 1, modes: [{ ...hardware, life: hours(life), repair: hours(repair) }] });
    const mission = solveMissionReliability(chain, t * HOUR);
    const known = single(life * HOUR, repair * HOUR, t * HOUR);
    expect(relativeError(mission?.downtime ?? 0, known.downtime)).toBeLessThan(1e-9);
    expect(relativeError(mission?.outages ?? 0, known.outages)).toBeLessThan(1e-9);
    expect(relativeError(mission?.unreliability ?? 0, known.unreliability)).toBeLessThan(1e-9);
  });

  it("has the steady-state outage rate if it is long", () => {
    const chain = buildChain({ nodes: 2 });
    const rate = steadyStateMean(
      solveSteadyState(chain),
      rewardUpwardJumpRates(chain, getRewardVector(chain, SYSTEM_DOWN_REWARD_INDEX)),
    );
    const t = 1e9 * HOUR;
    expect(relativeError((solveMissionReliability(chain, t)?.outages ?? 0) / t, rate)).toBeLessThan(1e-6);
  });
});
