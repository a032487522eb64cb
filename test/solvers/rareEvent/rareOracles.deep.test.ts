// @module-tag deep
import { describe, expect, it } from "vitest";
import type { ClusterConfig } from "../../../src/cluster/clusterConfig.js";
import { buildClusterModel } from "../../../src/cluster/clusterModel.js";
import { mixture } from "../../../src/kernel/distributions/composite/mixture.js";
import { shiftDistribution } from "../../../src/kernel/distributions/composite/shifted.js";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import { empirical } from "../../../src/kernel/distributions/empirical.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { gamma } from "../../../src/kernel/distributions/gamma.js";
import { hyperexponentialFromMoments } from "../../../src/kernel/distributions/hyperexponential.js";
import { immediate } from "../../../src/kernel/distributions/immediate.js";
import { lognormal } from "../../../src/kernel/distributions/lognormal.js";
import { uniform } from "../../../src/kernel/distributions/uniform.js";
import { weibull } from "../../../src/kernel/distributions/weibull.js";
import { chiSquareQuantile } from "../../../src/kernel/math/special/cdfsAndQuantiles.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { RandomStream } from "../../../src/kernel/random/randomStream.js";
import { ratioEstimatorInterval } from "../../../src/kernel/statistics/means/ratioEstimator.js";
import { type Model, SYSTEM_DOWN_REWARD_INDEX } from "../../../src/kernel/stochasticModel.js";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import { computeRareEventMetrics } from "../../../src/metrics/fromRareEventSample.js";
import type { RareEventSample } from "../../../src/metrics/monteCarloSample.js";
import { createLengthBiasedSampler } from "../../../src/solvers/rareEvent/lengthBiasedSampler.js";
import {
  DEFAULT_RARE_EVENT_TUNING,
  DowntimeContributionStats,
  RareEventSimulator,
  type RareEventTuning,
} from "../../../src/solvers/rareEvent/rareEventSimulator.js";
import {
  ReplicationResultColumn,
  type SimulationMeasurementSpec,
} from "../../../src/solvers/simulation/observers/measurementSpec.js";
import {
  estimateRareEventUnavailability,
  ImportanceSamplingRun,
  predictMonteCarloEventsNeeded,
} from "../../../src/study/method/rareEventRun.js";
import { runMonteCarloReplications } from "../../../src/study/method/runMonteCarlo.js";
import { sampleCases } from "../../sampling.js";
import { columnRange } from "../simulation/columnRange.js";
import { buildKOfNConfig, RARE_EVENT_ORACLES } from "./rareOracles.js";

const HOUR = 3600;
const Z = 3.5;

const observe = (warmup: number, rto = 60): SimulationMeasurementSpec => ({
  warmup,
  horizon: 1,
  rto,
  rtoFrom: "disruption",
});
const plan = (seed: string, replications: number | "auto" = "auto", precision = 0.05) => ({
  seed,
  replications,
  precision,
  maxEvents: 20_000_000,
  level: 0.95,
});

function runRareEvent(
  model: Model,
  observation: SimulationMeasurementSpec,
  how = plan("seed"),
  tuning: RareEventTuning = DEFAULT_RARE_EVENT_TUNING,
): RareEventSample {
  const sample = new ImportanceSamplingRun(model, observation, how.seed, tuning).runUntil(how);
  if ("refused" in sample) throw new Error(sample.refused);
  return sample;
}

function meanAndError(values: ArrayLike<number>): { mean: number; error: number } {
  const n = values.length;
  const mean = Array.from(values).reduce((a, b) => a + b, 0) / n;
  const squares = Array.from(values).reduce((sum, x) => sum + (x - mean) ** 2, 0);
  return { mean, error: Math.sqrt(squares / (n - 1) / n) };
}

function sigmasOff(sample: RareEventSample, exact: number): number {
  const { mean, error } = meanAndError(sample.column(ReplicationResultColumn.REWARDS + SYSTEM_DOWN_REWARD_INDEX));
  return (mean / sample.observation.horizon - exact) / (error / sample.observation.horizon);
}

