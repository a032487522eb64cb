import {
  buildOptimalCheckpointSchedule,
  computeTimeExcludingCheckpoints,
  countCompletedCheckpoints,
  dalyCheckpointInterval,
  type JobCheckpointSchedule,
  meanWorkSavedPerInterruption,
  resolveCheckpointSchedule,
  youngCheckpointInterval,
} from "../../../cluster/training/checkpointFormulas.js";
import type { JobCheckpointSpec } from "../../../cluster/training/checkpointsSection.js";
import { DAY } from "../../../input/units/timeConstants.js";
import type { ConfidenceInterval } from "../../../kernel/statistics/confidenceInterval.js";
import { complementEstimate, exactEstimate, scaleEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import { estimateEventRate } from "../../../kernel/statistics/means/compoundPoissonInterval.js";
import { ratioEstimatorInterval } from "../../../kernel/statistics/means/ratioEstimator.js";
import { timeFractionConfidenceInterval } from "../../../kernel/statistics/proportions/timeFractionInterval.js";
import { type Model, SYSTEM_DOWN_REWARD_INDEX } from "../../../kernel/stochasticModel.js";
import type {
  WorkloadTracker,
  WorkloadTrackerSums,
} from "../../../solvers/simulation/observers/workProgressTracker.js";
import { findJobMtbf } from "./jobMtbf.js";

/**
 * The tracker's columns: seconds running, pausing for valid checkpoints, and doing work that is lost; and the number of
 * interruptions.
 */
const RUNNING = 0;
const WRITING = 1;
const LOST = 2;
const INTERRUPTIONS = 3;
/** The column for the running time, not otherwise lost, that slow nodes cost the job. */
const SLOW = 4;

/**
 * Creates a tracker of the work that a job saves between interruptions. Checkpoints do not affect the nodes, so their
 * number is computed from the running time and they need no activities. All time is useful work, checkpoints, lost work
 * (including unfinished checkpoints), or downtime.
 */
export function createCheckpointedWorkTracker(spec: JobCheckpointSpec, model: Model): WorkloadTracker {
  const mtbf = findJobMtbf(model);
  const schedule = resolveCheckpointSchedule(spec, mtbf);
  let row: Float64Array = new Float64Array(0);
  let first = 0;
  let start = 0;
  let end = 0;
  let since = 0;
  let runs = true;
  /** The seconds for which the job has been hanging. No new checkpoint starts, but one being written completes. */
  let hung = 0;
  /**
   * The seconds lost to slow nodes since the last checkpoint. They count as lost work instead if the job is
   * interrupted.
   */
  let slowSince = 0;
  const speed = model.levels.indexOf("jobSpeed");
  const clamp = (time: number) => Math.min(end, Math.max(start, time));
  const add = (column: number, amount: number) => {
    row[first + column]! += amount;
  };
  const recordInterruption = (now: number) => {
    if (now < start || now >= end) return;
    const saved = countCompletedCheckpoints({ ...schedule, lag: Math.max(0, schedule.lag - hung) }, now - since);
    add(LOST, now - since - (saved === 0 ? 0 : saved * (schedule.every + schedule.stall)));
    add(INTERRUPTIONS, 1);
    add(SLOW, -slowSince);
  };
  return {
    width: 5,
    isOpen: false,
    begin(into, at, from, to) {
      row = into;
      first = at;
      start = from;
      end = to;
      [since, slowSince, hung] = [0, 0, 0];
      runs = true;
    },
    advance(levels, from, to) {
      if (levels[SYSTEM_DOWN_REWARD_INDEX]! > 0) {
        if (runs) recordInterruption(from);
        runs = false;
        return;
      }
      if (!runs) [since, slowSince] = [from, 0];
      runs = true;
      const hangs = speed >= 0 && levels[speed] === 0;
      hung = hangs ? hung + to - from : 0;
      if (hangs) since += to - from;
      const a = clamp(from);
      const b = clamp(to);
      if (b <= a) return;
      add(RUNNING, b - a);
      if (hangs) return add(SLOW, b - a);
      const before = countCompletedCheckpoints(schedule, a - since);
      const after = countCompletedCheckpoints(schedule, b - since);
      add(WRITING, schedule.stall * (after - before));
      const wasted = speed < 0 ? 0 : 1 - levels[speed]!;
      const slowFrom = (time: number) =>
        wasted *
        (computeTimeExcludingCheckpoints(schedule, b - since) -
          computeTimeExcludingCheckpoints(schedule, time - since));
      add(SLOW, slowFrom(a));
      const last = after > before ? since + after * (schedule.every + schedule.stall) : a;
      slowSince = (after > before ? 0 : slowSince) + slowFrom(last);
    },
    fromSteadyState({ up, outages, error = 0 }) {
      const isMemoryless = speed < 0 && Math.abs(up / mtbf / outages - 1) < 1e-9 + error;
      return isMemoryless ? solveByRenewal(spec, schedule, mtbf, up / mtbf, error) : {};
    },
    metrics: {
      ...TIME_METRICS,
      ...(speed < 0 ? {} : { slowTime: estimateSlowTime }),
      ...compareIntervals(schedule, spec, mtbf),
      ...(spec.work === undefined ? {} : { jobTakes: estimateJobDuration(spec.work) }),
    },
  };
}

/**
 * Computes a job's metrics by the renewal-reward formula, for memoryless interruptions at `outages` per second.
 * @param error the relative error of the outages, and so of the time that is lost.
 */
function solveByRenewal(
  { work }: JobCheckpointSpec,
  schedule: JobCheckpointSchedule,
  mtbf: number,
  outages: number,
  error: number,
): Record<string, ConfidenceInterval> {
  const effective = outages * meanWorkSavedPerInterruption(schedule, mtbf);
  const lostError = (error * (1 - effective)) / effective;
  const within = (mean: number, share: number) =>
    error === 0
      ? exactEstimate(mean)
      : { mean, low: mean * Math.max(0, 1 - share), high: mean * (1 + share), level: 1 };
  return {
    effectiveTime: within(effective, lostError),
    interruptionsPerDay: within(outages * DAY, error),
    betweenInterruptions: within(mtbf, error),
    ...(work !== undefined && { jobTakes: within(work / effective, lostError) }),
  };
}

const share = (totals: Float64Array, { horizon, level }: WorkloadTrackerSums): ConfidenceInterval =>
  timeFractionConfidenceInterval(totals, horizon, level);

function estimateEffectiveTime(columns: WorkloadTrackerSums): ConfidenceInterval {
  const [running, writing, lost, slow] = [RUNNING, WRITING, LOST, SLOW].map((column) => columns.column(column));
  const wasted = running!.map((x, r) => Math.max(0, columns.horizon - x + writing![r]! + lost![r]! + slow![r]!));
  return complementEstimate(share(wasted, columns));
}

/** Creates the estimator of how long a job with this much work takes. */
function estimateJobDuration(work: number) {
  return (columns: WorkloadTrackerSums): ConfidenceInterval => {
    const { mean, low, high, level } = estimateEffectiveTime(columns);
    return { mean: mean === null || mean === 0 ? null : work / mean, low: work / high, high: work / low, level };
  };
}

/** Estimates the share of time that slow nodes cost the job. */
const estimateSlowTime = (columns: WorkloadTrackerSums): ConfidenceInterval =>
  share(
    columns.column(SLOW).map((x) => Math.max(0, x)),
    columns,
  );

/** The metrics that break down a job's time. */
const TIME_METRICS: WorkloadTracker["metrics"] = {
  effectiveTime: estimateEffectiveTime,
  checkpointTime: (columns) => share(columns.column(WRITING), columns),
  lostTime: (columns) => share(columns.column(LOST), columns),
  interruptionsPerDay: ({ column, horizon, level }) =>
    scaleEstimate(estimateEventRate(column(INTERRUPTIONS), horizon, level), DAY),
  betweenInterruptions: (columns) =>
    ratioEstimatorInterval(columns.column(RUNNING), columns.column(INTERRUPTIONS), columns.level),
  lostPerInterruption: (columns) =>
    ratioEstimatorInterval(columns.column(LOST), columns.column(INTERRUPTIONS), columns.level),
};

/**
 * Compares the interval with the optimal, Young and Daly intervals for Poisson interruptions, and gives its saved work
 * relative to the optimum.
 */
function compareIntervals(
  schedule: JobCheckpointSchedule,
  { every, stall, lag }: JobCheckpointSpec,
  mtbf: number,
): WorkloadTracker["metrics"] {
  const best = buildOptimalCheckpointSchedule(stall, lag, mtbf);
  const intervals = {
    checkpointEvery: every === "never" ? 0 : schedule.every,
    optimalEvery: best.every,
    youngEvery: youngCheckpointInterval(stall, mtbf),
    dalyEvery: stall > 0 ? dalyCheckpointInterval(stall, mtbf) : 0,
    ofOptimum: meanWorkSavedPerInterruption(schedule, mtbf) / meanWorkSavedPerInterruption(best, mtbf),
  };
  const known = Object.entries(intervals).filter(([, value]) => value > 0 && Number.isFinite(value));
  return Object.fromEntries(known.map(([name, value]) => [name, exactEstimate(value)]));
}
