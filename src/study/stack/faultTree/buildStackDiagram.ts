import { getOrCompute } from "../../../kernel/memoize.js";
import { exactEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import type { ScenarioWithDesign } from "../../design/scenarioWithDesign.js";
import { type ServiceMetricsInIsolation, StackReliabilityDiagram } from "../bddAvailabilityEvaluator.js";
import type { ServiceStackWithDesigns } from "../clusterDesignsAndDomains.js";
import { getWorkloadFailures, listPoolCauses } from "../pools/poolCauses.js";
import { buildStackStructureFunction } from "../structureFunction.js";
import { listClusterOutageKinds } from "./clusterOutageKinds.js";
import { createOutageSource, type OutageKind, type OwnFailures } from "./outageSources.js";
import { listSiteFailures } from "./siteCauses.js";

const clusterFailures = new WeakMap<ServiceMetricsInIsolation, OwnFailures>();

function describeCluster(cluster: ScenarioWithDesign, metrics: ServiceMetricsInIsolation | OwnFailures): OwnFailures {
  if ("listKinds" in metrics) return metrics;
  return getOrCompute(clusterFailures, metrics, ({ unavailability, outagesPerYear, degraded }) => {
    let kinds: OutageKind[] | undefined;
    const listKinds = (): OutageKind[] => (kinds ??= listClusterOutageKinds(cluster, metrics));
    return { unavailability, outagesPerYear, degraded, listKinds };
  });
}

/**
 * Builds the fault tree of a stack.
 * @param metrics by service, the metrics of its cluster in `baselines`. Those of other services are ignored.
 * @param baselines the clusters with the failures of some domains disabled. These become causes that services share.
 * @param lossTrials how many losses of these domains to simulate for each distinct cluster, if not the default.
 */
export function buildStackDiagram(
  query: ServiceStackWithDesigns,
  metrics: readonly (ServiceMetricsInIsolation | OwnFailures | null)[],
  baselines: ServiceStackWithDesigns["clusters"] = query.clusters,
  lossTrials?: number,
): StackReliabilityDiagram {
  const own = query.stack.members.map(({ own }, service): OwnFailures | null => {
    if (own?.kind === "external")
      return { ...createOutageSource(own.unavailability, own.outage), degraded: exactEstimate(0) };
    if (own?.kind === "pooled") return getWorkloadFailures(query.stack, own);
    const cluster = baselines[service];
    const known = metrics[service];
    return cluster && known ? describeCluster(cluster, known) : null;
  });
  const { causes, jointLosses } = listSiteFailures(query, baselines, lossTrials);
  return new StackReliabilityDiagram(query.stack, own, {
    causes: [...causes, ...listPoolCauses(query.stack)],
    jointLosses,
  });
}

const NEVER = exactEstimate(0);
const PLACEHOLDER: OwnFailures = { unavailability: NEVER, outagesPerYear: NEVER, degraded: NEVER, listKinds: () => [] };

/** @throws BddTooLargeError if the dependencies of a stack are too complex, whatever the metrics of its services. */
export function assertStackFitsDiagram({ stack }: ServiceStackWithDesigns): void {
  const own = stack.members.map((member) => member.own && PLACEHOLDER);
  buildStackStructureFunction({ graph: stack, own, shared: { causes: [], jointLosses: [] } });
}