describe("rare downtime is estimated to ±5% and agrees with known results", () => {
  const squares: number[] = [];
  for (const { name, model, exact, warmup } of sampleCases(4, RARE_EVENT_ORACLES)) {
    it(`${name}: ${exact.toExponential(3)}`, () => {
      const sample = runRareEvent(model, observe(warmup), plan(name));
      const z = sigmasOff(sample, exact);
      squares.push(z * z);
      const { mean, high } = estimateRareEventUnavailability(sample, 0.95);
      expect((high - mean!) / mean!).toBeLessThan(0.05);
      expect(sample.isTruncated).toBe(false);
      expect(Math.abs(z)).toBeLessThan(Z);
    });
  }

  it("with deviations as large as chance predicts", () => {
    expect(squares.length).toBeGreaterThanOrEqual(10);
    const mean = squares.reduce((a, b) => a + b, 0) / squares.length;
    expect(mean).toBeGreaterThan(chiSquareQuantile(0.0005, squares.length) / squares.length);
    expect(mean).toBeLessThan(chiSquareQuantile(0.9995, squares.length) / squares.length);
  });
});

describe("its metrics match those of the exact solver", () => {
  for (const name of ["L2 changed", "3 of 5, 8760/1 h", "two failure modes"]) {
    it(name, () => {
      const { model, warmup } = RARE_EVENT_ORACLES.find((oracle) => oracle.name === name)!;
      const decade = 87_660 * HOUR;
      const exact = computeExactMetrics(model, decade);
      const found = computeRareEventMetrics(model, runRareEvent(model, observe(warmup), plan(name)), decade, 0.9999);
      const pairs = [
        ["mttf", found.mttf, exact.mttf!],
        ["mission downtime", found.mission?.downtime, exact.mission!.downtime],
        ["mission outages", found.mission?.outages, exact.mission!.outages],
        ["unreliability", found.mission?.unreliability, exact.mission!.unreliability],
        ["unavailability", found.unavailability, exact.unavailability],
        ["served", found.served, exact.served],
        ["degraded", found.degraded, exact.degraded],
        ["outagesPerYear", found.outagesPerYear, exact.outagesPerYear],
        ["perService", found.perService.outagesPerYear, exact.perService.outagesPerYear],
        ...Object.entries(exact.downtimeByPhase)
          .filter(([, { mean }]) => mean !== 0)
          .map(([cause, value]) => [cause, found.downtimeByPhase[cause], value] as const),
        ...Object.entries(exact.downtimeByOrigin).map(
          ([cause, value]) => [cause, found.downtimeByOrigin[cause], value] as const,
        ),
        ...Object.entries(exact.figures).map(([reward, value]) => [reward, found.figures[reward], value] as const),
      ] as const;
      for (const [metric, ours, theirs] of pairs) {
        expect(ours, metric).toBeDefined();
        expect(ours!.low, metric).toBeLessThanOrEqual(theirs.mean! * (1 + 1e-12));
        expect(ours!.high, metric).toBeGreaterThanOrEqual(theirs.mean! * (1 - 1e-12));
      }
    });
  }
});

