// Compares designs: `hasim compare`, the library's `compare` and `compareStacks`, and the page's Compare tab.

import { catchInputProblems, createInputError, unwrapOrThrowInputError } from "../input/diagnostics/inputError.js";
import { measureServerFailure } from "../planner/advice/recovery/serverFailure.js";
import type { StackComparisonResult } from "../results/comparisonResultSchema.js";
import { listComparedDesigns, listFailingDesigns } from "../results/comparisonRows.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import type { EqualWorkloadSizing } from "../study/compare/clusterCountForWorkload.js";
import { countCopiesForEqualWorkload } from "../study/compare/clusterCountForWorkload.js";
import { compareDesigns } from "../study/compare/compareDesigns.js";
import type { ComparedScenario } from "../study/compare/comparedScenario.js";
import { isCluster, withDistinctTitles } from "../study/compare/comparedScenario.js";
import type { ComparisonExtent } from "../study/compare/comparisonExtent.js";
import { addCostOrder } from "../study/compare/costOrder.js";
import { withRecommendation } from "../study/compare/recommendDesign.js";
import type { DesignFromOverridesFn, SizedDesigns, WorkloadRequest } from "../study/compare/sizeForEqualWorkload.js";
import { sizeForEqualWorkload } from "../study/compare/sizeForEqualWorkload.js";
import type { ScenarioWithDesign } from "../study/design/scenarioWithDesign.js";
import { leadToSameComparison } from "../study/droppedValues/leadToSameResult.js";
import { withdrawWarnings } from "../study/droppedValues/probeSuspects.js";
import { reportDroppedValues } from "../study/droppedValues/reportDroppedValues.js";
import { isOutOfTime, type SolverRunOptions } from "../study/method/solverRunOptions.js";
import type { JobOutcome } from "./jobOutcome.js";

/** The designs to compare, and the number of copies of each that their common work takes. */
export interface CompareRequest {
  readonly contenders: readonly ComparedScenario[];
  readonly work: EqualWorkloadSizing;
}

/** More services than this are a fleet, not a cluster and its alternatives. */
export const MAX_COMPARED_SERVICES = 1000;

/**
 * Takes designs as they are, with enough copies of each to run the same services.
 * @param names one for each design, such as its file. They tell designs with the same title apart. Clusters that still
 * look alike are named by the keys in which they differ.
 * @param services default: as many as the largest design runs.
 * @throws InputError
 */
export function createRequestForDesigns(
  designs: readonly ComparedScenario[],
  names: readonly string[],
  services?: number,
): CompareRequest {
  if (services !== undefined && !designs.every(isCluster))
    throw createInputError("--services", "does not apply to a stack, which lists its own services; remove it");
  const contenders = withDistinctTitles(designs, names);
  return { contenders, work: countCopiesForEqualWorkload(contenders, services) };
}

/** Takes designs whose sizes nobody has stated, such as the usual ones of several platforms, as they are for one service. */
export function createRequestForOneService(contenders: readonly ScenarioWithDesign[]): CompareRequest {
  const usual = countCopiesForEqualWorkload(contenders);
  if (usual.bought.every(({ copies }) => copies === 1)) return { contenders, work: usual };
  const work = countCopiesForEqualWorkload(contenders, 1);
  return { contenders, work: { ...work, unit: { services: 1, because: "each design runs one service" } } };
}

/**
 * Sizes each architecture for the same work.
 * @param build builds the user's scenario with the architecture and size in these overrides. It may throw `InputError`.
 * @throws InputError with the problems of all architectures.
 */
export function createRequestForArchitectures(
  names: readonly string[],
  workload: WorkloadRequest,
  build: (sizing: ScenarioOverrides) => ScenarioWithDesign,
  extent: ComparisonExtent = "all",
): SizedDesigns {
  const resolve: DesignFromOverridesFn = (sizing) => catchInputProblems(() => build(sizing));
  const sized = unwrapOrThrowInputError<SizedDesigns>(sizeForEqualWorkload(names, workload, resolve));
  return extent === "all" ? addCostOrder(sized, resolve) : sized;
}

/**
 * Evaluates clusters or stacks, and recommends one. The targets are met if each design that the user has named meets its
 * own, and at least one design does.
 */
export function compareJob(
  { contenders, work }: CompareRequest,
  solver: SolverRunOptions,
  extent: ComparisonExtent = "all",
): JobOutcome<"comparison", StackComparisonResult> {
  const tabulatesFailures =
    extent === "all" ||
    contenders.some(({ scenario: { objectives } }) => (objectives.rto ?? objectives.rpo) !== undefined);
  const compared = compareDesigns(contenders, { ...solver, tabulatesFailures }, work, {
    extent,
    measureServerFailure: (cluster, run) => (isOutOfTime(solver) ? undefined : measureServerFailure(cluster, run)),
  });
  const results = reportDroppedValues(contenders, compared.results, leadToSameComparison).map((one) => ({
    ...one,
    // The sizing for equal work reads this key, and sets it too.
    warnings: withdrawWarnings(one.warnings, ["service.need"]),
  }));
  const result = { formatVersion: "1.0", ...withRecommendation({ ...compared, results }) };
  const areTargetsMet = listFailingDesigns(listComparedDesigns(result)).length === 0;
  return { kind: "comparison", result, areTargetsMet };
}
