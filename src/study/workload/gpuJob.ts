import { chooseSpares } from "../../cluster/training/chooseSpares.js";
import { computeWaitingShare, measureRepairLoad } from "../../cluster/training/spareServers.js";
import { HOUR, YEAR } from "../../input/units/timeConstants.js";
import { maxBy, sumBy } from "../../kernel/collections.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import type { GpuJob, GpuJobInputs, GpuJobOption, UsefulGpuTime } from "../../results/gpuJobSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** Sums up the price, the failures and the checkpoints of a job's servers. */
function summarizeInputs({ spec, prices }: Scenario): GpuJobInputs {
  const modes = spec.classes.flatMap(({ count, modes }) =>
    modes.map((mode) => ({ mode, rate: ((count / spec.nodes) * mode.parts.count) / mode.life.mean })),
  );
  const slowest = modes[0] && maxBy(modes, ({ mode, rate }) => rate && rate * mode.repair.mean);
  const finite = (seconds: number | undefined): number | null => (Number.isFinite(seconds) ? seconds! : null);
  return {
    serverPrice: prices.items.server?.amount ?? null,
    serverMtbf: finite(1 / sumBy(modes, ({ rate }) => rate)),
    repairEvery: finite(slowest && 1 / slowest.rate),
    repairTime: finite(slowest?.rate ? slowest.mode.repair.mean : undefined),
    checkpointPause: spec.checkpoints!.stall,
    restartTime: spec.checkpoints!.restart.mean,
  };
}

/** Describes the servers of a job on this many GPUs, and its wait for repairs. */
export function describeGpuJob(gpus: number, scenario: Scenario): GpuJobOption {
  const { spec, gpusPerServer } = scenario;
  const { nodes, spares = 0 } = spec;
  const servers = nodes - spares;
  const load = measureRepairLoad(spec);
  const waitingShare = computeWaitingShare(servers, spares, load);
  return {
    gpus,
    gpusPerServer: gpusPerServer!,
    servers,
    spares,
    waitingShare,
    hasBadWeeks: load.levels !== undefined,
    inputs: summarizeInputs(scenario),
  };
}

/** Compares the spares of such a job with those that it needs. */
export function assessGpuJob(gpus: number, scenario: Scenario): GpuJob {
  const job = describeGpuJob(gpus, scenario);
  const spares = chooseSpares(scenario.spec);
  return {
    ...job,
    recommended: { spares, waitingShare: computeWaitingShare(job.servers, spares, measureRepairLoad(scenario.spec)) },
  };
}

/** A job with less useful time than this makes no progress that could have a price. */
export const MIN_USEFUL_SHARE = 0.001;

/** Whether a job is known to make next to no progress. That misses the purpose of the job, whatever its targets. */
export const cannotAdvance = (job: Pick<GpuJobOption, "usefulShare"> | undefined): boolean =>
  job?.usefulShare != null && job.usefulShare < MIN_USEFUL_SHARE;

/** Divides a job's yearly cost by the hours in which its GPUs do work that is kept. */
export function priceUsefulTime(gpus: number, costPerYear: number, { work }: ModelMetrics): UsefulGpuTime {
  const usefulShare = work?.effectiveTime?.mean ?? null;
  const isPriced = usefulShare !== null && usefulShare >= MIN_USEFUL_SHARE;
  return { usefulShare, costPerUsefulGpuHour: isPriced ? (costPerYear * HOUR) / (YEAR * gpus * usefulShare) : null };
}
