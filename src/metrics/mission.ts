import { expm1 } from "../kernel/math/maths.js";
import { bunched } from "../kernel/statistics/bunched.js";
import { type Estimate, times, together } from "../kernel/statistics/estimates.js";
import { downtimeInterval, positiveTotalInterval } from "../kernel/statistics/means/positiveTotal.js";
import { clopperPearson } from "../kernel/statistics/shares/clopperPearson.js";
import { compensatedSum } from "../kernel/statistics/sum.js";
import { Column, UNSEEN_OUTAGE } from "../solvers/simulation/observers/observation.js";
import type { Table } from "./sample.js";

/** Estimates the downtime in seconds of a mission that starts with everything new and is as long as a replication. */
export function missionDowntime(sample: Table, level: number): Estimate {
  const { horizon, unseenOutage = UNSEEN_OUTAGE } = sample.observation;
  const down = sample.column(Column.MISSION_DOWN);
  return downtimeInterval(down, 1, bunched(down, horizon), level, unseenOutage, horizon);
}

/** Estimates how often an event occurs in the mission, from the column that counts it. */
export function missionCount(sample: Table, column: number, level: number): Estimate {
  const counts = sample.column(column);
  return positiveTotalInterval(counts, 1, bunched(counts), level, 1);
}

/**
 * The probability that an event happens in a mission, from the column that holds 1 where it did. If it happened in every replication the
 * estimate is 1, as the other methods give it, so that its type does not depend on the method chosen.
 */
export function missionShare(sample: Table, column: number, level: number): Estimate {
  const count = compensatedSum(sample.column(column));
  const share = clopperPearson(count, sample.replications, level);
  return count > 0 && count === sample.replications ? { ...share, mean: 1 } : share;
}

/**
 * Extends a total to a mission that is longer than the replications by `rest`, using the steady-state rate for the
 * remainder. Replications are at least as long as the warm-up, so the initial transient is over by then.
 */
export const goesOn = (begun: Estimate, perTime: Estimate, rest: number): Estimate =>
  rest > 0 ? together(begun, { ...times(perTime, rest), mean: (perTime.mean ?? 0) * rest }) : begun;

/**
 * Extends the probability of an event to a mission that is longer than the replications by `rest`, assuming Poisson
 * arrivals in the remainder. The bounds hold without that assumption: at least the simulated probability, and at most
 * that plus the expected count in the remainder.
 */
export function comesLater(begun: Estimate, perTime: Estimate, rest: number): Estimate {
  if (!(rest > 0)) return begun;
  const { mean, low, high, level } = begun;
  const seen = mean ?? 0;
  const later = -expm1(-(perTime.mean ?? 0) * rest);
  const all = seen + (1 - seen) * later;
  return { mean: all > 0 ? Math.min(1, all) : null, low, high: Math.min(1, high + perTime.high * rest), level };
}
