import { describe, expect, it } from "vitest";
import { loadScenarioAndClusterDesign } from "../../../../src/cli/scenarioLoading.js";
import type { ClusterConfig } from "../../../../src/cluster/clusterConfig.js";
import { buildClusterModel } from "../../../../src/cluster/clusterModel.js";
import type { FailureModeSpec } from "../../../../src/cluster/clusterSpec.js";
import { exponential } from "../../../../src/kernel/distributions/exponential.js";
import { immediate } from "../../../../src/kernel/distributions/immediate.js";
import { lognormal } from "../../../../src/kernel/distributions/lognormal.js";
import { SERVICE_DOWN_SHARE_REWARD_INDEX } from "../../../../src/kernel/stochasticModel.js";
import {
  analyzeDowntimeSensitivity,
  solveAndAnalyzeSensitivity,
} from "../../../../src/metrics/markovSensitivityAnalysis.js";
import type { MarkovSensitivityAnalysis } from "../../../../src/results/runResult.js";
import { generateMarkovChain } from "../../../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector } from "../../../../src/solvers/markov/stateSpace/markovChain.js";
import type { ErlangPhaseCountByActivity } from "../../../../src/solvers/markov/stateSpace/phaseTypeApproximation.js";
import { solveSteadyState, steadyStateMean } from "../../../../src/solvers/markov/steadyState/steadyState.js";

const HOUR = 3600;
const hours = (mean: number) => exponential({ mean: mean * HOUR });

interface Overrides {
  nodes: number;
  slots?: number;
  need?: number;
  life?: number;
  repair?: number;
  detection?: number;
  takeover?: number;
  manual?: number;
  fails?: number;
  unseen?: number;
  hosting?: "each" | "shared";
  crews?: number;
}

function mode(name: string, { life = 100, repair = 10, detection = 0 }: Partial<Overrides>): FailureModeSpec {
  return {
    name,
    life: hours(life),
    detection: detection > 0 ? hours(detection) : immediate(),
    repair: hours(repair),
    needsCrew: true,
    recovery: "failover",
    parts: { count: 1, need: 1, swap: immediate() },
  };
}

function buildConfig(overrides: Overrides, modes = [mode("hardware", overrides)]): ClusterConfig {
  const { nodes, slots = nodes, need = slots, takeover = 0, manual = 0, fails = 0, unseen = 0 } = overrides;
  return {
    classes: [{ name: "node", count: nodes, modes }],
    slots,
    need,
    hosting: overrides.hosting ?? "shared",
    crews: overrides.crews ?? Number.POSITIVE_INFINITY,
    takeover: {
      law: takeover > 0 ? hours(takeover) : immediate(),
      coverage: 1 - fails,
      manual: manual > 0 ? hours(manual) : immediate(),
    },
    standby: { factor: 1, latent: unseen, test: hours(50) },
    survivorsFailWhileDown: true,
  };
}

function solved(
  config: ClusterConfig,
  phases: ErlangPhaseCountByActivity = {},
): { unavailability: number; insight: MarkovSensitivityAnalysis } {
  const model = buildClusterModel(config);
  const chain = generateMarkovChain(model, { phases });
  const pi = solveSteadyState(chain);
  return {
    unavailability: steadyStateMean(pi, getRewardVector(chain, SERVICE_DOWN_SHARE_REWARD_INDEX)),
    insight: analyzeDowntimeSensitivity(model, chain, pi),
  };
}

const getElasticity = ({ insight }: { insight: MarkovSensitivityAnalysis }, parameter: string) =>
  insight.sensitivity.find((one) => one.parameter === parameter)?.elasticity ?? 0;