describe("weighted durations of rare outages", () => {
  const durations = (name: string, seed: string, replications: number | "auto" = "auto") => {
    const { model, warmup } = RARE_EVENT_ORACLES.find((oracle) => oracle.name === name)!;
    const sample = runRareEvent(model, observe(warmup, HOUR / 4), plan(seed, replications));
    return computeRareEventMetrics(model, sample, HOUR, 0.9999);
  };
  const QUANTILES = { p5: 0.05, p50: 0.5, p95: 0.95, p99: 0.99 } as const;

  // Three of five stay down until the first of three repairs ends. A fourth failure meanwhile has a chance of one in
  // ten thousand.
  const firstOfThree = (q: number) => (-Math.log1p(-q) * HOUR) / 3;
  // The second of three nodes fails at a uniform time within the hour of the first one's repair.
  const evenly = (q: number) => q * HOUR;
  it.each([
    ["3 of 5, 8760/1 h", firstOfThree, Math.exp(-3 / 4)],
    ["2 of 3 Weibull 2 / deterministic", evenly, 3 / 4],
  ])("%s: have the right quantiles and fraction beyond an RTO of 15 minutes", (name, quantile, beyond) => {
    const { outageDuration, timeToRecover, violations } = durations(name, "lengths");
    for (const [key, q] of Object.entries(QUANTILES) as [keyof typeof QUANTILES, number][]) {
      const { low, high } = outageDuration![key];
      expect(low, key).toBeLessThan(quantile(q) * 1.004);
      expect(high, key).toBeGreaterThan(quantile(q) * 0.996);
    }
    // With hundreds of effective outages, the median is known to a few percent of the weight.
    expect(outageDuration!.count).toBeGreaterThan(300);
    expect(outageDuration!.p50.high / outageDuration!.p50.low).toBeLessThan(1.6);
    expect(timeToRecover!.p50).toEqual(outageDuration!.p50);
    expect(violations!.withinShare!.low).toBeLessThan(1 - beyond);
    expect(violations!.withinShare!.high).toBeGreaterThan(1 - beyond);
  });

  it("the confidence interval of the median has nominal coverage", () => {
    const { model, warmup } = RARE_EVENT_ORACLES.find((oracle) => oracle.name === "3 of 5, 8760/1 h")!;
    const runs = 40;
    let covered = 0;
    for (let run = 0; run < runs; run++) {
      const { outage } = runRareEvent(model, observe(warmup), plan(`median ${run}`, 32)).durations;
      const { low, high } = outage.quantileInterval(0.5, 0.95);
      if (low <= firstOfThree(0.5) && firstOfThree(0.5) <= high) covered++;
    }
    // With 95% coverage, the count is lower in fewer than 0.1% of cases.
    expect(covered).toBeGreaterThanOrEqual(33);
  });
});

/** Six nodes including a spare, with many features, failing often enough for plain Monte Carlo. */
function busyCluster(changes: Partial<ClusterConfig> = {}): ClusterConfig {
  const mode = {
    name: "hardware",
    life: weibull({ mean: 1500 * HOUR, shape: 1.5 }),
    detection: deterministic({ value: 3.5 }),
    repair: lognormal({ mean: 12 * HOUR, sigma: 0.8 }),
    needsCrew: true,
    recovery: "failover" as const,
    parts: { count: 1, need: 1, swap: immediate() },
  };
  const disks = {
    ...mode,
    name: "disks",
    life: exponential({ mean: 4000 * HOUR }),
    repair: deterministic({ value: 6 * HOUR }),
    parts: { count: 2, need: 1, swap: gamma({ mean: 30 * HOUR, shape: 2 }) },
  };
  const restart = {
    ...mode,
    name: "os",
    life: exponential({ mean: 2000 * HOUR }),
    repair: deterministic({ value: 300 }),
    needsCrew: false,
    recovery: "in-place" as const,
  };
  return {
    classes: [{ name: "node", count: 6, modes: [mode, disks, restart] }],
    slots: 5,
    need: 5,
    hosting: "each",
    crews: 1,
    takeover: { law: deterministic({ value: 30 }), coverage: 0.9, manual: lognormal({ mean: HOUR, sigma: 0.5 }) },
    standby: { factor: 0.5, latent: 0.2, test: deterministic({ value: 50 * HOUR }) },
    commonCause: {
      every: exponential({ mean: 60_000 * HOUR }),
      detection: immediate(),
      repair: gamma({ mean: 5 * HOUR, shape: 2 }),
      needsCrew: true,
    },
    survivorsFailWhileDown: true,
    ...changes,
  };
}

