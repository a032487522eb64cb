import { migrateResult } from "../../src/jobs/migration/migrateResult.js";
import {
  complementEstimate,
  exactEstimate,
  scaleEstimate,
  UNKNOWN_ESTIMATE,
  unavailabilityToNines,
} from "../../src/kernel/statistics/estimateArithmetic.js";
import { readMetricsFromSolver, withDerivedMetrics } from "../../src/metrics/metricRegistry.js";
import { EMPTY_SOLVER_RESULT_READER } from "../../src/metrics/solverResultReader.js";
import type { DurationQuantiles, Estimate, RunResult } from "../../src/results/runResult.js";

const LINE = { quantity: 6, isBought: false, grade: "assumed" };

const YEAR = 8766 * 3600;

/** Gives a made-up result the assessment and the counts of defaults that follow from its figures, in place of any that it has. */
export function withAssessment(figures: Omit<RunResult, "assessment" | "defaultCounts">): RunResult {
  const { assessment: _stale, defaultCounts: _staleCounts, ...stored } = figures as RunResult;
  return migrateResult("result", stored as RunResult);
}

/** Creates an estimate with a 95% confidence interval of ± `relative` times the mean. */
export const estimateAround = (mean: number, relative = 0.07): Estimate => ({
  mean,
  low: mean * (1 - relative),
  high: mean * (1 + relative),
  level: 0.95,
});

export const unobservedEstimate = (high: number): Estimate => ({ mean: null, low: 0, high, level: 0.95 });

const quantiles = (
  p5: number,
  p50: number,
  p95: number,
  p99: number,
  max: number,
  count: number,
): DurationQuantiles => ({
  mean: estimateAround(p50 * 1.2),
  p5: estimateAround(p5, 0.02),
  p50: estimateAround(p50, 0.02),
  p95: estimateAround(p95, 0.03),
  p99: { mean: p99, low: p99 * 0.9, high: p99 * 1.2, level: 0.95 },
  max,
  count,
});

/** Returns the metrics that follow from the unavailability. */
function fromUnavailability(each: Estimate, all: Estimate, services: number, outages: Estimate) {
  return {
    availability: complementEstimate(all),
    nines: unavailabilityToNines(all),
    unavailability: all,
    downtimePerYear: scaleEstimate(all, YEAR),
    downtimePerMonth: scaleEstimate(all, YEAR / 12),
    outagesPerYear: scaleEstimate(outages, services),
    perService: {
      services,
      needed: services,
      unavailability: each,
      downtimePerYear: scaleEstimate(each, YEAR),
      outagesPerYear: outages,
    },
  };
}

/** A simulated result for five services and a spare, without objectives. Each service is down 52.596 min a year. */
export const simulatedResult: RunResult = withAssessment({
  formatVersion: "1.0",
  scenario: "five services, one spare",
  architecture: "n+1",
  nodes: 6,
  understood: "5 active + 1 spare",
  seed: "hasim",
  solver: "monte-carlo",
  choice: { asked: "auto", why: "outages are frequent: about 2 million events show enough of them", fellBack: false },
  replications: 1840,
  simulatedYears: 18400,
  cut: false,
  effectiveSampleSize: 1612.4,
  // Placeholder values for all other metrics.
  ...withDerivedMetrics(
    readMetricsFromSolver({
      ...EMPTY_SOLVER_RESULT_READER,
      share: () => estimateAround(0.5),
      secondsPerYear: () => estimateAround(1),
      frequency: () => estimateAround(1),
    }),
  ),
  ...fromUnavailability(estimateAround(1e-4), estimateAround(4.9e-4), 5, estimateAround(0.42)),
  served: complementEstimate(estimateAround(1e-4)),
  degraded: exactEstimate(0),
  downtimeByPhase: {
    detection: estimateAround(2_800),
    failover: estimateAround(6_900),
    manualRecovery: estimateAround(5_700, 0.2),
    capacityLost: estimateAround(55, 0.6),
    restart: estimateAround(20, 0.9),
  },
  downtimeByOrigin: { hardware: estimateAround(4_000), os: estimateAround(8_000), application: estimateAround(3_400) },
  planned: UNKNOWN_ESTIMATE,
  unplanned: UNKNOWN_ESTIMATE,
  mttf: estimateAround(14_900_000, 0.04),
  mission: {
    horizon: 10 * YEAR,
    downtime: estimateAround(154_000),
    outages: estimateAround(20.9),
    unreliability: almostCertain(),
  },
  timeToDetect: quantiles(2.1, 2.5, 2.95, 2.99, 3, 38_000),
  timeToRecover: quantiles(11, 26, 66, 5_400, 41_000, 38_000),
  outageDuration: quantiles(13, 29, 75, 5_400, 41_000, 38_000),
  rto: null,
  rpo: null,
  promise: { rto95: 75, rto99: 5400 },
  objectives: [],
  warnings: [],
  splitBrain: { incidentsPerYear: UNKNOWN_ESTIMATE, secondsPerYear: UNKNOWN_ESTIMATE },
  figures: {
    nodesUp: estimateAround(5.991, 0.0001),
    slotsServed: complementEstimate(estimateAround(1e-4)),
    belowFull: estimateAround(4.9e-4),
  },
  notes: ["planned downtime and split-brain are not modelled: their figures are unknown, not zero"],
  settingChanges: [],
  assumptions: [
    {
      what: "takeover",
      value: "lognormal, mean 30 s, sigma 0.5",
      grade: "assumed",
      source: "mount, start and warm up",
    },
    { what: "detection", value: "heartbeat every 1 s, 3 misses", grade: "vendor", source: "keepalived.conf(5)" },
  ],
  notModelled: ["common cause (one event that takes every node)", "loss of the site", "operator error"],
  yearlyDowntime: null,
  insight: null,
  layout: null,
  siteFailover: null,
  checkpoints: null,
  inputUncertainty: null,
  defaultsThatMatter: [],
  cost: {
    infrastructure: 24_360,
    outage: null,
    total: null,
    total95: null,
    shortfall95: null,
    perMinuteDown: null,
    laterPerMinute: [],
    credits: null,
    currency: "USD",
    lines: [
      {
        ...LINE,
        item: "server",
        kind: "hardware",
        unitPrice: 12_000,
        costPerYear: 14_400,
        isBought: true,
        source: "two-socket server",
      },
      { ...LINE, item: "power", kind: "power", unitPrice: 660, costPerYear: 3_960, source: "500 W" },
      {
        ...LINE,
        item: "repair contract four-hour",
        kind: "support",
        quantity: 1,
        unitPrice: 6_000,
        costPerYear: 6_000,
        source: "list price",
        grade: "vendor",
      },
    ],
  },
});