describe("elasticities", () => {
  it("of one unit are 1 − U for its repair time and −(1 − U) for its lifetime", () => {
    const found = solved(buildConfig({ nodes: 1 }));
    expect(getElasticity(found, "repair of hardware")).toBeCloseTo(1 - 10 / 110, 12);
    expect(getElasticity(found, "life of hardware")).toBeCloseTo(-(1 - 10 / 110), 12);
  });

  /*
   * For k of n units, each down a fraction q = MTTR/(MTTF + MTTR): U = Σ_{j>n−k} C(n, j) qʲ (1 − q)ⁿ⁻ʲ, so dU/dq = n
   * C(n − 1, k − 1) qⁿ⁻ᵏ (1 − q)ᵏ⁻¹, and d ln q = (1 − q) d ln MTTR = −(1 − q) d ln MTTF.
   */
  it.each([
    [3, 2, 8760, 1, 2],
    [3, 2, 100, 30, 1],
    [5, 3, 8760, 1, 3],
    [7, 4, 8760, 0.1, 4],
  ])("of %i units with %i needed, lifetime %d h and repair %d h, are about %i", (n, k, life, repair, about) => {
    const q = repair / (life + repair);
    const choose = (a: number, b: number) =>
      Array.from({ length: b }, (_, i) => (a - i) / (i + 1)).reduce((x, y) => x * y, 1);
    let known = 0;
    for (let j = n - k + 1; j <= n; j++) known += choose(n, j) * q ** j * (1 - q) ** (n - j);
    const slope = n * choose(n - 1, k - 1) * q ** (n - k) * (1 - q) ** (k - 1);
    const found = solved(buildConfig({ nodes: n, need: k, life, repair }));
    expect(found.unavailability / known).toBeCloseTo(1, 9);
    const elasticity = (slope * q * (1 - q)) / known;
    expect(Math.round(elasticity)).toBe(about);
    expect(getElasticity(found, "repair of hardware") / elasticity).toBeCloseTo(1, 9);
    expect(getElasticity(found, "life of hardware") / -elasticity).toBeCloseTo(1, 9);
  });

  const pair: Overrides = {
    nodes: 3,
    slots: 2,
    life: 1000,
    repair: 8,
    detection: 0.1,
    takeover: 0.2,
    manual: 2,
    fails: 0.1,
    unseen: 0.2,
    hosting: "each",
    crews: 1,
  };
  const parameters: [string, keyof Overrides][] = [
    ["life of hardware", "life"],
    ["repair of hardware", "repair"],
    ["detection of hardware", "detection"],
    ["takeover", "takeover"],
    ["manual recovery", "manual"],
    ["share of takeovers that fail", "fails"],
    ["share of spare failures unseen", "unseen"],
  ];

  it.each(parameters)("match a finite difference for %s", (name, parameter) => {
    const value = pair[parameter] as number;
    const step = 1e-4;
    const at = (factor: number) =>
      Math.log(solved(buildConfig({ ...pair, [parameter]: value * factor })).unavailability);
    const slope = (at(1 + step) - at(1 - step)) / (Math.log1p(step) - Math.log1p(-step));
    expect(Math.abs(slope)).toBeGreaterThan(1e-4);
    expect(getElasticity(solved(buildConfig(pair)), name)).toBeCloseTo(slope, 6);
  });

  it("of all durations sum to zero, since a fraction of time does not depend on the time scale", () => {
    for (const phases of [{}, { repair: 3, detect: 2 }]) {
      const found = solved(buildConfig(pair), phases);
      const durations = found.insight.sensitivity.filter(({ parameter }) => !parameter.startsWith("share"));
      expect(durations.length).toBe(6);
      expect(Math.abs(durations.reduce((sum, { elasticity }) => sum + elasticity, 0))).toBeLessThan(1e-9);
    }
  });

  it("scale all phases of a distribution together", () => {
    const slow = (factor: number) => ({
      ...mode("hardware", { life: 100 }),
      repair: lognormal({ mean: 10 * HOUR * factor, sigma: 0.8 }),
    });
    const overrides: Overrides = { nodes: 2, slots: 1, crews: 1 };
    const at = (factor: number) => solved(buildConfig(overrides, [slow(factor)]), { repair: "match" });
    const slope =
      Math.log(at(1.0001).unavailability / at(0.9999).unavailability) / (Math.log1p(1e-4) - Math.log1p(-1e-4));
    expect(getElasticity(at(1), "repair of hardware")).toBeCloseTo(slope, 6);
  });

  it("name a parameter shared by several faults once, after all of them", () => {
    const hardware = mode("hardware", {});
    const software = mode("software", { life: 50 });
    const names = solved(
      buildConfig({ nodes: 2, slots: 1 }, [hardware, { ...software, repair: hardware.repair }]),
    ).insight;
    expect(names.sensitivity.map(({ parameter }) => parameter).toSorted()).toEqual([
      "life of hardware",
      "life of software",
      "repair of hardware, software",
    ]);
  });
});

describe("Birnbaum importance", () => {
  it("of a node in 2 of 3 is 2q(1 − q)", () => {
    const q = 10 / 110;
    const [node] = solved(buildConfig({ nodes: 3, need: 2 })).insight.importance;
    expect(node).toMatchObject({ component: "node", fault: null, count: 3 });
    expect(node!.failed).toBeCloseTo(q, 12);
    expect(node!.birnbaum).toBeCloseTo(2 * q * (1 - q), 12);
  });

  it("of the link between two nodes that must both confirm writes is the probability that both work", () => {
    const network = {
      racks: [
        { name: "a", nodes: 1 },
        { name: "b", nodes: 1 },
      ],
      rings: 1,
      links: [{ between: [0, 1] as const, paths: 1, life: hours(200), repair: hours(5) }],
      detection: immediate(),
      resync: immediate(),
    };
    const quorum = { policy: "majority", commits: true, whenLost: "stop", stop: immediate() } as const;
    const pair = {
      ...buildConfig({ nodes: 2, slots: 1, hosting: "each" }),
      membership: { network, quorum, fencing: undefined },
    };
    const { insight, unavailability } = solved(pair);
    const q = 10 / 110;
    const l = 5 / 205;
    expect(unavailability).toBeCloseTo(1 - (1 - q) ** 2 * (1 - l), 12);
    const [node, link] = insight.importance.filter(({ fault }) => fault === null);
    expect(node!.birnbaum).toBeCloseTo((1 - q) * (1 - l), 12);
    expect(link).toMatchObject({ component: "link a–b", count: 1 });
    expect(link!.failed).toBeCloseTo(l, 12);
    expect(link!.birnbaum).toBeCloseTo((1 - q) ** 2, 12);
  });

  it("is reported per failure mode, and is equal for all modes of two nodes in series", () => {
    const modes = [mode("hardware", {}), mode("software", { life: 50, repair: 1 })];
    const { unavailability, insight } = solved(buildConfig({ nodes: 2, need: 2 }, modes));
    const q = 1 / (1 + 1 / (10 / 100 + 1 / 50));
    expect(insight.importance.map(({ fault }) => fault)).toEqual([null, "hardware", "software"]);
    for (const { birnbaum } of insight.importance) expect(birnbaum).toBeCloseTo(1 - q, 12);
    expect(unavailability).toBeCloseTo(1 - (1 - q) ** 2, 12);
  });
});

