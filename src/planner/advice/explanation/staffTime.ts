import { formatRoughMoney } from "../../../input/format/numbers.js";
import { minBy, sum, sumBy } from "../../../kernel/collections.js";
import type { RecommendationSummary } from "../../../results/planSummary.js";
import { listInfrastructureItems, sumStaffCost } from "../../../study/cost/annualCost.js";
import { countPayingClusters } from "../../../study/cost/siteCosts.js";
import { describeAlternative } from "../../designs/candidateNames.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { type CandidateAssessment, conservativeTotalCost } from "../../judgment/assessCandidate.js";
import { listUnacceptedRisks } from "../../judgment/designRisks.js";
import type { PlanRequirements } from "../../request/planRequirements.js";

/** Returns the annual cost of the staff time for all copies of a candidate, and for its practices. */
export function sumCandidateStaffCost({ scenario, design, copies, outageProfile }: PlanCandidate): number {
  const ofPractices = sum(outageProfile?.adopted.hours ?? []) * (scenario.prices.items.staffHour?.amount ?? 0);
  return (
    ofPractices +
    sumBy(listInfrastructureItems(scenario, design), (item) => countPayingClusters(item, copies) * sumStaffCost([item]))
  );
}

/** Finds another kind of design among the options that loses to the recommendation only by its staff time. */
export function findCheaperWithoutStaff(
  chosen: CandidateAssessment,
  others: readonly CandidateAssessment[],
  requirements: PlanRequirements,
): RecommendationSummary["cheaperWithoutStaff"] {
  const identify = ({ candidate: { strategy, scenario } }: CandidateAssessment) =>
    `${strategy} ${scenario.siteLoss.recovery.strategy}`;
  const findTotal = (one: CandidateAssessment): number => conservativeTotalCost(one, requirements);
  const findPaid = (one: CandidateAssessment): number => findTotal(one) - sumCandidateStaffCost(one.candidate);
  const countRisks = ({ candidate }: CandidateAssessment): number =>
    listUnacceptedRisks(candidate, requirements).length;
  const rivals = others.filter(
    (other) =>
      other.feasible &&
      identify(other) !== identify(chosen) &&
      `${other.candidate.practices}` === `${chosen.candidate.practices}` &&
      findTotal(other) > findTotal(chosen) &&
      countRisks(other) <= countRisks(chosen),
  );
  const best = minBy([chosen, ...rivals], findPaid);
  const savingPerYear = findPaid(chosen) - findPaid(best);
  if (savingPerYear < 1) return undefined;
  const { candidate } = best;
  const saving = formatRoughMoney(savingPerYear, candidate.scenario.prices.currency);
  return {
    id: candidate.id,
    savingPerYear,
    text: `Staff time decides: without it, ${describeAlternative(candidate, chosen.candidate)} would cost ${saving} less.`,
  };
}
