import { listDataLossKindIndices } from "../cluster/disruption/dataLossCauses.js";
import type { FailureCause } from "../cluster/disruption/failureCause.js";
import { FAILURE_CAUSES, failureCauseIndex } from "../cluster/disruption/failureCause.js";
import { formatInteger } from "../input/format/numbers.js";
import { YEAR } from "../input/units/timeConstants.js";
import { range, sum, sumBy, unique } from "../kernel/collections.js";
import type { DurationQuantiles, Estimate } from "../kernel/statistics/estimateArithmetic.js";
import {
  capUpperBoundAtOne,
  complementEstimate,
  exactEstimate,
  scaleEstimate,
  UNKNOWN_ESTIMATE,
} from "../kernel/statistics/estimateArithmetic.js";
import type { Model } from "../kernel/stochasticModel.js";
import type { DurationTable } from "../solvers/episodes/durationTable.js";
import { findDurationExceededBy, sumRateLongerThan } from "../solvers/episodes/durationTable.js";
import { sumIncidentRateOfCause } from "../solvers/episodes/episodeExpansion.js";
import type { EpisodeFigures, EpisodeSolution } from "../solvers/episodes/solveEpisodes.js";
import type { OutageCostModel, SimulationMeasurementSpec } from "../solvers/simulation/observers/measurementSpec.js";
import { FAILURE_CAUSE_COUNT, ReplicationResultColumn } from "../solvers/simulation/observers/measurementSpec.js";
import { getRtoByCause } from "../solvers/simulation/observers/outageTrackerArgs.js";
import { buildDurationQuantiles } from "./durationStatistics.js";
import { EPISODE_TOLERANCE, EpisodeRecoveries, estimateFromEpisodes, isKindTested } from "./episodeEstimates.js";
import { STORAGE_DATA_LOSS_KINDS } from "./fromMonteCarlo.js";
import { readMetricsFromSolver } from "./metricRegistry.js";
import { getRtoRelevantIncidentRate } from "./rtoCompliance.js";
import type { ModelMetrics } from "./solverMetricsResult.js";
import { NULL_PER_OUTAGE_METRICS, parseDowntimeCause } from "./solverMetricsResult.js";
import type { SolverResultReader } from "./solverResultReader.js";
import {
  EMPTY_SOLVER_RESULT_READER,
  getTotalAndRequiredServices,
  measureInitialStateRewards,
} from "./solverResultReader.js";

/** Computes a model's long-run metrics from its solved episodes. They depend on no target and no price. */
export function computeEpisodeMetrics(model: Model, solution: EpisodeSolution): ModelMetrics {
  const { fine } = solution;
  const metrics = readMetricsFromSolver(createEpisodeSource(model, solution));
  const incidents = FAILURE_CAUSES.map((_, of) =>
    getRtoRelevantIncidentRate(of, (kind) =>
      isKindTested(solution, kind)
        ? scaleEstimate(
            countPerYear(solution, [ReplicationResultColumn.INCIDENTS_BY_KIND + kind]),
            1 / model.services.count,
          )
        : exactEstimate(0),
    ),
  );
  return {
    ...metrics,
    ...NULL_PER_OUTAGE_METRICS,
    solver: "episodes",
    replications: 0,
    simulatedYears: 0,
    cut: false,
    effectiveSampleSize: null,
    solved: {
      up: 1 - metrics.unavailability.mean!,
      outages: fine.eventRates[ReplicationResultColumn.OUTAGES],
      error: metrics.unavailability.mean ? metrics.unavailability.high / metrics.unavailability.mean - 1 : 0,
      mean: (evaluate) => average(fine, evaluate),
    },
    incidents: (of) => incidents[failureCauseIndex(of)],
    dataLosses: (cause, of) => countDataLosses(solution, listDataLossKindIndices(cause, of), of),
    notes: [
      `Failure episodes were followed through ${formatInteger(solution.states)} states, without random numbers. Each range comes from two resolutions and from what was too unlikely to follow; it is an estimate of the error, not a bound.`,
    ],
    warnings: [],
  };
}

/** Computes the metrics of solved episodes that depend on an RTO or on a price. */
export function measureEpisodeOutages(
  { services }: Model,
  solution: EpisodeSolution,
  observation: SimulationMeasurementSpec,
): Pick<ModelMetrics, "violations" | "dearer"> {
  const recoveries = new EpisodeRecoveries(solution, services.count, observation.rtoFrom);
  const rto = getRtoByCause(observation);
  const causes = range(FAILURE_CAUSE_COUNT);
  const estimate = (pooled: readonly number[]) => recoveries.estimateViolations(pooled, (of) => rto[of]);
  return {
    violations: { ...estimate(causes), byCause: causes.map((of) => estimate([of])) },
    dearer: observation.charges
      ? estimateEpisodeSurcharge(solution, services.count, observation.charges)
      : exactEstimate(0),
  };
}

/** Estimates what long outages cost per year on top of the per-second price. */
export function estimateEpisodeSurcharge(
  solution: EpisodeSolution,
  services: number,
  { surcharge }: OutageCostModel,
): Estimate {
  const sumTable = ({ seconds, atLeast }: DurationTable) =>
    sumBy(seconds, (length, i) => surcharge(length) * (atLeast[i] - (atLeast[i + 1] ?? 0)));
  const leftOut = solution.fine.leftOutShare * Math.max(0, surcharge(YEAR));
  return estimateFromEpisodes(solution, ({ outages }) => (sumBy(outages, sumTable) * YEAR) / services, leftOut);
}

