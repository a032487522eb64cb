import { readFileSync } from "node:fs";
import { exp } from "../../src/kernel/math/deterministicMath.js";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import { quantileConfidenceRanks, quantileRank } from "../../src/kernel/statistics/durations/quantileRanks.js";
import { clopperPearsonInterval } from "../../src/kernel/statistics/proportions/clopperPearson.js";
import type { Model } from "../../src/kernel/stochasticModel.js";
import { simulateFailoverIncident } from "../../src/solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../src/solvers/simulation/stepwiseSimulation.js";

/** Sorted times to detect and to recover for one fault under one setting, in seconds from the fault. */
export interface SampledTimes {
  readonly ttd: readonly number[];
  readonly ttr: readonly number[];
}

/** Measured times. A metric with too few observations is empty. */
export interface Measurement extends SampledTimes {
  readonly system: string;
  readonly setting: string;
  readonly fault: string;
}

export interface Comparison {
  readonly measured: Measurement;
  readonly predicted: SampledTimes;
  /** Where the second mode of the detection time begins, in seconds, if there is one. */
  readonly secondMode?: number;
}

/**
 * A mismatch for one setting and fault. It is named so that a known one can be listed instead of loosening the
 * tolerance.
 */
export interface Mismatch {
  /** "setting × fault", or the system's name for the pooled test. */
  readonly where: string;
  readonly what: string;
}

const MIN_TRIALS = 20;
const METRICS = ["ttd", "ttr"] as const;
/** Resolution of the measurements in seconds. Smaller differences are meaningless. */
const RESOLUTION = 0.05;
const KS_LEVEL = 0.005;

/** Loads the measurements of every setting and fault of a system that has at least `min` trials (default 20). */
export function loadMeasurements(system: string, min = MIN_TRIALS): Measurement[] {
  const text = readFileSync(new URL("../fixtures/failovers.csv", import.meta.url), "utf8");
  const rows = text.split("\n").map((line) => line.split(","));
  const systemRows = rows.filter((row) => row[0] === system);
  const names = [...new Set(systemRows.map((row) => `${row[1]},${row[2]}`))];
  return names
    .map((name): Measurement => {
      const [setting, fault] = name.split(",");
      const trials = systemRows.filter((row) => row[1] === setting && row[2] === fault);
      const column = (at: number): number[] => {
        const observed = trials.map((row) => row[at]).filter((cell) => cell !== "");
        return observed.length >= min ? sorted(observed.map(Number)) : [];
      };
      return { system, setting, fault, ttd: column(4), ttr: column(5) };
    })
    .filter(({ ttd, ttr }) => ttd.length > 0 || ttr.length > 0);
}

/** Simulates incidents of a model with a fixed seed. An event that never happens gets an infinite time. */
export function sampleIncidentTimes(model: Model, incidents = 4000): SampledTimes {
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("judge"));
  const ttd: number[] = [];
  const ttr: number[] = [];
  for (let replication = 0; replication < incidents; replication++) {
    const { detected, restored } = simulateFailoverIncident(simulation, replication);
    ttd.push(Number.isNaN(detected) ? Number.POSITIVE_INFINITY : detected);
    ttr.push(Number.isNaN(restored) ? Number.POSITIVE_INFINITY : restored);
  }
  return { ttd: sorted(ttd), ttr: sorted(ttr) };
}

/**
 * Returns every disagreement between a system's predictions and measurements that exceeds chance and the measurement
 * resolution.
 */
export function findMismatches(system: readonly Comparison[]): Mismatch[] {
  return [...system.flatMap(checkQuantiles), ...system.flatMap(checkSecondMode), ...checkPooled(system)];
}

/**
 * Checks that the predicted p5, p50 and p95 lie within the measured 99% order-statistic interval, widened by 0.1 s +
 * 5%.
 */