describe("every result column matches plain Monte Carlo", () => {
  const { EVENTS, YEARS_VIOLATED, VIOLATION_AHEAD, MISSION_DOWN, MISSION_OUTAGES, MISSION_FAILED, FIRST_OUTAGE } =
    ReplicationResultColumn;
  const notEstimated: readonly number[] = [
    EVENTS,
    YEARS_VIOLATED,
    // Computed per excursion, whereas in plain simulation the years ahead of several overlap. See
    // violationFreeYears.test.ts.
    VIOLATION_AHEAD,
    // The previous two, by disruption class.
    ...columnRange(ReplicationResultColumn.YEARS_VIOLATED_BY_CAUSE, ReplicationResultColumn.DATA_LOSSES),
    MISSION_DOWN,
    MISSION_OUTAGES,
    MISSION_FAILED,
    FIRST_OUTAGE,
  ];
  const configs: Record<string, ClusterConfig> = {
    "n+1, heartbeat timeout, 30 s takeover, coverage, latent faults, redundant disks, common cause": busyCluster(),
    "a shared service whose survivors rest while it is down": busyCluster({
      slots: 6,
      need: 4,
      hosting: "shared",
      survivorsFailWhileDown: false,
    }),
  };
  for (const [name, config] of Object.entries(configs)) {
    it(name, () => {
      const model = buildClusterModel(config);
      const warmup = 6000 * HOUR;
      const fast = runRareEvent(model, observe(warmup), plan("fast", 200));
      const slow = runMonteCarloReplications(
        model,
        { ...observe(warmup), horizon: fast.observation.horizon * 2 },
        plan("slow", 200),
      );
      let compared = 0;
      for (let c = 0; c < ReplicationResultColumn.REWARDS + model.levels.length + model.causes.length; c++) {
        if (notEstimated.includes(c)) continue;
        const a = meanAndError(fast.column(c));
        const b = meanAndError(slow.column(c).map((x) => x / 2));
        if (a.mean === 0 && b.mean === 0) continue;
        compared++;
        expect(
          Math.abs(a.mean - b.mean) / Math.hypot(a.error, b.error),
          `column ${c}: ${a.mean} for ${b.mean}`,
        ).toBeLessThan(4);
      }
      expect(compared).toBeGreaterThan(15);
    });
  }
});

describe("rare-event simulation", () => {
  const { model, warmup, exact } = RARE_EVENT_ORACLES.find(({ name }) => name === "2 of 3, 8760/1 h")!;

  it("gives the same rows for the same seed, and different rows for another", () => {
    const rows = (seed: string) =>
      runRareEvent(model, observe(warmup), plan(seed, 20)).column(
        ReplicationResultColumn.REWARDS + SYSTEM_DOWN_REWARD_INDEX,
      );
    expect(rows("a")).toEqual(rows("a"));
    expect(rows("a")).not.toEqual(rows("b"));
  });

  it("gives a replication the same row regardless of which were computed before", () => {
    const observation = { ...observe(warmup), horizon: 1e8 };
    const simulator = () => new RareEventSimulator(model, deriveRngKeyFromSeed("s"), observation, HOUR);
    const inOrder = simulator();
    const rows = [0, 1, 2, 3].map((r) => inOrder.replicate(r).slice());
    const other = simulator();
    for (const r of [3, 1]) expect(other.replicate(r)).toEqual(rows[r]);
  });

  it("is unbiased for any forcing strength and number of branches", () => {
    for (const effort of [
      { force: 0.3, balance: 0, branches: 1 },
      { force: 0.6, balance: 1, branches: 5 },
    ]) {
      expect(Math.abs(sigmasOff(runRareEvent(model, observe(warmup), plan("push"), effort), exact))).toBeLessThan(Z);
    }
  });

  it("has a likelihood ratio that is right to within 1%", () => {
    // Two nodes are left for an hour. One of them fails with probability 1 − e^(−2·1/8760), which is an outage.
    const three = buildClusterModel(
      buildKOfNConfig(2, 3, exponential({ mean: 8760 * HOUR }), deterministic({ value: HOUR })),
    );
    const exactly = -Math.expm1(-2 / 8760);
    const observation = { ...observe(0), horizon: 1e9 };
    const simulator = new RareEventSimulator(three, deriveRngKeyFromSeed("mutant"), observation, HOUR);
    const counts: number[] = [];
    const outages = Array.from({ length: 1200 }, (_, r) => {
      const before = simulator.excursions;
      const found = simulator.replicate(r)[ReplicationResultColumn.OUTAGES]!;
      counts.push(simulator.excursions - before);
      return found;
    });
    const { mean, high } = ratioEstimatorInterval(outages, counts, 0.95);
    const error = (high - mean!) / 1.966;
    expect(Math.abs(mean! - exactly)).toBeLessThan(Z * error);
    expect(Z * error).toBeLessThan(0.01 * exactly);
  });

  it("predicts whether plain Monte Carlo would be feasible", () => {
    const events = (name: string) => {
      const oracle = RARE_EVENT_ORACLES.find((o) => o.name === name)!;
      const sample = runRareEvent(oracle.model, observe(oracle.warmup));
      return predictMonteCarloEventsNeeded(sample, sample.eventsPerSecond, 0.05);
    };
    expect(events("2 of 3, 200/4 h")).toBeLessThan(3e6);
    expect(events("3 of 5, 8760/1 h")).toBeGreaterThan(1e9);
  });

  it("refuses a system that is rarely healthy, and gives the reason", () => {
    const large = buildClusterModel(
      buildKOfNConfig(1000, 2000, exponential({ mean: 1000 * HOUR }), exponential({ mean: 100 * HOUR })),
    );
    expect(new ImportanceSamplingRun(large, observe(0), "s").runUntil(plan("s"))).toEqual({
      refused: "the cluster never returned to full health in the pilot run",
    });
  });

  it("flags weights that predict fewer outages than the unweighted trunk observed", () => {
    const frequent = RARE_EVENT_ORACLES.find(({ name }) => name === "2 of 3, 200/4 h")!;
    const of = (misweight: number) =>
      runRareEvent(frequent.model, observe(frequent.warmup), plan("seen", 100), {
        ...DEFAULT_RARE_EVENT_TUNING,
        misweight,
      }).diagnostics.join();
    expect(of(1)).toBe("");
    expect(of(0.5)).toMatch(/unweighted sampling saw [\d,]+ outages where the weighted estimate predicts/);
  });

  it("flags a result that rests on few terms", () => {
    const sample = runRareEvent(model, observe(warmup), plan("s", 2));
    expect(sample.diagnostics.join()).toMatch(/effective sample size is \d+, below the required 100/);
    const terms = new DowntimeContributionStats();
    for (const x of [1, 1, 1, 1]) terms.add(x);
    expect(terms.effective).toBe(4);
    terms.add(1000);
    expect(terms.effective).toBeLessThan(1.01);
  });
});

