import { expm1 } from "../kernel/math/deterministicMath.js";
import { compensatedSum } from "../kernel/statistics/compensatedSum.js";
import { addDependentEstimates, type Estimate, scaleEstimate } from "../kernel/statistics/estimateArithmetic.js";
import { inferEventSumsFromTotals } from "../kernel/statistics/eventSumsFromTotals.js";
import {
  compoundPoissonInterval,
  downtimeConfidenceInterval,
} from "../kernel/statistics/means/compoundPoissonInterval.js";
import { clopperPearsonInterval } from "../kernel/statistics/proportions/clopperPearson.js";
import {
  ASSUMED_UNSEEN_OUTAGE_SECONDS,
  ReplicationResultColumn,
} from "../solvers/simulation/observers/measurementSpec.js";
import type { MonteCarloSampleTable } from "./monteCarloSample.js";

/** Estimates the downtime in seconds of a mission that starts with everything new and is as long as a replication. */
export function estimateMissionDowntime(sample: MonteCarloSampleTable, level: number): Estimate {
  const { horizon, unseenOutage = ASSUMED_UNSEEN_OUTAGE_SECONDS } = sample.observation;
  const down = sample.column(ReplicationResultColumn.MISSION_DOWN);
  return downtimeConfidenceInterval(down, 1, inferEventSumsFromTotals(down, horizon), level, unseenOutage, horizon);
}

/** Estimates how often an event occurs in the mission, from the column that counts it. */
export function estimateMissionEventCount(sample: MonteCarloSampleTable, column: number, level: number): Estimate {
  const counts = sample.column(column);
  return compoundPoissonInterval(counts, 1, inferEventSumsFromTotals(counts), level, 1);
}

/**
 * The probability that an event happens in a mission, from the column that holds 1 where it did. If it happened in
 * every replication the estimate is 1, as the other methods give it, so that its type does not depend on the method
 * chosen.
 */
export function estimateMissionEventProbability(
  sample: MonteCarloSampleTable,
  column: number,
  level: number,
): Estimate {
  const count = compensatedSum(sample.column(column));
  const share = clopperPearsonInterval(count, sample.replications, level);
  return count > 0 && count === sample.replications ? { ...share, mean: 1 } : share;
}

/**
 * Extends a total to a mission that is longer than the replications by `rest`, using the steady-state rate for the
 * remainder. Replications are at least as long as the warm-up, so the initial transient is over by then.
 */
export const extrapolateTotalToMission = (simulated: Estimate, perTime: Estimate, rest: number): Estimate =>
  rest > 0
    ? addDependentEstimates(simulated, { ...scaleEstimate(perTime, rest), mean: (perTime.mean ?? 0) * rest })
    : simulated;

/**
 * Extends the probability of an event to a mission that is longer than the replications by `rest`, assuming Poisson
 * arrivals in the remainder. The bounds hold without that assumption: at least the simulated probability, and at most
 * that plus the expected count in the remainder.
 */
export function extrapolateProbabilityToMission(simulated: Estimate, perTime: Estimate, rest: number): Estimate {
  if (!(rest > 0)) return simulated;
  const { mean, low, high, level } = simulated;
  const observed = mean ?? 0;
  const later = -expm1(-(perTime.mean ?? 0) * rest);
  const total = observed + (1 - observed) * later;
  return { mean: total > 0 ? Math.min(1, total) : null, low, high: Math.min(1, high + perTime.high * rest), level };
}