function checkQuantiles({ measured, predicted }: Comparison): Mismatch[] {
  const where = rowName(measured);
  return METRICS.filter((metric) => measured[metric].length > 0).flatMap((metric) =>
    [0.05, 0.5, 0.95].flatMap((q) => {
      const observed = measured[metric];
      const ranks = quantileConfidenceRanks(observed.length, q, 0.99);
      const low = ranks.low < 1 ? 0 : observed[ranks.low - 1] * 0.95 - 0.1;
      const high = ranks.high > observed.length ? Number.POSITIVE_INFINITY : observed[ranks.high - 1] * 1.05 + 0.1;
      const value = predicted[metric][quantileRank(predicted[metric].length, q) - 1];
      if (value >= low && value <= high) return [];
      return [
        { where, what: `${metric} p${q * 100} ${value.toFixed(3)} not in ${low.toFixed(3)}..${high.toFixed(3)}` },
      ];
    }),
  );
}

/** Checks that the predicted weight of the second mode lies within the measured 99% Clopper-Pearson interval. */
function checkSecondMode({ measured, predicted, secondMode }: Comparison): Mismatch[] {
  if (secondMode === undefined) return [];
  const beyond = (times: readonly number[]): number => times.filter((time) => time > secondMode).length;
  const { low, high } = clopperPearsonInterval(beyond(measured.ttd), measured.ttd.length, 0.99);
  const share = beyond(predicted.ttd) / predicted.ttd.length;
  if (share >= low && share <= high) return [];
  return [{ where: rowName(measured), what: `second mode ${share} not in ${low.toFixed(3)}..${high.toFixed(3)}` }];
}

/**
 * Tests a system's pooled values F(x), where F is the predicted CDF, for uniformity with two one-sided
 * Kolmogorov-Smirnov tests: shifted 50 ms later they must not look too early, and shifted 50 ms earlier not too late.
 * Rows whose measured spread is below twice the resolution are skipped, because their F is 0 or 1 and would dilute the
 * others.
 */
function checkPooled(system: readonly Comparison[]): Mismatch[] {
  return METRICS.flatMap((metric) => {
    const early: number[] = [];
    const late: number[] = [];
    for (const { measured, predicted } of system) {
      const observed = measured[metric];
      if (observed.length === 0 || spread(observed) < 2 * RESOLUTION) continue;
      for (const time of observed) {
        early.push(fractionBelow(predicted[metric], time + RESOLUTION));
        late.push(1 - fractionBelow(predicted[metric], time - RESOLUTION));
      }
    }
    return [
      ...checkKolmogorovSmirnov(`${metric} earlier than predicted`, early),
      ...checkKolmogorovSmirnov(`${metric} later than predicted`, late),
    ].map((what) => ({ where: system[0].measured.system, what }));
  });
}

/**
 * Tests whether the values are smaller than uniform ones, using the one-sided bound P(sup Fₙ − t ≥ d) ≤ exp(−2nd²)
 * (Massart, 1990).
 */
function checkKolmogorovSmirnov(name: string, values: readonly number[]): string[] {
  const distance = Math.max(0, ...sorted(values).map((value, i) => (i + 1) / values.length - value));
  const p = exp(-2 * values.length * distance * distance);
  return p < KS_LEVEL ? [`${name}: Kolmogorov-Smirnov ${distance.toFixed(3)} of ${values.length}`] : [];
}

/** Returns the fraction of sorted times below a value, by binary search. */
function fractionBelow(times: readonly number[], value: number): number {
  let low = 0;
  let high = times.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (times[middle] < value) low = middle + 1;
    else high = middle;
  }
  return low / times.length;
}

function spread(times: readonly number[]): number {
  const at = (q: number): number => times[quantileRank(times.length, q) - 1];
  return at(0.95) - at(0.05);
}

function rowName({ setting, fault }: Measurement): string {
  return `${setting} × ${fault}`;
}

function sorted(times: readonly number[]): number[] {
  return [...times].sort((a, b) => a - b);
}
