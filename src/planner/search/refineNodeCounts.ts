import { findArchitecture } from "../../architectures/registry.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import { computeAnnualCostPerNode } from "../../study/cost/annualCost.js";
import { listRepairContractChoices } from "../designs/choices/repairContracts.js";
import { isTwoSitePair } from "../designs/designExclusionRules.js";
import { getCandidateBeforePractices } from "../designs/environment/candidateBeforePractices.js";
import { buildSizeOnce } from "../designs/generateCandidates.js";
import { createNodeCountFilter, listNodeCountsSurvivingDomainLoss } from "../designs/initialNodeCounts.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import { isRefusal } from "../designs/refusal.js";
import { findMotives } from "../designs/usefulChoices.js";
import { annualDowntime } from "../evaluation/candidateEvaluator.js";
import {
  type CandidateAssessment,
  conservativeTotalCost,
  listObjectivesMissedUpFront,
} from "../judgment/assessCandidate.js";
import { computeFailureFreeCost, totalCostLowerBound } from "../judgment/practiceVariants.js";
import { estimateSiteLossCost } from "../judgment/siteLossJudgment.js";
import { MAX_PLAN_NODES, type ParsedPlanRequest } from "../request/planRequest.js";
import type { PlanRequirements } from "../request/planRequirements.js";

/**
 * Finds the sizes that are still worth evaluating. For each design and repair contract it searches around the best size
 * so far: upward while another node could save more than it costs or could meet a missed objective, and downward into a
 * gap between sampled sizes. Gaps are bisected, and beyond the largest size the number of spares is doubled. Returns an
 * empty list when the search is complete.
 * @param considered every candidate so far, assessed or not.
 * @param assessed the assessments, lowest total cost first.
 */
export function findNextNodeCountsToEvaluate(
  context: ParsedPlanRequest,
  considered: readonly PlanCandidate[],
  assessed: readonly CandidateAssessment[],
  requirements: PlanRequirements,
): PlanCandidate[] {
  if (context.request.overrides?.nodes !== undefined) return [];
  const best = assessed.find(({ feasible }) => feasible);
  const toBeat = best ? conservativeTotalCost(best, requirements) : Number.POSITIVE_INFINITY;
  const family = ({ architecture, repairContract }: PlanCandidate): string => `${architecture} ${repairContract}`;
  return [...groupBy(assessed, ({ candidate }) => family(candidate))].flatMap(([name, members]) => {
    const leader = findLeader(members, requirements);
    if (!leader) return [];
    const { candidate } = leader;
    const architecture = findArchitecture(candidate.architecture)!;
    if (isTwoSitePair(context, architecture)) return [];
    const sizes = considered.filter((other) => family(other) === name).map(({ nodes }) => nodes);
    const step = architecture.majorityDecides ? 2 : 1;
    const { nodes, copies } = candidate;
    const lowerBound = totalCostLowerBound(getCandidateBeforePractices(candidate), requirements);
    const nodePrice = copies * computeAnnualCostPerNode(candidate.scenario);
    const smallest = Math.min(...sizes);
    const above = Math.min(nodes + 2 * Math.max(step, nodes - smallest), ...sizes.filter((size) => size > nodes));
    const below = Math.max(smallest, ...sizes.filter((size) => size < nodes));
    const goesUp =
      lowerBound + step * nodePrice < toBeat && mayBenefitFromNodes(leader, requirements, step * nodePrice);
    // Fewer nodes would not survive the loss of a failure domain.
    const domainCount = listNodeCountsSurvivingDomainLoss(context, architecture).find(
      (size) => size.nodes === nodes,
    )?.domainCount;
    const goesDown = leader.feasible && domainCount === undefined && lowerBound - (nodes - below) * nodePrice < toBeat;
    const halfway = (other: number): number => nodes + step * Math.trunc((other - nodes) / (2 * step));
    const next = [
      ...(goesUp ? [nodes + step, halfway(above)] : []),
      ...(goesDown ? [nodes - step, halfway(below)] : []),
    ];
    const contracts = listRepairContractChoices(context).filter(({ name }) => name === candidate.repairContract);
    return [...new Set(next)]
      .filter((size) => size > smallest && size <= MAX_PLAN_NODES && !sizes.includes(size))
      .filter(createNodeCountFilter(context, architecture))
      .flatMap((size) =>
        buildSizeOnce(
          context,
          architecture,
          { nodes: size, domainCount: Math.min(domainCount ?? 0, countDomains(candidate)) },
          contracts,
          findMotives(requirements),
        ),
      )
      .flatMap((other) => (isRefusal(other) ? [] : other));
  });
}

const countDomains = ({ scenario }: PlanCandidate): number => scenario.spec.sites?.length ?? 0;

/** Reducing downtime by less than 10% does not count as progress toward a missed objective. */
const PROGRESS_FACTOR = 1.1;

/**
 * Returns the cheapest feasible candidate or, if there is none, the smallest affordable one among those with the least
 * downtime.
 */
function findLeader(
  assessed: readonly CandidateAssessment[],
  requirements: PlanRequirements,
): CandidateAssessment | undefined {
  const feasible = assessed.find((assessment) => assessment.feasible);
  if (feasible) return feasible;
  const affordable = assessed.filter(
    ({ candidate }) => listObjectivesMissedUpFront(candidate, requirements).length === 0,
  );
  const min = Math.min(...affordable.map(({ metrics }) => annualDowntime(metrics)));
  // More nodes do not reduce the environment's downtime, so progress is measured on the cluster's alone.
  const outside = ({ metrics }: CandidateAssessment): number =>
    annualDowntime(metrics) - annualDowntime(metrics.cluster ?? metrics);
  return affordable
    .filter(
      (assessment) =>
        annualDowntime(assessment.metrics) - outside(assessment) <= PROGRESS_FACTOR * (min - outside(assessment)),
    )
    .sort((a, b) => a.candidate.nodes - b.candidate.nodes)[0];
}

/**
 * Whether more nodes could pay for themselves, or meet a missed availability target, if they removed all waiting for
 * capacity or a quorum.
 */
function mayBenefitFromNodes(assessment: CandidateAssessment, requirements: PlanRequirements, price: number): boolean {
  const { candidate, metrics, feasible, misses } = assessment;
  const cluster = metrics.cluster ?? metrics;
  const phases = Object.values(cluster.phases).reduce((sum, { mean }) => sum + (mean ?? 0), 0);
  const waiting = sumBy(["capacityLost", "quorumLost", "overload"], (phase) => cluster.phases[phase]?.mean ?? 0);
  const avoidable = waiting > 0 ? waiting / phases : 0;
  if (feasible) {
    const fixed =
      computeFailureFreeCost(candidate, requirements) + (estimateSiteLossCost(candidate, requirements) ?? 0);
    return avoidable * (conservativeTotalCost(assessment, requirements) - fixed) > price;
  }
  const { availability = 1 } = requirements.objectives;
  const isOnlyDowntime = misses.every(({ objective }) => objective === "availability");
  const left = annualDowntime(metrics) - avoidable * annualDowntime(cluster);
  return isOnlyDowntime && avoidable > 0 && left < (1 - availability) * YEAR;
}
