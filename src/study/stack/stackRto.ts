import { DISRUPTION_CLASSES } from "../../cluster/disruption/disruptionClass.js";
import { unique } from "../../kernel/collections.js";
import { findMeasuredDurationSamples } from "../../kernel/statistics/empiricalSampleUncertainty.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import { collectMeasuredRecoveryTimes } from "../../objectives/empiricalRecoveryTimes.js";
import type { RtoResult } from "../../objectives/objectiveResultSchemas.js";
import { computeRtoResult } from "../../objectives/rtoResult.js";
import type { RtoRpoTarget } from "../../objectives/rtoRpoTargets.js";
import type { MeasuredDurationSamples } from "../../objectives/smallSampleVerdicts.js";
import { NO_HOSTING_ENVIRONMENT } from "../../scenario/environment/hostingEnvironment.js";
import { rtoAndRpoExcludeEnvironment } from "../environment/removeEnvironmentOutages.js";
import { isEnvironmentService } from "../forecast/stackForecast.js";
import type { SolverRunOptions } from "../method/solverRunOptions.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { computeEndToEndMetrics, type StackDecompositionResult } from "./endToEndMetrics.js";

/**
 * Judges the RTO of a stack's user-facing services; null if there is none. If it does not cover the environment, the
 * stack is simulated again without it.
 */
export function judgeStackRto(
  query: ServiceStackWithDesigns,
  analysis: StackDecompositionResult,
  measured: ModelMetrics,
  options: SolverRunOptions,
): RtoResult | null {
  if (query.scenario.objectives.rto === undefined) return null;
  const metrics = rtoAndRpoExcludeEnvironment(query.scenario)
    ? computeEndToEndMetrics(withoutEnvironment(query), analysis, { ...options, progress: undefined })
    : measured;
  const isApproximate = analysis.alone.some((alone) => alone?.result?.approximation);
  return computeRtoResult(
    query.scenario,
    { ...metrics, isApproximate, collectEvidence: (time) => collectStackEvidence(query, time) },
    metrics.violations ? DISRUPTION_CLASSES : [],
  );
}

/** Returns the stack with the service that represents its environment never failing. */
function withoutEnvironment({ scenario, stack, clusters }: ServiceStackWithDesigns): ServiceStackWithDesigns {
  const members = stack.members.map((member) => (isEnvironmentService(member) ? { ...member, own: null } : member));
  return { scenario: { ...scenario, environment: NO_HOSTING_ENVIRONMENT }, stack: { ...stack, members }, clusters };
}

/**
 * Collects the measured durations that any service's recovery depends on. Outages of external services are of class
 * `node`.
 */
export function collectStackEvidence(
  { stack, clusters }: ServiceStackWithDesigns,
  time: RtoRpoTarget,
): MeasuredDurationSamples {
  const observations = stack.members.flatMap(({ own }, member) => {
    if (own?.kind === "external")
      return !own.isEnvironment && (time.of ?? "node") === "node" ? findMeasuredDurationSamples(own.outage) : [];
    const model = clusters[member]?.design.model;
    return model ? collectMeasuredRecoveryTimes(model, time).observations : [];
  });
  const failovers = unique(stack.services.flat().flatMap(({ failover }) => failover?.time ?? []));
  return { observations: [...observations, ...failovers.flatMap((time) => findMeasuredDurationSamples(time))] };
}

/** Returns the stack with an RTO that leaves out the outages of the environment. */
export const withRtoForStackAlone = (query: ServiceStackWithDesigns): ServiceStackWithDesigns => ({
  ...query,
  scenario: { ...query.scenario, objectives: { ...query.scenario.objectives, covers: "cluster" } },
});
