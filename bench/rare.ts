import { studentTQuantile } from "../src/kernel/math/special/cdfsAndQuantiles.js";
import { deriveRngKeyFromSeed } from "../src/kernel/random/namedStreams.js";
import { createEngineToModelBridge, MonteCarloRunner } from "../src/solvers/simulation/monteCarloRunner.js";
import {
  ReplicationResultColumn,
  type SimulationMeasurementSpec,
} from "../src/solvers/simulation/observers/measurementSpec.js";
import { estimateRareEventUnavailability, ImportanceSamplingRun } from "../src/study/method/rareEventRun.js";
import { RARE_EVENT_ORACLES, type RareEventOracle } from "../test/solvers/rareEvent/rareOracles.js";
import { measureCpuSeconds } from "./measure.js";

/*
 * Measures how fast rare-event simulation estimates rare downtime to ±5%, against known results, and how often its
 * intervals contain the true value. Run with `npm run bench -- rare`. Arguments: part of a name, seed, precision, number
 * of coverage runs.
 */
const LEVEL = 0.95;
/** Number of replications on which the speedup is measured. */
const GAIN_REPLICATIONS = 600;
/** The configurations whose coverage is measured. */
const COVERAGE_CASES = [
  "L2",
  "2 of 3, 8760/1 h",
  "3 of 5, 8760/1 h",
  "2 of 3 with a common cause each 1e9 h",
  "2 of 3 Weibull 0.7 / lognormal 1",
  "cold standby, gamma repair",
  "n+1 of six, heartbeat timeout, 30 s takeover",
  "pair, a takeover in 10 000 fails, common cause",
  "five votes in two racks, links fail",
];
const sum = (values: Float64Array) => values.reduce((a, b) => a + b, 0);

/** Runs a given number of replications, or until the precision is reached. */
function run({ model, warmup }: RareEventOracle, seed: string, replications: number | "auto", precision: number) {
  const observation: SimulationMeasurementSpec = {
    warmup,
    horizon: 1,
    rto: Number.POSITIVE_INFINITY,
    rtoFrom: "disruption",
  };
  const sample = new ImportanceSamplingRun(model, observation, seed).runUntil({
    replications,
    precision,
    maxEvents: 20_000_000,
    level: LEVEL,
  });
  if ("refused" in sample) throw new Error(sample.refused);
  const { mean, low, high } = estimateRareEventUnavailability(sample, LEVEL);
  return { sample, mean: mean!, low, high, sigma: (high - mean!) / studentTQuantile(0.975, sample.replications - 1) };
}

/** Returns the CPU seconds that plain Monte Carlo needs per simulated second. */
function monteCarloCost({ model }: RareEventOracle, cycle: number): number {
  const observation: SimulationMeasurementSpec = {
    warmup: 0,
    horizon: 2_000 * cycle,
    rto: Number.POSITIVE_INFINITY,
    rtoFrom: "disruption",
  };
  const runner = new MonteCarloRunner(
    createEngineToModelBridge(model, deriveRngKeyFromSeed("crude"), observation),
    observation,
  );
  for (let r = 0; r < 10; r++) runner.replicate(r);
  const [, seconds] = measureCpuSeconds(() => {
    for (let r = 10; r <= 40; r++) runner.replicate(r);
  });
  return seconds / (31 * observation.horizon);
}

/**
 * Returns the work-normalized variance of plain Monte Carlo divided by ours, after JIT warm-up. Monte Carlo's variance
 * is that of a compound Poisson process with the outages found; its time per simulated year is measured.
 */
function gain(oracle: RareEventOracle): number {
  const [{ sample, sigma }, seconds] = measureCpuSeconds(() => run(oracle, "gain", GAIN_REPLICATIONS, 1));
  const spread =
    sum(sample.column(ReplicationResultColumn.OUTAGE_SQUARES)) /
    sum(sample.column(ReplicationResultColumn.OUTAGE_SECONDS));
  return (oracle.exact * spread * monteCarloCost(oracle, sample.observation.horizon / 32)) / (sigma * sigma * seconds);
}

function line(oracle: RareEventOracle, seed: string, precision: number): { text: string; z: number; seconds: number } {
  const { name, exact } = oracle;
  const [{ sample, mean, high, sigma }, seconds] = measureCpuSeconds(() => run(oracle, seed, "auto", precision));
  const z = (mean - exact) / sigma;
  const columns = [
    name.padEnd(42),
    exact.toExponential(4),
    mean.toExponential(4),
    z.toFixed(2).padStart(6),
    `${((100 * (high - mean)) / mean).toFixed(1)} %`.padStart(7),
    `${seconds.toFixed(2)} s`.padStart(8),
    `${sample.replications}`.padStart(6),
    `${sample.events}`.padStart(9),
    sample.terms.effective.toFixed(0).padStart(7),
    gain(oracle).toPrecision(2).padStart(9),
    sample.diagnostics.join("; "),
  ];
  return { text: columns.join(" "), z, seconds };
}

/**
 * Reports the percentage of runs whose interval contains the true value, and on which side of it the other intervals
 * and the means lie.
 */
function coverage(oracle: RareEventOracle, runs: number, precision: number): string {
  let held = 0;
  let above = 0;
  let high = 0;
  let squares = 0;
  const [, seconds] = measureCpuSeconds(() => {
    for (let r = 0; r < runs; r++) {
      const { mean, low, high: upper, sigma } = run(oracle, `run ${r}`, "auto", precision);
      if (low <= oracle.exact && oracle.exact <= upper) held++;
      else if (low > oracle.exact) above++;
      if (mean > oracle.exact) high++;
      squares += ((mean - oracle.exact) / sigma) ** 2;
    }
  });
  const share = (n: number) => `${((100 * n) / runs).toFixed(1)} %`.padStart(8);
  return `${oracle.name.padEnd(42)} ${share(held)} ${share(runs - held - above)} ${share(above)} ${share(high)} ${(squares / runs).toFixed(2).padStart(8)} ${(seconds / runs).toFixed(3).padStart(8)} s`;
}

const [, , only = "", seed = "s", precision = "0.05", runs = "100"] = process.argv;
const chosen = RARE_EVENT_ORACLES.filter(({ name }) => name.includes(only));
console.log(`${"case".padEnd(42)} exact      estimate        z     ±95 %     CPU  reps     events     ESS      gain`);
const results = chosen.map((oracle) => {
  const result = line(oracle, seed, Number(precision));
  console.log(result.text);
  return result;
});
const squares = results.reduce((total, { z }) => total + z * z, 0) / results.length;
const largest = (values: number[]) => Math.max(...values).toFixed(2);
console.log(
  `mean z² ${squares.toFixed(2)}, largest |z| ${largest(results.map(({ z }) => Math.abs(z)))}, longest ${largest(results.map(({ seconds }) => seconds))} s CPU`,
);
console.log(
  `\nof ${runs} runs      intervals that hold the truth, lie below it, above it; means above it; mean z²; CPU a run`,
);
for (const oracle of RARE_EVENT_ORACLES.filter(({ name }) => COVERAGE_CASES.includes(name) && name.includes(only)))
  console.log(coverage(oracle, Number(runs), Number(precision)));
