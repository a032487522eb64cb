import { findArchitecture } from "../../../architectures/registry.js";
import { formatOnceIn } from "../../../input/format/frequency.js";
import { formatRoughMoney } from "../../../input/format/numbers.js";
import { maxBy, sumBy } from "../../../kernel/collections.js";
import { withoutSiteLoss } from "../../../objectives/siteLoss/siteLossTargets.js";
import type { RecommendedRecovery } from "../../../results/planRecoverySchemas.js";
import type { RecoverySummary } from "../../../results/planSummary.js";
import { assessSiteLoss } from "../../../study/siteLoss/assessSiteLoss.js";
import { priceSiteLoss } from "../../../study/siteLoss/expectedLoss.js";
import { findPricedPlace } from "../../../study/siteLoss/pricedLoss.js";
import { summarizeDisasterRecovery } from "../../../study/siteLoss/summarizeRecovery.js";
import { listRecoveryChoices } from "../../designs/choices/recoveryStrategies.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { addRecovery } from "../../designs/recoveryVariants.js";
import { describeFeature } from "../../designs/settingLabels.js";
import { failsOverToAsyncSite } from "../../judgment/designRisks.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { estimateTotalAnnualCost } from "../../search/candidateSet.js";
import { findCheapestFeasible } from "../../search/choose.js";
import { needsThirdSite } from "../explanation/operationalPrerequisites.js";
import type { SizedPlan } from "./dataSizeBreakEvens.js";

/** Reports how the recommendation comes back from the loss of its site. */
export function summarizeRecommendedRecovery(query: SizedPlan): RecoverySummary {
  const { chosen, requirements } = query;
  return {
    ...summarizeDisasterRecovery(chosen),
    isRequired: Boolean(requirements.objectives.lostPlaces?.length),
    needsThirdSite: needsThirdSite(chosen),
    ...(failsOverToAsyncSite(chosen) && { lossyFailoversPerYear: countLossyFailovers(query) }),
  };
}

/** Whether the advice rests on an assumed size of data. */
export const dependsOnAssumedSize = (
  { data, isRequired }: RecoverySummary,
  { objectives }: PlanRequirements,
): boolean => Boolean(data?.isSizeAssumed) && (isRequired || objectives.rto !== undefined);

/** Counts the failovers to an async replica in a year: after the cluster's own failures, and in outages of its site. */
function countLossyFailovers({ space, chosen }: SizedPlan): number {
  const outages = chosen.outageProfile?.adopted.outages ?? [];
  const inOutages = sumBy(outages, ({ perYear, disruption }) => perYear * (disruption.failovers?.share ?? 0));
  return (space.evaluator.measure(chosen).dataLosses("takeover").mean ?? 0) + inOutages;
}

/**
 * Finds how often the site would have to be lost for a place of recovery to pay. That is the recommended one, against the
 * best design without it, or else the first that would pay if it were added. The assumed rate of losses plays no part.
 */
export function findRecoveryBreakEven({
  context,
  space,
  requirements,
  chosen,
}: SizedPlan): RecommendedRecovery["breakEven"] {
  if (!(requirements.downtimeCost > 0)) return undefined;
  const place = findPricedPlace(chosen.scenario);
  const local = { ...requirements, objectives: withoutSiteLoss(requirements.objectives), siteLossFactor: 0 };
  const compare = (prepared: PlanCandidate, unprepared: PlanCandidate) => {
    const [extraCostPerYear, savingPerLoss] = [
      (one: PlanCandidate) => estimateTotalAnnualCost(space, one, local),
      (one: PlanCandidate) => -priceSiteLoss(one.scenario, assessSiteLoss(one, place), requirements),
    ].map((measure) => measure(prepared) - measure(unprepared)) as [number, number];
    return { extraCostPerYear, savingPerLoss, yearsBetweenLosses: savingPerLoss / extraCostPerYear };
  };
  const describe = (figures: ReturnType<typeof compare>, claim: (cost: string) => string) => {
    const { extraCostPerYear, savingPerLoss, yearsBetweenLosses } = figures;
    if (!(extraCostPerYear >= 1 && savingPerLoss > 0)) return undefined;
    const cost = formatRoughMoney(extraCostPerYear, chosen.scenario.prices.currency);
    const rate = `a loss of the ${place} is likelier than ${formatOnceIn(yearsBetweenLosses)}`;
    return { ...figures, text: `${claim(cost)} if ${rate}.` };
  };
  if ((assessSiteLoss(chosen, place).place ?? "new-hardware") !== "new-hardware") {
    const baseline = findCheapestFeasible(space, local)?.candidate;
    return baseline && describe(compare(chosen, baseline), (cost) => `Disaster recovery adds ${cost}/year, which pays`);
  }
  const options = listRecoveryChoices(context, findArchitecture(chosen.architecture)!, chosen, place)
    .map((choice) => ({ choice, prepared: addRecovery(context, chosen, choice) }))
    .filter(({ prepared }) => !failsOverToAsyncSite(prepared))
    .map(({ choice, prepared }) => ({ choice, figures: compare(prepared, chosen) }));
  if (options.length === 0) return undefined;
  const { choice, figures } = maxBy(options, (option) => option.figures.yearsBetweenLosses);
  return describe(figures, (cost) => `Preparing ${describeFeature(choice.features[0]!)} for ${cost}/year would pay`);
}
