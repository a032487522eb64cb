import { readFileSync } from "node:fs";
import { exp } from "../../src/kernel/math/maths.js";
import type { Model } from "../../src/kernel/model.js";
import { masterKey } from "../../src/kernel/random/streams.js";
import { quantileRank, quantileRanks } from "../../src/kernel/statistics/durations/quantileRanks.js";
import { clopperPearson } from "../../src/kernel/statistics/shares/clopperPearson.js";
import { playIncident } from "../../src/solvers/simulation/drill/incident.js";
import { Simulation } from "../../src/solvers/simulation/simulation.js";

/** Sorted times to detect and to recover for one fault under one setting, in seconds from the fault. */
export interface Times {
  readonly ttd: readonly number[];
  readonly ttr: readonly number[];
}

/** Measured times. A metric with too few observations is empty. */
export interface Measured extends Times {
  readonly system: string;
  readonly setting: string;
  readonly fault: string;
}

export interface Judged {
  readonly measured: Measured;
  readonly predicted: Times;
  /** Where the second mode of the detection time begins, in seconds, if there is one. */
  readonly secondMode?: number;
}

/**
 * A mismatch for one setting and fault. It is named so that a known one can be listed instead of loosening the
 * tolerance.
 */
export interface Miss {
  /** "setting × fault", or the system's name for the pooled test. */
  readonly where: string;
  readonly what: string;
}

const LEAST_TRIALS = 20;
const FIGURES = ["ttd", "ttr"] as const;
/** Resolution of the measurements in seconds. Smaller differences are meaningless. */
const RESOLUTION = 0.05;
const KS_LEVEL = 0.005;

/** Loads the measurements of every setting and fault of a system that has at least `min` trials (default 20). */
export function measuredOf(system: string, least = LEAST_TRIALS): Measured[] {
  const text = readFileSync(new URL("../fixtures/failovers.csv", import.meta.url), "utf8");
  const rows = text.split("\n").map((line) => line.split(","));
  const mine = rows.filter((row) => row[0] === system);
  const names = [...new Set(mine.map((row) => `${row[1]},${row[2]}`))];
  return names
    .map((name): Measured => {
      const [setting, fault] = name.split(",");
      const trials = mine.filter((row) => row[1] === setting && row[2] === fault);
      const column = (at: number): number[] => {
        const seen = trials.map((row) => row[at]).filter((cell) => cell !== "");
        return seen.length >= least ? sorted(seen.map(Number)) : [];
      };
      return { system, setting, fault, ttd: column(4), ttr: column(5) };
    })
    .filter(({ ttd, ttr }) => ttd.length > 0 || ttr.length > 0);
}

/** Simulates incidents of a model with a fixed seed. An event that never happens gets an infinite time. */
export function predict(model: Model, incidents = 4000): Times {
  const simulation = new Simulation(model, masterKey("judge"));
  const ttd: number[] = [];
  const ttr: number[] = [];
  for (let replication = 0; replication < incidents; replication++) {
    const { detected, restored } = playIncident(simulation, replication);
    ttd.push(Number.isNaN(detected) ? Number.POSITIVE_INFINITY : detected);
    ttr.push(Number.isNaN(restored) ? Number.POSITIVE_INFINITY : restored);
  }
  return { ttd: sorted(ttd), ttr: sorted(ttr) };
}

/**
 * Returns every disagreement between a system's predictions and measurements that exceeds chance and the measurement
 * resolution.
 */
export function misses(system: readonly Judged[]): Miss[] {
  return [...system.flatMap(quantileMisses), ...system.flatMap(secondModeMisses), ...pooledMisses(system)];
}

/**
 * Checks that the predicted p5, p50 and p95 lie within the measured 99% order-statistic interval, widened by 0.1 s +
 * 5%.
 */
function quantileMisses({ measured, predicted }: Judged): Miss[] {
  const where = rowName(measured);
  return FIGURES.filter((figure) => measured[figure].length > 0).flatMap((figure) =>
    [0.05, 0.5, 0.95].flatMap((q) => {
      const seen = measured[figure];
      const ranks = quantileRanks(seen.length, q, 0.99);
      const low = ranks.low < 1 ? 0 : seen[ranks.low - 1] * 0.95 - 0.1;
      const high = ranks.high > seen.length ? Number.POSITIVE_INFINITY : seen[ranks.high - 1] * 1.05 + 0.1;
      const value = predicted[figure][quantileRank(predicted[figure].length, q) - 1];
      if (value >= low && value <= high) return [];
      return [
        { where, what: `${figure} p${q * 100} ${value.toFixed(3)} not in ${low.toFixed(3)}..${high.toFixed(3)}` },
      ];
    }),
  );
}

/** Checks that the predicted weight of the second mode lies within the measured 99% Clopper-Pearson interval. */
function secondModeMisses({ measured, predicted, secondMode }: Judged): Miss[] {
  if (secondMode === undefined) return [];
  const beyond = (times: readonly number[]): number => times.filter((time) => time > secondMode).length;
  const { low, high } = clopperPearson(beyond(measured.ttd), measured.ttd.length, 0.99);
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
function pooledMisses(system: readonly Judged[]): Miss[] {
  return FIGURES.flatMap((figure) => {
    const early: number[] = [];
    const late: number[] = [];
    for (const { measured, predicted } of system) {
      const seen = measured[figure];
      if (seen.length === 0 || spread(seen) < 2 * RESOLUTION) continue;
      for (const time of seen) {
        early.push(shareBelow(predicted[figure], time + RESOLUTION));
        late.push(1 - shareBelow(predicted[figure], time - RESOLUTION));
      }
    }
    return [
      ...ksMiss(`${figure} earlier than predicted`, early),
      ...ksMiss(`${figure} later than predicted`, late),
    ].map((what) => ({ where: system[0].measured.system, what }));
  });
}

/**
 * Tests whether the values are smaller than uniform ones, using the one-sided bound P(sup Fₙ − t ≥ d) ≤ exp(−2nd²)
 * (Massart, 1990).
 */
function ksMiss(name: string, values: readonly number[]): string[] {
  const distance = Math.max(0, ...sorted(values).map((value, i) => (i + 1) / values.length - value));
  const p = exp(-2 * values.length * distance * distance);
  return p < KS_LEVEL ? [`${name}: Kolmogorov-Smirnov ${distance.toFixed(3)} of ${values.length}`] : [];
}

/** Returns the fraction of sorted times below a value, by binary search. */
function shareBelow(times: readonly number[], value: number): number {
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

function rowName({ setting, fault }: Measured): string {
  return `${setting} × ${fault}`;
}

function sorted(times: readonly number[]): number[] {
  return [...times].sort((a, b) => a - b);
}
