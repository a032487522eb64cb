import { range, sum, sumBy } from "../../kernel/collections.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exp, expm1, log1p } from "../../kernel/math/deterministicMath.js";
import type { ClusterSpec, FailureModeSpec } from "../clusterSpec.js";
import { findModeWithBadWeeks, listPeriodLengths, listRateFactors } from "../node/badWeeks.js";
import type { DowntimePhase } from "../nodeRolesAndEventKinds.js";
import { meanWorkSavedPerInterruption, resolveCheckpointSchedule } from "./checkpointFormulas.js";
import { computeSpareShares, measureRepairLoad } from "./spareServers.js";

/** The long-run figures of a job. Times are shares of all time, and rates are per second. */
export interface JobSolution {
  readonly running: number;
  /** The parts of `running` that do work which is kept, and that pause for checkpoints. The rest is lost work. */
  readonly useful: number;
  readonly checkpointing: number;
  /** The part of the downtime in which no spare is left. */
  readonly waiting: number;
  readonly phases: Readonly<Partial<Record<DowntimePhase, number>>>;
  readonly modes: readonly { readonly mode: FailureModeSpec; readonly interruptions: number; readonly down: number }[];
}

const RECOVERY_PHASES = ["detection", "failover", "manualRecovery", "capacityLost"] as const;

/**
 * Creates a function that solves a job for any number of spares, in calm and in bad weeks. It counts only the failure
 * modes of the first class of nodes.
 *
 * The machine repair model gives the time with enough servers. Within it, failures arrive at a rate Λ, and each holds the
 * job up for a mean time D. As in an M/G/∞ queue, none does with probability e^(−ΛD). The job then runs if its restart R
 * has ended since, which has probability E[e^(−ΛR)]. The renewal-reward formula gives the work that it keeps.
 */
export function createJobSolver(spec: ClusterSpec, load = measureRepairLoad(spec)): (spares: number) => JobSolution {
  const { modes } = spec.classes[0]!;
  const workers = spec.nodes - (spec.spares ?? 0);
  const schedule = resolveCheckpointSchedule(spec.checkpoints!, 1 / sumBy(modes, ({ life }) => workers / life.mean));
  const periods = [0, 1].map((weeks) => describeWeeks(spec, workers, weeks));
  const repairLoads = modes.map(({ recovery, repair, life }) =>
    recovery === "failover" ? repair.mean / life.mean : 0,
  );
  return (spares) => {
    const solved = computeSpareShares(workers, spares, load).map(({ withSpare, exhausted, waiting }, weeks) => {
      const { rates, manualTimes, restarted } = periods[weeks]!;
      const enough = withSpare + exhausted;
      // Only a takeover by a spare can fail.
      const failing = ((1 - spec.takeover.coverage) * withSpare) / (enough || 1);
      const holds = modes.map(({ detection, recovery, repair }, i) =>
        (recovery === "failover"
          ? [detection.mean, spec.takeover.law.mean, failing * manualTimes[i]!, 0]
          : [detection.mean, 0, 0, repair.mean]
        ).map((seconds) => rates[i]! * seconds),
      );
      const rate = sum(rates);
      const held = sum(holds.flat());
      const ready = enough * exp(-held);
      const running = ready * restarted;
      const recovering = holds.map((parts) => parts.map((part) => ((enough - ready) * part) / (held || 1)));
      const useful = running * rate * meanWorkSavedPerInterruption(schedule, 1 / rate);
      return { rates, rate, running, useful, waiting, recovering, restarting: ready - running };
    });
    const total = (read: (weeks: (typeof solved)[number]) => number): number => sumBy(solved, read);
    const useful = total((one) => one.useful);
    const waiting = total((one) => one.waiting);
    const phases = RECOVERY_PHASES.map((phase, i) => [
      phase,
      total(({ recovering }) => sumBy(recovering, (parts) => parts[i]!)) + (phase === "capacityLost" ? waiting : 0),
    ]);
    return {
      running: total(({ running }) => running),
      useful,
      checkpointing: (useful * schedule.stall) / schedule.every,
      waiting,
      phases: { ...Object.fromEntries(phases), restart: total(({ restarting }) => restarting) },
      modes: modes.map((mode, i) => ({
        mode,
        interruptions: total(({ running, rates }) => running * rates[i]!),
        down:
          total(({ recovering, restarting, rates, rate }) => sum(recovering[i]!) + (restarting * rates[i]!) / rate) +
          (waiting * repairLoads[i]!) / (sum(repairLoads) || 1),
      })),
    };
  };
}

/** Returns the mean seconds until a new job, which starts in calm weeks, is interrupted. */
export function computeTimeToFirstInterruption(spec: ClusterSpec): number {
  const [calm, bad] = [0, 1].map((weeks) =>
    sum(listFailureRates(spec.classes[0]!.modes, spec.nodes - (spec.spares ?? 0), weeks)),
  );
  const badWeeks = findModeWithBadWeeks(spec)?.badWeeks;
  const [worsens, improves] = badWeeks ? listPeriodLengths(badWeeks).map((mean) => 1 / mean) : [0, 0];
  return (bad + worsens + improves) / (calm * (bad + improves) + worsens * bad);
}

const listFailureRates = (modes: readonly FailureModeSpec[], workers: number, weeks: number): number[] =>
  modes.map(({ life, badWeeks }) => (workers * (badWeeks ? listRateFactors(badWeeks)[weeks]! : 1)) / life.mean);

/** What does not depend on the spares, in calm or in bad weeks. */
interface Weeks {
  /** For each mode, the failures per second of all workers, and the mean length of a takeover that has failed. */
  readonly rates: readonly number[];
  readonly manualTimes: readonly number[];
  /** The probability that a restart ends before the next failure. */
  readonly restarted: number;
}

function describeWeeks({ classes, takeover, checkpoints }: ClusterSpec, workers: number, weeks: number): Weeks {
  const { modes } = classes[0]!;
  const rates = listFailureRates(modes, workers, weeks);
  const returns = sum(rates.filter((_, i) => modes[i]!.recovery === "failover"));
  const manual = listQuantiles(takeover.manual, FEW_QUANTILES);
  // An operator ends a failed takeover, unless the failed server or another one returns first.
  const findManualTime = ({ repair }: FailureModeSpec): number => {
    const limits = listQuantiles(repair, FEW_QUANTILES).flatMap((own) =>
      manual.map((time) => Math.min(time, Math.max(0, own - takeover.law.mean))),
    );
    return sumBy(limits, (time) => -expm1(-returns * time) / returns) / limits.length;
  };
  const rate = sum(rates);
  const restarts = listQuantiles(checkpoints!.restart, MANY_QUANTILES);
  return {
    rates,
    manualTimes: modes.map((mode) =>
      takeover.waitsForPerson || returns === 0 ? takeover.manual.mean : findManualTime(mode),
    ),
    restarted: sumBy(restarts, (time) => exp(-rate * time)) / restarts.length,
  };
}

const FEW_QUANTILES = 16;
const MANY_QUANTILES = 256;

/** Returns equally likely times with the mean of a distribution. The last one makes up for the tail. */
function listQuantiles(distribution: Distribution, count: number): number[] {
  const times = range(count - 1).map((i) => distribution.inverseHazard(-log1p(-(i + 0.5) / count)));
  return [...times, Math.max(0, count * distribution.mean - sum(times))];
}
