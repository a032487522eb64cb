import type { Design } from "../../architectures/architecture.js";
import type { DrillModel } from "../../cluster/drillModel.js";
import { CARRIED, laneCount } from "../../cluster/faultInjection/lanes.js";
import { leftOf, oldest } from "../../cluster/repair/backupSection.js";
import { DOWN } from "../../kernel/model.js";
import { quantiles } from "../../metrics/quantiles.js";
import type { Phase, ThresholdResult } from "../../results/drill.js";
import type { ExperimentAsked } from "../../scenario/drill/experiment.js";
import { isUpperLimit, keeps, type Statistic, type Threshold } from "../../scenario/drill/threshold.js";
import type { Scenario } from "../../scenario/scenario.js";
import type { Playing } from "../../solvers/simulation/drill/drill.js";
import { DEFAULT_ASK } from "../method/ask.js";
import { countRequests, type Requests, type Served, type Stretch, servedIn } from "../requests/flow.js";
import type { Latency } from "../requests/latency.js";
import { latencyIn, UNLIMITED, within } from "../requests/spans.js";

/**
 * The metrics of one trial of an experiment. Times are in seconds, +Infinity for events that never occurred; shares are
 * fractions.
 */
export interface PlayingFigures {
  /**
   * `ttd`: time to detection of each fault that took a node down or was detected anyway. `ttr`: time to full service
   * after each fault that hit a node.
   */
  readonly ttd: readonly number[];
  readonly ttr: readonly number[];
  readonly errorRate: number;
  readonly availability: number;
  readonly latency: Latency | null;
  readonly dataLoss: number;
  readonly splitBrain: number;
}

/**
 * Builds the request load of one lane. If no demand is given it uses one request per second, since shares do not depend
 * on the rate.
 */
export function requestsOf({ spec }: Scenario, { requests }: ExperimentAsked): Requests {
  const { demand = 1, capacityPerNode = UNLIMITED } = spec.load ?? {};
  return { rate: demand, perNode: capacityPerNode, ...requests };
}

/** Computes how the requests were served over the course of a trial. */
export function servedOf({ trajectory }: Playing, { levels, cluster }: DrillModel, requests: Requests): Served {
  return servedIn(trajectory, { first: levels.indexOf(CARRIED) + 1, count: laneCount(cluster.plant) }, requests);
}

export function figuresOf(
  scenario: Scenario,
  { recoveryPoint }: Design,
  playing: Playing,
  served: Served,
  requests: Requests,
  model: DrillModel,
): PlayingFigures {
  const { faults, trajectory, dataLosses } = playing;
  const splitBrain = secondsOf(playing, model.levels.indexOf("twoWriters"), 0, trajectory.end);
  const isStateful = scenario.state === "stateful";
  const struck = faults.filter(({ hit }) => hit.length > 0);
  return {
    ttd: struck
      .filter(({ downed, detected }) => downed > 0 || detected < Number.POSITIVE_INFINITY)
      .map(({ at, detected }) => detected - at),
    ttr: struck.map(({ at, recovered }) => recovered - at),
    errorRate: served.failed / served.offered,
    availability: 1 - secondsOf(playing, DOWN, 0, trajectory.end) / trajectory.end,
    latency: latencyIn(served.stretches, requests),
    // The divergent writes of two writers cannot both be kept.
    dataLoss: splitBrain + (recoveryPoint === "backup" && isStateful ? lossOf(scenario, dataLosses.length) : 0),
    splitBrain,
  };
}

/** Computes the metrics of a trial for the time before its first fault. */
export function steadyFigures(
  playing: Playing,
  { stretches }: Served,
  requests: Requests,
  until: number,
): PlayingFigures {
  const before = within(stretches, 0, until);
  return {
    ttd: [],
    ttr: [],
    errorRate: errorRateOf(before),
    availability: until > 0 ? 1 - secondsOf(playing, DOWN, 0, until) / until : 1,
    latency: latencyIn(before, requests),
    dataLoss: 0,
    splitBrain: 0,
  };
}

/** Splits a trial into phases: before the first fault, until the last recovery, and after. Empty phases are omitted. */
export function phasesOf({ faults, trajectory }: Playing, { stretches }: Served, requests: Requests): Phase[] {
  const { end } = trajectory;
  const begin = Math.min(end, ...faults.map(({ at }) => at));
  const over = Math.min(end, Math.max(begin, ...faults.map(({ recovered }) => recovered)));
  const phase = (name: Phase["phase"], from: number, to: number): Phase[] => {
    if (to <= from) return [];
    const parts = within(stretches, from, to);
    return [{ phase: name, from, to, errorRate: errorRateOf(parts), latency: latencyIn(parts, requests) }];
  };
  return [...phase("before", 0, begin), ...phase("during", begin, over), ...phase("after", over, end)];
}

function errorRateOf(stretches: readonly Stretch[]): number {
  const offered = countRequests(stretches, "offered");
  return offered > 0 ? countRequests(stretches, "failed") / offered : 0;
}

/** Returns the seconds in which a reward variable is nonzero; 0 if the model lacks it. */
function secondsOf({ trajectory: { times, rows, end } }: Playing, level: number, from: number, to: number): number {
  return times.reduce((seconds, time, i) => {
    const lasts = Math.min(to, times[i + 1] ?? end) - Math.max(from, time);
    return (rows[i]![level] ?? 0) > 0 && lasts > 0 ? seconds + lasts : seconds;
  }, 0);
}

/** Returns the worst-case age of the newest surviving backup, times the number of incidents. */
function lossOf({ spec: { backup } }: Scenario, incidents: number): number {
  return incidents * oldest(leftOf(backup));
}

/**
 * Judges a threshold against all trials. With a statistic, it uses that statistic over the faults or trials; without
 * one, every value must pass and the worst is reported. A latency statistic is over the requests of the worst trial.
 */
export function judged(threshold: Threshold, playings: readonly PlayingFigures[]): ThresholdResult {
  const { expression, metric, statistic } = threshold;
  const values = valuesOf(threshold, playings);
  const value = statistic === undefined || metric === "latency" ? worst(values, threshold) : overAll(values, statistic);
  return { expression, metric, value, passed: values.length === 0 || keeps(value, threshold) };
}

function valuesOf({ metric, statistic }: Threshold, playings: readonly PlayingFigures[]): number[] {
  if (metric === "ttrClients") return [];
  if (metric === "ttd" || metric === "ttr") return playings.flatMap((figures) => [...figures[metric]]);
  if (metric !== "latency") return playings.map((figures) => figures[metric]);
  return playings.flatMap(({ latency }) => (latency ? [latency[statistic as keyof typeof latency]] : []));
}

function worst(values: readonly number[], threshold: Threshold): number {
  if (values.length === 0) return 0;
  return isUpperLimit(threshold) ? Math.max(...values) : Math.min(...values);
}

function overAll(values: readonly number[], statistic: Statistic): number {
  if (values.length === 0) return 0;
  const seen = quantiles(Float64Array.from(values), DEFAULT_ASK.level)[statistic];
  return (typeof seen === "number" ? seen : seen.mean) ?? Number.POSITIVE_INFINITY;
}
