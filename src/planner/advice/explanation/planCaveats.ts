import { formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { groupBy } from "../../../kernel/collections.js";
import { usesSimulation } from "../../../metrics/solverMetricsResult.js";
import type { PlanResult, ShortlistingStatistics } from "../../../results/planResultSchema.js";
import { requiresDataSafeguard } from "../../../scenario/prices/dataSafeguardsSchema.js";
import { EPISODE_REFUSALS } from "../../../solvers/episodes/episodeRefusal.js";
import { PLAN_CONFIDENCE } from "../../../study/clusterEvaluation/simulatedYears.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import type { CandidateAssessment } from "../../judgment/assessCandidate.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";

/** Returns a note if the recommendation's Markov chain is too large for a full sensitivity analysis. */
export function listSensitivityNotes(recommendation: PlanResult["recommendation"]): string[] {
  if (!recommendation?.insightCovers) return [];
  const limit = recommendation.insight
    ? "The sensitivity analysis covers the cluster alone, without failure domains, quorum, fencing and storage"
    : "There is no sensitivity analysis";
  return [`${limit}, because the Markov chain of the recommendation is too large to solve.`];
}

/** Counts the options that a plan has considered and skipped; null if it lists them all. */
export function summarizeSearch(
  candidates: number,
  excluded: number,
  assessments: readonly CandidateAssessment[],
): ShortlistingStatistics | null {
  const confidence = assessments.some(({ metrics }) => metrics.fallback) ? PLAN_CONFIDENCE : 1;
  return excluded > 0 ? { candidates, excluded, confidence } : null;
}

/** Says how many options were simulated instead of solved, for each reason. */
function listFallbackNotes(assessments: readonly CandidateAssessment[]): string[] {
  const simulated = assessments.filter(
    ({ metrics, byObjective }) => metrics.fallback && (usesSimulation(metrics.solver) || byObjective.rto),
  );
  return [...groupBy(simulated, ({ metrics }) => metrics.fallback!)].map(([fallback, { length }]) => {
    const why = fallback === "workload" ? "the cost depends on how the work proceeds" : EPISODE_REFUSALS[fallback];
    return `Failure episodes cannot solve ${formatCountWithNoun(length, "option")}, because ${why}. Those figures are simulated, and depend on the seed.`;
  });
}

/** Returns a note on the candidates that were skipped on price alone. */
export const listPrunedCandidateNotes = (pruned: number): string[] =>
  pruned === 0
    ? []
    : [
        `${pruned} more ${pruned === 1 ? "option was" : "options were"} skipped, because even with a cluster that never fails they would miss a target or cost more than the recommendation. The search for what would change the recommendation skipped them too. --thorough evaluates all options.`,
      ];

/**
 * Describes where the search for larger clusters ended, for a plan with no feasible candidate. Null if the node count
 * was specified.
 */
export function describeNodeCountSearchLimit(
  { request, base, needs }: ParsedPlanRequest,
  candidates: readonly PlanCandidate[],
): string | null {
  const max = Math.max(0, ...candidates.map(({ scenario }) => scenario.spec.nodes));
  if (request.overrides?.nodes !== undefined || max < 2) return null;
  if (needs.constraints?.maxNodes !== undefined)
    return `The search stopped at ${max} nodes; needs.constraints.maxNodes allows ${needs.constraints.maxNodes} in all.`;
  const { crews } = base.spec;
  const repaired =
    crews < max ? ` and wait for ${crews === 1 ? "the only technician" : `one of ${crews} technicians`}` : "";
  return `The search stopped at ${max} nodes, one step beyond the best size if nodes fail independently${repaired}. Use --nodes to try another size.`;
}

/** Returns notes on how to read the request and the metrics. */
export function listPlanCaveats(
  { notes, services, base, document }: ParsedPlanRequest,
  assessments: readonly CandidateAssessment[],
): string[] {
  return [
    ...notes,
    ...listFallbackNotes(assessments),
    ...(document.mttr !== undefined && assessments.some(({ candidate }) => candidate.repairContract)
      ? ["The scenario sets the MTTR, so repairs take equally long under every repair contract."]
      : []),
    ...(services > 1 ? ["Downtime and targets are per service. Costs are for all services together."] : []),
    ...(base.downtimeCost || base.slaCredit
      ? []
      : ["Downtime is not priced, so it does not count toward the cost. Set --downtime-cost to include it."]),
    ...(base.state === "stateful" &&
    !base.spec.storage &&
    !base.spec.replication &&
    !requiresDataSafeguard(assessments[0]?.candidate.scenario.needs?.safeguards, "storage")
      ? ["The standby is assumed to share the primary's storage, and that storage never fails in this model."]
      : []),
  ];
}
