import { YEAR } from "../../input/units/timeConstants.js";
import { betaQuantile } from "../../kernel/math/special/cdfsAndQuantiles.js";
import { deriveRngKeyFromSeed } from "../../kernel/random/namedStreams.js";
import { compensatedSum, sumSquaredDeviations } from "../../kernel/statistics/compensatedSum.js";
import type { WeightedHistogram } from "../../kernel/statistics/durations/weightedHistogram.js";
import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import { type Model, SERVICE_DOWN_SHARE_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import { parseDowntimeCause } from "../../metrics/solverMetricsResult.js";
import { createEngineToModelBridge } from "../../solvers/simulation/monteCarloRunner.js";
import {
  ReplicationResultColumn,
  type SimulationMeasurementSpec,
} from "../../solvers/simulation/observers/measurementSpec.js";
import { SloWindowSimulator, type SloWindowThresholds } from "../../solvers/simulation/sloWindowSimulator.js";
import type { MonteCarloRunSpec } from "../method/monteCarloSampleSource.js";
import {
  createReplicationLengthGuard,
  ReplicationOverBudgetError,
  shortenObservedTimeToBudget,
} from "../method/replicationLengthLimits.js";
import { isOutOfTime, type SolverRunOptions } from "../method/solverRunOptions.js";

/** A model with what is needed to simulate its steady state. */
export type SloSimulationInput = Pick<MonteCarloRunSpec, "model" | "observation" | "seed">;

/** How often an event occurred in the simulated windows. */
export interface SloWindowEventFrequency {
  /** The effective number of independent occurrences. */
  readonly effective: number;
  readonly share: number;
  /** Returns the share of windows with its confidence interval; the mean is never null. */
  estimate(level: number): Estimate;
}

/** What a simulation of consecutive windows shows about one service. */
export interface SimulatedSloWindowStats {
  readonly windows: number;
  readonly missed: SloWindowEventFrequency;
  readonly withLongOutage: SloWindowEventFrequency;
  /** Downtime per window. */
  readonly downtimes: WeightedHistogram;
  /**
   * The lengths of individual outages; `replications` and `exposure` give the replications and service-seconds
   * observed.
   */
  readonly outages: WeightedHistogram;
  readonly replications: number;
  readonly exposure: number;
  readonly unavailability: number;
  /** The relative downtime by the fault that started it. */
  readonly causes: ReadonlyMap<string, number>;
}

/** The probabilities are estimated to this share of `--precision`: 2% by default. */
const PRECISION_FACTOR = 0.4;
/** The share of `--max-events` to spend. Up to `OVERRUN` times that may be spent to reach `MIN_WINDOWS`. */
const EVENTS_FACTOR = 0.5;
const OVERRUN = 4;
const MIN_WINDOWS = 10_000;
/** The windows needed for the 95% quantile of the downtime, times the square of `--precision`. */
const QUANTILE_WINDOWS = 125;
/** Starting and reading a replication costs about as much as this many events. */
const START_EVENTS = 40;
/** This many events are simulated even if the main result has used up the time limit. They take a few milliseconds. */
const MIN_EVENTS = 30_000;
const FIRST_CHECK = 32;
/** Limits memory, since a replication keeps metrics for each year of each service. */
const MAX_SERVICE_YEARS = 100_000;

/**
 * Simulates SLO windows in the steady state until the counts are precise or the event budget is spent. These
 * replications are separate from those of the main result, so adding an SLO changes none of its numbers.
 */
export function simulateSloWindows(
  subject: SloSimulationInput,
  limits: SloWindowThresholds,
  options: SolverRunOptions,
): SimulatedSloWindowStats {
  const { model } = subject;
  const services = model.services.count;
  const runner = runFirstReplication(subject, limits, options);
  const missed: number[] = [];
  const long: number[] = [];
  const sums = new Float64Array(runner.row.length);
  const allowed = options.maxEvents * EVENTS_FACTOR;
  const requested = options.replications === "auto" ? 2 : options.replications;
  const count = (counts: readonly number[]) => countWindows(counts, runner.windows, services);
  const isPrecise = (counts: readonly number[], limit: number) => {
    if (limit === Number.POSITIVE_INFINITY) return true;
    const { mean, low, high } = count(counts).estimate(options.level);
    return (high - low) / 2 <= PRECISION_FACTOR * options.precision * mean!;
  };
  for (let done = 1, check = FIRST_CHECK; ; done++) {
    missed.push(runner.missed);
    long.push(runner.withLongOutage);
    for (let i = 0; i < sums.length; i++) sums[i]! += runner.row[i]!;
    const work = sums[ReplicationResultColumn.EVENTS]! + START_EVENTS * done;
    const windows = done * runner.windows;
    if (done >= 2 && work >= MIN_EVENTS && isOutOfTime(options)) break;
    if (done >= requested && work >= allowed * (windows < MIN_WINDOWS ? OVERRUN : 1)) break;
    if (done === check) {
      check = Math.ceil(1.25 * check);
      const hasEnough = done >= requested && windows * options.precision * options.precision >= QUANTILE_WINDOWS;
      if (hasEnough && isPrecise(missed, limits.budget) && isPrecise(long, limits.longerThan)) break;
    }
    runner.replicate(done);
  }
  const windows = missed.length * runner.windows;
  return {
    windows,
    missed: count(missed),
    withLongOutage: count(long),
    downtimes: runner.downtimes,
    outages: runner.outages,
    replications: missed.length,
    exposure: windows * limits.window * services,
    unavailability:
      sums[ReplicationResultColumn.REWARDS + SERVICE_DOWN_SHARE_REWARD_INDEX]! / (windows * limits.window),
    causes: sumByOrigin(model, sums),
  };
}

/**
 * Runs replication 0 over a whole number of windows, shortened if only a few replications of the scenario's length
 * would fit.
 */
function runFirstReplication(
  { model, observation, seed }: SloSimulationInput,
  limits: SloWindowThresholds,
  options: SolverRunOptions,
): SloWindowSimulator {
  const inWindows = (given: SimulationMeasurementSpec): SimulationMeasurementSpec => ({
    ...given,
    horizon: Math.max(1, Math.floor(given.horizon / limits.window)) * limits.window,
  });
  const longest = (MAX_SERVICE_YEARS / model.services.count) * YEAR;
  const horizon = Math.min(longest, Math.max(observation.horizon, observation.warmup));
  let current = inWindows({ ...observation, horizon });
  const handlers = createEngineToModelBridge(attributePerService(model), deriveRngKeyFromSeed(seed), current);
  const allowed = { ...options, maxEvents: options.maxEvents * EVENTS_FACTOR, replications: "auto" } as const;
  for (;;) {
    const runner = new SloWindowSimulator(handlers, current, limits);
    try {
      runner.replicate(0, current.horizon > limits.window ? createReplicationLengthGuard(allowed, 1) : undefined);
      return runner;
    } catch (error) {
      if (!(error instanceof ReplicationOverBudgetError)) throw error;
      const shortened = shortenObservedTimeToBudget(current, error);
      current = inWindows({ ...shortened, horizon: Math.min(shortened.horizon, current.horizon / 2) });
    }
  }
}

/** Wraps a model so that a cause is charged only for the share of the services that are down. */
function attributePerService(model: Model): Model {
  if (model.services.count === 1) return model;
  const levels = new Float64Array(model.levels.length);
  return {
    ...model,
    attribute(world, seconds, sums, from) {
      model.measure(world, levels);
      model.attribute(world, seconds * levels[SERVICE_DOWN_SHARE_REWARD_INDEX]!, sums, from);
    },
  };
}

function sumByOrigin({ levels, causes }: Model, sums: Float64Array): Map<string, number> {
  const origins = new Map<string, number>();
  for (const [i, name] of causes.entries()) {
    const cause = parseDowntimeCause(name);
    const seconds = sums[ReplicationResultColumn.REWARDS + levels.length + i]!;
    if (cause?.partition === "origin") origins.set(cause.name, (origins.get(cause.name) ?? 0) + seconds);
  }
  return origins;
}

/**
 * Estimates a share of windows from its count in each replication. Windows of one replication are correlated, and so
 * are its services, so the Clopper-Pearson interval is taken at the effective sample size that the variance between
 * replications implies.
 */
function countWindows(counts: readonly number[], windows: number, services: number): SloWindowEventFrequency {
  const n = counts.length;
  const size = windows * services;
  const total = compensatedSum(counts);
  const share = total / (n * size);
  const variance = sumSquaredDeviations(total / n, counts) / (n - 1) / n / (size * size);
  const trials = variance > 0 ? Math.min(n * size, (share * (1 - share)) / variance) : n * windows;
  const effective = share * trials;
  return {
    effective,
    share,
    estimate: (level) => ({
      mean: share,
      low: share === 0 ? 0 : betaQuantile((1 - level) / 2, effective, trials - effective + 1),
      high: share === 1 ? 1 : betaQuantile((1 + level) / 2, effective + 1, trials - effective),
      level,
    }),
  };
}
