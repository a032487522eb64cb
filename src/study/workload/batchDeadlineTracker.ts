import type { BatchJobSpec } from "../../cluster/workload/batchJobDeadlineSection.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { type Model, SYSTEM_DOWN_REWARD_INDEX } from "../../kernel/stochasticModel.js";
import type { WorkloadTracker } from "../../solvers/simulation/observers/workProgressTracker.js";
import {
  estimateViolationFreeYearChance,
  estimateViolationsPerYear,
  WorkloadViolationCounter,
} from "./objectiveViolationRates.js";

const MISSED = 0;
const YEARS_MISSED = 1;

/**
 * Creates a tracker of batch jobs that start at fixed times and have a deadline. A job pauses or restarts while the
 * service is down, and slows in proportion while it is degraded. During long unchanged periods all jobs end alike and
 * are counted at once.
 */
export function createBatchDeadlineTracker(
  { every, takes, deadline, startsOver }: BatchJobSpec,
  model: Model,
): WorkloadTracker {
  const served = model.levels.indexOf("served");
  let row: Float64Array = new Float64Array(0);
  let at = 0;
  let start = 0;
  let end = 0;
  /** The running job's start time and remaining work; `left` is 0 if none is running. */
  let startedAt = 0;
  let left = 0;
  let next = 0;
  let missed = new WorkloadViolationCounter(0);
  /** Records `count` missed deadlines, the first of which is for the job that started at `from`. */
  const recordMisses = (count: number, from: number) => {
    const skipped = Math.max(0, Math.ceil((start - from) / every));
    const counted = Math.min(count, Math.ceil((end - from) / every)) - skipped;
    if (counted <= 0) return;
    const first = from + skipped * every - start;
    missed.add(counted, first, first + (counted - 1) * every);
    row[at + MISSED] = missed.count;
    row[at + YEARS_MISSED] = missed.years;
  };
  /** Advances the running job until it finishes, misses its deadline, or `to` is reached. */
  const advanceJob = (speed: number, from: number, to: number) => {
    const done = speed > 0 ? from + left / speed : Number.POSITIVE_INFINITY;
    const due = startedAt + deadline;
    if (Math.min(done, due) > to) {
      left = startsOver && speed === 0 ? takes : left - speed * (to - from);
      return;
    }
    left = 0;
    if (done > due) recordMisses(1, startedAt);
  };
  return {
    width: 2,
    get isOpen() {
      return left > 0 && startedAt >= start && startedAt < end;
    },
    begin(into, first, from, to) {
      [row, at, start, end] = [into, first, from, to];
      missed = new WorkloadViolationCounter(Math.floor((to - from) / YEAR));
      left = 0;
      next = 0;
    },
    advance(levels, from, until) {
      const speed = levels[SYSTEM_DOWN_REWARD_INDEX]! > 0 ? 0 : served < 0 ? 1 : levels[served]!;
      const to = Math.min(until, Math.max(from, end + every));
      if (left > 0) advanceJob(speed, from, to);
      while (left === 0 && next < to) {
        const wholeRuns = Math.floor((to - next) / every);
        if (wholeRuns > 0) {
          if (speed * deadline < takes) recordMisses(wholeRuns, next);
          next += wholeRuns * every;
          continue;
        }
        startedAt = next;
        left = takes;
        next += every;
        advanceJob(speed, startedAt, to);
      }
    },
    metrics: {
      deadlinesMissedPerYear: (columns) => estimateViolationsPerYear(columns.column(MISSED), columns),
      deadlineYears: (columns) =>
        estimateViolationFreeYearChance(columns.column(MISSED), columns.column(YEARS_MISSED), columns),
    },
  };
}
