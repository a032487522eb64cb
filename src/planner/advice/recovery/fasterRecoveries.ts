import { formatRoughMoney } from "../../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { formatJudgedDuration, formatRoughDuration } from "../../../input/units/duration.js";
import { MINUTE } from "../../../input/units/timeConstants.js";
import { withRtoRpoTarget } from "../../../objectives/rtoRpoTargets.js";
import { listSiteLossTargets } from "../../../objectives/siteLoss/siteLossTargets.js";
import type { FasterRecovery, OptionRecoveries } from "../../../results/planRecoverySchemas.js";
import { describeAlternative } from "../../designs/candidateNames.js";
import { hasLocalFailover } from "../../designs/haDrChoice.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { annualDowntime } from "../../evaluation/candidateEvaluator.js";
import { assessCandidate } from "../../judgment/assessCandidate.js";
import { delaysWrites, lacksConsent, losesWritesBetweenSites } from "../../judgment/designRisks.js";
import { type PlanRequirements, withObjective } from "../../request/planRequirements.js";
import { findCheapestFeasible } from "../../search/choose.js";
import { roundEstimatedCost } from "../explanation/roundedTotals.js";
import type { SizedPlan } from "./dataSizeBreakEvens.js";
import { describeRecoveries } from "./describeRecoveries.js";

/** "A little more money" is at most this factor on the annual cost. */
const MAX_COST_FACTOR = 1.25;
/** "Much faster" is by at least this factor. */
const MIN_SPEEDUP = 4;
/** "Much faster" also saves at least this many seconds. */
const MIN_GAIN = 10 * MINUTE;
/** Downtime that rises by this factor is worth a warning. */
const NOTABLE_DOWNTIME_FACTOR = 1.2;

/**
 * Finds the options that meet the requirements, and recover much faster than the recommendation for a little more money:
 * at most one for a failed server, and one for a loss that the targets cover.
 * @param own the recoveries of the recommendation.
 */
export function findFasterRecoveries(plan: SizedPlan, own: Partial<OptionRecoveries>): FasterRecovery[] {
  const { space, requirements, chosen } = plan;
  const isAffordable = (one: PlanCandidate): boolean => one.infrastructure <= MAX_COST_FACTOR * chosen.infrastructure;
  const { sizingContext: _, ...fixedSizes } = space;
  const affordable = space.candidates.filter(isAffordable);
  const find = (
    half: FasterRecovery["half"],
    candidates: readonly PlanCandidate[],
    requireWithin: (seconds: number) => PlanRequirements,
  ): FasterRecovery | undefined => {
    const before = own[half]?.recoveryTime ?? 0;
    const limit = Math.min(before / MIN_SPEEDUP, before - MIN_GAIN);
    if (limit <= 0) return undefined;
    const found = findCheapestFeasible({ ...fixedSizes, candidates }, requireWithin(limit))?.candidate;
    if (!found || !isAffordable(found) || found.infrastructure <= chosen.infrastructure) return undefined;
    if (!assessCandidate(space.evaluator, found, requirements).feasible) return undefined;
    const recoveries = describeRecoveries(space.evaluator, found, requirements);
    const { recoveryTime } = recoveries[half];
    if (recoveryTime === null || recoveryTime > limit) return undefined;
    const event = half === "serverFailure" ? "failed server" : `lost ${recoveries.disasterRecovery.lostPlace}`;
    const gain = `a ${event} takes ${formatJudgedDuration(recoveryTime)} instead of ${formatJudgedDuration(before)}`;
    return {
      half,
      id: found.id,
      extraCostPerYear: found.infrastructure - chosen.infrastructure,
      recoveryTime,
      text: describeTrade(plan, found, gain),
    };
  };
  const { objectives } = requirements;
  const [target] = listSiteLossTargets(objectives.rto, objectives);
  const tighten = (seconds: number): PlanRequirements =>
    withObjective(requirements, "rto", withRtoRpoTarget(objectives.rto, { ...target, seconds }));
  return flattenAndDropFalsy<FasterRecovery>(
    !hasLocalFailover(chosen) && find("serverFailure", affordable.filter(hasLocalFailover), () => requirements),
    Boolean(objectives.lostPlaces?.length) && find("disasterRecovery", affordable, tighten),
  );
}

/** Says what the faster option costs and gains, and in which ways it is worse. */
function describeTrade({ space, requirements, chosen }: SizedPlan, faster: PlanCandidate, gain: string): string {
  const extra =
    roundEstimatedCost(faster.infrastructure) - roundEstimatedCost(chosen.infrastructure) ||
    faster.infrastructure - chosen.infrastructure;
  const downtime = (one: PlanCandidate): number => annualDowntime(space.evaluator.measure(one));
  const drawbacks = flattenAndDropFalsy(
    downtime(faster) > NOTABLE_DOWNTIME_FACTOR * downtime(chosen) &&
      `is down ${formatRoughDuration(downtime(faster))} a year`,
    losesWritesBetweenSites(faster)
      ? "switches sites by itself, losing the last writes"
      : lacksConsent(faster, requirements) && "can lose the last writes in a failover",
    delaysWrites(faster, requirements) && `delays each write by ${formatRoughDuration(faster.roundTrip)}`,
  );
  const price = formatRoughMoney(extra, chosen.scenario.prices.currency);
  const but = drawbacks.length > 0 ? ` But it ${joinWithAnd(drawbacks)}.` : "";
  return `For ${price} a year more, ${gain}: ${describeAlternative(faster, chosen)}.${but}`;
}
