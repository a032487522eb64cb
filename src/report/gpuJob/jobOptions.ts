// The ways to run a training job that a plan or a comparison sets side by side, in one form for papers and charts.

import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { minBy, unique } from "../../kernel/collections.js";
import type { ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import { formatFeature, formatRepairContract, getFeatures } from "../../planner/designs/settingLabels.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import { areDowntimesPriced, getGpuJob } from "../../results/comparisonRows.js";
import type { GpuJobOption } from "../../results/gpuJobSchema.js";
import { getOverallVerdict } from "../../results/namedRunResults.js";
import type { CandidateResult, PlanResult } from "../../results/planResultSchema.js";
import type { Estimate, GoodputByCheckpointInterval, RunResult } from "../../results/runResult.js";
import { findRecommendedRow, listShownDesigns } from "../comparison/shownDesigns.js";
import { capitalize } from "../format/labels.js";
import { findRecommendedResult, isRuledOut } from "../plan/decision.js";
import { findTodayId } from "../plan/evaluatedOptions.js";
import { roundCostParts } from "../plan/planCosts.js";
import { formatMachines, formatSpares, listNearbySpares } from "../run/gpuJobPhrases.js";

/** One way to run a job on GPUs. */
export interface JobOption {
  /** Its spares, and whatever else tells it from the others. */
  readonly name: string;
  readonly job: GpuJobOption;
  readonly unavailability: Estimate;
  readonly currency: string;
  readonly costPerYear: number;
  /** Present if the user gave a price of downtime. */
  readonly costWithDowntime?: number | undefined;
  /** On all its targets together. Absent if it has none. */
  readonly verdict?: ObjectiveVerdict | undefined;
  /** Why it does not meet them, as a clause. */
  readonly objection?: string | undefined;
  readonly isChosen: boolean;
  readonly checkpoints?: GoodputByCheckpointInterval | null | undefined;
}

/** Names each option by its spares, and by those of its other traits that not all options share. */
function nameOptions(options: readonly { readonly job: GpuJobOption; readonly traits: readonly string[] }[]): string[] {
  const isShared = (trait: string): boolean => options.every(({ traits }) => traits.includes(trait));
  return options.map(({ job, traits }) =>
    [capitalize(formatSpares(job.spares)), ...traits.filter((trait) => !isShared(trait))].join(", "),
  );
}

/** Whether the downtime cost of a plan is the user's. Without one, a plan prices downtime at the cost of the servers. */
export const hasStatedDowntimeCost = ({ assumptions, candidates }: PlanResult): boolean =>
  candidates.some(({ outageCost }) => outageCost) && !assumptions.some(({ what }) => what === "downtimeCost");

/** Whether no option that meets the requirements has a lower price of a useful hour than the recommendation. */
export function hasCheapestUsefulTime(plan: PlanResult): boolean {
  const price = findRecommendedResult(plan)?.gpuJob?.costPerUsefulGpuHour;
  return (
    price != null &&
    plan.candidates.every((one) => isRuledOut(one, plan) || (one.gpuJob?.costPerUsefulGpuHour ?? price) >= price)
  );
}

/** Lists what tells an option from the others, besides its spares. */
const listTraits = (option: CandidateResult): string[] =>
  flattenAndDropFalsy(
    getFeatures(option).flatMap((feature) => (feature.kind === "spares" ? [] : formatFeature(feature))),
    option.repairContract && formatRepairContract(option.repairContract),
  );

const MAX_PLANNED_OPTIONS = 7;

/** Selects the options that a plan offers, and those around its choice, by their spares. Empty unless it is for a job on GPUs. */
export function selectPlannedJobs(plan: PlanResult): JobOption[] {
  const { candidates, options, comparison, recommendation, currency } = plan;
  if (!candidates[0] || !candidates.every(({ gpuJob }) => gpuJob)) return [];
  const getSpares = ({ gpuJob }: CandidateResult): number => gpuJob!.spares;
  const chosen = findRecommendedResult(plan);
  const center = chosen ?? minBy(candidates, ({ gpuJob }) => gpuJob!.costPerUsefulGpuHour ?? Number.MAX_VALUE);
  const alike = candidates.filter((one) => listTraits(one).join() === listTraits(center).join());
  const spares = getSpares(center);
  const around = [...listNearbySpares(spares), spares + 1, spares - 1].map((wanted) =>
    minBy(alike, (one) => Math.abs(getSpares(one) - wanted)),
  );
  const find = (listed: readonly { readonly id: string }[]): CandidateResult[] =>
    listed.flatMap(({ id }) => [...candidates, ...options].find((one) => one.id === id) ?? []);
  const others = find(comparison?.rows ?? []).filter((one) => !alike.includes(one));
  const shown = unique([center, ...find(options), ...around.slice(0, -1), ...others, ...around])
    .filter(({ gpuJob }) => gpuJob)
    .slice(0, MAX_PLANNED_OPTIONS)
    .sort((a, b) => getSpares(a) - getSpares(b) || a.infrastructure - b.infrastructure);
  const names = nameOptions(
    shown.map((one) => ({
      job: one.gpuJob!,
      traits: flattenAndDropFalsy(listTraits(one), one.id === findTodayId(plan) && "as today"),
    })),
  );
  return shown.map((one, i) => ({
    name: names[i]!,
    job: one.gpuJob!,
    unavailability: one.unavailability,
    currency,
    costPerYear: one.infrastructure,
    costWithDowntime: hasStatedDowntimeCost(plan) ? roundCostParts(one).total : undefined,
    verdict: comparison?.targets[0] && one.verdict,
    objection: isRuledOut(one, plan) ? one.why[0] : undefined,
    isChosen: one === chosen,
    checkpoints: one === chosen ? recommendation!.checkpoints : undefined,
  }));
}

/** Formats the seconds between checkpoints. The optimal interval is an estimate, and any other is exact. */
export const formatCheckpointInterval = (every: number, curve: JobOption["checkpoints"]): string =>
  (every === curve?.best.every ? formatRoughDuration : formatDuration)(every);

/** Lists the designs of a comparison by their spares. Empty unless all are jobs on GPUs. */
export function listComparedJobs(comparison: StackComparisonResult): JobOption[] {
  const designs = listShownDesigns(comparison);
  if (!designs.every(getGpuJob)) return [];
  const results = designs.map(({ source }) => source as RunResult);
  const described = nameOptions(
    results.map(({ gpuJob, figures: { checkpointEvery }, checkpoints }) => ({
      job: gpuJob!,
      traits: [
        formatMachines(gpuJob!.gpus, "GPU"),
        checkpointEvery?.mean
          ? `checkpoints every ${formatCheckpointInterval(checkpointEvery.mean, checkpoints)}`
          : "no checkpoints",
      ],
    })),
  );
  const isDistinct = unique(described).length === designs.length;
  return designs
    .map((design, i): JobOption => {
      const { cost } = design.purchase;
      const verdict = getOverallVerdict(design);
      return {
        name: isDistinct ? described[i]! : `${design.name}: ${formatSpares(results[i]!.gpuJob!.spares)}`,
        job: results[i]!.gpuJob!,
        unavailability: design.unavailability,
        currency: design.cost.currency,
        costPerYear: cost.infrastructure,
        costWithDowntime: areDowntimesPriced(designs) ? (cost.total!.mean ?? undefined) : undefined,
        verdict: verdict === "none" ? undefined : verdict,
        isChosen: i === findRecommendedRow(comparison),
        checkpoints: results[i]!.checkpoints,
      };
    })
    .sort((a, b) => a.job.gpus - b.job.gpus || a.job.spares - b.job.spares);
}

/** Divides all of a job's time into shares. Undefined if its useful time is not known. */
export function divideJobTime({
  job,
  unavailability,
}: Pick<JobOption, "job" | "unavailability">):
  | Record<"useful" | "overhead" | "restarting" | "waiting", number>
  | undefined {
  if (job.usefulShare == null) return undefined;
  const down = Math.min(unavailability.mean ?? 0, 1 - job.usefulShare);
  // The wait comes from a formula of its own, which can exceed a simulated downtime.
  const waiting = Math.min(job.waitingShare, down);
  return { useful: job.usefulShare, overhead: 1 - job.usefulShare - down, restarting: down - waiting, waiting };
}
