import { isClusterModel } from "../../../cluster/clusterModel.js";
import { listSitesWithNodes } from "../../../cluster/failureDomains/failureDomainSpec.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import type { RtoRpoObjective } from "../../../objectives/rtoRpoTargets.js";
import { listModeledDisruptionClasses } from "../../../objectives/verdict.js";
import { generateCandidates, type PlanCandidate } from "../../designs/generateCandidates.js";
import type { CandidateEvaluator } from "../../evaluation/candidateEvaluator.js";
import { type CandidateAssessment, listObjectivesMissedUpFront } from "../../judgment/assessCandidate.js";
import { totalCostLowerBound } from "../../judgment/practiceVariants.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { withOnlyObjective } from "../../request/planRequirements.js";
import { findCheapestFeasible } from "../../search/choose.js";
import { applyAllTunableSettings, planRequestIfTuningAllowed } from "../../search/tuneSettings.js";
import { estimateSiteLossRecovery, type RecoveryTimeAndDataLoss } from "./estimateRecovery.js";

/** A plan's request and its recommendation. */
export interface RecommendedPlan {
  readonly context: ParsedPlanRequest;
  readonly requirements: PlanRequirements;
  readonly evaluator: CandidateEvaluator;
  readonly chosen: PlanCandidate;
}

/** The outcome of the search for a design that also covers the loss of a zone or region. */
export interface CoveringDesign {
  /** The cheapest design found; null if there is none. */
  readonly found: CandidateAssessment | null;
  /** The requirements that `found` meets. */
  readonly requirements: PlanRequirements;
  /** The longer RTO that it needs, in seconds, if no design meets the one that was asked for. */
  readonly relaxedRto?: number | undefined;
  /** What each design would achieve, estimated from its recovery steps. */
  readonly estimates: readonly RecoveryTimeAndDataLoss[];
}

/** A design is evaluated unless its estimated recovery time is over this multiple of the RTO. */
const SCREENING_MARGIN = 1.15;

/** The recovery times that are offered in place of one that no design meets, in minutes. */
const ROUND_RTO_MINUTES = [1, 2, 3, 4, 5, 10, 15, 30, 60, 120, 240, 480, 1440];

/**
 * Finds what a plan would recommend if its RTO and RPO also covered the loss of a zone or region, whatever the budget.
 * The candidates, evaluation and verdicts are those of such a plan. To save time, only the designs whose
 * recovery steps could be fast enough are evaluated.
 */
export function findCoveringDesign(plan: RecommendedPlan, kind: "zone" | "region"): CoveringDesign {
  const { objectives } = plan.requirements;
  const { model } = plan.chosen.design;
  const own = (["application", "node"] as const).filter(
    (of) => !isClusterModel(model) || listModeledDisruptionClasses(model).includes(of),
  );
  const extend = (target: RtoRpoObjective | undefined): RtoRpoObjective | undefined =>
    typeof target === "number" ? Object.fromEntries([...own, kind].map((of) => [of, target])) : target;
  const withRto = (target: RtoRpoObjective | undefined): PlanRequirements => ({
    ...plan.requirements,
    objectives: { ...objectives, rto: extend(target), rpo: extend(objectives.rpo), budget: undefined },
  });
  const requirements = withRto(objectives.rto);
  const { rto, rpo } = requirements.objectives;
  const context: ParsedPlanRequest = {
    ...plan.context,
    document: { ...plan.context.document, sites: undefined },
    base: { ...plan.context.base, objectives: { ...plan.context.base.objectives, rto, rpo } },
  };
  const designs = listDesigns(context, requirements, kind);
  const [maxTime, maxAge] = [objectives.rto, objectives.rpo].map((target) =>
    typeof target === "number" ? target : Number.POSITIVE_INFINITY,
  ) as [number, number];
  const keepsData = ({ estimate }: Design): boolean => estimate().dataAge <= maxAge;
  const { evaluator } = plan;
  const search = (seconds: number, targets: PlanRequirements): CandidateAssessment | null => {
    const isPlausible = (cluster: PlanCandidate): boolean => {
      const design = designs.find(({ candidates }) => candidates.includes(cluster));
      return !design || (keepsData(design) && design.estimate().recoveryTime <= SCREENING_MARGIN * seconds);
    };
    const candidates = designs.flatMap((design) => design.candidates);
    const tuningContext = planRequestIfTuningAllowed(context);
    return findCheapestFeasible({ candidates, evaluator, tuningContext, sizingContext: context, isPlausible }, targets);
  };
  const found = search(maxTime, requirements);
  if (found) return { found, requirements, estimates: [] };
  const estimates = designs.map(({ estimate }) => estimate());
  const fastest = Math.min(...designs.filter(keepsData).map(({ estimate }) => estimate().recoveryTime));
  const relaxedRto = ROUND_RTO_MINUTES.map((minutes) => 60 * minutes).find(
    (seconds) => seconds >= SCREENING_MARGIN * fastest,
  );
  if (relaxedRto === undefined || relaxedRto <= maxTime) return { found, requirements, estimates };
  const relaxed = withRto(relaxedRto);
  return { found: search(relaxedRto, relaxed), requirements: relaxed, relaxedRto, estimates };
}

/** The candidates that differ only in their repair contract. */
interface Design {
  readonly candidates: readonly PlanCandidate[];
  /** Estimates its recovery from the loss, with every setting that helps. */
  estimate(): RecoveryTimeAndDataLoss;
}

/** Lists the designs of a request, cheapest first. */
function listDesigns(context: ParsedPlanRequest, requirements: PlanRequirements, kind: "zone" | "region"): Design[] {
  const latency = withOnlyObjective(requirements, "latency");
  const byCost = generateCandidates(context)
    .candidates.filter(({ scenario }) => listSitesWithNodes(scenario.spec.sites ?? []).some(({ fails }) => fails))
    .filter((candidate) => listObjectivesMissedUpFront(candidate, latency).length === 0)
    .map((candidate) => ({ candidate, cost: totalCostLowerBound(candidate, requirements) }))
    .sort((a, b) => a.cost - b.cost);
  const groups = new Map<string, PlanCandidate[]>();
  for (const { candidate } of byCost)
    getOrCompute(groups, `${candidate.architecture} ${candidate.nodes} ${candidate.settings}`, () => []).push(
      candidate,
    );
  return [...groups.values()].map((candidates) => {
    const first = candidates[0]!;
    const tune = () => planRequestIfTuningAllowed(context) && applyAllTunableSettings(context, first, requirements);
    let estimate: RecoveryTimeAndDataLoss | undefined;
    return {
      candidates,
      estimate: () => (estimate ??= estimateSiteLossRecovery(tune() ?? first, kind, requirements.objectives)),
    };
  });
}
