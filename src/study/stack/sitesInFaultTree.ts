import { NO_COMMON_CAUSE_WARNING_CODE } from "../../cluster/node/commonCauseSection.js";
import { groupBy } from "../../kernel/collections.js";
import type { RunResult } from "../../results/runResult.js";
import type { SolverRunOptions } from "../method/solverRunOptions.js";
import { listScenarioSectionWarnings } from "../warnings/resultWarnings.js";
import type { ServiceMetricsInIsolation } from "./bddAvailabilityEvaluator.js";
import {
  listCrossServiceFailureDomains,
  type ServiceStackWithDesigns,
  withoutCrossServiceDomainFailures,
} from "./clusterDesignsAndDomains.js";
import { evaluateServicesInIsolation, type IsolatedAndCombinedResults } from "./evaluateServicesInIsolation.js";

/**
 * Evaluates a stack whose services share sites without simulating them together. Each site is an event of the fault
 * tree, and each distinct cluster's response to its loss is simulated once.
 */
export function evaluateWithSitesInFaultTree(
  query: ServiceStackWithDesigns,
  options: SolverRunOptions,
): IsolatedAndCombinedResults {
  const { clusters } = withoutCrossServiceDomainFailures(query);
  const { alone, diagram } = evaluateServicesInIsolation(query, options, clusters);
  return {
    diagram,
    alone: addSiteFailures(query, alone, ({ degraded }, [service]) => ({
      unavailability: diagram.timeShare({ service, part: "own" }),
      outagesPerYear: diagram.perYear({ service, part: "own" }),
      degraded,
    })),
  };
}

/** Lists the services that run in a site that `listCrossServiceFailureDomains` returns. */
export const listServicesInSharedSites = (query: ServiceStackWithDesigns): ReadonlySet<number> =>
  new Set(listCrossServiceFailureDomains(query).flatMap((domain) => domain.map(({ service }) => service)));

/**
 * Adds the failures of shared sites to the results that services have without them.
 * @param addTo computes the metrics with those failures, once for each group of identical services.
 */
export function addSiteFailures(
  query: ServiceStackWithDesigns,
  baseline: IsolatedAndCombinedResults["alone"],
  addTo: (metrics: ServiceMetricsInIsolation, services: readonly [number, ...number[]]) => ServiceMetricsInIsolation,
): IsolatedAndCombinedResults["alone"] {
  const isCommonCause = ({ code }: RunResult["warnings"][number]) => code === NO_COMMON_CAUSE_WARNING_CODE;
  const isolated = [...baseline];
  for (const [alone, services] of groupBy(listServicesInSharedSites(query), (service) => baseline[service])) {
    if (!alone) continue;
    const metrics = addTo(alone.metrics, services);
    // Sites are a common cause, so that warning has to be judged again with the unavailability that includes them.
    const result = alone.result && {
      ...alone.result,
      warnings: [
        ...alone.result.warnings.filter((other) => !isCommonCause(other)),
        ...listScenarioSectionWarnings(query.clusters[services[0]]!.scenario, {
          solver: alone.result.solver,
          perService: { unavailability: metrics.unavailability },
        }).filter(isCommonCause),
      ],
    };
    const withSites = { metrics, result };
    for (const service of services) isolated[service] = withSites;
  }
  return isolated;
}
