import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { log } from "../../kernel/math/deterministicMath.js";
import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import { scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { estimateFromEpisodes } from "../../metrics/episodeEstimates.js";
import { estimateEpisodeSurcharge } from "../../metrics/fromEpisodes.js";
import { estimateLongOutageSurcharge, estimateYearlySlaCredits } from "../../metrics/outageSurchargesAndSlaCredits.js";
import { findFirstNonzeroCostRate } from "../../scenario/prices/escalatingDowntimeCost.js";
import type { SlaCreditTerms } from "../../scenario/prices/slaCredit.js";
import { sumRateLongerThan } from "../../solvers/episodes/durationTable.js";
import type { EpisodeSolution } from "../../solvers/episodes/solveEpisodes.js";
import type { ClusterEvaluation } from "../../study/clusterEvaluation/clusterEvaluation.js";
import { PLAN_CONFIDENCE } from "../../study/clusterEvaluation/simulatedYears.js";
import {
  buildOutagePricingSpec,
  computeOutageCosts,
  estimateCostWeightedDowntime,
} from "../../study/cost/outageCost.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import { computeSlaCredits } from "../../study/environment/externalOutageCosts.js";
import type { CandidateMetrics } from "./candidateMetrics.js";

/** Outages arrive like a Poisson process only while the service is nearly always up. */
const MAX_POISSON_UNAVAILABILITY = 0.005;

/** Weighs a cluster's outages by how their cost grows with their length, and by the terms of an SLA. */
export function weighOutages(
  { scenario, design }: ScenarioWithDesign,
  evaluation: ClusterEvaluation,
): Pick<CandidateMetrics, "costWeighted" | "credits"> {
  const { downtimeCost: cost, slaCredit } = scenario;
  const { episodes } = evaluation;
  const services = design.model.services.count;
  const weighted = estimateCostWeightedDowntime(scenario, evaluation.getMetrics());
  const simulated = () => [evaluation.getYears("downtime").sample(), services, PLAN_CONFIDENCE] as const;
  const estimateCredits = (sla: SlaCreditTerms): Estimate =>
    episodes && episodes.fine.unavailability < MAX_POISSON_UNAVAILABILITY
      ? solveSlaCredits(episodes, services, sla)
      : estimateYearlySlaCredits(...simulated());
  const credits = slaCredit ? estimateCredits(slaCredit) : null;
  if (!cost?.later) return { costWeighted: weighted, credits };
  const dearer = episodes
    ? estimateEpisodeSurcharge(episodes, services, buildOutagePricingSpec(scenario)!)
    : estimateLongOutageSurcharge(...simulated());
  const { outage } = computeOutageCosts(scenario, weighted, { dearer, credits });
  return { costWeighted: scaleEstimate(outage!, 1 / (YEAR * findFirstNonzeroCostRate(cost))), credits };
}

/** The relative error from the steps of Panjer's recursion, and from outages that come in bursts. */
const CREDIT_ERROR = 0.03;

function solveSlaCredits(episodes: EpisodeSolution, services: number, sla: SlaCreditTerms): Estimate {
  const credits = estimateFromEpisodes(episodes, ({ outages }) => {
    const rate = sumRateLongerThan(outages, 0);
    if (rate === 0) return 0;
    const mean = sumBy(outages, ({ timeShare }) => timeShare) / rate;
    const cumulativeHazard = (seconds: number) => -log(sumRateLongerThan(outages, seconds) / rate);
    return computeSlaCredits((rate * YEAR) / services, { mean, cumulativeHazard }, sla);
  });
  return { ...credits, low: credits.low * (1 - CREDIT_ERROR), high: credits.high * (1 + CREDIT_ERROR) };
}