describe("cut sets", () => {
  const found = (config: ClusterConfig) =>
    solved(config).insight.cutSets.map(({ faults, outage }) => `${faults.join(" + ")}: ${outage}`);

  it("of a single server are any one failure", () => {
    expect(found(buildConfig({ nodes: 1 }))).toEqual(["hardware: lasting"]);
  });

  it("of 2 of 3 are any two faults and no single one", () => {
    expect(found(buildConfig({ nodes: 3, need: 2 }))).toEqual(["hardware + hardware: lasting"]);
  });

  it("of 3 of 5 have no order below three", () => {
    expect(found(buildConfig({ nodes: 5, need: 3 }))).toEqual([]);
  });

  it("of a failover pair are a gap for one fault, and a lasting outage for two or a failed failover", () => {
    const pair = buildConfig({ nodes: 2, slots: 1, detection: 0.1, takeover: 0.1, manual: 1, fails: 0.1 });
    expect(found(pair)).toEqual([
      "hardware: gap",
      "hardware + hardware: lasting",
      "hardware + failed takeover: lasting",
    ]);
  });

  it("of a pair with instant failover have no gap", () => {
    expect(found(buildConfig({ nodes: 2, slots: 1 }))).toEqual(["hardware + hardware: lasting"]);
  });

  it("list a common cause as a single point of failure, and distinguish node classes", () => {
    const old = mode("hardware", {});
    const young = mode("hardware", { life: 200 });
    const classes = [
      { name: "old", count: 1, modes: [old] },
      { name: "young", count: 1, modes: [young] },
    ];
    const commonCause = { every: hours(1e4), detection: immediate(), repair: hours(5), needsCrew: true };
    expect(found({ ...buildConfig({ nodes: 2, slots: 1 }), classes, commonCause })).toEqual([
      "common cause: lasting",
      "hardware (old) + hardware (young): lasting",
    ]);
  });

  it("list a fault that is repaired in place as a lasting outage", () => {
    const inPlace = { ...mode("application", {}), recovery: "in-place" as const, needsCrew: false };
    expect(found(buildConfig({ nodes: 2, slots: 1 }, [inPlace]))).toContain("application: lasting");
  });
});

describe("a cluster with network partitions", () => {
  const insightFor = (file: string) => {
    const { design } = loadScenarioAndClusterDesign(`scenarios/reference/${file}`, {});
    const chain = generateMarkovChain(design.model);
    return analyzeDowntimeSensitivity(design.model, chain, solveSteadyState(chain));
  };

  it("with votes split 2:1, fails on any two votes, or on a link and a vote of the larger side", () => {
    expect(insightFor("Q1.yaml").cutSets.map(({ faults }) => faults.join(" + "))).toEqual([
      "hardware + hardware",
      "hardware + link",
    ]);
  });

  it("names its links, and the elasticities of its durations sum to zero", () => {
    const { sensitivity } = insightFor("Q2.yaml");
    expect(sensitivity.map(({ parameter }) => parameter).toSorted()).toEqual([
      "life of hardware",
      "life of links",
      "repair of hardware",
      "repair of links",
    ]);
    expect(Math.abs(sensitivity.reduce((sum, { elasticity }) => sum + elasticity, 0))).toBeLessThan(1e-9);
  });
});

describe("the labels of an analysis", () => {
  it.each([
    "a-deletion-defeats-replicas",
    "a-host-that-is-down-is-not-lost",
    "a-synchronous-standby-stops-writes",
    "dr-in-another-room",
    "repaired-on-monday",
    "shared-storage-single-point-of-failure",
    "the-way-back-is-a-second-outage",
  ])("are readable text rather than identifiers: %s", (name) => {
    const { model } = loadScenarioAndClusterDesign(`scenarios/essay/${name}.yaml`, {}).design;
    const { sensitivity, cutSets } = solveAndAnalyzeSensitivity(model, { maxStates: 20_000 });
    const overrides = [...sensitivity.map(({ parameter }) => parameter), ...cutSets.flatMap(({ faults }) => faults)];
    expect(overrides.length).toBeGreaterThan(0);
    const identifiers = [...model.activities, ...model.choices]
      .map((kind) => kind.name)
      .filter((one) => /[A-Z]/.test(one));
    expect(overrides.filter((label) => identifiers.includes(label))).toEqual([]);
  });
});
