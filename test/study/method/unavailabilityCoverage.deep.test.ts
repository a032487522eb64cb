// @module-tag deep

import { describe, expect, it } from "vitest";
import { buildClusterModel } from "../../../src/cluster/clusterModel.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import type { Distribution } from "../../../src/kernel/distributions/distribution.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { immediate } from "../../../src/kernel/distributions/immediate.js";
import type { Model } from "../../../src/kernel/stochasticModel.js";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import { computeMonteCarloMetrics } from "../../../src/metrics/fromMonteCarlo.js";
import { runMonteCarloReplications } from "../../../src/study/method/runMonteCarlo.js";
import { sampleCases } from "../../sampling.js";

const HOUR = 3600;
const RUNS = 1000;
const REPLICATIONS = 30;
/** The default warm-up for exponential lifetimes: twenty times the longest mean delay. */
const WARMUP_DELAYS = 20;

interface Servers {
  readonly nodes: number;
  /** 1 for a hot standby, 0 for a cold one. */
  readonly factor?: number;
  readonly life: number;
  readonly repair: Distribution;
  readonly takeover?: { readonly law: Distribution; readonly coverage: number; readonly manual: Distribution };
}

/** Builds one service on this many servers, with one crew. Means are in seconds. */
function servers({
  nodes,
  factor = 1,
  life,
  repair,
  takeover = { law: immediate(), coverage: 1, manual: immediate() },
}: Servers) {
  const hardware = {
    name: "hardware",
    life: exponential({ mean: life }),
    detection: immediate(),
    repair,
    needsCrew: true,
    recovery: "failover",
    parts: { count: 1, need: 1, swap: immediate() },
  } as const;
  return buildClusterModel({
    classes: [{ name: "server", count: nodes, modes: [hardware] }],
    slots: 1,
    need: 1,
    hosting: "each",
    crews: 1,
    takeover,
    standby: { factor, latent: 0, test: immediate() },
    survivorsFailWhileDown: true,
  });
}

interface Known {
  readonly name: string;
  readonly model: Model;
  readonly unavailability: number;
  readonly outagesPerYear: number;
  readonly longestDelay: number;
}

const exact = (model: Model) => {
  const { unavailability, outagesPerYear } = computeExactMetrics(model, YEAR);
  return { unavailability: unavailability.mean ?? Number.NaN, outagesPerYear: outagesPerYear.mean ?? Number.NaN };
};

const pair = servers({ nodes: 2, life: 100 * HOUR, repair: exponential({ mean: 10 * HOUR }) });
const failover = servers({
  nodes: 2,
  factor: 0,
  life: 1000 * HOUR,
  repair: exponential({ mean: HOUR }),
  takeover: { law: exponential({ mean: HOUR / 4 }), coverage: 0.5, manual: exponential({ mean: HOUR }) },
});

const CASES: readonly Known[] = [
  { name: "failovers, half of them manual", model: failover, ...exact(failover), longestDelay: HOUR },
];

/**
 * Counts how many of 1,000 seeded runs, each with this expected number of outages, have an interval that contains the
 * known unavailability.
 */
function runsCovered({ name, model, unavailability, outagesPerYear, longestDelay }: Known, expected: number): number {
  const horizon = ((expected / outagesPerYear) * YEAR) / REPLICATIONS;
  const warmup = WARMUP_DELAYS * longestDelay;
  const observation = {
    warmup,
    horizon,
    unseenOutage: longestDelay,
    rto: Number.POSITIVE_INFINITY,
    rtoFrom: "disruption",
  } as const;
  let covered = 0;
  for (let run = 0; run < RUNS; run++) {
    const plan = {
      seed: `coverage of ${name}, ${expected} outages, run ${run}`,
      replications: REPLICATIONS,
      precision: 1,
      maxEvents: Number.POSITIVE_INFINITY,
      level: 0.95,
    };
    const sample = runMonteCarloReplications(model, observation, plan);
    const { low, high } = computeMonteCarloMetrics(model, sample, null, 0.95).unavailability;
    if (low <= unavailability && unavailability <= high) covered++;
  }
  return covered;
}

/*
 * No method can account for long outages that it has not observed. If one outage in 500 makes up most of the downtime,
 * as in a pair with failovers of seconds and repairs of hours, hundreds of outages are too few. These cases have
 * outages of moderately unequal length.
 */
describe("coverage of the 95% confidence interval of unavailability over 1,000 runs", () => {
  const sizes = [
    { outages: 5, maxHits: 995 },
    { outages: 30, maxHits: 971 },
  ];
  describe.each(CASES)("$name", (known) => {
    it.each(sampleCases(2, sizes))("at about $outages expected outages", ({ outages, maxHits }) => {
      const hits = runsCovered(known, outages);
      expect(hits).toBeGreaterThanOrEqual(926);
      expect(hits).toBeLessThanOrEqual(maxHits);
    });
  });

  it("uses the exact solver as its reference, which gives 2ρ²/(1 + 2ρ + 2ρ²) for the hot pair", () => {
    const rho = 10 / 100;
    expect(exact(pair).unavailability).toBeCloseTo((2 * rho * rho) / (1 + 2 * rho + 2 * rho * rho), 12);
  });
});
