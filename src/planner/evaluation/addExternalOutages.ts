import { buildClusterDesign } from "../../architectures/registry.js";
import { NO_COMMON_CAUSE_WARNING_CODE } from "../../cluster/node/commonCauseSection.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../kernel/random/namedStreams.js";
import { exactEstimate, shiftEstimate, sumDependentEstimates } from "../../kernel/statistics/estimateArithmetic.js";
import type { Estimate } from "../../results/runResult.js";
import type { AnnualExternalDowntimeAndCost } from "../../study/clusterEvaluation/simulatedYears.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import { combineUnavailability } from "../../study/environment/environmentOutages.js";
import {
  computeAddedSlaCredits,
  type ExternalOutageProcess,
  sampleYearOfExternalOutages,
} from "../../study/environment/externalOutageCosts.js";
import type { PlanCandidate } from "../designs/planCandidate.js";
import type { ExternalOutagesUnderPractices } from "../request/environment/externalOutageProfile.js";
import type { CandidateMetrics } from "./candidateMetrics.js";

/**
 * Adds the environment's outages to the metrics of a cluster. They are independent of it, so their contribution has a
 * closed form.
 */
export function addExternalOutagesToMetrics(
  cluster: CandidateMetrics,
  { scenario, design }: PlanCandidate,
  set: Pick<ExternalOutagesUnderPractices, "outages" | "unavailability" | "costWeighted">,
): CandidateMetrics {
  const { outages, unavailability: added } = set;
  const widen = ({ mean, low, high, level }: Estimate): Estimate => ({
    mean: mean === null && added === 0 ? null : combineUnavailability(mean ?? 0, added),
    low: combineUnavailability(low, added),
    high: combineUnavailability(high, added),
    level,
  });
  const { perService } = cluster.modelMetrics;
  const own = { perYear: perService.outagesPerYear.mean ?? 0, unavailability: cluster.unavailability.mean ?? 0 };
  const up = 1 - own.unavailability;
  const charge = (
    breakdown: CandidateMetrics["origins"],
    shares: (outage: ExternalOutageProcess) => [string, number][],
  ) => {
    const totals = { ...breakdown };
    for (const outage of outages) {
      const seconds = outage.unavailability * up * YEAR * design.model.services.count;
      for (const [name, share] of shares(outage))
        totals[name] = sumDependentEstimates([totals[name] ?? exactEstimate(0), exactEstimate(share * seconds)]);
    }
    return totals;
  };
  const { credits } = cluster;
  const unavailability = widen(cluster.unavailability);

  return {
    ...cluster,
    cluster,
    unavailability,
    costWeighted: shiftEstimate(
      { ...cluster.costWeighted, mean: cluster.costWeighted.mean ?? 0 },
      set.costWeighted * up,
    ),

    modelMetrics: {
      ...cluster.modelMetrics,
      perService: { ...perService, unavailability: widen(perService.unavailability) },
    },
    credits:
      credits &&
      sumDependentEstimates([credits, exactEstimate(computeAddedSlaCredits(outages, scenario.slaCredit!, own))]),
    origins: charge(cluster.origins, ({ cause }) => [[cause, 1]]),
    phases: charge(cluster.phases, ({ disruption: { found, mended, mending } }) => [
      ["detection", found.mean / (found.mean + mended.mean)],
      [mending, mended.mean / (found.mean + mended.mean)],
    ]),
    warnings: cluster.warnings.filter(({ code }) => code !== NO_COMMON_CAUSE_WARNING_CODE),
  };
}

/** Builds a candidate's model including the environment's outages, for deadlines, which have no closed form. */
export function buildModelWithExternalOutages(
  { scenario, architecture }: PlanCandidate,
  { outages }: ExternalOutagesUnderPractices,
): ScenarioWithDesign {
  const disruptions = [...(scenario.spec.disruptions ?? []), ...outages.map(({ disruption }) => disruption)];
  const spec = { ...scenario.spec, disruptions };
  return { scenario: { ...scenario, spec }, design: buildClusterDesign(architecture, spec) };
}

/** Returns a function that samples successive years of the environment's outages. */
export function createExternalOutageSampler(
  { scenario }: PlanCandidate,
  { outages }: ExternalOutagesUnderPractices,
): () => AnnualExternalDowntimeAndCost {
  const stream = new NamedRandomStreams(deriveRngKeyFromSeed(scenario.seed), ["plan/environment"]).stream(0);
  return () => sampleYearOfExternalOutages(outages, scenario, stream);
}
