import type { CheckpointsSpec } from "../../../cluster/training/checkpointsSection.js";
import { DAY } from "../../../input/units/time.js";
import { DOWN, type Model } from "../../../kernel/model.js";
import { complement, exactly, times } from "../../../kernel/statistics/estimates.js";
import type { Interval } from "../../../kernel/statistics/interval.js";
import { estimateEventRate } from "../../../kernel/statistics/means/positiveTotal.js";
import { ratioInterval } from "../../../kernel/statistics/means/ratio.js";
import { shareOfTime } from "../../../kernel/statistics/shares/shareOfTime.js";
import { interruptionRate } from "../../../solvers/markov/steadyState/interruptionRate.js";
import type { Account, Sums } from "../../../solvers/simulation/observers/account.js";
import { type Checkpoints, checkpointsIn, daly, optimum, savedPerRun, workIn, young } from "./checkpoints.js";

/**
 * The account's columns: seconds running, pausing for valid checkpoints, and doing work that is lost; and the number of
 * interruptions.
 */
const RUNNING = 0;
const WRITING = 1;
const LOST = 2;
const INTERRUPTIONS = 3;
/** The column for the running time, not otherwise lost, that slow nodes cost the job. */
const SLOW = 4;

/**
 * Creates an account of the work that a job saves between interruptions. Checkpoints do not affect the nodes, so their
 * number is computed from the running time and they need no activities. All time is useful work, checkpoints, lost work
 * (including unfinished checkpoints), or downtime.
 */
export function savedWork(spec: CheckpointsSpec, model: Model): Account {
  const between = 1 / interruptionRate(model);
  const plan = planOf(spec, between);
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
  const within = (time: number) => Math.min(end, Math.max(start, time));
  const add = (column: number, amount: number) => {
    row[first + column]! += amount;
  };
  const interrupted = (now: number) => {
    if (now < start || now >= end) return;
    const saved = checkpointsIn({ ...plan, lag: Math.max(0, plan.lag - hung) }, now - since);
    add(LOST, now - since - (saved === 0 ? 0 : saved * (plan.every + plan.stall)));
    add(INTERRUPTIONS, 1);
    add(SLOW, -slowSince);
  };
  return {
    width: 5,
    open: false,
    begin(into, at, from, to) {
      row = into;
      first = at;
      start = from;
      end = to;
      [since, slowSince, hung] = [0, 0, 0];
      runs = true;
    },
    pass(levels, from, to) {
      if (levels[DOWN]! > 0) {
        if (runs) interrupted(from);
        runs = false;
        return;
      }
      if (!runs) [since, slowSince] = [from, 0];
      runs = true;
      const hangs = speed >= 0 && levels[speed] === 0;
      hung = hangs ? hung + to - from : 0;
      if (hangs) since += to - from;
      const [a, b] = [within(from), within(to)];
      if (b <= a) return;
      add(RUNNING, b - a);
      if (hangs) return add(SLOW, b - a);
      const before = checkpointsIn(plan, a - since);
      const after = checkpointsIn(plan, b - since);
      add(WRITING, plan.stall * (after - before));
      const wasted = speed < 0 ? 0 : 1 - levels[speed]!;
      const slowFrom = (time: number) => wasted * (workIn(plan, b - since) - workIn(plan, time - since));
      add(SLOW, slowFrom(a));
      const last = after > before ? since + after * (plan.every + plan.stall) : a;
      slowSince = (after > before ? 0 : slowSince) + slowFrom(last);
    },
    solved({ up, outages }) {
      const isMemoryless = speed < 0 && Math.abs(up / between / outages - 1) < 1e-9;
      return isMemoryless ? renewed(spec, plan, between, outages) : {};
    },
    figures: {
      ...spent,
      ...(speed < 0 ? {} : { slowTime: waited }),
      ...compared(plan, spec, between),
      ...(spec.work === undefined ? {} : { jobTakes: took(spec.work) }),
    },
  };
}

/** Computes a job's metrics by the renewal-reward formula, for memoryless interruptions at `outages` per second. */
function renewed(
  { work }: CheckpointsSpec,
  plan: Checkpoints,
  between: number,
  outages: number,
): Record<string, Interval> {
  const effective = outages * savedPerRun(plan, between);
  return {
    effectiveTime: exactly(effective),
    interruptionsPerDay: exactly(outages * DAY),
    betweenInterruptions: exactly(between),
    ...(work !== undefined && { jobTakes: exactly(work / effective) }),
  };
}

/**
 * Resolves a checkpoint schedule: the interval given, or the optimal one, which is a day if nothing interrupts the job.
 */
export function planOf({ every, stall, lag, work = DAY }: CheckpointsSpec, between: number): Checkpoints {
  if (every === "never") return { every: work, stall: 0, lag: 0 };
  if (every !== "optimal") return { every, stall, lag };
  return between === Number.POSITIVE_INFINITY ? { every: DAY, stall, lag } : bestOf(stall, lag, between);
}

/** Builds the optimal checkpoint schedule. No checkpoint starts before the previous one is complete. */
export const bestOf = (stall: number, lag: number, between: number): Checkpoints => ({
  every: Math.max(stall > 0 ? optimum(stall, between) : 0, lag),
  stall,
  lag,
});

const share = (totals: Float64Array, { horizon, level }: Sums): Interval => shareOfTime(totals, horizon, level);

function effective(sums: Sums): Interval {
  const [running, writing, lost, slow] = [RUNNING, WRITING, LOST, SLOW].map((column) => sums.column(column));
  const without = running!.map((x, r) => Math.max(0, sums.horizon - x + writing![r]! + lost![r]! + slow![r]!));
  return complement(share(without, sums));
}

/** Creates the estimator of how long a job with this much work takes. */
function took(work: number) {
  return (sums: Sums): Interval => {
    const { mean, low, high, level } = effective(sums);
    return { mean: mean === null || mean === 0 ? null : work / mean, low: work / high, high: work / low, level };
  };
}

/** Estimates the share of time that slow nodes cost the job. */
const waited = (sums: Sums): Interval =>
  share(
    sums.column(SLOW).map((x) => Math.max(0, x)),
    sums,
  );

/** The metrics that break down a job's time. */
const spent: Account["figures"] = {
  effectiveTime: effective,
  checkpointTime: (sums) => share(sums.column(WRITING), sums),
  lostTime: (sums) => share(sums.column(LOST), sums),
  interruptionsPerDay: ({ column, horizon, level }) =>
    times(estimateEventRate(column(INTERRUPTIONS), horizon, level), DAY),
  betweenInterruptions: (sums) => ratioInterval(sums.column(RUNNING), sums.column(INTERRUPTIONS), sums.level),
  lostPerInterruption: (sums) => ratioInterval(sums.column(LOST), sums.column(INTERRUPTIONS), sums.level),
};

/**
 * Compares the interval with the optimal, Young and Daly intervals for Poisson interruptions, and gives its saved work
 * relative to the optimum.
 */
function compared(plan: Checkpoints, { every, stall, lag }: CheckpointsSpec, between: number): Account["figures"] {
  const best = bestOf(stall, lag, between);
  const intervals = {
    checkpointEvery: every === "never" ? 0 : plan.every,
    optimalEvery: best.every,
    youngEvery: young(stall, between),
    dalyEvery: stall > 0 ? daly(stall, between) : 0,
    ofOptimum: savedPerRun(plan, between) / savedPerRun(best, between),
  };
  const known = Object.entries(intervals).filter(([, value]) => value > 0 && Number.isFinite(value));
  return Object.fromEntries(known.map(([name, value]) => [name, exactly(value)]));
}
