import type { PlanCandidate } from "../../designs/planCandidate.js";
import { estimateSiteLossCost } from "../../judgment/siteLossJudgment.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { type CandidatesWithEvaluator, estimateTotalAnnualCost } from "../../search/candidateSet.js";

/** An estimated cost is good to this many significant digits. */
const ESTIMATE_DIGITS = 3;

/** Rounds an estimated cost for display. */
export const roundEstimatedCost = (amount: number): number => Math.round(Number(amount.toPrecision(ESTIMATE_DIGITS)));

/** The parts of a total cost per year. */
export interface TotalCostParts {
  readonly infrastructure: number;
  /** The expected loss from ordinary outages: their downtime, SLA credits and lost data. */
  readonly outages: number;
  readonly siteLoss: number;
}

/** Rounds the parts of a total for display, no finer than its infrastructure. The total is their sum, so that a reader can add them up. */
export function roundTotalCost(parts: TotalCostParts): TotalCostParts & { readonly total: number } {
  const infrastructure = roundEstimatedCost(parts.infrastructure);
  const unit = Number(`1e${Math.max(0, String(infrastructure).length - ESTIMATE_DIGITS)}`);
  const round = (loss: number): number => unit * Math.round(roundEstimatedCost(loss) / unit);
  const [outages, siteLoss] = [parts.outages, parts.siteLoss].map(round);
  return { infrastructure, outages, siteLoss, total: infrastructure + outages + siteLoss };
}

/**
 * Returns one candidate's total annual cost minus another's, as a reader would subtract the totals that are shown. If
 * those are equal, it returns the unrounded difference.
 * @param isSummary true for a sentence beside a summary, which also rounds the totals that consist only of prices.
 */
export function subtractRoundedTotals(
  candidateSet: CandidatesWithEvaluator,
  candidate: PlanCandidate,
  other: PlanCandidate,
  requirements: PlanRequirements,
  isSummary = false,
): number {
  const total = (one: PlanCandidate): number => estimateTotalAnnualCost(candidateSet, one, requirements);
  const round = (one: PlanCandidate): number => {
    const { infrastructure } = one;
    if (!isSummary && total(one) === infrastructure) return Math.round(infrastructure);
    const siteLoss = estimateSiteLossCost(one, requirements) ?? 0;
    return roundTotalCost({ infrastructure, outages: total(one) - infrastructure - siteLoss, siteLoss }).total;
  };
  return round(candidate) - round(other) || total(candidate) - total(other);
}