/** Returns the probability estimate for an event seen in every replication: high, but not known to be certain. */
function almostCertain(): Estimate {
  return { mean: null, low: 0.998, high: 1, level: 0.95 };
}

/** A result for a pair that misses its RTO, with priced outages. */
export const missedObjectivesResult: RunResult = withAssessment({
  ...simulatedResult,
  scenario: "two-node database",
  architecture: "active-passive",
  nodes: 2,
  understood: "1 active + 1 standby",
  seed: "a seed with blanks",
  ...fromUnavailability(estimateAround(3.2e-4), estimateAround(3.2e-4), 1, estimateAround(2.1)),
  rto: {
    objective: 60,
    from: "disruption",
    at: null,
    violationsPerYear: estimateAround(0.31, 0.1),
    yearWithout: estimateAround(0.73, 0.03),
    withinShare: estimateAround(0.852, 0.01),
    kept: estimateAround(0.852, 0.01),
    verdict: "missed",
  },
  objectives: [
    { name: "availability", asked: "99.9%", got: "99.966% to 99.97%", verdict: "met" },
    {
      name: "rto",
      asked: "60 s after 90% of disruptions",
      got: "84.5% to 85.9%",
      verdict: "missed",
    },
  ],
  warnings: [
    {
      code: "detection-exceeds-rto",
      text: "detecting a failure of hardware takes 2 min, longer than the whole RTO of 60 s, so that no takeover, however fast, can keep it",
    },
  ],
  inputUncertainty: { low: 1.1e-4, high: 9.8e-4 },
  cost: {
    ...simulatedResult.cost,
    infrastructure: 9_520,
    outage: estimateAround(52_600),
    total: { mean: 62_120, low: 58_438, high: 65_802, level: 0.95 },
    total95: estimateAround(310_000, 0.1),
    shortfall95: estimateAround(820_000, 0.2),
    perMinuteDown: 5_000,
  },
});

/** An exact result for five services and a spare, without confidence intervals or outage durations. */
export const exactResult: RunResult = withAssessment({
  ...simulatedResult,
  solver: "markov",
  choice: { asked: "exact", why: "as asked", fellBack: false },
  effectiveSampleSize: null,
  replications: 0,
  simulatedYears: 0,
  ...fromUnavailability(exactEstimate(1.00274e-4), exactEstimate(4.99e-4), 5, exactEstimate(0.0312)),
  served: exactEstimate(1 - 1.00274e-4),
  downtimeByPhase: { detection: exactEstimate(3_000), failover: exactEstimate(12_747) },
  downtimeByOrigin: { hardware: exactEstimate(15_747) },
  mttf: exactEstimate(14_912_000),
  mission: {
    horizon: 10 * YEAR,
    downtime: exactEstimate(157_000),
    outages: exactEstimate(1.56),
    unreliability: exactEstimate(0.79),
  },
  timeToDetect: null,
  timeToRecover: null,
  outageDuration: null,
  promise: { rto95: null, rto99: null },
  figures: { nodesUp: exactEstimate(5.9912), slotsServed: exactEstimate(1 - 1e-4), belowFull: exactEstimate(4.99e-4) },
  notes: ["the chain has 133 states after merging nodes that are alike"],
});

/** A result from a run too short to observe an outage. */
export const noOutageResult: RunResult = withAssessment({
  ...simulatedResult,
  scenario: "nothing seen",
  architecture: "active-active",
  nodes: 3,
  understood: "3 serving, 2 needed",
  replications: 100,
  simulatedYears: 1000,
  cut: true,
  ...fromUnavailability(unobservedEstimate(1.4e-6), unobservedEstimate(1.4e-6), 1, unobservedEstimate(0.003)),
  served: complementEstimate(unobservedEstimate(1.4e-6)),
  degraded: estimateAround(2.3e-4),
  downtimeByPhase: {},
  downtimeByOrigin: {},
  mttf: null,
  mission: {
    horizon: 10 * YEAR,
    downtime: unobservedEstimate(900),
    outages: unobservedEstimate(0.03),
    unreliability: unobservedEstimate(0.036),
  },
  timeToDetect: null,
  timeToRecover: null,
  outageDuration: null,
  promise: { rto95: null, rto99: null },
  figures: {},
});
