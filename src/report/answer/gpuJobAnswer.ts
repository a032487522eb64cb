import { formatInteger, formatRoughMoney } from "../../input/format/numbers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { minBy, unique } from "../../kernel/collections.js";
import type { ComparedDesign } from "../../results/comparisonRows.js";
import { areRankedByUsefulTime, getGpuJob, hasTargets } from "../../results/comparisonRows.js";
import type { GpuJobOption } from "../../results/gpuJobSchema.js";
import type { PlanSummary } from "../../results/planSummary.js";
import type { Block } from "../format/document.js";
import { table } from "../format/document.js";
import { findRecommendedResult } from "../plan/decision.js";
import {
  describeBadWeeks,
  formatHourPrice,
  formatMachines,
  formatSpares,
  formatUsefulShare,
  formatWaitingShare,
  listNearbySpares,
} from "../run/gpuJobPhrases.js";
import type { Answer } from "./answer.js";
import { essential } from "./answer.js";

/** A job with one number of spares, and its yearly cost. */
interface SparesOption {
  readonly job: GpuJobOption;
  readonly cost: number;
}

/** Says what a job makes of its GPUs: "89% of the time is useful, at $1.44 per useful GPU-hour." */
export const describeUsefulGpuTime = (job: GpuJobOption, currency: string): string =>
  job.costPerUsefulGpuHour == null
    ? "The job hardly advances."
    : `${formatUsefulShare(job.usefulShare!)} of the time is useful, at ${formatHourPrice(job, currency)} per useful GPU-hour.`;

/** Builds the table in which `plan` and `compare` set numbers of spares side by side. */
function buildSparesTable(options: readonly SparesOption[], chosen: GpuJobOption, currency: string): Block {
  const rows = options.toSorted((a, b) => a.job.spares - b.job.spares);
  return table(
    rows.map(({ job, cost }) => [
      formatInteger(job.spares),
      formatRoughMoney(cost, currency),
      formatWaitingShare(job.waitingShare),
      job.usefulShare == null ? "–" : formatUsefulShare(job.usefulShare),
      formatHourPrice(job, currency),
    ]),
    {
      header: ["Spares", "Cost/yr", "Waits for repairs", "Useful time", "Per useful GPU-hour"],
      highlight: rows.findIndex(({ job }) => job.spares === chosen.spares),
    },
  );
}

/** Says which spares and checkpoints a plan recommends for a job on GPUs. */
export function describeGpuJobPlan({ recommendation }: PlanSummary, { gpus, servers, spares }: GpuJobOption): string {
  const every = recommendation!.checkpointEvery;
  const checkpoints = every === null ? "no checkpoints" : `a checkpoint every ${formatRoughDuration(every)}`;
  return `For ${formatMachines(gpus, "GPU")}, use ${formatMachines(servers, "server")} and ${formatSpares(spares)}, with ${checkpoints}.`;
}

/** Builds a plan's table of spares. Undefined unless the price of useful time explains the choice. */
export function buildPlannedSparesTable(plan: PlanSummary): Block | undefined {
  const chosen = findRecommendedResult(plan);
  const job = chosen?.gpuJob;
  if (
    !job?.costPerUsefulGpuHour ||
    plan.comparison?.targets.length ||
    plan.candidates.some(({ repairContract }) => repairContract !== chosen!.repairContract)
  )
    return undefined;
  const options = plan.candidates.flatMap(({ gpuJob, infrastructure }) =>
    gpuJob ? { job: gpuJob, cost: infrastructure } : [],
  );
  if (options.some((other) => (other.job.costPerUsefulGpuHour ?? Number.POSITIVE_INFINITY) < job.costPerUsefulGpuHour!))
    return undefined;
  const wanted = [job.spares, ...listNearbySpares(job.spares)];
  const shown = wanted.map((spares) => minBy(options, (other) => Math.abs(other.job.spares - spares)));
  return buildSparesTable(unique(shown), job, plan.currency);
}

/** Builds the answer of `compare` for jobs that differ in their spares. Undefined if more than their useful time decides. */
export function buildSparesComparison(
  designs: readonly ComparedDesign[],
  choice: ComparedDesign | undefined,
): Answer | undefined {
  if (!choice || hasTargets(designs) || !areRankedByUsefulTime(designs)) return undefined;
  const options = designs.map((design) => ({ job: getGpuJob(design)!, cost: design.cost.infrastructure }));
  const job = getGpuJob(choice)!;
  if (
    unique(options.map((one) => one.job.spares)).length < options.length ||
    options.some((one) => one.job.gpus !== job.gpus)
  )
    return undefined;
  const { currency } = choice.cost;
  const isBestListed = options.some((one) => one.job.spares === job.recommended.spares);
  return {
    conclusion: [
      `Take ${formatSpares(job.spares)}: of these, that makes useful GPU time cheapest.`,
      describeUsefulGpuTime(job, currency),
    ],
    tables: [[buildSparesTable(options, job, currency)]],
    caveats: essential(
      !isBestListed && `Of all numbers of spares, ${formatInteger(job.recommended.spares)} is best.`,
      describeBadWeeks(job),
    ),
  };
}
