import { formatCountEstimate } from "../../input/format/estimates.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { ShortlistingStatistics } from "../../results/planResultSchema.js";
import { requiresDataSafeguard } from "../../scenario/prices/dataSafeguardsSchema.js";
import { listDomainKindsWithRtoRpo } from "../candidates/choices/nodePlacement.js";
import type { PlanCandidate } from "../candidates/generateCandidates.js";
import type { CandidateAssessment } from "../evaluation/assessCandidate.js";
import type { ParsedPlanRequest } from "../planRequest.js";

/** The note shown if the recommendation's Markov chain is too large for a sensitivity analysis. */
export const SENSITIVITY_SKIPPED_NOTE = "what moves the downtime of the advice is not told: too many states to solve";

/** Returns notes on how the shortlist was made; none if there was no race. */
export function listShortlistNotes(search: ShortlistingStatistics | null): string[] {
  if (!search) return [];
  const { candidates, excluded, untold, confidence, years } = search;
  const percent = `${Math.round(100 * confidence)} %`;
  return [
    `a race over ${formatCountEstimate(exactEstimate(years))} simulated years excluded ${excluded} of ${candidates} candidates; that none of them is better, and the verdicts on those shown, hold together with a confidence of ${percent}`,
    ...(untold > 0 ? [`${untold} more could not be told from the best, and were not looked at closely`] : []),
    "the figures shown do not come from the race: they are solved, or simulated with fresh seeds; what would change the advice was looked for among those shown, and not in how often things fail or how long repairs take",
  ];
}

/** Returns a note on the candidates that were skipped on price alone. */
export const listPrunedCandidateNotes = (pruned: number): string[] =>
  pruned === 0
    ? []
    : [
        `not looked at: ${pruned} more, dearer to have than the advice is in total; what would change the advice was looked for among those shown (--thorough looks at all)`,
      ];

/**
 * Describes where the search for larger clusters ended, for a plan with no feasible candidate. Null if the node count
 * was specified.
 */
export function describeNodeCountSearchLimit(
  { request, base }: ParsedPlanRequest,
  candidates: readonly PlanCandidate[],
): string | null {
  const max = Math.max(0, ...candidates.map(({ scenario }) => scenario.spec.nodes));
  if (request.overrides?.nodes !== undefined || max < 2) return null;
  const { crews } = base.spec;
  const repaired = crews < max ? ` and waits for ${crews === 1 ? "the only crew" : `one of ${crews} crews`}` : "";
  return `no more than ${max} nodes were considered: one step beyond the number that is enough, or comes nearest, where each fails by itself${repaired} (--nodes asks for others)`;
}

/** Returns notes on how to read the request and the metrics. */
export function listPlanCaveats(
  { notes, services, base, document, needs }: ParsedPlanRequest,
  assessments: readonly CandidateAssessment[],
): string[] {
  const approximated = assessments.some(({ metrics }) => metrics.approximated);
  return [
    ...notes,
    ...(approximated
      ? [
          "availability is solved with exponential laws of the same means in place of those that are not; that of the advice is checked against a simulation",
        ]
      : []),
    ...(!document.sites && listDomainKindsWithRtoRpo(base.objectives).length > 1
      ? ["lines and votes between the zones of one region have no price here"]
      : []),
    ...(needs.data?.size !== undefined && base.assumptions.some(({ what }) => what === "backup.restore")
      ? ["how long a restore takes is assumed, and does not follow from the size of the data (--restore-rate)"]
      : []),
    ...(document.repair !== undefined && assessments.some(({ candidate }) => candidate.repairContract)
      ? ["a repair takes as long as the scenario says (repair:), whichever contract is paid for"]
      : []),
    ...(services > 1 ? ["downtime and objectives are those of each service; money is for all of them"] : []),
    ...(base.downtimeCost || base.slaCredit
      ? []
      : ["downtime has no price here, so it does not weigh in the cost (--downtime-cost)"]),
    ...(base.state === "stateful" &&
    !base.spec.storage &&
    !base.spec.replication &&
    !requiresDataSafeguard(assessments[0]?.candidate.scenario.needs?.safeguards, "storage")
      ? ["a standby is taken to reach the same data; that storage does not fail in this model"]
      : []),
  ];
}