const average = ({ occupancy }: EpisodeFigures, evaluate: (rewards: Float64Array) => number): number =>
  occupancy.reduce((total, { rewards, share }) => total + share * evaluate(rewards), 0);

const countPerYear = (solution: EpisodeSolution, columns: readonly number[], leftOut = 0): Estimate =>
  estimateFromEpisodes(solution, ({ eventRates }) => YEAR * sumBy(columns, (column) => eventRates[column]), leftOut);

/** Any incident that was not followed to its end may have lost data. */
function countDataLosses(solution: EpisodeSolution, kinds: readonly number[], of?: FailureCause): Estimate {
  const { eventRates, leftOutEpisodes } = solution.fine;
  const incidents = sumBy(of ? [of] : FAILURE_CAUSES, (one) =>
    sumIncidentRateOfCause(eventRates, failureCauseIndex(one)),
  );
  return countPerYear(
    solution,
    kinds.map((kind) => ReplicationResultColumn.DATA_LOSSES + kind),
    YEAR * incidents * leftOutEpisodes,
  );
}

function createEpisodeSource(model: Model, solution: EpisodeSolution): SolverResultReader {
  const { fine } = solution;
  const names = [...model.levels, ...model.causes];
  const estimateMean = (evaluate: (rewards: Float64Array) => number) =>
    estimateFromEpisodes(solution, (figures) => average(figures, evaluate), fine.leftOutShare);
  const share = (...wanted: readonly string[]): Estimate => {
    const indices = range(names.length).filter((i) => wanted.includes(names[i]));
    return indices.length === 0
      ? exactEstimate(0)
      : estimateMean((rewards) => indices.reduce((total, i) => total + rewards[i], 0));
  };
  const initial = measureInitialStateRewards(model);
  // The error of a reward that is nonzero in a healthy system is that of its shortfall.
  const mean = (name: string): Estimate => {
    const at = names.indexOf(name);
    return initial[at] > 0
      ? complementEstimate(
          estimateMean((rewards) => Math.max(0, initial[at] - rewards[at])),
          initial[at],
        )
      : share(name);
  };
  const perYear = (...wanted: readonly string[]) => scaleEstimate(share(...wanted), YEAR);
  const listCauses = (partition: string) =>
    unique(model.causes).filter((name) => parseDowntimeCause(name)?.partition === partition);
  return {
    ...EMPTY_SOLVER_RESULT_READER,
    services: getTotalAndRequiredServices(model),
    has: (name) => names.includes(name),
    share(...wanted) {
      const estimate = capUpperBoundAtOne(share(...wanted));
      return estimate.mean === 0 && estimate.high > 0 ? { ...estimate, mean: null } : estimate;
    },
    served: () => (names.includes("served") ? mean("served") : complementEstimate(share("down"))),
    planned: () => (model.plans ? perYear("phase:planned") : UNKNOWN_ESTIMATE),
    unplanned: () =>
      model.plans ? perYear(...listCauses("phase").filter((name) => name !== "phase:planned")) : perYear("down"),
    secondsPerYear: perYear,
    causes: (partition) =>
      Object.fromEntries(
        listCauses(partition)
          .map((name) => [parseDowntimeCause(name)!.name, perYear(name)] as const)
          .filter(([, seconds]) => seconds.mean! > 0),
      ),
    rewards: model.levels,
    mean,
    frequency(event) {
      if (event === "dataLosses") return countDataLosses(solution, STORAGE_DATA_LOSS_KINDS);
      if (event !== "serviceOutages")
        return countPerYear(
          solution,
          [event === "splits" ? ReplicationResultColumn.SPLIT_BRAINS : ReplicationResultColumn.OUTAGES],
          YEAR * fine.leftOutRate,
        );
      return estimateFromEpisodes(
        solution,
        ({ outages, unfinishedRates }) =>
          (YEAR * (sumRateLongerThan(outages, 0) + sum(unfinishedRates))) / model.services.count,
        YEAR * fine.leftOutRate,
      );
    },
    siteFailovers: () => countPerYear(solution, [ReplicationResultColumn.SITE_FAILOVERS]),
    durations: (kind) =>
      kind === "detection" ? null : summarizeTables(solution, kind === "outage" ? "outages" : "recoveries"),
    outageQuantile: (quantile) => estimateQuantile(solution, "outages", quantile),
  };
}

/** A quantile jumps where durations have a gap, so its interval allows for the error of its share too. */
function estimateQuantile(solution: EpisodeSolution, tables: "outages" | "recoveries", quantile: number): Estimate {
  const find = (figures: EpisodeFigures, shift = 0) => findDurationExceededBy(figures[tables], 1 - quantile + shift);
  const estimate = estimateFromEpisodes(solution, find);
  const error = EPISODE_TOLERANCE * Math.sqrt(quantile * (1 - quantile));
  return {
    ...estimate,
    low: Math.min(estimate.low, find(solution.fine, error)),
    high: Math.max(estimate.high, find(solution.fine, -error)),
  };
}

function summarizeTables(solution: EpisodeSolution, tables: "outages" | "recoveries"): DurationQuantiles | null {
  const rate = sumRateLongerThan(solution.fine[tables], 0);
  if (rate === 0) return null;
  const getMean = (figures: EpisodeFigures) =>
    sumBy(figures[tables], ({ timeShare }) => timeShare) / sumRateLongerThan(figures[tables], 0) || 0;
  return buildDurationQuantiles(
    { max: findDurationExceededBy(solution.fine[tables], 0), count: 0 },
    estimateFromEpisodes(solution, getMean, solution.fine.leftOutShare / rate),
    (quantile) => estimateQuantile(solution, tables, quantile),
  );
}
