import { formatInteger, formatMoneyAmount } from "../../input/format/numbers.js";
import { formatPercent } from "../../input/units/fraction.js";
import type { GpuJob, GpuJobOption } from "../../results/gpuJobSchema.js";
import { cannotAdvance } from "../../study/workload/gpuJob.js";

/** Above this share of waiting with the best number of spares, the repairs are the limit. */
const MAX_USUAL_WAITING = 0.5;

export const formatMachines = (count: number, noun: string): string =>
  `${formatInteger(count)} ${noun}${count === 1 ? "" : "s"}`;
export const formatSpares = (count: number): string => (count === 0 ? "no spare" : formatMachines(count, "spare"));
export const formatWaitingShare = (share: number): string =>
  share < 0.001 ? "under 0.1%" : share > 0.99 ? "over 99%" : formatPercent(share, 2);

/** Says in one sentence how many spares a job needs: "1,024 GPUs need 128 servers and 6 spares; …". */
export function describeGpuSpares(
  { gpus, servers, spares, waitingShare, recommended }: GpuJob,
  down: { readonly high: number },
): string {
  const job = `A job on ${formatMachines(gpus, "GPU")} needs ${formatMachines(servers, "server")}`;
  // With few technicians, the formula takes repairs to be exponential, and so can exceed the whole downtime.
  const waits = `it waits for repairs ${formatWaitingShare(Math.min(waitingShare, down.high))} of the time`;
  if (recommended.waitingShare > MAX_USUAL_WAITING)
    return `${job}, and faster repairs or more technicians rather than spares: ${waits}.`;
  const needs = `${job} and ${formatSpares(recommended.spares)}`;
  const best = formatWaitingShare(recommended.waitingShare);
  return spares === recommended.spares
    ? `${needs}; ${waits}.`
    : `${needs}; with ${formatSpares(spares)} ${waits}${best === formatWaitingShare(waitingShare) ? "" : `, instead of ${best}`}.`;
}

/** Formats the useful time of a job, in the same way for every answer and chart. */
export const formatUsefulShare = (share: number): string =>
  share < 0.001 ? "under 0.1%" : share > 0.99 ? formatPercent(share, 2) : `${(100 * share).toFixed(1)}%`;

/** Says that a job makes no progress, and what stops it; undefined if it advances. */
export function describeStalledJob(job: GpuJobOption | undefined): string | undefined {
  if (!job || !cannotAdvance(job)) return undefined;
  const remedy =
    job.waitingShare > MAX_USUAL_WAITING
      ? "It needs more technicians, faster repairs or more spares."
      : "It needs fewer failures, or faster checkpoints and restarts.";
  return `The job cannot advance: ${formatUsefulShare(job.usefulShare!)} of its time is useful. ${remedy}`;
}

/** Formats the price of one useful hour of one GPU. */
export const formatHourPrice = ({ costPerUsefulGpuHour: price }: GpuJobOption, currency: string): string =>
  price == null ? "–" : formatMoneyAmount(price, currency, 1000);

/** Says what the number of spares rests on. */
export const describeBadWeeks = (job: GpuJobOption | undefined): string | undefined =>
  job?.hasBadWeeks ? "Spares allow for bad weeks, as in one operator's year with 400 servers." : undefined;

/** Lists the numbers of spares to show beside a recommended number: none, half as many, and half as many again. */
export const listNearbySpares = (spares: number): number[] => [0, 0.5 * spares, Math.max(spares + 1, 1.5 * spares)];