describe("a length-biased distribution", () => {
  const distributions = {
    exponential: exponential({ mean: 3 }),
    lognormal: lognormal({ mean: 3, sigma: 0.7 }),
    gamma: gamma({ mean: 3, shape: 2.5 }),
    weibull: weibull({ mean: 3, shape: 1.7 }),
    uniform: uniform({ from: 1, to: 5 }),
    hyperexponential: hyperexponentialFromMoments({ mean: 3, cv: 2 }),
    empirical: empirical({ values: [1, 2, 2, 7] }),
    shifted: shiftDistribution({ by: 1, distribution: gamma({ mean: 2, shape: 2 }) }),
    mixture: mixture({
      parts: [
        { weight: 1, distribution: weibull({ mean: 1, shape: 2 }) },
        { weight: 2, distribution: exponential({ mean: 4 }) },
      ],
    }),
  };
  for (const [name, distribution] of Object.entries(distributions)) {
    it(`of ${name} has mean (variance + mean²)/mean, and the density x·g(x)/mean`, () => {
      const stream = new RandomStream();
      stream.seed(1, 2, 3, 4);
      const sample = createLengthBiasedSampler(distribution)!;
      const values = Array.from({ length: 40_000 }, () => sample(stream));
      const first = meanAndError(values);
      expect(
        Math.abs(first.mean - (distribution.variance + distribution.mean * distribution.mean) / distribution.mean) /
          first.error,
      ).toBeLessThan(4);
      const reciprocal = meanAndError(values.map((x) => 1 / (1 + x)));
      const plain = meanAndError(
        Array.from({ length: 40_000 }, () => distribution.sample(stream)).map((x) => x / distribution.mean / (1 + x)),
      );
      expect(Math.abs(reciprocal.mean - plain.mean) / Math.hypot(reciprocal.error, plain.error)).toBeLessThan(4);
    });
  }

  it("of a constant is that constant", () => {
    expect(createLengthBiasedSampler(deterministic({ value: 5 }))!(new RandomStream())).toBe(5);
  });
});
