import {
  avoidableDowntimeRewardNames,
  serviceDownRewardName,
  serviceOutagesMetricName,
} from "../../cluster/stack/multiServiceModel.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { complementEstimate, scaleEstimate, UNKNOWN_ESTIMATE } from "../../kernel/statistics/estimateArithmetic.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import type { Estimate } from "../../results/runResult.js";
import type { ServiceOutageMetrics, StackServiceResult } from "../../results/serviceStackResult.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import { listCrossServiceFailureDomains, type ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import type { IsolatedServiceResult } from "./evaluateServicesInIsolation.js";
import { describeStackService } from "./notesAndWarnings.js";

/** The results for all services: combined as if independent, and measured on the whole stack. */
interface StackMetrics {
  readonly diagram: StackReliabilityDiagram;
  readonly metrics: ModelMetrics;
}

/** Builds one service's result: in isolation, with its dependencies, and its impact on users. */
export function buildStackServiceResult(
  query: ServiceStackWithDesigns,
  service: number,
  isolated: IsolatedServiceResult | null,
  whole: StackMetrics,
): StackServiceResult {
  const { stack, clusters } = query;
  const { own } = stack.members[service]!;
  const hasDependencies = stack.services[service]!.length > 0;
  const ownOutages = isolated && toOutageMetrics(isolated.metrics.unavailability, isolated.metrics.outagesPerYear);
  return {
    kind: own?.kind ?? "group",
    understood: describeStackService(query, service),
    nodes: clusters[service]?.scenario.spec.nodes ?? 0,
    dependsOn: stack.services[service]!.map(({ of, need, hard }) => ({
      of: of.map((index) => stack.members[index]!.name),
      need,
      hard,
    })),
    method: isolated?.result?.method ?? null,
    own: ownOutages,
    ...(ownOutages && !hasDependencies ? ownOutages : withDependencies(query, service, whole)),
    ...evaluateIfPerfect(query, service, whole),
  };
}

/**
 * Computes a service's remaining downtime, and the downtime that users are spared, if it never fails by itself. With
 * shared sites, these come from the whole model.
 */
function evaluateIfPerfect(query: ServiceStackWithDesigns, service: number, { diagram, metrics }: StackMetrics) {
  const [saved, others] = avoidableDowntimeRewardNames(service);
  const isShared = listCrossServiceFailureDomains(query).length > 0;
  const getShare = (reward: string) => metrics.figures[reward]?.mean ?? 0;
  const left = () =>
    isShared ? getShare(others) : diagram.shareIfPerfect(diagram.services[service]!.down, (index) => index === service);
  return {
    ceiling: query.stack.services[service]!.length > 0 ? 1 - left() : null,
    wouldSave: YEAR * (isShared ? getShare(saved) : diagram.improvementPotential(diagram.whole.down, service)),
  };
}

/**
 * Computes a service's outages including its dependencies. With shared sites they come from the whole model, and a
 * joint simulation gives only their total time, not their frequency.
 */
function withDependencies(
  query: ServiceStackWithDesigns,
  service: number,
  { diagram, metrics }: StackMetrics,
): ServiceOutageMetrics {
  const { down } = diagram.services[service]!;
  if (listCrossServiceFailureDomains(query).length === 0)
    return toOutageMetrics(diagram.timeShare(down), diagram.perYear(down));
  return toOutageMetrics(
    metrics.figures[serviceDownRewardName(service)] ?? UNKNOWN_ESTIMATE,
    metrics.figures[serviceOutagesMetricName(service)] ?? UNKNOWN_ESTIMATE,
  );
}

const toOutageMetrics = (unavailability: Estimate, outagesPerYear: Estimate): ServiceOutageMetrics => ({
  availability: complementEstimate(unavailability),
  unavailability,
  downtimePerYear: scaleEstimate(unavailability, YEAR),
  outagesPerYear,
});
