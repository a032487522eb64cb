import { findArchitecture } from "../../../architectures/registry.js";
import { keepsReplica } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import { formatDataSize } from "../../../input/format/numbers.js";
import { formatForInput } from "../../../input/units/parseNumber.js";
import { unique } from "../../../kernel/collections.js";
import { bisectFirstTrueInteger } from "../../../kernel/math/bisection.js";
import { memoize } from "../../../kernel/memoize.js";
import type { DataSizeBreakEven } from "../../../results/planRecoverySchemas.js";
import { readBlock } from "../../../scenario/scenarioFields.js";
import { sumCostOfClusters } from "../../../study/cost/annualCost.js";
import { describeAlternative } from "../../designs/candidateNames.js";
import { buildCandidatesWithNodeCount } from "../../designs/generateCandidates.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { dropRefusals } from "../../designs/refusal.js";
import { listObjectivesMissedUpFront } from "../../judgment/assessCandidate.js";
import { deriveCandidateScenario, type ParsedPlanRequest } from "../../request/planRequest.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";
import { recommend } from "../../search/choose.js";
import { applyAllTunableSettings, planRequestIfTuningAllowed } from "../../search/tuneSettings.js";

const TERABYTE = 1e12;

/** The sizes that are tried on each side of the assumed one, as multiples of it. */
const FACTORS = {
  above: [1.5, 2, 3, 4, 5, 7, 10, 15, 20, 30, 40, 50, 70, 100],
  below: [0.7, 0.5, 0.3, 0.2, 0.1],
} as const;

/** The least and the most that is tried. */
export const SEARCHED_SIZE_FACTORS = [FACTORS.below.at(-1)!, FACTORS.above.at(-1)!];

/** A plan's recommendation, with all the clusters that its search considered. */
export interface SizedPlan {
  readonly context: ParsedPlanRequest;
  readonly space: CandidatesWithEvaluator;
  readonly requirements: PlanRequirements;
  readonly chosen: PlanCandidate;
}

function withDataSize(context: ParsedPlanRequest, size: number): ParsedPlanRequest {
  const { document, needs } = context;
  const raw = readBlock(document.needs);
  const data = { ...readBlock(raw.data), size: `${formatForInput(size / TERABYTE)}TB` };
  return {
    ...context,
    document: { ...document, needs: { ...raw, data } },
    needs: { ...needs, data: { ...needs.data, size } },
  };
}

/**
 * Plans again with another size. A single server restores its data after a failure, so it is built anew. A cluster keeps
 * its figures, and changes only in its price and in the restore after a loss.
 */
function recommendForSize(plan: SizedPlan, size: number): PlanCandidate | undefined {
  const { context, space, requirements, chosen } = plan;
  const sized = withDataSize(context, size);
  const base = deriveCandidateScenario(sized, {});
  if ("problems" in base) return undefined;
  const { data, restore } = base.spec.backup;
  const resize = (cluster: PlanCandidate): PlanCandidate => {
    const { spec } = cluster.scenario;
    const scenario = { ...cluster.scenario, spec: { ...spec, backup: { ...spec.backup, data, restore } } };
    return { ...cluster, scenario, infrastructure: sumCostOfClusters(cluster.copies, scenario, cluster.design) };
  };
  const isSmaller = size < chosen.scenario.spec.backup.data.size;
  const singles = unique(
    space.candidates
      .filter((one) => one.nodes === 1 && (isSmaller || !missesEvenIfTuned(plan, one)))
      .map(({ architecture }) => architecture),
  );
  const clusters = new Map(space.candidates.filter(({ nodes }) => nodes > 1).map((one) => [resize(one), one]));
  const candidates = [
    ...dropRefusals(singles.flatMap((name) => buildCandidatesWithNodeCount(sized, findArchitecture(name)!, 1))),
    ...clusters.keys(),
  ];
  const isPlausible = (candidate: PlanCandidate): boolean => {
    const original = clusters.get(candidate);
    // Less data shortens only a restore, and more data shortens nothing.
    const mayImprove = isSmaller && !keepsReplica(candidate.scenario.siteLoss.recovery.strategy);
    return !original || mayImprove || !missesEvenIfTuned(plan, original);
  };
  const tuningContext = planRequestIfTuningAllowed(sized);
  const { evaluator } = space;
  return recommend({ candidates, evaluator, tuningContext, isPlausible }, requirements).chosen?.candidate;
}

function missesEvenIfTuned({ space: { tuningContext }, requirements }: SizedPlan, cluster: PlanCandidate): boolean {
  const misses = (one: PlanCandidate) =>
    listObjectivesMissedUpFront(one, requirements).some(({ objective }) => objective !== "budget");
  return (
    misses(cluster) &&
    misses((tuningContext && applyAllTunableSettings(tuningContext, cluster, requirements)) ?? cluster)
  );
}

/** Finds the nearest round sizes of data, up to 100 times more and 10 times less, at which the recommendation differs. */
export function findDataSizeBreakEvens(plan: SizedPlan): DataSizeBreakEven[] {
  const { chosen } = plan;
  return (["above", "below"] as const).flatMap((direction) => {
    const sizes = FACTORS[direction].map((factor) => factor * chosen.scenario.spec.backup.data.size);
    const recommendAt = memoize((i: number) => recommendForSize(plan, sizes[i]!));
    const differs = (i: number): boolean => recommendAt(i)?.id !== chosen.id;
    if (!differs(sizes.length - 1)) return [];
    const first = bisectFirstTrueInteger(-1, sizes.length - 1, differs);
    const size = sizes[first]!;
    const next = recommendAt(first);
    const outcome = next ? `choose ${describeAlternative(next, chosen)}` : "no option meets the targets";
    const text = `With ${formatDataSize(size)} or ${direction === "above" ? "more" : "less"}, ${outcome}.`;
    return [{ direction, size, to: next?.id ?? null, text }];
  });
}
