import { HOUR, YEAR } from "../../../input/units/timeConstants.js";
import { bisect, geometricMean } from "../../../kernel/math/bisection.js";
import { meanOrUpperBound, shiftEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import type { BreakEvenPoint } from "../../../results/planResultSchema.js";
import { describeAlternative } from "../../designs/candidateNames.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { costWeightedDowntime } from "../../evaluation/candidateEvaluator.js";
import { type AnnualCostBreakdown, assessCandidate, computeCandidateCost } from "../../judgment/assessCandidate.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { type CandidatesWithEvaluator, expandPracticeVariants } from "../../search/candidateSet.js";
import { findCheapestFeasible } from "../../search/choose.js";
import { describePriceLimit } from "../explanation/describePriceLimit.js";

/**
 * Break-even points at which an hour of downtime costs more than this many years of infrastructure are unrealistic and
 * not reported.
 */
const MAX_HOURLY_COST_FACTOR = 1000;
/** The relative offset at which both sides of a break-even price are checked. */
const CHECK_OFFSET = 1e-4;

/** Yields the downtime costs at which another candidate becomes cheapest in total. */
export function* yieldDowntimeCostBreakEvens(
  candidateSet: CandidatesWithEvaluator,
  chosen: PlanCandidate,
  requirements: PlanRequirements,
): Generator<BreakEvenPoint | null> {
  yield findUpperBreakEven(candidateSet, chosen, requirements);
  yield findLowerBreakEven(candidateSet, chosen, requirements);
}

/** Total cost is linear in the downtime cost, so the first line to cross from above takes over. */
function findUpperBreakEven(
  candidateSet: CandidatesWithEvaluator,
  chosen: PlanCandidate,
  requirements: PlanRequirements,
): BreakEvenPoint | null {
  const max = (MAX_HOURLY_COST_FACTOR * chosen.infrastructure) / HOUR;
  const crossings = listCrossings(candidateSet, chosen, requirements).filter(
    ({ at, steeper }) => !steeper && at > requirements.downtimeCost / 2 && at < max,
  );
  crossings.sort((a, b) => a.at - b.at);
  return confirmBreakEven(candidateSet, chosen, requirements, crossings, "above");
}

function findLowerBreakEven(
  candidateSet: CandidatesWithEvaluator,
  chosen: PlanCandidate,
  requirements: PlanRequirements,
): BreakEvenPoint | null {
  const crossings = listCrossings(candidateSet, chosen, requirements).filter(
    ({ at, steeper }) => steeper && at > 0 && at < requirements.downtimeCost,
  );
  crossings.sort((a, b) => b.at - a.at);
  return confirmBreakEven(candidateSet, chosen, requirements, crossings, "below");
}

interface Crossing {
  readonly other: PlanCandidate;
  /** The cost per second of downtime at which both have the same total. */
  readonly at: number;
  /** True if the other candidate has more cost-weighted downtime. */
  readonly steeper: boolean;
}

const sumOtherLosses = ({ dataLoss, siteLoss }: AnnualCostBreakdown): number => (dataLoss ?? 0) + (siteLoss ?? 0);

function listCrossings(
  candidateSet: CandidatesWithEvaluator,
  chosen: PlanCandidate,
  requirements: PlanRequirements,
): Crossing[] {
  const unpriced = { ...requirements, downtimeCost: 0 };
  const price = requirements.downtimeCost || 1;
  const line = (candidate: PlanCandidate) => {
    const metrics = candidateSet.evaluator.measure(candidate);
    const fixed = computeCandidateCost(candidate, metrics, unpriced);
    const priced = computeCandidateCost(candidate, metrics, { ...requirements, downtimeCost: price });
    // A lost site rises with the downtime cost too, and so do lost writes without a price of their own.
    const lost = (sumOtherLosses(priced) - sumOtherLosses(fixed)) / price;
    return {
      fixed: meanOrUpperBound(fixed.total),
      down: costWeightedDowntime(metrics) + lost,
      ...shiftEstimate(metrics.costWeighted, lost / YEAR),
    };
  };
  const own = line(chosen);
  return expandPracticeVariants(candidateSet).candidates.flatMap((other) => {
    const { fixed, down, low, high } = line(other);
    // If the slopes do not differ significantly, the crossing is meaningless. Variants of one cluster share its
    // sampling error.
    const isAlike = other.design === chosen.design ? down === own.down : low <= own.high && own.low <= high;
    if (isAlike) return [];
    return [{ other, at: (fixed - own.fixed) / (own.down - down), steeper: down > own.down }];
  });
}

function confirmBreakEven(
  candidateSet: CandidatesWithEvaluator,
  chosen: PlanCandidate,
  requirements: PlanRequirements,
  crossings: Crossing[],
  direction: BreakEvenPoint["direction"],
): BreakEvenPoint | null {
  const crossing = crossings.find(({ other }) => assessCandidate(candidateSet.evaluator, other, requirements).feasible);
  if (!crossing) return null;
  const recommendAt = (downtimeCost: number) =>
    findCheapestFeasible(candidateSet.whole ?? candidateSet, { ...requirements, downtimeCost })?.candidate ?? chosen;
  const hasChanged = (price: number) => recommendAt(price).id !== chosen.id;
  // Ties, settings and designs beyond the shortlist can move the change away from where the lines cross. The price rises
  // in steps, since a search evaluates more designs the higher it is.
  const factors =
    direction === "above"
      ? [1 / 16, 1 / 8, 1 / 4, 1 / 2, 1 - CHECK_OFFSET, 1 + CHECK_OFFSET, 2]
      : [1 + CHECK_OFFSET, 1 - CHECK_OFFSET, 1 / 2];
  const steps = factors
    .map((factor) => crossing.at * factor)
    .filter((price) => price > requirements.downtimeCost === (direction === "above"));
  const first = steps.findIndex(hasChanged);
  if (first < 0) return null;
  const start = steps[first - 1] ?? (requirements.downtimeCost || crossing.at * CHECK_OFFSET);
  const { low, high } = bisect([start, steps[first]], hasChanged, {
    midpoint: geometricMean,
    isNarrow: (a, b) => Math.abs(a / b - 1) < 3 * CHECK_OFFSET,
  });
  const at = geometricMean(low, high);
  const other = recommendAt(high);
  const text = `If downtime costs ${describePriceLimit(chosen, direction, at)}, choose ${describeAlternative(other, chosen)}.`;
  return { input: "downtimeCost", direction, value: at, surelyAt: high, to: other.id, text };
}
